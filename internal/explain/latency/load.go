package latency

import (
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
)

// Load says when clients wanted to write.
type Load struct {
	Took    sm.Time // from the first write to the last answer, or to the end if one still waits, without the idle times
	Overdue int     // writes that still wait, also between two attempts; 0 after lost events

	busy []Span // in which a write was waiting, in order
}

// Clients are idle if no write waits for idleMin, and for idleFactor times the usual time between two writes.
const (
	idleMin    = sm.Time(1e9)
	idleFactor = 20
)

// load returns the Load after the last part.
func (l *attemptLog) load(end replay.View) (load Load) {
	var pauses spectrum
	// The clients of real servers are not recorded, so a time without writes can be an outage.
	unseen := end.Timeline().Joined()
	overdue := end.Overdue()
	for i, w := range l.kept {
		pauses.add(w.born - l.kept[max(0, i-1)].born)
		if w.retry {
			continue
		}
		if w.pending && w.took >= overdue && !facts.MayLackAnswers(end) {
			load.Overdue++
		}
		if last := len(load.busy) - 1; last >= 0 && (unseen || w.born <= load.busy[last].To) {
			load.busy[last].To = max(load.busy[last].To, w.end())
		} else {
			load.busy = append(load.busy, Span{w.born, w.end()})
		}
	}
	idle := max(idleMin, idleFactor*pauses.nth(len(l.kept)/2))
	for i, s := range load.busy {
		if i > 0 && s.From-load.busy[i-1].To <= idle {
			s.From = load.busy[i-1].To
		}
		load.Took += s.To - s.From
	}
	return load
}

// Met reports whether a write was waiting at some time within a span.
func (l Load) Met(s Span) bool {
	i := sort.Search(len(l.busy), func(i int) bool { return l.busy[i].To > s.From })
	return i < len(l.busy) && l.busy[i].From < s.To
}
