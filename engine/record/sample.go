package record

import (
	"time"

	"raftscope/engine/record/calls"
)

// sampleBlock is how many consecutive entries sampling takes or leaves out together.
const sampleBlock = 1000

// How long a life keeps recording after something that sampling never leaves out. A server that is down causes two errors a second
// on its leader, so the time after an error is short.
const (
	keepAfterElection = time.Second
	keepAfterError    = 10 * time.Millisecond
)

// samplingState is the part of a life that knows why it must keep recording.
type samplingState struct {
	keepUntil time.Duration
	inFlight  int // requests that sampling wants, and that have no answer yet
}

// sampled reports whether Options.Sample picks any of the indexes first to last.
func (l *life) sampled(first, last uint64) bool {
	if l.recorder.options.Sample <= 1 {
		return true
	}
	n := uint64(l.recorder.options.Sample)
	from, to := first/sampleBlock, last/sampleBlock
	return first <= last && (from%n == 0 || to/n > from/n)
}

// keep makes a life that is on record from now on, for at least d.
func (l *life) keep(d time.Duration) {
	if !l.on.Load() {
		return
	}
	l.keepUntil = max(l.keepUntil, l.now+d)
	if !l.recording {
		l.resume()
	}
}

// sample begins or ends a stretch before new entries are recorded.
func (l *life) sample(first, last uint64) {
	if l.sampled(first, last) {
		l.keep(0)
	} else {
		l.skipUnlessWanted()
	}
}

// wants reports whether sampling picks a request. Votes and snapshots are rare, so it picks all of them.
func (l *life) wants(r calls.Request) bool {
	return r.RPC != calls.AppendEntries || r.Entries > 0 && l.sampled(r.Position.Index+1, r.Position.Index+uint64(r.Entries))
}

// beginRequest numbers a request that is sent or received.
func (l *life) beginRequest(r calls.Request) pendingRequest {
	x := pendingRequest{wanted: l.wants(r), routine: r.RPC == calls.AppendEntries && r.Entries == 0}
	if x.wanted {
		l.inFlight++
		l.keep(0)
	}
	x.op = l.newOp()
	l.urgent = l.urgent || !x.routine
	return x
}

// skipUnlessWanted ends the stretch if the server has a leader, and has applied and sent all entries that sampling picks.
func (l *life) skipUnlessWanted() {
	s := &l.state
	last := max(s.End, s.Applied) + 1 // the next entry counts too
	if l.recording && l.inFlight == 0 && l.now > l.keepUntil && s.Leader != "" && !l.stopping.Load() && !l.sampled(s.Applied, last) {
		l.pause(calls.AfterSample)
	}
}
