package debugger

import (
	"raftscope/replay/grammar/notes"
	"raftscope/sm"
)

// Place is where a summary of a run points to: its end, a note, a time, or else the moment after some events. It need not be loaded.
type Place struct {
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
func (c Cursor) ToPlace(p Place) Seek {
	switch {
	case p.IsEnd:
		return SeekTo(Moment{End: true})
	case p.At > 0:
		return c.ToTime(p.At)
	case p.IsNote:
		return c.ToNote(p.Note)
	case !c.Has(p.Events):
		return c.via(LoadAt(c.whole().At, p.Events), func(c Cursor) Seek { return c.toLoadedPlace(p) })
	}
	return c.toLoadedPlace(p)
}

func (c Cursor) toLoadedPlace(p Place) Seek {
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
