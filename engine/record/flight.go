package record

import (
	"context"
	"io"
	"time"
)

const (
	// aftermath is how long the flight recorder waits after trouble, so that the dump shows what came of it.
	// With raft's default timeouts, that is usually enough for an election.
	aftermath = 5 * time.Second
	// dumpEvery is the shortest time between two dumps for trouble, unless the flight recorder holds less than twice that.
	dumpEvery = time.Minute
)

// Dump writes the flight recorder's last minutes to a new file next to the recording, and returns its path.
// If a server is being recorded, the file has a mark that says why. The file appears when it is complete. Dump returns within 5 s.
func (r *Recorder) Dump(why string) (path string, err error) {
	if r == nil {
		return "", errNil
	}
	ctx, cancel := context.WithTimeout(context.Background(), diskTimeout)
	defer cancel()
	r.markDump(why)
	r.flush()
	return r.spool.Dump(ctx)
}

// WriteTo writes the flight recorder's last minutes to w, as a complete recording. A slow w does not delay raft or the recorder.
func (r *Recorder) WriteTo(w io.Writer) (int64, error) {
	if r == nil {
		return 0, errNil
	}
	r.flush()
	frames, _ := r.spool.Recent(0)
	return frames.WriteTo(w)
}

// trouble asks the flight recorder for a dump. It never blocks and takes no mutex of a life.
func (r *Recorder) trouble(why string) {
	if r.test != "" { // a test causes trouble on purpose, and its file has all of it
		return
	}
	select {
	case r.troubles <- why:
	default:
	}
}

// dumpOnTrouble runs until Close. Trouble that comes too soon after a dump is marked at once, and dumped later.
//
// A dump waits for the disk until ctx ends. The disk that made a write slow often holds the recording too.
func (r *Recorder) dumpOnTrouble(ctx context.Context) {
	var last time.Time
	for {
		var why string
		select {
		case why = <-r.troubles:
		case <-r.closing.Done():
			if len(r.troubles) == 0 {
				return
			}
			why = <-r.troubles // programs often exit right after an error
		}
		r.markDump(why)
		wait := max(aftermath, dumpEvery-time.Since(last))
		wait = min(wait, r.spool.Reach()/2) // or the trouble would be forgotten before it is written
		r.logger.Info("will write a dump", "reason", why, "in", wait.Round(time.Second))
		select {
		case <-time.After(wait):
		case <-r.closing.Done():
		}
		select {
		case <-r.troubles: // this dump shows it too
		default:
		}
		r.dumpAndLog(ctx, why)
		if last = time.Now(); r.closing.Err() != nil {
			return
		}
	}
}

func (r *Recorder) dumpOnSignal(ctx context.Context) {
	for {
		select {
		case s := <-r.signals:
			why := "signal: " + s.String()
			r.markDump(why)
			r.dumpAndLog(ctx, why)
		case <-r.closing.Done():
			return
		}
	}
}

func (r *Recorder) markDump(why string) { r.Mark("dump: " + why) }

func (r *Recorder) dumpAndLog(ctx context.Context, why string) {
	r.flush()
	if path, err := r.spool.Dump(ctx); err != nil {
		r.logger.Warn("cannot write a dump", "reason", why, "error", err)
	} else {
		r.logger.Info("wrote a dump", "reason", why, "path", path)
	}
}
