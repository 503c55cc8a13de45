package skewtest

import (
	"slices"
	"testing"
	"time"

	"raftscope/engine/record/calls"
)

// Stall is a time in which no server makes a call. All calls that are in progress take that much longer.
type Stall struct {
	At     time.Time
	Length time.Duration

	Paused       []calls.ServerID // whose recorders notice a pause
	MissesPauses bool             // the recorders are those of release 2.0.0
}

// Insert returns the paths of copies of some recordings that have the stall.
func (s Stall) Insert(t testing.TB, paths ...string) (copies []string) {
	t.Helper()
	for _, path := range paths {
		out := []byte(calls.Magic)
		for _, b := range read(t, path) {
			out = append(out, s.frame(b)...)
		}
		copies = append(copies, writeCopy(t, path, out))
	}
	return copies
}

func (s Stall) frame(b *calls.Batch) []byte {
	begins := b.At + s.At.Sub(b.Wall)
	later := func(at time.Duration) time.Duration {
		if at > begins {
			return at + s.Length
		}
		return at
	}

	head := b.Head
	head.At = later(b.At)
	head.Wall = b.Wall.Add(head.At - b.At)
	head.Server.NoticesPauses = !s.MissesPauses

	var e calls.Encoder
	e.Begin(nil, &head)
	for _, r := range b.Records {
		calls.Add(&e, later(r.At), r.Call)
	}
	if slices.Contains(s.Paused, b.Server.ID) && b.At <= begins && begins < b.Until {
		e.Pause(calls.Pause{From: begins, To: begins + s.Length})
	}
	return e.Finish(later(b.Until))
}
