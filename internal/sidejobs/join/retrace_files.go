package join

import (
	"context"

	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Recordings are the recordings of some servers, as a load.Source.
type Recordings struct {
	Paths   []string
	Options Options // its Progress and Waits are not used
}

// surveySpeed is about how much faster Open reads a byte than Retrace. Without it, the progress would jump to two thirds.
const surveySpeed = 16

// Read implements load.Source. It fails with the error of Open or Retrace.
func (f Recordings) Read(ctx context.Context, to load.Sink) error {
	var surveyed int64 // how many bytes Open has read
	limited := &limitedSink{Sink: to}
	opening := true
	f.Options.Progress = func(read, total int64) {
		limited.size = max(limited.size, total/3) // each byte is read three times
		if opening {
			surveyed = read
			to.Reached(read/surveySpeed, total/2)
		} else {
			to.Reached(read-surveyed+surveyed/surveySpeed, total-surveyed+surveyed/surveySpeed)
		}
	}
	f.Options.Waits = to.Waits // Events has passed on all events by then
	run, err := Open(ctx, f.Paths, f.Options)
	opening = false
	if err != nil {
		return err
	}
	defer run.Close()
	if err := to.AddKinds(catalog.JoinedSpecs()); err != nil {
		return err
	}
	return Retrace(ctx, run, limited)
}

// denser is how many times more a byte may stand for than in the recording of a run. That allows 48 kB of memory. The densest
// file that a recorder writes has ten writes in each byte, which need 37 kB.
const denser = 512

// limitedSink is a sink that takes only as many events as files of a size can have.
type limitedSink struct {
	sm.Sink
	size int64
	room frames.MemoryBudget
}

// Take implements sm.Sink.
func (l *limitedSink) Take(events []sm.Event) error {
	if len(events) > 0 {
		if err := l.room.Take(&frames.Frame{Kind: wire.FrameEvents, Events: events}, denser*l.size, 0); err != nil {
			return err
		}
	}
	return l.Sink.Take(events)
}
