package health

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// ClausesMax is how many clauses a headline has.
const ClausesMax = 3

// Headline sums up a run with the clauses of its worst incidents, and says how its writes ended. ok of them succeeded.
// trouble is set if a clause is bad news.
func Headline(v replay.View, c *Census, ok int, clauses []string, trouble bool) string {
	switch writes := writesClause(v, c, ok); {
	case writes == "" || len(clauses) >= ClausesMax:
	case ok == c.Writes && len(clauses) == 0 && c.Faults > 0:
		clauses = []string{writes + ", despite " + human.Count(c.Faults, "injected fault")}
	case ok == c.Writes && trouble:
		clauses = []string{strings.Join(clauses, ", and ") + human.Pick(len(clauses), ", but ", ". Still, ") + writes}
	default:
		clauses = append(clauses, writes)
	}
	switch last := len(clauses) - 1; {
	case last > 0:
		return narrate.Sentence(v, strings.Join(clauses[:last], ", ")+", and "+clauses[last])
	case last == 0:
		return narrate.Sentence(v, clauses[0])
	case !v.Timeline().HasRoles():
		return "This trace has " + human.Count(len(v.Machines()), "operation") + "."
	case c.Writes > 0:
		return "The recording does not show how its writes ended."
	case lastLeader(v) != "":
		return lastLeader(v) + " was elected leader, and no write is recorded."
	}
	return "This run has " + human.Count(len(v.Roster()), "node") + ", and no write is recorded."
}

// writesClause says how the writes ended, unless some were lost or got an error. Their incidents say that.
func writesClause(v replay.View, c *Census, ok int) string {
	switch write := writeNoun(v); {
	case len(c.Of(LostWrites, FailedWrites)) > 0:
		return ""
	case ok > 0 && ok < c.Writes:
		return human.Thousands(ok) + " of " + human.Count(c.Writes, write) + " succeeded"
	case ok == 1:
		return "the only " + write + " succeeded"
	case ok == 2:
		return "both " + write + "s succeeded"
	case ok > 0:
		return "all " + human.Count(ok, write) + " succeeded"
	}
	return TextOf(v, c.Last(Unanswered)).Line
}

// Unrecorded explains why real servers have applied entries, but no write has succeeded. Otherwise, it returns the zero Text.
func Unrecorded(v replay.View, ok int) (t Text) {
	if !v.Timeline().Joined() || ok > 0 || !mayLackWrites(v) {
		return t
	}
	t.Line, t.More = "no successful write is recorded", "Only the leader records them. To see them, export the recordings of all servers together."
	most := uint64(0)
	for _, node := range v.Nodes() {
		if applied := v.Node(node).Applied; applied > most {
			most, t.Clause = applied, fmt.Sprintf("%s applied the log up to entry %d, but the leader's writes are not recorded", human.Clean(node), applied)
		}
	}
	return t
}

// mayLackWrites reports whether the cluster may have had writes that are not recorded.
func mayLackWrites(v replay.View) bool {
	j := v.Timeline().Join()
	return v.Missing() > 0 || j != nil && slices.ContainsFunc(j.Servers, func(s replay.JoinedServer) bool { return !s.Recorded })
}

func writeNoun(v replay.View) string {
	if mayLackWrites(v) {
		return "recorded write"
	}
	return "write"
}

func lastLeader(v replay.View) string {
	if all := new(Tracker).Tenures(v); len(all) > 0 {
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
