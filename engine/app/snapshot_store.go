package app

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"reflect"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/human"
	"raftscope/internal/source"
)

// StoreError is an error or a panic of the user's snapshot store.
type StoreError struct{ text string }

func (e *StoreError) Error() string { return e.text }

// SnapshotStore wraps what App.Snapshots has returned, and checks it. After its first bug, all calls fail.
// Any goroutine may use it. Its errors are of type *StoreError.
type SnapshotStore struct {
	inner  raft.SnapshotStore
	ledger *SnapshotLedger
	onBug  func(error)
	origin string // ends a message with the line of App.Snapshots, because only a panic has a line of its own

	mu       sync.Mutex // guards the rest; the user's code runs without it
	sinks    []*ownSink // that are open
	readers  []*ownReader
	err      error
	panicked bool // it may hold a lock that Close needs
}

// OpenSnapshots calls App.Snapshots. onBug gets the store's first bug, and is nil for a node that is not running.
// Close the result even if there is an error.
func (a *App) OpenSnapshots(dir string, ledger *SnapshotLedger, onBug func(error)) (*SnapshotStore, error) {
	s := &SnapshotStore{ledger: ledger, onBug: onBug}
	s.origin = " (the store from " + human.Clean(source.EntryOf(reflect.ValueOf(a.Snapshots)).Position()) + ")"
	ledger.setFrozen(false)
	err := s.call("App.Snapshots", never, func() error {
		inner, err := a.Snapshots(dir)
		if err != nil || inner == nil {
			return cmp.Or(err, errors.New("it returns no store"))
		}
		s.inner = inner
		return nil
	})
	if err == nil {
		_, err = s.List()
	}
	return s, err
}

func never() bool  { return false }
func always() bool { return true }

// call runs the user's code. A panic is a bug. So is an error without an excuse, because no fault reaches the store.
func (s *SnapshotStore) call(name string, excused func() bool, code func() error) (err error) {
	if err := s.failure(); err != nil {
		return err
	}
	p := Guard(name, func() { err = code() }, func(p *Panic) {
		s.locked(func() { s.panicked = true })
		s.fail("%v", p)
	})
	switch {
	case p != nil:
		return s.failure()
	case err == nil:
		return nil
	case excused():
		return &StoreError{err.Error()}
	}
	return s.fail("%s fails: %v%s", name, err, s.origin)
}

