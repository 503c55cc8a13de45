package health

import (
	"raftscope/internal/base/errtext"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// reasonMax is how many characters of an error a sentence has.
const reasonMax = 200

func down(v replay.View, x Incident) Text {
	d := x.Downtime
	t, back := Text{Line: d.Node + " " + string(d.Ending) + " at " + moment(v, d.From)}, "restarted at "+moment(v, d.To)
	switch {
	case d.Behind:
		back += ", and has not caught up"
		t.Line += ", " + back
	case d.Back && d.CaughtUp > 0:
		back += ", and had caught up at " + moment(v, d.CaughtUp)
		t.Line += ", " + back
	case d.Back:
		t.Line += ", and " + back
	}
	if catalog.ParseCrash(d.Reason).IsPanic() {
		t.More = "The reason: “" + errtext.Clip(d.Reason, reasonMax) + "”" + facts.TamperingAt(facts.At(v, d.From)).Postscript() + "."
	}
	return t
}
