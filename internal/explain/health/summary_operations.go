package health

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func installs(v replay.View, x Incident) Text {
	all := x.Node + " installed " + human.Count(x.Count, "snapshot")
	t := Text{Line: all + " from the leader", More: "A leader sends a snapshot if its log no longer has the entries that a follower asks for."}
	if leader, gap := facts.GapOf(v, x.Worst[0]); gap.Compacted {
		t.More = leader + " had compacted its log to " + gap.Setting + ", and " + x.Node + " was further behind."
	}
	if again, index := len(x.Worst), v.Of(x.Worst[0]).Number(catalog.AttrLastIndex); again > 1 && index > 0 {
		t.Line = x.Node + " installed the same snapshot " + human.Times(again)
		if t.More = fmt.Sprintf("That snapshot ends with entry %d. Once should be enough.", index); again < x.Count {
			t.More += " In all, " + all + "."
		}
	}
	if others := x.Total - x.Count; others > 0 {
		t.More += " Other nodes installed " + human.Count(others, "snapshot") + "."
	}
	return t
}

func failedSnapshots(v replay.View, x Incident) Text {
	return Text{Line: human.Count(x.Count, "snapshot") + " failed", More: about(v, x.Machines[0])}
}

var requestNouns = map[*sm.Kind]string{
	catalog.UserRestore:  "restore",
	catalog.ConfigChange: "membership change",
	catalog.Transfer:     "leadership transfer",
}

// failedRequests only counts answers. A request can take effect despite an error.
func failedRequests(v replay.View, x Incident) Text {
	noun := requestNouns[x.Machines[0].Kind().Model()]
	t := Text{Line: human.Count(x.Total, noun) + " got an error", More: strings.TrimPrefix(about(v, x.Machines[0]), "The "+noun+" failed. ")}
	if x.Count < x.Total {
		t.Line = human.Thousands(x.Count) + " of " + t.Line
	}
	return t
}
