package retrace

import (
	"context"

	"raftscope/replay/join"
	"raftscope/replay/load"
	"raftscope/sm/catalog"
)

// Files are the recordings of some servers, as a load.Source.
type Files struct {
	Paths   []string
	Options join.Options // its Progress and Waits are not used
}

// surveySpeed is about how much faster join.Open reads a byte than Events. Without it, the progress would jump to two thirds.
const surveySpeed = 16

// Read implements load.Source. It fails with the error of join.Open or Events.
func (f Files) Read(ctx context.Context, to load.Sink) error {
	var surveyed int64 // how many bytes Open has read
	opening := true
	f.Options.Progress = func(read, total int64) {
		if opening {
			surveyed = read
			to.Reached(read/surveySpeed, total/2)
		} else {
			to.Reached(read-surveyed+surveyed/surveySpeed, total-surveyed+surveyed/surveySpeed)
		}
	}
	f.Options.Waits = to.Waits // Events has passed on all events by then
	run, err := join.Open(ctx, f.Paths, f.Options)
	opening = false
	if err != nil {
		return err
	}
	defer run.Close()
	if err := to.AddKinds(catalog.JoinedSpecs()); err != nil {
		return err
	}
	return Events(ctx, run, to)
}
