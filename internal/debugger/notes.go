package debugger

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
)

// Notes returns the notes of all branches. Their numbers are their positions, from 1.
func (d *Debugger) Notes() (all notes.List) {
	for _, b := range d.branches {
		all = append(all, b.notes...)
	}
	for _, m := range d.missing {
		all = append(all, m.Notes...)
	}
	return all.With()
}

// spreadNotes gives the notes of a branch to the others that have their moments.
func (d *Debugger) spreadNotes(from *Branch) {
	for _, b := range d.branches {
		b.notes = b.notes.With(from.notes.Until(b.lastMomentWith(from))...)
	}
}

// lastMomentWith returns the last moment that a branch has in common with another one.
func (b *Branch) lastMomentWith(other *Branch) notes.Moment {
	if b.Unread() {
		return b.momentAt(b.partingWith(other))
	}

	parting := notes.Moment{Seq: b.run.At(b.sharedWith(other)).Seq(), At: b.End().Now()}
	return notes.MomentOf(parting.In(b.End()))
}

// AddNote puts a note on a place and a moment of the current branch. It belongs to every branch that has this moment.
func (d *Debugger) AddNote(place grammar.Place, text string, at replay.View) (notes.Note, error) {
	note := notes.Note{Moment: notes.MomentOf(at), Text: human.Clean(text), Place: place.Storable()}
	if err := d.Notes().With(note).Check(); err != nil {
		return note, err
	}
	d.current.notes = d.current.notes.With(note)
	d.spreadNotes(d.current)
	return note, nil
}

// EditNote gives a note another text. An empty one deletes it.
func (d *Debugger) EditNote(note notes.Note, text string) error {
	if note.Slide > 0 && d.scenario.file != nil {
		name := d.scenario.stored.Name
		save := SaveRequest{File: UnusedName(strings.TrimSuffix(name, ScenarioEnd)+ScenarioEnd, nil)}
		return fmt.Errorf("this note is slide %d of %s. To edit that scenario, first type: %s", note.Slide, name, save)
	}
	if err := d.Notes().Edited(note, text).Check(); err != nil {
		return err
	}

	edit := func(all notes.List) notes.List {
		return all.Edited(note, text).Without(notes.Note{Moment: note.Moment, Place: note.Place})
	}
	for _, b := range d.branches {
		b.notes = edit(b.notes)
	}
	for i, m := range d.missing {
		d.missing[i].Notes = edit(m.Notes)
	}
	return nil
}

// BranchOf returns the first branch that has a note. It prefers the current one, also if the note is deleted.
func (d *Debugger) BranchOf(note notes.Note) *Branch {
	for _, b := range append([]*Branch{d.current}, d.branches...) {
		if slices.Contains(b.notes, note) {
			return b
		}
	}
	return d.current
}
