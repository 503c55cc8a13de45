package cli

import (
	"fmt"
	"io"

	"raftscope/internal/base/human"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// readInvestigation returns what the input has besides its events, and warns if that is unreadable. It is empty for traces and the
// recordings of servers.
func (in *runFiles) readInvestigation(warn io.Writer) (file *save.File, v save.Investigation) {
	held, err := in.heldFile()
	if err == nil {
		file, err = save.Of(held)
	}
	if err != nil {
		return nil, v
	}
	if file.Unreadable != nil {
		say(warn, "%s: %s", in, human.OneLine(file.Unreadable))
	}
	return file, file.Investigation
}

// sayLeftOut names the notes and branches of an input that an output lacks, if there are any. advice is a sentence.
func sayLeftOut(w io.Writer, left save.Inventory, advice string) {
	if !left.Empty() {
		fmt.Fprintf(w, "Left out: %s. %s\n", left.Brief(), advice)
	}
}

// sayOnlyRecorded is sayLeftOut for an output that has the recorded branch with its notes.
func sayOnlyRecorded(w io.Writer, saved save.Investigation) {
	sayLeftOut(w, saved.Beyond(saved.Main().Notes), "For another branch, resume the file, and save that branch.")
}

// notesUntil returns the notes up to the end of an output, and names the later ones.
func notesUntil(w io.Writer, all notes.List, end notes.Moment) notes.List {
	included := all.Until(end)
	sayLeftOut(w, save.Inventory{Notes: all.Without(included...)}, "The output ends earlier.")
	return included
}
