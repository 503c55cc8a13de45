package debugger

import (
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
)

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
