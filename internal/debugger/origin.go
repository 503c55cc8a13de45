package debugger

import (
	"context"
	"errors"
	"fmt"
	"go/version"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/scenario"
	"raftscope/internal/source"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/notes"
)

// RunOrigin is the header of the recording that a run comes from. It says whether the run's commands can run again.
type RunOrigin recorder.Header

// check says why a run cannot be repeated up to a moment, or returns nil.
func (o RunOrigin) check(at replay.View) error {
	if o.Payload != "" {
		return errors.New("it lacks what the clients wrote, expected a recording without --payload")
	}
	return engine.Resumable(at)
}

// Journal returns the journal up to a moment.
func (o RunOrigin) Journal(at replay.View) (*engine.Journal, error) {
	if err := o.check(at); err != nil {
		return nil, err
	}
	return engine.JournalOf(at)
}

// WhyMayDiverge says why the commands of an honest recording may give other events here. It is empty if they must not.
func (o RunOrigin) WhyMayDiverge() string {
	if other := otherBuild(o.Versions, engine.Versions()); other != "" {
		return "it was recorded with " + other
	}
	if err := engine.Reproducible(); err != nil {
		return err.Error()
	}
	return ""
}

// Repeated returns what to tell the user once the run has repeated, or "" if that was to be expected.
func (o RunOrigin) Repeated() string {
	if excuse := o.WhyMayDiverge(); excuse != "" {
		return excuse + ". Its commands still give the same events"
	}
	return ""
}

// otherBuild says how a recording's program differs from ours, or returns "". It only names what changes a run. All other
// differences, like those of bbolt, are just another build.
func otherBuild(theirs, ours map[string]string) string {
	differs := func(name string) string {
		return fmt.Sprintf("%s %q, and this is %q", name, human.Clip(theirs[name], 60), ours[name])
	}
	const raft = source.RaftModule
	text := "another build of raftscope"
	switch hash := theirs[engine.BuildKey]; {
	case theirs[raft] == source.LocalCopy && hash != ours[engine.BuildKey]:
		text += ", whose raft was a local copy"
	case ours[raft] == source.LocalCopy && hash != ours[engine.BuildKey]:
		text += ", and raft is now a local copy"
	case theirs["raftscope"] != ours["raftscope"]:
		text = differs("raftscope")
	case theirs[raft] != ours[raft] && ours[raft] != "": // a test binary does not know its dependencies
		text = differs(raft)
	case hash != "" && hash == ours[engine.BuildKey]:
		return ""
	}
	if was, is := theirs[engine.SystemKey], ours[engine.SystemKey]; was != is && was != "" {
		text += fmt.Sprintf(" (on %s then, and on %s now)", human.Clip(was, 30), is)
	}
	// With another Go release, select picks differently.
	if was, is := goRelease(theirs["go"]), goRelease(ours["go"]); was != is && was != "" && is != "" {
		text += fmt.Sprintf(" (built with %s then, and with %s now)", was, is)
	}
	return text
}

// goRelease returns go1.26 for go1.26.8, or "" if that is no version of Go.
func goRelease(v string) string {
	v, _, _ = strings.Cut(v, " ") // experiments follow
	return human.Clip(version.Lang(v), 20)
}

// Changes returns how the run's raft differs from its release, or nil. Only the build that has made a run knows that.
func (o RunOrigin) Changes() *source.Diff {
	if otherBuild(o.Versions, engine.Versions()) != "" {
		return nil
	}
	return source.RaftChanges()
}

// Explain adds to the error of a run that has diverged the likely reason, and the build that repeats the run.
func (o RunOrigin) Explain(err error) error {
	if maker := o.Maker(); maker != "" && errors.Is(err, engine.ErrDiverged) {
		return fmt.Errorf("%w. To re-execute all of it, use %s", o.addLikelyReason(err), maker)
	}
	return o.addLikelyReason(err)
}

// addLikelyReason adds only the likely reason.
func (o RunOrigin) addLikelyReason(err error) error {
	if excuse := o.WhyMayDiverge(); excuse != "" && errors.Is(err, engine.ErrDiverged) {
		return fmt.Errorf("%s: %w", excuse, err)
	}
	return err
}

// Share returns the command line that opens a moment of a run.
func (o RunOrigin) Share(ctx context.Context, at replay.View, noted ...notes.Note) (string, error) {
	j, err := o.Journal(at)
	if err != nil {
		return "", err
	}
	line, err := scenario.ShareLine(ctx, j, engine.SessionOptions{}, noted...)
	if errors.Is(err, engine.ErrDiverged) {
		return "", fmt.Errorf("%w. You can send the recording instead", o.Explain(err))
	}
	return human.Advice("raftscope open ") + line, err
}

// A run that gives other events here still works in two ways: up to its first different event, and with the build that made it.

// LastOfOldGo names the newest build that repeats the runs of Go 1.26. The changelog says how to make it.
const LastOfOldGo = "raftscope 1.1.0 built with Go 1.26"

func (o RunOrigin) hasOldGo() bool { return goRelease(o.Versions["go"]) == "go1.26" }

// Maker names the build that has made the run, as far as the header says. It is empty if that is this program.
func (o RunOrigin) Maker() string {
	if otherBuild(o.Versions, engine.Versions()) == "" {
		return ""
	}
	return maker(o.Versions, engine.Versions())
}

func maker(theirs, ours map[string]string) string {
	release := human.Clip(theirs["raftscope"], 60)
	goVersion, _, _ := strings.Cut(human.Clip(theirs["go"], 30), " ") // experiments follow
	isNamed := strings.HasPrefix(release, "v") && goVersion != ""
	isLikeOurs := release == ours["raftscope"] && goRelease(goVersion) == goRelease(ours["go"])
	switch {
	case isNamed && !isLikeOurs:
		return fmt.Sprintf("raftscope %s built with %s", release, goVersion)
	case goRelease(goVersion) == "go1.26": // releases before 0.5.0 did not record their number
		return "the build that made it, or try " + LastOfOldGo
	}
	return "the build that made it"
}

// WithEarlier adds advice to the error of a run that has diverged. The number of the last event at which the run still repeats
// completes that advice. Other errors stay as they are, and so do those of a run that differs from its first instant.
func WithEarlier(err error, advice string) error {
	if d, ok := errors.AsType[*engine.DivergenceError](err); ok && d.Repeats > 0 {
		return fmt.Errorf("%w. %s %d", err, advice, d.Repeats)
	}
	return err
}

// ExplainResume is Explain for a file that the user has resumed. input names it for a shell. It is "" for a run that was not resumed.
func (o RunOrigin) ExplainResume(err error, input string) error {
	if input == "" {
		return o.explainBranch(err)
	}
	return WithEarlier(o.Explain(err), "To continue from before that, type: raftscope resume "+input+" --at")
}

// explainBranch is Explain for a branch in the cockpit.
func (o RunOrigin) explainBranch(err error) error {
	return WithEarlier(o.Explain(err), "You can still write or inject a fault before that. To go there, type: goto event")
}

// explainMissing is Explain for a branch that is only stored as commands.
func (o RunOrigin) explainMissing(err error) error {
	if errors.Is(err, engine.ErrDiverged) && o.hasOldGo() {
		return fmt.Errorf("%w. To get its events, resume the file in %s, and save it there", o.addLikelyReason(err), LastOfOldGo)
	}
	return o.Explain(err)
}
