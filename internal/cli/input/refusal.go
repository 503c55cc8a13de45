package input

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/stores/magic"
)

// ARecording is what the commands that read a run expect.
const ARecording = "a recording"

// nouns has the kinds that some command reads: as one file, and as the contents of a folder.
var nouns = map[Kind]struct{ one, several string }{
	Database:        {"a database", "the data of servers"},
	Log:             {"a server's log", "server logs"},
	Recording:       {ARecording, "recordings"},
	ServerRecording: {"a server's recording", "the recordings of servers"},
	Trace:           {"a trace of dqlite", "traces of dqlite"},
	NDJSON:          {"an export in NDJSON", "exports in NDJSON"},
	ShareLine:       {"a share token", "share tokens"},
	Scenario:        {"a scenario", "scenarios"},
	Shipped:         {"a scenario", "scenarios"},
}

func (k Kind) isKnown() bool {
	return nouns[k].one != "" || k == Unreadable || k == ExploreFolder
}

// Joins reports whether a command reads several files of this kind together.
func (k Kind) Joins() bool { return k == Database || k == Log || k == ServerRecording || k == Trace }

// IsRun reports whether the commands that read a recording also read this kind.
func (k Kind) IsRun() bool { return slices.Contains(Runs, k) }

// Runs lists these kinds, in the order in which they count in a folder.
var Runs = []Kind{ServerRecording, Recording, Trace, NDJSON, ShareLine}

// what completes "NAME is ...".
func (in Input) what() string {
	noun, around := nouns[in.Kind], map[Kind]string{Folder: "a directory", Archive: "an archive"}[in.In]
	switch {
	case in.Kind == ExploreFolder:
		return "a directory with the results of a search"
	case around == "":
		return noun.one
	case noun.one == "":
		return around
	case len(in.Files) > 1 || in.Kind == Database:
		return around + " with " + noun.several
	}
	return around + " with " + noun.one
}

// Is returns sentences that say what the input is, without the last period.
func (in Input) Is() string { return in.Name() + " is " + in.what() + in.problems() }

// problems returns Problems, to follow a sentence.
func (in Input) problems() (text string) {
	for _, problem := range in.Problems[:min(len(in.Problems), 3)] {
		text += ". " + problem
	}
	return text
}

// Refusal returns an error that says what the first input is, and which command reads it. It returns nil if no command does.
func (r *Resolver) Refusal(expected string, all ...Input) error {
	in := all[0]
	switch {
	case in.Kind == Unreadable, in.Kind == in.In && len(in.Problems) > 0:
		return errors.New(strings.TrimPrefix(in.problems(), ". "))
	case in.Kind == Output && expected == ARecording:
		return fmt.Errorf("%s is %s: expected %s", in.Name(), magic.Output, expected)
	case nouns[in.Kind].one == "":
		return nil
	}
	advice := r.Advice(all...)
	if expected == ARecording && (in.Kind == Scenario || in.Kind == Shipped) {
		advice = "To record it, type: raftscope run --record " + human.ShellWord(recordingFor(in.Files[0])) + " " + Words(in.nameable())
	}
	return fmt.Errorf("%s is %s, expected %s%s. %s", in.Name(), in.what(), expected, in.problems(), advice)
}

// Advice returns a sentence with the command that shows the first input, together with the others that it joins with.
func (r *Resolver) Advice(all ...Input) string {
	in := all[0]
	args := []string{in.nameable()}
	for _, other := range all[1:] {
		if in.Kind.Joins() && other.Kind == in.Kind {
			args = append(args, other.Arg)
		}
	}
	it := "it"
	switch {
	case in.isAmbiguous() && IsStream(in.Arg):
		return "To name one of them, save it to a file first"
	case in.isAmbiguous():
		it = "the first"
	}
	switch {
	case in.Kind == Scenario || in.Kind == Shipped:
		return "To run " + it + ", type: raftscope run " + Words(args...)
	case in.Kind.IsRun() && !r.Terminal:
		return "To print " + it + ", type: raftscope events " + Words(args...)
	}
	return "To open " + it + ", type: raftscope open " + Words(args...)
}

func (in Input) isAmbiguous() bool { return len(in.Files) > 1 && !in.Kind.Joins() }

// nameable returns the argument, or the first of its files if a command can only read one of them.
func (in Input) nameable() string {
	if in.isAmbiguous() {
		return in.Files[0]
	}
	return in.Arg
}

// Only returns the file of an input. It fails if there are several.
func (r *Resolver) Only(in Input) (string, error) {
	if len(in.Files) > 1 {
		return "", fmt.Errorf("%s has %d %s, expected one. %s", in.Name(), len(in.Files), nouns[in.Kind].several, r.Advice(in))
	}
	return in.Files[0], nil
}

// recordingFor returns a name for the recording of a scenario that no file has yet.
func recordingFor(scenario string) string {
	stem := strings.TrimSuffix(strings.TrimSuffix(filepath.Base(scenario), ".gz"), ScenarioEnd)
	name := stem + RecordingEnd
	for n := 2; exists(name); n++ {
		name = fmt.Sprint(stem, "-", n, RecordingEnd)
	}
	return name
}

// Words returns arguments as you type them into a shell.
func Words(args ...string) string {
	words := make([]string, len(args))
	for i, arg := range args {
		switch {
		case arg == Stdin:
			words[i] = arg
		case strings.HasPrefix(arg, "-"): // it must not become a flag
			words[i] = human.ShellWord("./" + arg)
		default:
			words[i] = human.ShellWord(arg)
		}
	}
	return strings.Join(words, " ")
}
