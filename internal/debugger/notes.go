package debugger

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar/notes"
	"raftscope/replay"
)

// Notes returns the notes of all branches. Their numbers are their positions, from 1.
func (d *Debugger) Notes() (all notes.List) {
	for _, b := range d.Branches {
		all = append(all, b.Notes...)
	}
	return all.With()
}

// spreadNotes gives the notes of a branch to the others that have their moments.
func (d *Debugger) spreadNotes(from *Branch) {
	for _, b := range d.Branches {
		parting := notes.Moment{Seq: b.Run.At(b.sharedWith(from)).Seq(), At: b.End().Now()}
		b.Notes = b.Notes.With(from.Notes.Until(notes.MomentOf(parting.In(b.End())))...)
	}
}

// AddNote puts a note on a moment of the current branch. It belongs to every branch that has this moment.
func (d *Debugger) AddNote(text string, at replay.View) (notes.Note, error) {
	note := notes.Note{Moment: notes.MomentOf(at), Text: human.Clean(text)}
	if err := d.Notes().With(note).Check(); err != nil {
		return note, err
	}
	d.Current.Notes = d.Current.Notes.With(note)
	d.spreadNotes(d.Current)
	return note, nil
}

// EditNote gives a note another text. An empty one deletes it.
func (d *Debugger) EditNote(note notes.Note, text string) error {
	if err := d.Notes().Edited(note, text).Check(); err != nil {
		return err
	}
	for _, b := range d.Branches {
		b.Notes = b.Notes.Edited(note, text).Without(notes.Note{Moment: note.Moment})
	}
	return nil
}

// BranchOf returns the first branch that has a note. It prefers the current one, also if the note is deleted.
func (d *Debugger) BranchOf(note notes.Note) *Branch {
	for _, b := range append([]*Branch{d.Current}, d.Branches...) {
		if slices.Contains(b.Notes, note) {
			return b
		}
	}
	return d.Current
}

// NotesUnsaved reports whether the user has changed notes that no file will have.
func (d *Debugger) NotesUnsaved() bool {
	all, recorded := d.Notes(), d.Those(func(b *Branch) bool { return b.Report.Recorded() })
	added := all.Without(d.SavedNotes...)
	for _, b := range recorded { // its recording gets them when it is closed
		added = added.Without(b.Notes...)
	}
	return d.saver != nil && (len(added) > 0 || len(recorded) == 0 && len(all) != len(d.SavedNotes))
}
