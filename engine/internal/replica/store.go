package replica

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/internal/tap"
	"raftscope/sm/catalog"
)

// Store is the user's log store in one life. It compares each result with what raft has stored. A wrong one crashes
// the node before raft sees it, so that raft is not blamed for the consequences.
type Store struct {
	group *Group
	node  Node
	dir   dataDir
	exit  func()

	turn      callLock // guards the rest
	inner     app.Store
	want      *storeLedger
	monotonic bool
	cut       uint64 // where the last change has cut off the end of the log, or zero
	err       error  // why it has crashed the node
}

// Store returns the store of a life. The user's code does not run before Open. After the crash, all methods except
// GetLog and Close call exit, which may end the goroutine.
func (g *Group) Store(n Node, exit func()) *Store {
	return &Store{group: g, node: n, exit: exit, dir: dataDir{path: filepath.Join(n.Dir, "log")}, turn: make(callLock, 1)}
}

// ledgerOf returns the ledger of a node. If its files are gone, it gets a new one.
func (g *Group) ledgerOf(node string, hasFiles bool) *storeLedger {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !hasFiles || g.ledgers[node] == nil {
		g.ledgers[node] = &storeLedger{compacted: map[uint64]entrySummary{}, values: map[string]string{}, numbers: map[string]uint64{}}
	}
	return g.ledgers[node]
}

// Open calls App.Store, and returns the last index of each gap in the log by its first one. Call Close even if it fails.
func (s *Store) Open() (gaps map[uint64]uint64, err error) {
	s.want = s.group.ledgerOf(s.node.Name, s.dir.exists())
	if _, err := s.dir.open(); err != nil {
		return nil, err
	}
	return s.want.gaps(), s.call("App.Store", func() error {
		inner, err := s.group.app.Store(s.dir.path)
		if err != nil || inner == nil {
			return fails("App.Store", cmp.Or(err, errors.New("it returns no store")))
		}
		s.inner = inner
		m, ok := inner.(raft.MonotonicLogStore)
		s.monotonic = ok && m.IsMonotonic()
		return after(s.checkBounds(), "the start of "+s.node.Name)
	})
}

// Unwrap returns what App.Store has returned. Call it right after Open.
func (s *Store) Unwrap() app.Store { return s.inner }

// call is try, followed by exit if that fails.
func (s *Store) call(name string, code func() error) error {
	err := s.try(name, code)
	if err != nil {
		s.exit()
	}
	return err
}

// try runs code that calls the user's store. Its error or panic crashes the node.
func (s *Store) try(name string, code func() error) error {
	s.turn.take()
	defer s.turn.pass()
	if s.err == nil {
		_ = app.Guard(name, func() { s.err = code() }, func(p *app.Panic) {
			s.err, s.inner = p, nil // it may hold a lock that Close needs
			s.crash()
		})
	}
	if s.err != nil {
		s.crash()
	}
	return s.err
}

func (s *Store) crash() {
	s.node.Crash(catalog.RuleLogStore, s.err.Error())
}

// fails names the call that has returned an error, if there is one.
func fails(call string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s fails: %w", call, err)
}

// after names what preceded an error, if there is one.
func after(err error, what string) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w, after %s", err, what)
}

// checkBounds checks both ends of the log. FirstIndex may be too low: raft only begins its compactions there.
// LastIndex may point into a gap before a cut, as in raft's InmemStore: raft only reads that entry when it starts.
func (s *Store) checkBounds() error {
	wantFirst, wantLast := s.want.bounds()
	first, firstErr := s.inner.FirstIndex()
	last, lastErr := s.inner.LastIndex()
	switch {
	case firstErr != nil || lastErr != nil:
		return cmp.Or(fails("FirstIndex", firstErr), fails("LastIndex", lastErr))
	case last < wantLast || last > wantLast && last >= s.cut:
		return fmt.Errorf("LastIndex returns %d instead of %d", last, wantLast)
	case wantLast > 0 && first > wantFirst:
		return fmt.Errorf("FirstIndex returns %d instead of %d", first, wantFirst)
	}
	return nil
}

