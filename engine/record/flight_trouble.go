package record

import (
	"cmp"
	"fmt"
	"time"

	"raftscope/engine/record/calls"
)

// slowPause is the least time between two reports of a slow write. On a slow disk, all writes are slow.
const slowPause = time.Second

// pendingWrites are the commands that are stored, but not applied yet. Commands that were stored together share a place.
type pendingWrites struct {
	ring       [256]pendingWrite
	first, n   int
	quietUntil time.Duration
}

type pendingWrite struct {
	index uint64        // of the last command
	since time.Duration // when raft began to store it
}

// slowWrite is a write that takes too long. It is zero if there is none.
type slowWrite struct {
	index uint64
	age   time.Duration
}

func (w *pendingWrites) at(i int) *pendingWrite { return &w.ring[(w.first+i)%len(w.ring)] }

// push adds a write. If the ring is full, it replaces the newest: the older ones are overdue first.
func (w *pendingWrites) push(x pendingWrite) {
	w.n = min(w.n+1, len(w.ring))
	*w.at(w.n - 1) = x
}

func (w *pendingWrites) forget() { w.n = 0 }

func (w *pendingWrites) forgetUpTo(index uint64) {
	for w.n > 0 && w.at(0).index <= index {
		w.first, w.n = (w.first+1)%len(w.ring), w.n-1
	}
}

func (w *pendingWrites) forgetFrom(index uint64) {
	for w.n > 0 && w.at(w.n-1).index >= index {
		w.n--
	}
}

// watchWrites starts the clock for entries that raft begins to store. Only commands are sure to reach the state machine.
func (l *life) watchWrites(entries []calls.Entry) {
	if l.recorder.options.SlowWrite <= 0 || !l.on.Load() {
		return
	}
	for i := len(entries) - 1; i >= 0; i-- {
		if entries[i].Type == calls.CommandEntry {
			l.writes.push(pendingWrite{entries[i].Index, l.now})
			return
		}
	}
}

// overdue returns the oldest write if it takes longer than Options.SlowWrite. It returns each write only once.
func (l *life) overdue() slowWrite {
	w := &l.writes
	if w.n == 0 {
		return slowWrite{}
	}
	oldest, limit := *w.at(0), l.recorder.options.SlowWrite
	age := l.now - oldest.since
	if l.state.Role != calls.Leader { // an idle leader tells it of a commit that late (replication.go, replicate)
		limit = max(limit, limit+2*l.server.CommitTimeout)
	}
	if age <= limit || l.now < w.quietUntil {
		return slowWrite{}
	}
	w.forget()
	w.quietUntil = l.now + slowPause
	l.keep(keepAfterError)
	return slowWrite{oldest.index, age}
}

// report tells the flight recorder of a slow write, if there is one. Call it after unlock, like the other reports.
func (l *life) report(s slowWrite) {
	if s.age > 0 {
		l.recorder.trouble(fmt.Sprintf("slow write: %s has needed %v for entry %d", l.name(), s.age.Round(time.Microsecond*100), s.index))
	}
}

func (l *life) lostLeader(leader calls.ServerID) {
	switch {
	case !l.on.Load():
	case leader == l.server.ID:
		l.recorder.trouble(fmt.Sprintf("lost leader: %s stepped down", l.name()))
	default:
		l.recorder.trouble(fmt.Sprintf("lost leader: %s no longer follows %s", l.name(), leader))
	}
}

// storageFailed reports an error of a store, unless failure is empty. Raft panics after some of them, so the batch is cut at once.
func (l *life) storageFailed(action, failure string) {
	if failure == "" || !l.on.Load() {
		return
	}
	l.lock()
	l.keep(keepAfterError)
	if l.recording && l.now >= l.noCutUntil {
		l.noCutUntil = l.now + batchTime
		l.cut()
	}
	l.unlock()
	l.recorder.trouble(fmt.Sprintf("storage error: %s cannot %s: %s", l.name(), action, failure))
}

func (l *life) name() string { return cmp.Or(l.server.Name, string(l.server.ID)) }
