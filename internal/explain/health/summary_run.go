package health

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// RunRemark is a remark about a run.
type RunRemark struct {
	Line string // without a capital or a period
	More string // further sentences
}

// Unrecorded explains why no write of real servers has succeeded, if their leader may not be recorded. Otherwise, it returns the zero [RunRemark].
func Unrecorded(v replay.View, ok int) (t RunRemark) {
	if !v.Timeline().Joined() || ok > 0 || !mayLackWrites(v) {
		return t
	}
	t.Line, t.More = "no successful write is recorded", "Only the leader records writes. To see them, export the recordings of all servers together."
	most := uint64(0)
	for _, node := range v.Nodes() {
		if applied := v.Node(node).Applied; applied > most {
			most, t.Line = applied, fmt.Sprintf("%s applied the log up to entry %d, but the leader's writes are not recorded", human.Clean(node), applied)
		}
	}
	return t
}

// mayLackWrites reports whether the cluster may have had writes that are not recorded.
func mayLackWrites(v replay.View) bool {
	j := v.Timeline().Join()
	return v.Missing() > 0 || j != nil && slices.ContainsFunc(j.Servers, func(s replay.JoinedServer) bool { return !s.Recorded })
}

func lastLeader(v replay.View) string {
	if all := new(IncidentTracker).Tenures(v); len(all) > 0 {
		return human.Clean(all[len(all)-1].Node)
	}
	return ""
}

// EndText says in which state the run ends. A shutdown of all nodes, or the end of their recordings, is no outage.
func EndText(v replay.View) string {
	var up bool
	nodes := make(map[string][]string) // by what became of them
	for _, name := range v.Nodes() {
		if node := v.Node(name); node.Up {
			up = true
		} else if j := v.Timeline().Join(); j == nil || j.Server(name).Recorded {
			nodes[node.Role] = append(nodes[node.Role], human.Clean(name))
		}
	}
	if up || len(nodes[catalog.Stopped])+len(nodes[catalog.Unseen]) == 0 {
		return about(v, nil)
	}
	var texts []string
	for _, end := range [][2]string{{catalog.Crashed, " had crashed."}, {catalog.Stopped, " shut down cleanly."}, {catalog.Unseen, " stopped recording, and may have run on."}} {
		if names := nodes[end[0]]; len(names) > 0 {
			texts = append(texts, human.JoinAnd(names)+end[1])
		}
	}
	if leader := lastLeader(v); leader != "" {
		texts = append(texts, "The last leader was "+leader+".")
	}
	return narrate.JoinSentences(texts...)
}
