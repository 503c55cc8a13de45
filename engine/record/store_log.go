package record

import (
	"errors"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
)

// logStore records changes of the log.
type logStore struct {
	raft.LogStore
	tap.Original
	life *life

	// Only raft's main goroutine stores entries (raft.go, dispatchLogs, appendEntries and liveBootstrap).
	entries []calls.Entry
	before  calls.State
}

// commitTracker is what Config.RestoreCommittedLogs needs of a log store, in releases of raft after v1.7.3.
type commitTracker interface {
	StageCommitIndex(index uint64) error
	GetCommitIndex() (uint64, error)
}

// wrapLogs keeps the optional interfaces that raft looks for.
func (l *life) wrapLogs(inner raft.LogStore) raft.LogStore {
	s := &logStore{LogStore: inner, Original: tap.Original{Value: inner}, life: l}
	m, isMonotonic := inner.(tap.MonotonicLogStore)
	c, tracksCommits := inner.(commitTracker)
	switch {
	case isMonotonic && tracksCommits:
		return struct {
			*logStore
			tap.MonotonicLogStore
			commitTracker
		}{s, m, c}
	case tracksCommits:
		return struct {
			*logStore
			commitTracker
		}{s, c}
	case isMonotonic:
		return struct {
			*logStore
			tap.MonotonicLogStore
		}{s, m}
	}
	return s
}

// GetLog implements raft.LogStore. While raft starts, it reads all entries after its snapshot to find the configuration.
func (s *logStore) GetLog(index uint64, log *raft.Log) (err error) {
	l := s.life
	if l.owed.lastEntry != nil {
		return takeOwedError(&l.owed.lastEntry)
	}

	l.guardEntries("LogStore.GetLog", index, index, func() { err = s.LogStore.GetLog(index, log) })
	if raftPanics := err != nil && (l.scanning.Load() || tap.CalledBy(tap.ProcessLogs) != ""); raftPanics {
		l.panicked(appCall{method: raftItself, first: index, last: index}, err) // the panic itself lacks the index
	}

	switch {
	case err != nil && !errors.Is(err, raft.ErrLogNotFound) && !s.expectsMiss(index):
		l.storageFailed("read an entry", l.errorText(err))
	case err == nil && l.scanning.Load() && tap.IsConfiguration(log.Type):
		found := calls.Configuration{Index: index, Members: decodeMembers(log, l.trans)}
		l.lock()
		defer l.unlock()
		configured(&l.state, found)
		add(l, calls.Find{Configuration: found})
	}
	return err
}

// expectsMiss reports whether raft asks for an entry that the log does not have, and accepts any error for it. Some stores have
// their own. But a leader only sends its snapshot for a compacted entry after raft.ErrLogNotFound (replication.go, replicateTo).
func (s *logStore) expectsMiss(index uint64) bool {
	comparesLogs := tap.CalledBy(tap.AppendEntries, tap.ProcessLogs) == tap.AppendEntries

	l := s.life
	l.lock()
	defer l.unlock()
	if index > l.state.Snapshot.Index {
		return index > l.state.End
	}
	return comparesLogs && (index < l.state.First || index > l.state.End)
}

// FirstIndex implements raft.LogStore.
func (s *logStore) FirstIndex() (first uint64, err error) {
	s.life.guard("LogStore.FirstIndex", func() { first, err = s.LogStore.FirstIndex() })
	return first, err
}

// LastIndex implements raft.LogStore.
func (s *logStore) LastIndex() (last uint64, err error) {
	if s.life.owed.lastIndex != nil {
		return 0, takeOwedError(&s.life.owed.lastIndex)
	}

	s.life.guard("LogStore.LastIndex", func() { last, err = s.LogStore.LastIndex() })
	if err == nil && tap.CalledBy(tap.ShouldSnapshot) != "" {
		s.life.checksThreshold(last)
	}
	return last, err
}

// StoreLog implements raft.LogStore.
func (s *logStore) StoreLog(log *raft.Log) (err error) {
	op := s.beginStore([]*raft.Log{log})
	s.life.guardEntries("LogStore.StoreLog", log.Index, log.Index, func() { err = s.LogStore.StoreLog(log) })
	return s.endStore(op, err)
}