func (s *SnapshotStore) locked(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func (s *SnapshotStore) failure() (err error) {
	s.locked(func() { err = s.err })
	return err
}

// fail notes a bug, and returns the first one.
func (s *SnapshotStore) fail(format string, args ...any) error {
	bug := &StoreError{fmt.Sprintf(format, args...)}
	s.locked(func() { s.err = cmp.Or(s.err, error(bug)) })
	first := s.failure()
	if first == bug && s.onBug != nil {
		s.onBug(bug)
	}
	return first
}

// busy reports whether a snapshot is open. A store may then refuse another one, and raft tries again later.
func (s *SnapshotStore) busy() (busy bool) {
	s.locked(func() { busy = len(s.sinks)+len(s.readers) > 0 })
	return busy
}

// Create implements raft.SnapshotStore.
func (s *SnapshotStore) Create(version raft.SnapshotVersion, index, term uint64, members raft.Configuration, membersIndex uint64,
	transport raft.Transport,
) (raft.SnapshotSink, error) {
	meta := raft.SnapshotMeta{Index: index, Term: term, Configuration: members.Clone(), ConfigurationIndex: membersIndex}
	sink := &ownSink{store: s, repeats: s.ledger.has(&meta, nil)}
	err := s.call("Create of "+nameOf(&meta), sink.excused, func() (err error) {
		if sink.inner, err = s.inner.Create(version, index, term, members, membersIndex, transport); err == nil {
			sink.id = sink.inner.ID()
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	sink.record = s.ledger.begin(meta, s.onBug != nil)
	s.locked(func() { s.sinks = append(s.sinks, sink) })
	return sink, nil
}

// List implements raft.SnapshotStore.
func (s *SnapshotStore) List() (all []*raft.SnapshotMeta, err error) {
	needed := s.ledger.newest() // a snapshot may be completed during the call
	err = s.call("List", never, func() (err error) {
		if all, err = s.inner.List(); err == nil && slices.Contains(all, nil) {
			return errors.New("it returns nil for a snapshot")
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if problem := s.ledger.checkList(all, needed); problem != "" {
		return nil, s.fail("List %s%s", problem, s.origin)
	}
	return all, nil
}

// listed returns the snapshot with an ID, or nil.
func (s *SnapshotStore) listed(id string) *raft.SnapshotMeta {
	all, _ := s.List() // that has reported its error
	if i := slices.IndexFunc(all, func(m *raft.SnapshotMeta) bool { return m.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// Open implements raft.SnapshotStore.
func (s *SnapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	return s.open(id, func() bool { return s.busy() || s.listed(id) == nil }) // a newer one may have replaced it
}

func (s *SnapshotStore) open(id string, excused func() bool) (meta *raft.SnapshotMeta, _ io.ReadCloser, err error) {
	r := &ownReader{store: s}
	err = s.call(fmt.Sprintf("Open(%q)", id), excused, func() (err error) {
		if meta, r.inner, err = s.inner.Open(id); err == nil && (meta == nil || r.inner == nil) {
			return errors.New("it returns nil")
		}
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	s.locked(func() { s.readers = append(s.readers, r) })
	if problem := s.ledger.checkMeta(meta); problem != "" {
		return nil, nil, s.fail("Open %s%s", problem, s.origin)
	}
	return meta, r, nil
}

// Restored notes that the state machine has restored a snapshot. Raft now relies on it.
func (s *SnapshotStore) Restored(meta *raft.SnapshotMeta) { s.ledger.need(meta) }

// CheckUnrestored takes the snapshot that raft starts from, although the state machine lacks its data. If the node has
// received it, that is a bug: only the app can know that it was never restored.
func (s *SnapshotStore) CheckUnrestored(meta *raft.SnapshotMeta) {
	if s.ledger.has(meta, func(r *snapshotRecord) bool { return r.received }) {
		s.fail("List returns %s, which was never restored. With NoSnapshotRestoreOnStart, its data is lost%s", nameOf(meta), s.origin)
	}
}

// Close closes the user's store, unless that is fsm, which the caller closes. If a snapshot is still open, freeze comes
// first, because a process that ends would leave its files as they are.
func (s *SnapshotStore) Close(fsm raft.FSM, freeze func()) (err error) {
	var (
		sinks   []*ownSink
		readers []*ownReader
		usable  bool
	)
	s.locked(func() {
		sinks, readers, usable = s.sinks, s.readers, !s.panicked
		s.sinks, s.readers, s.err = nil, nil, cmp.Or(s.err, error(&StoreError{os.ErrClosed.Error()}))
	})
	for _, sink := range sinks {
		s.ledger.end(sink.record, abandoned)
		freeze()
	}
	if !usable {
		return nil
	}
	return Guard("Close", func() { // the next start shows what an error has lost
		for _, sink := range sinks {
			_ = sink.inner.Cancel()
		}
		for _, r := range readers {
			_ = r.inner.Close()
		}
		if c, closes := s.inner.(io.Closer); closes && !(reflect.ValueOf(c).Comparable() && any(c) == any(fsm)) {
			_ = c.Close()
		}
	}, nil)
}

// ownReader is an open snapshot of a SnapshotStore.
type ownReader struct {
	store *SnapshotStore
	inner io.ReadCloser
}

// UnwrapReader returns the reader of the user's store, if r comes from a SnapshotStore, and otherwise r.
func UnwrapReader(r io.ReadCloser) io.ReadCloser {
	if own, ok := r.(*ownReader); ok {
		return own.inner
	}
	return r
}

// Read passes errors on as they are, because Restore may have closed the reader.
func (r *ownReader) Read(p []byte) (n int, err error) {
	if bug := r.store.call("Read of a snapshot", never, func() error { n, err = r.inner.Read(p); return nil }); bug != nil {
		return 0, bug
	}
	return n, err
}

func (r *ownReader) Close() error {
	s := r.store
	return s.call("Close of a reader", always, func() error { // raft ignores that error
		s.locked(func() { s.readers = slices.DeleteFunc(s.readers, func(other *ownReader) bool { return other == r }) })
		return r.inner.Close()
	})
}
