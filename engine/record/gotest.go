package record

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/payload"
	"raftscope/engine/record/spool"
)

// The methods in this file are for "raftscope go test". Its recorders record one server at a time.

// BeginTest makes the recorder record what only tests do. Call it before NewRaft. test is not empty.
func (r *Recorder) BeginTest(test string, mode payload.Mode) {
	r.test = test
	r.payload = mode
}

// EndTest records that the test has returned while the server runs.
func (r *Recorder) EndTest() {
	for _, l := range r.lives.all() {
		l.lock()
		add(l, calls.EndTest{})
		l.unlock()
	}
}

// FailTest records a failure of the test while the server runs, and sets its times. passed is when the previous test passed, or zero.
func (r *Recorder) FailTest(failure calls.Fail, passed time.Time) {
	l := r.reachableLife()
	if l == nil {
		return
	}

	l.lock()
	failure.SincePass = l.sincePass(passed, l.now)
	add(l, failure)
	l.cut()
	l.unlock()
}

// DrainFailure waits briefly until the file has the failure.
func (r *Recorder) DrainFailure() {
	if currentBubble() != "" { // waiting would advance the test's clock
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), panicDelayMax)
	defer cancel()
	r.spool.Drain(ctx)
}

// FailTestAfterStop is FailTest for a server that has shut down. The recorder may be closed.
func (r *Recorder) FailTestAfterStop(failure calls.Fail, passed time.Time) {
	l := r.reachableLife()
	if l == nil {
		return
	}

	l.flush() // this records the shutdown
	frame := l.failAfterStop(failure, passed)
	if frame == nil {
		return
	}

	r.Close()
	ctx, cancel := context.WithTimeout(context.Background(), diskTimeout)
	defer cancel()
	again, _ := spool.Open(ctx, r.path, r.options.forSpool()) // after an error, the file only lacks the failure
	again.Put(frame, 0)
	again.Close(ctx)
}

// reachableLife returns the newest life, or nil. One in another bubble has another clock, and channels that this goroutine must not use.
func (r *Recorder) reachableLife() *life {
	if r.bubble != currentBubble() {
		return nil
	}
	return r.lives.newest.Load()
}

// failAfterStop records a failure at the life's last moment, so that it does not seem to have run for longer. If its recording has
// ended, it returns the frame of one more batch.
func (l *life) failAfterStop(failure calls.Fail, passed time.Time) (frame []byte) {
	l.lock()
	defer l.unlock()
	if !l.down {
		return nil
	}
	if isFinished := l.encoder.Len() == 0; isFinished {
		l.after = calls.AfterBatch
		l.beginBatch()
	}

	l.now = l.encoder.Time()
	failure.Delay = time.Since(l.start) - l.now
	failure.SincePass = l.sincePass(passed, l.now+failure.Delay)
	addClient(l, failure)
	if !l.recording {
		return l.encoder.Finish(l.now)
	}
	l.cut()
	return nil
}

// sincePass returns the SincePass of a failure at a time of the life. Reading the clock again would move the pass into the next test.
func (l *life) sincePass(passed time.Time, at time.Duration) time.Duration {
	if passed.IsZero() {
		return 0
	}
	return max(0, l.start.Add(at).Sub(passed)) // the clock of a bubble is decades behind
}

var (
	processID    = rand.Uint64()
	processStart = time.Now()
	// bubbleStart is the time at which testing/synctest starts each of its clocks.
	bubbleStart = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
)

// recordClock tells readers which other lives have the same clock.
func (l *life) recordClock() {
	zero := processStart
	if l.recorder.bubble != "" {
		zero = bubbleStart
	}

	l.lock()
	defer l.unlock()
	add(l, calls.Clock{Name: fmt.Sprintf("%x %s", processID, l.recorder.bubble), Start: l.start.Sub(zero)})
}