// StoreLogs implements raft.LogStore.
func (s *logStore) StoreLogs(logs []*raft.Log) (err error) {
	if len(logs) == 0 {
		return s.LogStore.StoreLogs(logs)
	}
	op := s.beginStore(logs)
	s.life.guardEntries("LogStore.StoreLogs", logs[0].Index, logs[len(logs)-1].Index, func() { err = s.LogStore.StoreLogs(logs) })
	return s.endStore(op, err)
}

func (s *logStore) beginStore(logs []*raft.Log) calls.Op {
	l := s.life
	entries := s.describe(logs)
	l.lockFor(logs[len(logs)-1])
	defer l.unlock()
	l.sample(logs[0].Index, logs[len(logs)-1].Index)
	l.claimProposals(logs, entries)
	l.watchWrites(entries)
	op := l.newOp()
	add(l, calls.Store{Op: op, Entries: entries[:min(len(entries), calls.EntriesMax)]})
	s.before = l.state
	stored(&l.state, entries)
	return op
}

// describe returns the entries for a Store. They are valid until the next call.
func (s *logStore) describe(logs []*raft.Log) []calls.Entry {
	l := s.life
	labeled := l.recorder.options.Describe != nil && l.on.Load()
	members := 0
	s.entries = s.entries[:0]
	for _, log := range logs {
		e := entryOf(log)
		l.recorder.addContents(&e, log)
		switch {
		case e.Type == calls.CommandEntry && labeled && l.sampled(e.Index, e.Index):
			e.Label = l.recorder.label(log.Data)
		case e.Type == calls.ConfigurationEntry:
			e.Members = decodeMembers(log, l.trans)
			members += len(e.Members)
		}
		s.entries = append(s.entries, e)
	}
	for i := 0; members > storedMembersMax; i++ { // the state needs only the newest configurations
		members -= len(s.entries[i].Members)
		s.entries[i].Members = nil
	}
	return s.entries
}

func (s *logStore) endStore(op calls.Op, err error) error {
	l := s.life
	if err == nil && op == 0 {
		return nil
	}
	failure := l.errorText(err)
	l.lock()
	l.done(op, 0, failure)
	if err != nil {
		undoTail(&l.state, &s.before)
		l.writes.forgetFrom(l.state.End + 1)
	}
	l.unlock()
	l.storageFailed("store entries", failure)
	return err
}

// DeleteRange implements raft.LogStore.
func (s *logStore) DeleteRange(first, last uint64) (err error) {
	l := s.life
	d := calls.Delete{First: first, Last: last, Cause: deleteCause()}
	l.settle()
	l.lock()
	before := l.state
	if d.Cause == calls.Conflict {
		l.keep(keepAfterError)
		l.writes.forgetFrom(first)
	}
	d.Op = l.newOp()
	add(l, d)
	deleted(&l.state, d)
	l.unlock()

	l.guardEntries("LogStore.DeleteRange", first, last, func() { err = s.LogStore.DeleteRange(first, last) })

	failure := l.errorText(err)
	l.lock()
	l.done(d.Op, 0, failure)
	switch {
	case err == nil:
	case d.Cause == calls.Conflict:
		undoTail(&l.state, &before)
	default:
		undoHead(&l.state, &before)
	}
	l.unlock()
	l.storageFailed("delete entries", failure)
	if err == nil && d.Cause != calls.Conflict {
		s.skipGap()
	}
	return err
}

// skipGap reads where the log begins after a compaction. A restored snapshot leaves a gap in the log, and the compaction may have
// ended in it.
func (s *logStore) skipGap() {
	first, err := s.FirstIndex()
	l := s.life
	l.lock()
	defer l.unlock()
	if err == nil && l.state.First < first && first <= l.state.End {
		l.state.First = first
	}
}

func deleteCause() calls.Cause {
	switch tap.CalledBy(tap.AppendEntries, tap.InstallSnapshot) {
	case tap.AppendEntries:
		return calls.Conflict
	case tap.InstallSnapshot:
		return calls.Installed
	}
	return calls.Taken
}