// get reads an entry and checks it.
func (s *Store) get(index uint64, log *raft.Log) (found bool, err error) {
	at, found := s.want.search(index)
	err = s.inner.GetLog(index, log)
	switch {
	case !found:
		return false, s.checkMissing(index, log, err)
	case err != nil:
		return false, fmt.Errorf("GetLog(%d) returns %q for a stored entry", index, err)
	}
	want := s.want.entries[at]
	if field := want.wrongField(summarize(log)); field != "" {
		return false, changed(field, index)
	}
	if !log.AppendedAt.Equal(want.appendedAt) {
		s.group.lostTime.CompareAndSwap(0, index)
	}
	if want.mark != nil {
		log.Extensions = want.mark
	}
	return true, nil
}

func changed(field string, index uint64) error {
	return fmt.Errorf("%s from GetLog(%d) is not what StoreLogs got", field, index)
}

// checkMissing checks what GetLog has returned for an index that is not in the log.
func (s *Store) checkMissing(index uint64, log *raft.Log, err error) error {
	old, compacted := s.want.compacted[index]
	_, last := s.want.bounds()
	switch {
	case err == nil && !compacted:
		return fmt.Errorf("GetLog(%d) returns an entry instead of raft.ErrLogNotFound", index)
	case err == nil:
		if field := old.wrongField(summarize(log)); field != "" {
			return changed(field, index)
		}
	case err != raft.ErrLogNotFound && index < last:
		// Only this very error makes a leader send a snapshot (replication.go, replicateTo). After the end, any will do.
		return fmt.Errorf("GetLog(%d) returns %q instead of raft.ErrLogNotFound itself", index, err)
	}
	return nil
}

// IsMonotonic implements raft.MonotonicLogStore. To raft, false is the same as lacking the method.
func (s *Store) IsMonotonic() bool { return s.monotonic }

// bounds returns the checked ends of the log.
func (s *Store) bounds(call string) (first, last uint64, err error) {
	err = s.call(call, func() error {
		first, last = s.want.bounds()
		return s.checkBounds()
	})
	return first, last, err
}

// FirstIndex implements raft.LogStore.
func (s *Store) FirstIndex() (uint64, error) {
	first, _, err := s.bounds("FirstIndex")
	return first, err
}

// LastIndex implements raft.LogStore.
func (s *Store) LastIndex() (uint64, error) {
	_, last, err := s.bounds("LastIndex")
	return last, err
}

// GetLog implements raft.LogStore. It always returns: raft could not shut down without the goroutine of a pipeline
// (replication.go, pipelineReplicate).
func (s *Store) GetLog(index uint64, log *raft.Log) error {
	var found bool
	err := s.try("GetLog", func() (err error) {
		found, err = s.get(index, log)
		return err
	})
	if err == nil && !found {
		return raft.ErrLogNotFound
	}
	return err
}

// StoreLog implements raft.LogStore.
func (s *Store) StoreLog(log *raft.Log) error {
	return s.store("StoreLog", []*raft.Log{log}, func(logs []*raft.Log) error { return s.inner.StoreLog(logs[0]) })
}

// StoreLogs implements raft.LogStore.
func (s *Store) StoreLogs(logs []*raft.Log) error {
	return s.store("StoreLogs", logs, func(logs []*raft.Log) error { return s.inner.StoreLogs(logs) })
}

func (s *Store) store(call string, logs []*raft.Log, code func([]*raft.Log) error) error {
	call += ofEntries(logs)
	plain, marks := withoutMarks(logs)
	return s.call(call, func() error {
		if err := code(plain); err != nil {
			return fails(call, err)
		}
		for i, log := range plain {
			entry := summarize(log)
			entry.mark = marks[i]
			s.want.put(entry)
		}
		s.cut = 0
		return after(s.checkBounds(), call)
	})
}

