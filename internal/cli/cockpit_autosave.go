package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay/save/kept"
)

func keptRuns() kept.Dir { return kept.Dir(fsutil.StatePath("runs")) }

func isKept(path string) bool { return keptRuns().Has(path) }

const keptTime = "Jan 2 15:04"

// keptNotice mentions the newest unsaved run that the user has not heard of, or returns "".
func keptNotice() string {
	runs, _ := keptRuns().Runs()
	for _, r := range runs {
		if r.IsAnnounced() {
			continue
		}
		state := kept.Verify(r.Path) // Announce removes the sign of an outdated copy
		if !r.Announce() {
			continue
		}

		format := "your run of %s is kept"
		switch state {
		case kept.Outdated:
			format = "only an earlier copy of your run of %s remains"
		case kept.Damaged:
			format = "only a damaged copy of your run of %s remains"
		}
		return fmt.Sprintf(format+". To continue it, quit and type: %s", r.Ended.Format(keptTime), resumeLine(r.Path))
	}
	return ""
}

// expiringShown is how many runs one cockpit names in its warnings.
const expiringShown = 2

// expiryWarnings names the work in kept runs that are beyond the limits. The caller must show them, because these runs may be
// deleted later. The notice is for the cockpit, and the farewell adds the commands that open the runs.
//
// A run with notes or branches waits until it is named. The others are only counted, so that they cannot pile up.
func expiryWarnings() (notice, farewell string) {
	var counted []kept.Inspected
	for i, r := range keptRuns().Expiring() {
		switch {
		case i < expiringShown:
			r.Warned()
			warning := fmt.Sprintf("Your run of %s will be deleted after %.0f hours%s", r.Ended.Format(keptTime), kept.Grace.Hours(), withWork(r))
			notice = sentences(warning, cmp.Or(notice, "when you quit, raftscope says how to save it"))
			farewell += human.Advice(warning+". To open and save it, type: "+resumeLine(r.Path)) + "\n"
		case r.Has.Empty():
			r.Warned()
			counted = append(counted, r)
		}
	}

	if len(counted) > 0 {
		farewell += fmt.Sprintf("So will %s with less work, in %s\n", human.Count(len(counted), "more run"), foldersOf(counted))
	}
	return notice, farewell
}

// withWork returns the end of a sentence about a run, like `, with 8 commands and the note "slow"`, or "".
func withWork(r kept.Inspected) string {
	var parts []string
	if !r.Has.Empty() {
		parts = append(parts, r.Has.Brief())
	}
	if r.Commands > 0 {
		parts = append(parts, human.Count(r.Commands, "command"))
	}

	if len(parts) == 0 {
		return ""
	}
	return ", with " + human.JoinAnd(parts)
}

// foldersOf names the folders that some runs are in.
func foldersOf(runs []kept.Inspected) string {
	var folders []string
	for _, r := range runs {
		folders = append(folders, human.ShellWord(filepath.Dir(r.Path)))
	}

	slices.Sort(folders)
	return human.JoinAnd(slices.Compact(folders))
}

// olderShown is how many of the older runs resume names, and how many outlines.
const olderShown = 5

// listOlder names the runs with the most work, the newest first, and counts the others.
func listOlder(w io.Writer, runs []kept.Run) {
	var all []kept.Inspected
	for _, r := range runs {
		all = append(all, r.Inspect())
	}
	slices.SortStableFunc(all, kept.MostWorkFirst)

	n := min(len(all), olderShown)
	shown, rest := all[:n], all[n:]
	slices.SortFunc(shown, func(a, b kept.Inspected) int { return b.Ended.Compare(a.Ended) })
	for _, r := range shown {
		command := human.Advice("raftscope resume " + human.ShellWord(r.Path))
		fmt.Fprintf(w, "For the older run of %s%s, type: %s\n", r.Ended.Format(keptTime), withWork(r), command)
	}
	if len(rest) > 0 {
		fmt.Fprintf(w, "%s with no more work than these: see %s\n", human.Count(len(rest), "other run"), foldersOf(rest))
	}
}

