package health

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func stall(v replay.View, x Incident) Text {
	t := Text{Clause: tense(x, "writes stopped for ", "no write has succeeded for ") + lasting(x.Took()), When: when(v, x)}
	if x.GaveUp {
		t.Clause = "writes stopped for at least " + lasting(x.Took())
	}
	if x.Buffered {
		t.More = "Some outlasted their timeout, which no longer counts in the buffer of BatchApplyCh=true."
	}
	if n := len(v.Unfinished(catalog.Exec)); x.Open && x.Blame.Known() && n > 0 {
		t.More = narrate.JoinSentences(human.Count(n, "write")+human.Pick(n, " is", " are")+" waiting.", t.More)
	}
	t.More = narrate.JoinSentences(slowVotes(x.Change), t.More)
	var why string
	switch c := x.Change; {
	case x.Blame.Known():
		why = " because of " + x.Blame.Name()
	case x.Repeated:
		why = " while " + tense(x, "leaders kept", "leaders keep") + " stepping down"
	case c.Old == "", x.Open: // the change of the leader is the news
	case c.Ending == Crashed, c.Ending == ShutDown:
		why = " after " + c.Old + " " + string(c.Ending)
	case c.CutOff: // they may have stopped before it stepped down
		why = " when " + c.Old + " was cut off"
	case c.Ending == SteppedDown:
		why = " when " + c.Old + " stepped down"
	default:
		why = " when " + c.New + " took over from " + c.Old
	}
	t.Line = t.Clause + why
	return t
}

func fullBatch(v replay.View, x Incident) Text {
	return Text{
		Clause: fmt.Sprintf("MaxAppendEntries=%d limited the writes", x.Blame.Limit.MaxAppendEntries),
		Line:   "writes were slow, " + x.Blame.Because(), When: when(v, x),
	}
}

func retries(v replay.View, x Incident) Text {
	t, c := Text{Clause: were(x.Count, "write") + " retried", When: when(v, x)}, x.Calls
	var results []string
	add := func(n int, result string) {
		if n == x.Count && n == 1 {
			results = append(results, "it "+result)
		} else if n > 0 {
			results = append(results, human.Thousands(n)+" "+result)
		}
	}
	add(c.OK, "succeeded")
	add(c.Failed, "failed")
	add(c.Pending, human.Pick(c.Pending, "is", "are")+" pending")
	add(c.Twice, human.Pick(c.Twice, "was", "were")+" applied more than once")
	t.Line = t.Clause + ": " + human.JoinAnd(results)
	if c.Pending == 0 {
		t.More = human.Pick(x.Count, "Its client waited ", "Their clients waited up to ") + lasting(c.Longest) + "."
	}
	return t
}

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

func slowWrites(v replay.View, x Incident) Text {
	if s := x.Slow; s.Writes > 0 {
		return Text{Clause: x.Blame.Name() + " slowed down " + human.Count(s.Writes, "write"), When: s.When(), More: "They took " + human.Duration(s.Average()) + " on average."}
	}
	return Text{Clause: "the slowest write took " + human.Duration(x.Took()), More: about(v, x.Machines[0])}
}
