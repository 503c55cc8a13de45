package health

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
)

func appliedTwice(_ replay.View, x Incident) Text {
	return Text{Clause: were(x.Count, "write") + " applied more than once", More: "The client tried again, but an earlier attempt was applied too."}
}

func lostWrites(_ replay.View, x Incident) Text {
	line := were(x.Count, "write") + " accepted by a leader, and then lost"
	if n := len(x.Worst); n > 0 {
		return Text{Clause: were(n, "acknowledged write") + " lost", Line: line, More: "The client was told ok for " + human.Count(n, "lost write") + "."}
	}
	// "Lost" alone would suggest that raft broke a promise.
	return Text{Clause: were(x.Count, "unacknowledged write") + " lost", Line: line, More: "No client was told ok for a lost write."}
}

func failedWrites(v replay.View, x Incident) Text {
	t := Text{Clause: human.Thousands(x.Count) + " of " + human.Count(x.Total, writeNoun(v)) + " got an error"}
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
		Clause: human.Count(x.Count, "stale read") + " returned old data",
		More:   narrate.JoinSentences(about(v, x.Machines[0]), "Raft allows that, because the client asked for a stale read."),
	}
}
