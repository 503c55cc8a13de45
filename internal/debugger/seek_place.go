package debugger

import (
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/sm"
)

// SummaryPlace is where a summary of a run points to: its end, a note, a time, or else the moment after some events. It need not be loaded.
type SummaryPlace struct {
	IsEnd bool
	At    sm.Time // 0 unless it is a time

	IsNote bool
	Note   notes.Note

	Events    int
	Operation sm.ID // the subject there; may be 0
	IsNotable bool  // without an Operation, the last of the events decides the subject
	IsExact   bool  // the rest of the instant would hide what there is to see, as where a server's recording ends
}

// ToPlace goes to a place, and on to the end of its instant.
func (c Cursor) ToPlace(p SummaryPlace) Seek {
	switch {
	case p.IsEnd:
		return SeekTo(Moment{End: true})
	case p.At > 0:
		return c.ToTime(p.At)
	case p.IsNote:
		return c.ToNote(p.Note)
	case !c.Has(p.Events):
		return c.seekVia(LoadAt(c.whole().At, p.Events), func(c Cursor) Seek { return c.toLoadedPlace(p) })
	}
	return c.toLoadedPlace(p)
}

// ToStart goes to the time at which a summary lists a place, and opens the same operation there. The place itself is often later,
// where that operation ends.
func (c Cursor) ToStart(p SummaryPlace, at sm.Time) Seek {
	switch {
	case p.IsEnd, p.IsNote, p.At > 0:
		return c.ToPlace(p)
	case !c.hasTime(at):
		return c.seekVia(LoadAt(c.whole().AtTime, at), func(c Cursor) Seek { return c.toLoadedStart(p, at) })
	}
	return c.toLoadedStart(p, at)
}

func (c Cursor) toLoadedStart(p SummaryPlace, at sm.Time) Seek {
	if c.Has(p.Events) && c.Part.At(p.Events).Now() == at { // several instants can share that time
		p.IsExact = false
		return c.toLoadedPlace(p)
	}

	t := c.toLoadedTime(at)
	t.Pick = p.Operation
	return t
}

func (c Cursor) toLoadedPlace(p SummaryPlace) Seek {
	t := c.Jump(p.Events)
	if !p.IsExact && p.Events > 0 {
		t = c.JumpBack(c.Part.EndOfInstant(p.Events - 1))
	}

	t.Pick = p.Operation
	if t.Pick == 0 && p.IsNotable {
		t.Pick = SubjectAt(c.Part, p.Events-1)
	}
	return t
}

// ToInstant goes to an instant, but not beyond a number of events. Later commands can add events of the same time.
func (c Cursor) ToInstant(i grammar.Instant, most int) Seek {
	if !c.hasTime(i.At) {
		return c.seekVia(LoadAt(c.whole().AtTime, i.At), func(c Cursor) Seek { return c.toLoadedInstant(i, most) })
	}
	return c.toLoadedInstant(i, most)
}

func (c Cursor) toLoadedInstant(i grammar.Instant, most int) Seek {
	last := c.Part.At(min(most, c.Last.Events())).Later(i.At)
	return c.toLoadedNote(notes.Note{Moment: notes.MomentOf(notes.AtInstant(i, last))})
}
