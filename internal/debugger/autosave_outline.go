package debugger

import (
	"fmt"
	"path/filepath"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

// An outline is the text of a user's notes and commands. It needs no events and little room, so it can be written when a
// recording cannot. The commands of the recorded branch are a scenario, and all other lines are comments:
//
//	# Branch 1
//	# note at 2.5s: n1 is slow
//	# | cluster seed=7
//	# | crash n2
//
//	# Branch 2
//	cluster seed=7
//	crash n1

// outlineOf returns the outline of an investigation. With --payload, it has no commands, because these have keys and values.
func (s *Saver) outlineOf(work save.Investigation) []byte {
	text := []byte("# The notes and commands of a run whose events raftscope could not save.\n" +
		"# A command that was interrupted or refused is listed like any other.\n")
	if file := s.Opened.File; file != nil {
		text = fmt.Appendf(text, "# The run was opened from %s\n", human.Clean(fsutil.Absolute(file.Path)))
	}

	for _, b := range work.Branches {
		text = fmt.Appendf(text, "\n# Branch %d\n", b.Number)
		for _, note := range b.Notes {
			text = fmt.Appendf(text, "# note at %s: %s\n", human.Instant(note.At), human.Clean(note.Text))
		}
		if s.Redacts() {
			continue
		}

		margin := "# | "
		if b.Number == work.Recorded {
			margin = ""
		}
		for _, command := range commandTexts(b) {
			text = fmt.Appendf(text, "%s%s\n", margin, human.Clean(command))
		}
	}
	return text
}

// commandTexts returns the commands of a branch, and reads nothing from the disk.
func commandTexts(b save.Branch) (all []string) {
	if b.HasRun() {
		for _, c := range window.Commands(b.Run, 0) {
			if !grammar.IsExpiry(c.Text) {
				all = append(all, c.Text)
			}
		}
		return all
	}

	j, err := ParseJournal(b.Journal)
	if err != nil {
		return nil
	}
	all = append(all, j.cluster.String())
	for _, line := range j.lines {
		all = append(all, line.Command.String())
	}
	return all
}

// saveOutline writes an outline next to a recording that has failed, and returns the sentence that says so.
func (s *Saver) saveOutline(work save.Investigation, recording string) string {
	path := UnusedName(strings.TrimSuffix(recording, filepath.Ext(recording))+"-notes"+ScenarioEnd, nil)
	if err := fsutil.WriteBytes(path, false, s.outlineOf(work)); err != nil {
		return fmt.Sprintf("Your notes and commands cannot be saved either: %s", human.OneLine(err))
	}

	said := "Only your notes and commands are saved, in " + human.ShellWord(path)
	s.recommend(path, said)
	return said
}

// eventsGone is saveOutline, and returns the error for a save that has found window.ErrStale.
func (s *Saver) eventsGone(work save.Investigation, path string) error {
	return &lineError{"the opened file is damaged or has changed. " + s.saveOutline(work, path), window.ErrStale}
}
