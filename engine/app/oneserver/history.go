// Package oneserver checks that a cluster answers like a single server. It needs no model of the app: the model is the
// user's own handler and state machine, on a raft of one node.
//
// The log already orders the writes, so there is no search for a linearization:
//
//   - A call with entries takes effect at one of them.
//   - Any other call must fit a position between what clients knew at its start, and what was applied at its end.
//   - Entries of failed calls, and of the app's own goroutines, go straight to the state machine.
//   - Only answers are compared.
//
// If the single server cannot stand in for the real one, the call is not checked, and its [Verdict] says why.
package oneserver

import (
	"sort"
	"sync"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

// Limits of a history.
const (
	eventsMax  = 100_000 // entries and answers
	waitingMax = 1000    // answers that are not checked yet
)

// History has the entries and the calls of a cluster. Any goroutine may use it.
//
// A position is a number of entries: the state at position 3 is that after the first three.
type History struct {
	mu      sync.Mutex
	log     []*raft.Log
	answers int
	stopped UncheckedReason // empty while it checks

	line    chan struct{} // closed when the last check in the line has ended
	waiting int

	checker answerChecker // belongs to the first check in the line
}

// New returns a history that keeps files below dir. garbage counts the bytes that the checks allocate.
func New(a *app.App, dir string, garbage func(bytes int64)) *History {
	h := &History{line: make(chan struct{}), checker: newChecker(a, dir, garbage)}
	close(h.line)
	return h
}

// Request is what a client sends.
type Request struct {
	Data    []byte
	Release app.Release // of the node that gets it
	Seed    func()      // makes the caller draw the random numbers that the real handler has drawn
}

// Call is a request in progress.
type Call struct {
	Request
	history *History
	callFacts
}

// callFacts is what has happened during a call. History.mu guards it.
type callFacts struct {
	began, ended int // positions
	known        int // how many answers clients had at its start
	saw          int // the oldest position that a handler may have read
	entries      []int
	unsure       bool // an attempt has failed, so its next entry may be a retry
	second       int64
}

// Begin notes the start of a call, on a node that has applied the entries up to index.
func (h *History) Begin(r Request, index uint64) *Call {
	h.mu.Lock()
	defer h.mu.Unlock()
	return &Call{r, h, callFacts{began: len(h.log), known: h.answers, saw: h.position(index), second: thisSecond()}}
}

// position returns the position after an index. h.mu is held.
func (h *History) position(index uint64) int {
	return sort.Search(len(h.log), func(i int) bool { return h.log[i].Index > index })
}

// Reaches notes that the call is forwarded to a node that has applied the entries up to index.
func (c *Call) Reaches(index uint64) {
	c.history.mu.Lock()
	defer c.history.mu.Unlock()
	c.saw = min(c.saw, c.history.position(index))
}

// AttemptFailed notes that an Apply or a forwarded request of the call has failed.
func (c *Call) AttemptFailed() {
	c.history.mu.Lock()
	defer c.history.mu.Unlock()
	c.unsure = true
}

// Applies notes that a node is about to apply a command or a configuration. owner is nil if no call has submitted it.
func (h *History) Applies(log *raft.Log, owner *Call) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if last := len(h.log) - 1; h.stopped != "" || last >= 0 && log.Index <= h.log[last].Index {
		return
	}
	h.log = append(h.log, app.CopyLog(log))
	if owner != nil {
		owner.entries = append(owner.entries, len(h.log))
	}
	h.stopIfFull()
}

// stopIfFull bounds the memory. h.mu is held.
func (h *History) stopIfFull() {
	if len(h.log)+h.answers > eventsMax {
		h.stopped, h.log = TooLong, nil
	}
}

// Stop ends the checks.
func (h *History) Stop(why UncheckedReason) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.stopped, h.log = why, nil
}

// Returns notes that the client has got an answer. Call check once, to get the verdict. That takes as much virtual time
// as the handler sleeps, and it waits for the checks of earlier answers.
func (c *Call) Returns(answer app.State) (check func() Verdict) {
	h := c.history
	h.mu.Lock()
	defer h.mu.Unlock()
	switch h.stopIfFull(); {
	case h.stopped != "":
		why := h.stopped
		return func() Verdict { return Verdict{Unchecked: why} }
	case h.waiting >= waitingMax:
		return func() Verdict { return Verdict{Unchecked: TooMany} }
	}
	h.answers++
	q, wait, leave := h.getInLine(c)
	q.answer = answer
	return func() Verdict {
		<-wait
		defer leave()
		v := q.verdict()
		if v.Unchecked == TooLong {
			h.Stop(TooLong)
		}
		return v
	}
}

// Answerable reports whether a single server that has all applied entries answers the request without an error.
func (c *Call) Answerable() bool {
	h := c.history
	h.mu.Lock()
	if h.stopped != "" || h.waiting >= waitingMax {
		h.mu.Unlock()
		return false
	}
	q, wait, leave := h.getInLine(c)
	h.mu.Unlock()
	<-wait
	defer leave()
	out := q.serve(serverQuery{version: q.real, at: q.ended})
	return q.broken == nil && out.err == nil
}

// getInLine begins the check of a call that ends now. wait is closed when it is the caller's turn to use the checker. h.mu is held.
func (h *History) getInLine(c *Call) (q *answerCheck, wait <-chan struct{}, leave func()) {
	q = &answerCheck{answerChecker: &h.checker, Request: c.Request, callFacts: c.callFacts, log: h.log}
	q.ended = len(h.log)
	wait, done := h.line, make(chan struct{})
	h.line = done
	h.waiting++
	return q, wait, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.waiting--
		close(done)
	}
}
