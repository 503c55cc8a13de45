package html

import (
	"slices"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/window"
)

// noteLine is a note that the user has added in the cockpit, or a line "note" of the scenario.
type noteLine struct {
	At    string
	Text  linkedText
	Links []labeledRef // to what was open and selected
}

// notedMax is how many notes get room for the trees of their operations. More would crowd out all other trees.
const notedMax = 40

// scenarioNotes collects the lines "note" of a run, part by part.
type scenarioNotes struct{ all notes.List }

func (s *scenarioNotes) read(p window.Part) {
	t, commands := p.Timeline(), p.Commands()
	first, _ := slices.BinarySearch(commands, uint32(p.From))
	for _, position := range commands[first:] {
		c := t.CommandAt(int(position))
		_, isPlan := c.Plan() // a truncation records its plan as a note
		if note, ok := c.Typed.(grammar.Note); ok && !isPlan && len(s.all) < notes.Max {
			e := t.Event(int(position))
			s.all = append(s.all, notes.Note{Seq: e.Seq, At: e.At, Text: clean(note.Text)})
		}
	}
}

// operationsOf returns the names of what was open and selected when a note was made. They can be zero.
func operationsOf(note notes.Note) []cond.Ref {
	return slices.Compact([]cond.Ref{note.Place.Subject, note.Place.Row})
}

func (b *pageBuilder) noteLines(all notes.List) (lines []noteLine) {
	for _, note := range all {
		line := noteLine{At: b.moment(note.At), Text: b.withLinks(note.Text)}
		for _, name := range operationsOf(note) {
			if m := b.rootNamed(name); m != nil {
				line.Links = append(line.Links, b.linkOn(m))
			}
		}
		lines = append(lines, line)
	}
	return lines
}
