package traffic

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/leaders"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// gap is a time in which no write succeeded, although clients tried.
type gap struct {
	from, to sm.Time
	open     bool           // it lasts until now
	ended    leaders.Tenure // the leadership that ended in it, if any
	waited   finish         // the write that waited through it, if any
}

const (
	// gapMin is the shortest gap. It is so long that none lies within a slot.
	gapMin = slotTime
	// triesMin is how many failures show that clients kept trying.
	triesMin = 3
	// answersAfter is for how long answers can still arrive from a leader that has gone.
	answersAfter = sm.Time(100e6)
	// errorMax is how many characters of an error a finding has.
	errorMax = 80
)

// newestGap looks for a pause between two successes. A pause alone says nothing, because the clients may have been idle.
func (f *survey) newestGap() gap {
	g, failed := gap{to: f.View.Now(), open: true}, 0
	for _, s := range slices.Backward(f.window.slots) {
		if failed += s.failed; len(s.took) == 0 {
			continue
		}
		if g.from = s.last.end(); g.to-g.from >= gapMin {
			if g.waited.took < (g.to-g.from)/2 {
				g.waited = finish{}
			}
			if g.ended = f.endedBetween(g.from-answersAfter, g.to); g.ended.End != "" || g.waited.exec != nil || failed >= triesMin {
				return g
			}
		}
		g, failed = gap{to: s.first.end(), waited: s.first}, s.failed
	}
	return gap{}
}

// endedBetween returns the first leadership that ended in a time, or the zero value.
func (f *survey) endedBetween(from, to sm.Time) leaders.Tenure {
	for _, x := range f.window.leaders.Tenures(f.View) {
		if x.End != "" && x.To >= from && x.To <= to {
			return x
		}
	}
	return leaders.Tenure{}
}

// ending says what became of a leader: "n2 crashed".
func (f *survey) ending(x leaders.Tenure) string {
	switch {
	case x.End == catalog.Crashed:
		return x.Node + " crashed"
	case x.End == catalog.Stopped:
		return x.Node + " shut down"
	case f.View.Timeline().AtTime(x.To).CutOff(x.Node):
		return x.Node + " was cut off"
	}
	return x.Node + " stepped down"
}

func (f *survey) noLeader() string {
	v := f.View
	presumed, _ := v.PresumedLeader()
	if v.NewestLeader() != "" || presumed != "" || !slices.ContainsFunc(f.Nodes, func(n Node) bool { return !n.Unseen }) {
		return ""
	}
	if all := f.window.leaders.Tenures(v); len(all) > 0 && all[len(all)-1].End != "" {
		return "There is no leader, because " + f.ending(all[len(all)-1])
	}
	return "There is no leader"
}

// outage describes the newest gap and the failures.
func (f *survey) outage() string {
	failures := human.Count(f.Failed, "write") + " failed"
	g := f.gap
	if g.to == 0 {
		for _, s := range slices.Backward(f.window.slots) {
			if s.failure != nil {
				reason := cmp.Or(f.View.Of(s.failure).Reason(), "no answer")
				return failures + " in the last " + lasting(Span) + ". The last error: " + human.Clip(reason, errorMax)
			}
		}
		return ""
	}
	text := "Writes stopped for " + lasting(g.to-g.from)
	switch {
	case g.open:
		text = "No write has succeeded for " + lasting(g.to-g.from)
	case g.ended.End == catalog.Crashed, g.ended.End == catalog.Stopped:
		text += " after " + f.ending(g.ended)
	case g.ended.End != "": // they may have stopped before it stepped down
		text += " when " + f.ending(g.ended)
	case g.waited.exec != nil:
		text += " because of " + f.window.explain(f.View, g.waited.exec).Why.Cause.Name()
	}
	if f.Failed > 0 {
		text += ". " + failures + " in the last " + lasting(Span)
	}
	return text
}

func lasting(d sm.Time) string { return human.Lasting(time.Duration(d)) }