// listOutlines names the newest files that have notes and commands which no copy has.
func listOutlines(w io.Writer) {
	all := keptRuns().Outlines()
	for _, path := range all[:min(len(all), olderShown)] {
		fmt.Fprintln(w, "The notes and commands of a run that could not be kept are in", human.ShellWord(path))
	}
}

// resumeLine returns the shortest command line that opens a kept run.
func resumeLine(path string) string {
	if runs, _ := keptRuns().Runs(); len(runs) > 0 && runs[0].Path == path {
		return "raftscope resume"
	}
	return "raftscope resume " + human.ShellWord(path)
}

// keptHint returns the sentence that says how to open the copy of a cockpit's run, or "" if there is none.
func keptHint(path string, state kept.State) string {
	var hint string
	switch state {
	case kept.Missing:
		return ""
	case kept.Damaged:
		hint = "Only a damaged copy of the run remains."
	case kept.Outdated:
		hint = "Only an earlier copy of the run remains."
	case kept.Current:
		hint = "The run is kept."
	}

	if keptRuns().IsTemporary(path) {
		hint += " It is in the temporary directory, which a reboot may empty."
	}
	return human.Advice(hint + " To continue it, type: " + resumeLine(path))
}

// withOutline puts the sentence about an outline before a hint. Both may be empty.
func withOutline(hint, outline string) string {
	if outline == "" {
		return hint
	}
	return sentences("Your notes and commands are in "+human.ShellWord(outline), hint)
}

// remainsHint is keptHint for a cockpit of this process. An outdated copy is of no use if other files have all the work.
func remainsHint(left debugger.AutosaveResult) string {
	switch {
	case left.Err != nil && left.Lost.Empty():
		return ""
	case left.Copy == kept.Current && !left.Redacted.Empty():
		return human.Advice("Only a part of the run remains. To open it, type: " + resumeLine(left.Path))
	}
	return withOutline(keptHint(left.Path, left.Copy), left.Outline)
}

// lossLine says what is not kept and why, or returns "".
func lossLine(left debugger.AutosaveResult) string {
	if !left.Redacted.Empty() {
		return fmt.Sprintf("Not kept (because of --payload): %s.", left.Redacted)
	}

	lost := left.Lost
	if lost.Empty() {
		return ""
	}

	named := lost.Inventory.String()
	events := "the latest events"
	if lost.Start {
		events = "the run"
	}

	what := cmp.Or(named, "your latest changes")
	switch {
	case lost.Events && named != "":
		what = events + ", with " + named
	case lost.Events:
		what = events
	}

	if left.Outline != "" { // so the notes are kept, as text
		return fmt.Sprintf("Not in a recording (%s): %s.", human.OneLine(left.Err), what)
	}
	return fmt.Sprintf("Not kept (%s): %s.", human.OneLine(left.Err), what)
}

// newestKept returns the file for resume without an argument, and the cockpit's first message. It lists the older runs on w.
func newestKept(w io.Writer) (path, notice string, err error) {
	listOutlines(w)
	runs, open := keptRuns().Runs()
	switch {
	case len(runs) == 0 && open > 0:
		return "", "", errors.New("the last run is still open in another cockpit. To continue a recording, type: raftscope resume FILE")
	case len(runs) == 0:
		return "", "", errors.New("no run is kept. To continue a recording, type: raftscope resume FILE")
	}
	state := kept.StateOf(runs[0].Path) // Announce removes the sign of an outdated copy
	runs[0].Announce()
	listOlder(w, runs[1:])

	what := "your run"
	if state == kept.Outdated {
		what = "only an earlier copy of your run"
	}
	notice = fmt.Sprintf("this is %s of %s", what, runs[0].Ended.Format(keptTime))
	if open > 0 {
		notice += ", not the one that is still open in another cockpit"
	}
	return runs[0].Path, notice + ". To give it a name, type :save FILE", nil
}
