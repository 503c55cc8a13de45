package health

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
)

func appliedTwice(_ replay.View, x Incident) Text {
	return Text{Line: were(x.Count, "write") + " applied more than once", More: "The client tried again, but an earlier attempt was applied too."}
}

// lostWrites always says whether the writes were acknowledged. "Lost" alone would suggest that raft broke a promise.
func lostWrites(_ replay.View, x Incident) Text {
	acknowledged := len(x.Worst)
	if acknowledged == 0 {
		return Text{Line: were(x.Count, "unacknowledged write") + " lost", More: "A leader had accepted " + human.Pick(x.Count, "it", "them") + ", but no client was told ok."}
	}

	t := Text{Line: were(acknowledged, "acknowledged write") + " lost"}
	if others := x.Count - acknowledged; others > 0 {
		t.More = were(others, "unacknowledged write") + " lost too."
	}
	return t
}

func failedWrites(v replay.View, x Incident) Text {
	t := Text{Line: human.Thousands(x.Count) + " of " + human.Count(x.Total, writeNoun(v)) + " got an error"}
	if len(x.Worst) > 0 {
		t.More = were(len(x.Worst), "write") + " applied despite the error."
	}
	return t
}

func unanswered(_ replay.View, x Incident) Text {
	return Text{Line: "the recording has no answer to " + human.Count(x.Count, "write")}
}

func staleReads(v replay.View, x Incident) Text {
	return Text{
		Line: human.Count(x.Count, "stale read") + " returned old data",
		More: narrate.JoinSentences(about(v, x.Machines[0]), "Raft allows that, because the client asked for a stale read."),
	}
}
