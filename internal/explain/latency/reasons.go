package latency

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
)

// Reason is all stretches of a path that have the same stage and the same chain. From is that of the first, and Took their sum.
type Reason struct {
	Stretch
	Spans []Span // of each stretch
}

// Reasons adds up the stretches of a path that keep accepts, in the order in which they first occur.
func Reasons(path []Stretch, keep func(Stretch) bool) (all []Reason) {
next:
	for _, s := range path {
		if !keep(s) {
			continue
		}
		span := Span{s.From, s.end()}
		for i := range all {
			if all[i].absorb(s) {
				all[i].Spans = append(all[i].Spans, span)
				continue next
			}
		}
		all = append(all, Reason{s, []Span{span}})
	}
	return all
}

// Total is the time of the stretches of a path that have the same name.
type Total struct {
	Name  string
	Class Class
	Took  sm.Time
}

// Totals returns the rows of a table of where the time of a write went, in the order in which they first occur.
func Totals(path []Stretch) []Total {
	all := make([]Total, 0, len(path))
	for _, s := range path {
		name := s.Name()
		if i := slices.IndexFunc(all, func(t Total) bool { return t.Name == name }); i >= 0 {
			all[i].Took += s.Took
		} else {
			all = append(all, Total{name, s.Class(), s.Took})
		}
	}
	return all
}

// BehindMain returns what a request waits for now, if it has been in the queue of a node's main goroutine since some time. It is
// for requests that have no Path. ok is false if the events show nothing that blocks the goroutine.
func BehindMain(v replay.View, node string, since sm.Time) (s Stretch, ok bool) {
	now := v.Now()
	t := tracer{v: v, explains: true, part: Part{Stage: Queue, Node: node, From: since, Took: now - since}}
	t.main(node, since, now, OnRaft)
	s = t.current()
	return s, !s.Unnamed()
}
