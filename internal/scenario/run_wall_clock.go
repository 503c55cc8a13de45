package scenario

import (
	"errors"

	"raftscope/replay/grammar"
)

// CheckClock refuses a scenario on the wall clock that needs virtual time. Run calls it first, so that
// you need not wait for the error.
func CheckClock(f *grammar.File, opt Options) error {
	switch {
	case !f.Cluster.Wall:
		return nil
	case opt.Files != "":
		return errors.New("the files of nodes on the wall clock cannot be saved, because they change all the time")
	case opt.Pause > 0:
		return errors.New("the wall clock cannot pause")
	}
	for _, cmd := range f.Commands() {
		if err := grammar.NotOnWallClock(cmd); err != nil {
			return &PlaceError{File: f.Name, Pos: cmd.Position(), Err: err}
		}
	}
	return nil
}
