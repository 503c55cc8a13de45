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
