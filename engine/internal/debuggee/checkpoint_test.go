package debuggee

import (
	"errors"
	"math/rand/v2"
	"testing"
	"time"

	"raftscope/engine/internal/forkproc"
)

func TestCheckpointsNeverEnd(t *testing.T) {
	c := &checkpointer{every: time.Millisecond}
	c.plan(forkproc.Size{Memory: 4 << 30, Folder: 1 << 30}, nil)
	if !c.due(2*time.Second, inCommand) {
		t.Error("a large process leaves no checkpoint")
	}

	for range 10 {
		c.plan(forkproc.Size{}, errors.New("the disk is full"))
	}
	if !c.due(2*time.Second, inCommand) {
		t.Error("there is no checkpoint after failures")
	}

	c.plan(forkproc.Size{}, nil)
	if !c.due(8*time.Millisecond, inCommand) {
		t.Error("a process that has shrunk keeps its long pause")
	}
}

func TestActionsMoveCheckpointsButAddNone(t *testing.T) {
	const pause, pauses = 160, 100
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		c := &checkpointer{every: 1, pause: pause}
		made := 0
		var lastAction time.Duration

		for work := range time.Duration(pause * pauses) {
			at := inCommand
			if random.IntN(1+int(seed*seed)) == 0 {
				at = beforeAction
			}
			if c.due(work, at) {
				c.begin(work)
				made++
			}

			most := time.Duration(2 * pause)
			if at == beforeAction && work-lastAction >= pause {
				most = pause / pausePerCopy
			}
			if work-c.last > most {
				t.Fatalf("seed %d: an undo at %d repeats %d, want at most %d", seed, work, work-c.last, most)
			}
			if at == beforeAction {
				lastAction = work
			}
		}
		if made > pauses+1 {
			t.Errorf("seed %d: %d checkpoints in %d pauses", seed, made, pauses)
		}
	}
}
