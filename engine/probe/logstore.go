package probe

import (
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// LogStore wraps inner. The result implements raft.MonotonicLogStore only if inner does. A nil
// probe returns inner.
func (p *Probe) LogStore(inner raft.LogStore) raft.LogStore {
	if p == nil {
		return inner
	}
	s := &logStore{LogStore: inner, probe: p}
	if m, ok := inner.(raft.MonotonicLogStore); ok {
		return &monotonicLogStore{logStore: s, MonotonicLogStore: m}
	}
	return s
}

// logStore records changes of the log, and reads whose failure makes raft panic.
type logStore struct {
	raft.LogStore
	probe *Probe

	read atomic.Bool // raft has read an entry

	mu     sync.Mutex
	hidden []uint64 // where unfinished removals make the log end for raft
}

type monotonicLogStore struct {
	*logStore
	raft.MonotonicLogStore
}

// GetLog implements raft.LogStore. In two places, raft panics if it cannot read an entry.
func (s *logStore) GetLog(index uint64, log *raft.Log) error {
	err := s.get(index, log)
	first := !s.read.Swap(true)
	if err != nil && s.probe.opt.WouldPanic != nil {
		if cause := readPlace(tap.CalledBy(tap.ProcessLogs, tap.NewRaft), first); cause != 0 {
			s.probe.opt.WouldPanic(catalog.Crash{Cause: cause, Index: index, Text: err.Error()}.Place())
		}
	}
	return err
}

// readPlace says why raft reads an entry, if it panics when that fails (raft.go, processLogs;
// api.go, NewRaft). Otherwise it returns 0. NewRaft first reads the last entry, and only returns an
// error if that fails.
func readPlace(function tap.Function, first bool) catalog.CrashCause {
	switch {
	case function == tap.ProcessLogs:
		return catalog.PanicAtApply
	case function == tap.NewRaft && !first:
		return catalog.PanicAtStart
	}
	return 0
}

// StoreLog implements raft.LogStore.
func (s *logStore) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

// StoreLogs implements raft.LogStore. Only raft's main goroutine calls it: for new entries on a
// leader (raft.go, dispatchLogs), and for an AppendEntries on a follower (raft.go, appendEntries).
func (s *logStore) StoreLogs(logs []*raft.Log) error {
	if len(logs) == 0 {
		return s.LogStore.StoreLogs(logs)
	}
	p := s.probe
	w := p.beginAppend(logs)
	op := s.appendOp(w, logs)
	op.Main = true
	err := p.do(op, w.machine, catalog.AppendWriting, func() error { return s.LogStore.StoreLogs(logs) })
	p.endAppend(w, err)
	return err
}

func (s *logStore) appendOp(w *appendCall, logs []*raft.Log) Op {
	return Op{
		Kind: catalog.Append.Name(), Machine: w.machine, Bytes: w.bytes, Entries: len(logs),
		First:      func(n int) error { return s.LogStore.StoreLogs(logs[:n]) },
		Unreported: s.probe.unreportedAppend(w),
	}
}

// appendCall is one StoreLogs call.
type appendCall struct {
	machine *sm.Machine
	entries []*entry
	request *Request // the AppendEntries that brought the entries; nil on a leader

	bytes, modeled int
}

func (p *Probe) beginAppend(logs []*raft.Log) *appendCall {
	p.mu.Lock()
	p.confirmRollback() // before other goroutines run, so that it directly follows the truncation
	p.mu.Unlock()
	p.settle()
	p.lockAndObserve()
	defer p.mu.Unlock()
	p.mayEndAt(logs[0].Index - 1)
	w := &appendCall{request: p.handledAppend()}
	for _, log := range logs {
		l := p.logOf(log)
		l.Apply = p.claim(log)
		p.addEntry(w, &l)
	}
	p.bornAppend(w)
	return w
}

// addEntry creates the machine of an entry in a write, and links it to its cause. p.mu is held.
func (p *Probe) addEntry(w *appendCall, log *Log) {
	var e *entry
	switch a, change := log.Apply, p.claimChange(log); {
	case a != nil:
		a.machine.Move(catalog.ApplyAppending)
		e = p.bornEntry(log, catalog.EntryCreated, a.machine, catalog.Becomes)
		e.apply, a.entry = a, e.machine
	case change != nil:
		e = p.bornEntry(log, catalog.EntryCreated, change.machine, catalog.Becomes)
		e.change, change.entry = change, e
	case w.request != nil:
		e = p.bornEntry(log, catalog.EntryCreated, w.request.born(), catalog.Brings)
	case log.Type == raft.LogNoop && p.elected == nil && p.userRestore != nil:
		e = p.bornEntry(log, catalog.EntryCreated, p.userRestore.machine, catalog.Asserts)
		p.userRestore.last = e.machine
	case log.Type == raft.LogNoop:
		e = p.bornEntry(log, catalog.EntryCreated, p.elected, catalog.Asserts)
		p.elected = nil
	default:
		e = p.bornEntry(log, catalog.EntryCreated, nil, "")
	}
	w.entries = append(w.entries, e)
	w.bytes, w.modeled = w.bytes+log.Bytes, w.modeled+log.modeled
}

// bornAppend creates the machine of the disk write. Its cause is the AppendEntries or, on a leader,
// each of its entries. p.mu is held.
func (p *Probe) bornAppend(w *appendCall) {
	n := len(w.entries)
	subject, label := rangeSubject(w.entries[0].index, w.entries[n-1].index), entriesLabel(n)
	buf := p.opt.Buffer
	if w.request != nil {
		w.request.born().Attr(catalog.AttrNewEntries, int64(n))
		w.request.move(catalog.AppendFollowerAppending)
		w.machine = buf.BornOf(w.request.born(), catalog.StoresBy, catalog.Append, catalog.AppendStart, laneMain, subject, label)
	} else {
		w.machine = buf.BornOf(w.entries[0].machine, catalog.StoredBy, catalog.Append, catalog.AppendStart, laneMain, subject, label)
		for _, e := range w.entries[1:] {
			w.machine.LinkFrom(e.machine, catalog.StoredBy)
		}
	}
	showBytes(w.machine, int64(w.bytes), int64(w.modeled))
	w.machine.LinkFrom(p.blocker(), catalog.Blocks)
	w.machine.Move(catalog.AppendPending)
}

func (p *Probe) endAppend(w *appendCall, err error) {
	p.lockAndObserve()
	defer p.mu.Unlock()
	w.machine.Done(err, catalog.AppendDone, catalog.AppendFailed)
	if err != nil && w.request != nil {
		w.request.storeErr = err
	}
	if err == nil && w.request == nil {
		p.replicationsStored()
	}
	p.onDisk(w, err)
}

func entriesLabel(n int) string {
	if n == 1 {
		return "1 entry"
	}
	return itoa(uint64(n)) + " entries"
}

// logReader is the part of *raft.Raft that knows the end of the log. Neither method blocks. Stats
// is slow.
type logReader interface {
	LastIndex() uint64 // of the log or of the snapshot, whichever is higher
	Stats() map[string]string
}

// checkCachedLast compares the last index that raft has cached with the last stored entry. They
// differ after a failed append, for example. While raft's main goroutine stores entries, they also
// differ for a moment. So the check runs only when that goroutine has just finished a request, or
// when the node becomes a follower. If they differed on a leader, check again when it next sends
// entries. cause is what came before, or nil. p.mu is held.
func (p *Probe) checkCachedLast(cause *sm.Machine) {
	b, ok := p.raft.(logReader)
	if !ok || p.isCorrupted() { // followCorruption also compares the terms
		return
	}
	last := b.LastIndex()
	show := func(index, term int64) {
		p.node.After(cause) // and after everything that cause did to the store
		p.node.Attr(catalog.AttrRaftLastIndex, index)
		p.node.Attr(catalog.AttrRaftLastTerm, term)
	}
	stored := p.end()
	if last == stored {
		if p.cachedLast != 0 {
			p.cachedLast = 0
			show(0, 0)
		}
		return
	}
	if last == p.cachedLast {
		return
	}
	p.cachedLast = last
	term, err := strconv.ParseInt(b.Stats()["last_log_term"], 10, 64)
	if err != nil {
		term = 0
	}
	show(int64(last), term)
}
