// Package notes has the bookmarks that a user puts on the moments of a run. They are not events, so they change no digest.
package notes

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// Limits of a list.
const (
	Max      = 1000
	BytesMax = 256 << 10 // of all texts and places
)

// Moment is a position in a run. It stays valid if earlier events get lost.
type Moment struct {
	Seq uint64  `json:"seq"` // of the last event so far
	At  sm.Time `json:"at"`  // can be later than that event
}

// MomentOf returns the moment of a view.
func MomentOf(v replay.View) Moment { return Moment{v.Seq(), v.Now()} }

// In returns the view of a run at the moment, or the closest one before it. end is the run's newest view.
func (m Moment) In(end replay.View) replay.View {
	t, limit := end.Timeline(), end.Now()
	v := t.AtSeq(min(m.Seq, end.Seq()))
	if v.Events() < end.Events() && v.Events() >= t.FirstEvent() { // else the time of the next event is not known
		limit = t.At(v.Events() + 1).Now()
	}
	return v.Later(min(m.At, limit))
}

// Compare orders moments by time.
func (m Moment) Compare(other Moment) int {
	return cmp.Or(cmp.Compare(m.At, other.At), cmp.Compare(m.Seq, other.Seq))
}

// Clock returns the moment as a time since the start, or as a time of day if the run has a calendar.
func (m Moment) Clock(t *replay.Timeline) string {
	if t.Records().Dates {
		return t.Calendar().Short(m.At)
	}
	return human.Rounded(m.At, 3)
}

// Note is a text at a moment, with the page on which the user has made it.
type Note struct {
	Moment
	Text  string        `json:"text"`
	Place grammar.Place `json:"place,omitzero"` // from a file, it can name operations that the run lacks

	Slide int `json:"slide,omitempty"` // its number if it is a slide of the opened scenario, from 1; else 0
}

// List is a set of notes in the order of time. No method changes it, so goroutines can share it.
type List []Note

// With returns the union with more notes. Those of one moment keep their order.
func (l List) With(more ...Note) List {
	seen := map[Note]bool{}
	all := slices.DeleteFunc(slices.Concat(l, more), func(n Note) (twice bool) {
		twice, seen[n] = seen[n], true
		return twice
	})
	slices.SortStableFunc(all, func(a, b Note) int { return a.Compare(b.Moment) })
	return all
}

// Without returns the list without some notes.
func (l List) Without(some ...Note) List {
	return slices.DeleteFunc(slices.Clone(l), func(n Note) bool { return slices.Contains(some, n) })
}

// Slides returns the notes that are slides of a scenario.
func (l List) Slides() List {
	return slices.DeleteFunc(slices.Clone(l), func(n Note) bool { return n.Slide == 0 })
}

// Own returns the notes that are no slides of a scenario.
func (l List) Own() List {
	return slices.DeleteFunc(slices.Clone(l), func(n Note) bool { return n.Slide > 0 })
}

// Detached returns the list for a run without a scenario, in which its slides are like any other note.
func (l List) Detached() List {
	all := slices.Clone(l)
	for i := range all {
		all[i].Slide = 0
	}
	return all.With()
}

// Edited returns the list with another text for one note.
func (l List) Edited(old Note, text string) List {
	all := slices.Clone(l)
	if i := slices.Index(all, old); i >= 0 {
		all[i].Text = text
	}
	return all.With()
}

// Until returns the notes up to and including a moment.
func (l List) Until(m Moment) List {
	return slices.DeleteFunc(slices.Clone(l), func(n Note) bool { return n.Seq > m.Seq || n.At > m.At })
}

// Check fails if the list exceeds a limit.
func (l List) Check() error {
	bytes := 0
	for _, n := range l {
		bytes += len(n.Text) + len(n.Place.String())
	}
	if len(l) > Max || bytes > BytesMax {
		return fmt.Errorf("a run has at most %d notes, with %d KiB of text", Max, BytesMax>>10)
	}
	return nil
}

// Clean turns notes from a file or a shared line into a list that is safe to print. It fails like Check.
func Clean(untrusted []Note) (all List, err error) {
	if err := List(untrusted).Check(); err != nil {
		return nil, err
	}
	for _, n := range untrusted {
		all = append(all, Note{Moment{n.Seq, max(0, n.At)}, human.Clean(n.Text), n.Place, max(0, n.Slide)})
	}
	return all.With(), nil
}
