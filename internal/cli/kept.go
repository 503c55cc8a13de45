package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/base/userfile"
	"raftscope/internal/debugger"
	"raftscope/internal/save/kept"
)

func keptRuns() kept.Dir { return kept.Dir(userfile.State("runs")) }

func isKept(path string) bool { return keptRuns().Has(path) }

const keptTime = "Jan 2 15:04"

// keptNotice mentions the newest unsaved run that the user has not heard of, or returns "".
func keptNotice() string {
	runs, _ := keptRuns().Runs()
	for _, r := range runs {
		state := kept.StateOf(r.Path) // Announce removes the sign of an outdated copy
		if !r.Announce() {
			continue
		}

		format := "your run of %s is kept"
		if state == kept.Outdated {
			format = "only an earlier copy of your run of %s remains"
		}
		return fmt.Sprintf(format+". To continue it, quit and type: %s", r.Ended.Format(keptTime), resumeLine(r.Path))
	}
	return ""
}

// expiringShown is how many runs one cockpit warns of. It adds at most one, so they cannot pile up.
const expiringShown = 2

// expiryWarnings names the notes and branches of kept runs that are beyond the limits. The caller must show them, because these runs
// may be deleted later. The notice is for the cockpit, and the farewell adds the commands that open the runs.
func expiryWarnings() (notice, farewell string) {
	runs := keptRuns().Expiring()
	for _, r := range runs[:min(len(runs), expiringShown)] {
		r.Warned()
		warning := fmt.Sprintf("Your run of %s will be deleted after %.0f hours, with %s",
			r.Ended.Format(keptTime), kept.Grace.Hours(), r.Has.Brief())
		notice = sentences(warning, cmp.Or(notice, "when you quit, raftscope says how to save it"))
		farewell += human.Advice(warning+". To open and save it, type: "+resumeLine(r.Path)) + "\n"
	}
	return notice, farewell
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
	switch state {
	case kept.Current:
		return human.Advice("The run is kept. To continue it, type: " + resumeLine(path))
	case kept.Outdated:
		return human.Advice("Only an earlier copy of the run remains. To continue it, type: " + resumeLine(path))
	}
	return ""
}

// remainsHint is keptHint for a cockpit of this process. An outdated copy is of no use if other files have all the work.
func remainsHint(left debugger.Remains) string {
	switch {
	case left.Err != nil && left.Lost.Empty():
		return ""
	case left.Copy == kept.Current && !left.Redacted.Empty():
		return human.Advice("Only a part of the run remains. To open it, type: " + resumeLine(left.Path))
	}
	return keptHint(left.Path, left.Copy)
}

// lossLine says what is not kept and why, or returns "".
func lossLine(left debugger.Remains) string {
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
	return fmt.Sprintf("Not kept (%s): %s.", human.OneLine(left.Err), what)
}

// newestKept returns the file for resume without an argument, and the cockpit's first message. It lists the older runs on w.
func newestKept(w io.Writer) (path, notice string, err error) {
	runs, open := keptRuns().Runs()
	switch {
	case len(runs) == 0 && open > 0:
		return "", "", errors.New("the last run is still open in another cockpit. To continue a recording, type: raftscope resume FILE")
	case len(runs) == 0:
		return "", "", errors.New("no run is kept. To continue a recording, type: raftscope resume FILE")
	}
	state := kept.StateOf(runs[0].Path) // Announce removes the sign of an outdated copy
	runs[0].Announce()
	for _, r := range runs[1:] {
		advise(w, "For the older run of %s, type: raftscope resume %s\n", r.Ended.Format(keptTime), human.ShellWord(r.Path))
	}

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
