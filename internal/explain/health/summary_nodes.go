package health

import (
	"cmp"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// reasonMax is how many characters of an error a sentence has.
const reasonMax = 200

func down(v replay.View, x Incident) Text {
	d := x.Downtime
	t, back := Text{Clause: d.Node + " " + string(d.Ending)}, "restarted at "+moment(v, d.To)
	switch t.Line = t.Clause + " at " + moment(v, d.From); {
	case d.Behind:
		back += ", and has not caught up"
		t.Line += ", " + back
	case d.Back && d.CaughtUp > 0:
		back += ", and had caught up at " + moment(v, d.CaughtUp)
		t.Line += ", " + back
	case d.Back:
		t.Line += ", and " + back
	}
	if d.Back {
		t.Clause += " and restarted"
	}
	if catalog.ParseCrash(d.Reason).IsPanic() {
		t.More = "The reason: “" + human.Clip(d.Reason, reasonMax) + "”."
	} else if d.Back {
		t.Sequel = d.Node + " " + back
	}
	return t
}

func lag(v replay.View, x Incident) Text {
	t := Text{Clause: x.Node + " was behind for " + lasting(x.Took()), When: when(v, x)}
	t.Line = x.Node + tense(x, human.Pick(x.Count, " was ", " was up to "), " is ") + human.Count(x.Count, "entry") + " behind"
	if x.Follower.Remains {
		t.Clause, t.More = x.Node+" was behind for at least "+lasting(x.Took()), "It had not caught up by then."
	}
	then := v.Timeline().AtTime(x.Follower.At)
	if state := cmp.Or(narrate.Down(then, x.Follower.State), narrate.FaultOn(then, x.Follower.State)); state != "" {
		t.Line += " (" + state + ")"
	} else if x.Follower.Disk {
		t.Line += " because of its disk"
	} else if x.Follower.Deadlocked {
		t.Line += " because the replication to it deadlocked"
	} else if x.Follower.Backoff {
		t.Line += " because of the leader's backoff after failed requests"
	}
	if x.Follower.Needed {
		t.Line += tense(x, ", and the leader had too few other followers to commit", ", and writes wait for the followers")
	} else if x.Follower.Spared {
		t.Line += ", but writes do not wait for it"
	}
	return t
}

// WhyNeeded says why the slow writes of real servers waited for a follower, or returns "".
func WhyNeeded(v replay.View, all Incidents, s *latency.Summary) string {
	if len(s.Slow) == 0 || !v.Timeline().Joined() {
		return ""
	}
	most, state := s.Slow[0], " was down"
	node, behind := all.AbsentDuring(most)
	if behind {
		state += " or behind"
	}
	switch {
	case node == "":
		return ""
	case most.Node == "":
		return human.Clean(node + state + " during the slow writes.")
	}
	return human.Clean("Commits had to wait for " + most.Node + " while " + node + state + ".")
}
