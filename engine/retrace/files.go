package retrace

import (
	"context"
	"iter"

	"raftscope/replay/join"
	"raftscope/replay/load"
	"raftscope/sm/catalog"
)

// Files are the recordings of some servers, as a load.Source.
type Files struct {
	Paths   []string
	Options join.Options // its Progress is not used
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
	run, err := join.Open(ctx, f.Paths, f.Options)
	opening = false
	if err != nil {
		return err
	}
	defer run.Close()
	if err := to.AddKinds(catalog.JoinedSpecs()); err != nil {
		return err
	}
	return Events(ctx, watched{run, to}, to)
}

// watched is a run that tells a sink when it waits for the servers.
type watched struct {
	*join.Run
	sink load.Sink
}

// Steps implements Source.
func (w watched) Steps(ctx context.Context) iter.Seq2[join.Step, error] {
	return func(yield func(join.Step, error) bool) {
		for step, err := range w.Run.Steps(ctx) {
			if !yield(step, err) {
				return
			}
			if step.Phase == join.Waits { // Events has passed on all events by now
				w.sink.Waits()
			}
		}
	}
}
