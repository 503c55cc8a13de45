package main

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"raftscope/engine"
	"raftscope/engine/chance"
	"raftscope/recorder"
	"raftscope/replay"
)

// origin is the header of the recording that a run comes from. It says whether the run's commands can run again.
type origin recorder.Header

// ownOrigin is the origin of a run that this process has started.
func ownOrigin() origin { return origin{Versions: engine.Versions()} }

// check says why a run cannot be repeated up to a moment, or returns nil.
func (o origin) check(at replay.View) error {
	if o.Payload != "" {
		return errors.New("it lacks what the clients wrote, expected a recording without --payload")
	}
	return engine.Resumable(at)
}

// journal returns the journal up to a moment.
func (o origin) journal(at replay.View) (*engine.Journal, error) {
	if err := o.check(at); err != nil {
		return nil, err
	}
	return engine.JournalOf(at)
}

// excuse says why the commands of an honest recording may give other events here. It is empty if they must not.
func (o origin) excuse() string {
	own := engine.Versions()
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(own))) { // raftscope first
		if o.Versions[name] != own[name] {
			return fmt.Sprintf("it was recorded with %s %q, and this is %q", name, replay.Clip(o.Versions[name], 60), own[name])
		}
	}
	if err := chance.Reproducible(); err != nil {
		return err.Error()
	}
	return ""
}

// explain adds the likely reason to the error of a run that has diverged.
func (o origin) explain(err error) error {
	if excuse := o.excuse(); excuse != "" && errors.Is(err, engine.ErrDiverged) {
		return fmt.Errorf("%s: %w", excuse, err)
	}
	return err
}