// withoutMarks returns entries as the app has made them, and the Extensions that the probe has added to each.
func withoutMarks(logs []*raft.Log) (plain []*raft.Log, marks [][]byte) {
	plain, marks = slices.Clone(logs), make([][]byte, len(logs))
	for i, log := range logs {
		if bytes.HasPrefix(log.Extensions, []byte(tap.WritePrefix)) {
			c := *log
			plain[i], marks[i], c.Extensions = &c, c.Extensions, nil
		}
	}
	return plain, marks
}

// DeleteRange implements raft.LogStore. Raft gets the exact first index from s, but would begin at the one that the
// user's store reports.
func (s *Store) DeleteRange(from, to uint64) error {
	err := s.call("FirstIndex", func() (err error) {
		if first, _ := s.want.bounds(); from <= first {
			from, err = s.inner.FirstIndex()
		}
		return fails("FirstIndex", err)
	})
	if err != nil || from > to {
		return err
	}
	call := fmt.Sprintf("DeleteRange(%d, %d)", from, to)
	return s.call(call, func() error {
		if err := s.inner.DeleteRange(from, to); err != nil {
			return fails(call, err)
		}
		if _, last := s.want.bounds(); to >= last {
			s.cut = from
		}
		s.want.remove(from, to)
		for _, index := range []uint64{max(from, 1) - 1, from, to, to + 1} { // both sides of each end
			if _, err := s.get(max(index, 1), new(raft.Log)); err != nil {
				return after(err, call)
			}
		}
		return after(s.checkBounds(), call)
	})
}

// Set implements raft.StableStore.
func (s *Store) Set(key, value []byte) error {
	return s.call("Set", func() error {
		s.want.values[string(key)] = string(value)
		return fails("Set", s.inner.Set(key, value))
	})
}

// SetUint64 implements raft.StableStore.
func (s *Store) SetUint64(key []byte, value uint64) error {
	return s.call("SetUint64", func() error {
		s.want.numbers[string(key)] = value
		return fails("SetUint64", s.inner.SetUint64(key, value))
	})
}

// Get implements raft.StableStore.
func (s *Store) Get(key []byte) (value []byte, err error) {
	err = s.call("Get", func() (err error) {
		value, err = s.inner.Get(key)
		return checkValue("Get", key, string(value), s.want.values[string(key)], err)
	})
	if len(value) == 0 {
		return nil, err
	}
	return value, err
}

// GetUint64 implements raft.StableStore.
func (s *Store) GetUint64(key []byte) (value uint64, err error) {
	err = s.call("GetUint64", func() (err error) {
		value, err = s.inner.GetUint64(key)
		return checkValue("GetUint64", key, value, s.want.numbers[string(key)], err)
	})
	return value, err
}

// keyNotFound is the only error that raft accepts for a missing key (api.go, NewRaft).
const keyNotFound = "not found"

func checkValue[T comparable](call string, key []byte, got, want T, err error) error {
	switch {
	case err != nil && err.Error() != keyNotFound:
		return fmt.Errorf("%s(%q) fails with %q, but raft only accepts %q", call, key, err, keyNotFound)
	case got != want:
		return fmt.Errorf("%s(%q) returns %q instead of %q", call, key, fmt.Sprint(got), fmt.Sprint(want))
	}
	return nil
}

// Kill keeps the files as they are now. A call that has begun still completes.
func (s *Store) Kill() {
	s.turn.take()
	defer s.turn.pass()
	s.dir.freeze()
}

// Close closes the user's store. If that fails, the next start shows what is lost. The error comes from this computer's disk.
func (s *Store) Close() error {
	s.turn.take()
	defer s.turn.pass()
	if s.inner == nil || app.Guard("Close", func() { s.inner.Close() }, nil) != nil {
		s.dir.freeze() // to release its locks
	}
	s.err = cmp.Or(s.err, os.ErrClosed)
	return s.dir.rollBack()
}
