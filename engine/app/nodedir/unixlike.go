package nodedir

import (
	"bytes"
	"encoding/binary"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/internal/base/bounds"
)

// What raft's snapshot store logs and returns becomes events, and a run must have the same events on every system.
// Windows has other paths and other errors, and it cannot remove an open file. This file hides those differences.

const onWindows = runtime.GOOS == "windows"

// unixLogger logs paths and errors as on Unix.
type unixLogger struct{ hclog.Logger }

func (l unixLogger) Info(msg string, args ...any)  { l.Logger.Info(msg, unixArgs(args)...) }
func (l unixLogger) Warn(msg string, args ...any)  { l.Logger.Warn(msg, unixArgs(args)...) }
func (l unixLogger) Error(msg string, args ...any) { l.Logger.Error(msg, unixArgs(args)...) }

func unixArgs(args []any) []any {
	for i, arg := range args {
		switch arg := arg.(type) {
		case string:
			args[i] = slashes(arg)
		case *fs.PathError:
			args[i] = unixError(arg)
		case *os.LinkError:
			args[i] = unixError(arg)
		}
	}
	return args
}

func slashes(path string) string { return strings.ReplaceAll(path, `\`, "/") }

// unixError rewords the errors that raft itself can cause: a snapshot that is gone, and one whose name is taken.
func unixError(err error) error {
	switch e := err.(type) {
	case *fs.PathError:
		if os.IsNotExist(e) {
			return &fs.PathError{Op: e.Op, Path: slashes(e.Path), Err: noEntry{}}
		}
	case *os.LinkError:
		if _, missing := os.Stat(e.New); missing == nil {
			return &os.LinkError{Op: e.Op, Old: slashes(e.Old), New: slashes(e.New), Err: syscall.EEXIST}
		}
	}
	return err
}

// noEntry is ENOENT, whose text on Windows depends on the user's language.
type noEntry struct{}

func (noEntry) Error() string { return "no such file or directory" }
func (noEntry) Unwrap() error { return fs.ErrNotExist }

// unixStore is a snapshot store whose files can be removed at any time.
type unixStore struct {
	raft.SnapshotStore
	dir string
}

// Open reads the whole snapshot, because raft may reap it while a follower still receives it.
func (s unixStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, file, err := s.SnapshotStore.Open(id)
	if err != nil {
		return nil, nil, unixError(err)
	}
	defer file.Close()
	state, err := io.ReadAll(file)
	return meta, io.NopCloser(bytes.NewReader(state)), err
}

func (s unixStore) Create(version raft.SnapshotVersion, index, term uint64, members raft.Configuration, membersIndex uint64,
	transport raft.Transport,
) (raft.SnapshotSink, error) {
	inner, err := s.SnapshotStore.Create(version, index, term, members, membersIndex, transport)
	if err != nil {
		return nil, err
	}
	sink := &unixSink{inner, s.dir}
	unfinished.Lock()
	defer unfinished.Unlock()
	unfinished.sinks = append(unfinished.sinks, sink)
	return sink, nil
}

// unfinished has the sinks whose file is open. A node that crashes never closes them.
var unfinished struct {
	sync.Mutex
	sinks []*unixSink
}

type unixSink struct {
	raft.SnapshotSink
	dir string // of its node
}

func (s *unixSink) Close() error  { return s.finish(s.SnapshotSink.Close()) }
func (s *unixSink) Cancel() error { return s.finish(s.SnapshotSink.Cancel()) }

func (s *unixSink) finish(err error) error {
	unfinished.Lock()
	defer unfinished.Unlock()
	unfinished.sinks = slices.DeleteFunc(unfinished.sinks, func(other *unixSink) bool { return other == s })
	return unixError(err)
}

// Remove removes the folder of a node that is down, even if it has crashed in the middle of a snapshot.
func Remove(dir string) error {
	unfinished.Lock()
	sinks := slices.Clone(unfinished.sinks)
	unfinished.Unlock()
	for _, sink := range sinks {
		if sink.dir == dir {
			sink.Cancel() // if that fails, so does the removal
		}
	}
	return os.RemoveAll(dir)
}

// DatabaseSize returns the size that a folder's database has on Unix. before is the result after the previous transaction,
// or 0. On Windows, bbolt always doubles the file. Elsewhere, it adds a fixed step to a large one (db.go, growSize).
func DatabaseSize(dir string, before int64) (int64, error) {
	const step = 16 << 20
	path := filepath.Join(dir, Database)
	info, err := os.Stat(path)
	if err != nil {
		return 0, err
	}
	if !onWindows || info.Size() <= step {
		return info.Size(), nil
	}
	file, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer file.Close()
	const pagesAt = 56 // in each of the two meta pages
	metas := make([]byte, 2*bounds.PageSize)
	_, err = io.ReadFull(file, metas)
	pages := max(binary.NativeEndian.Uint64(metas[pagesAt:]), binary.NativeEndian.Uint64(metas[bounds.PageSize+pagesAt:]))
	if needed := int64(pages+1) * bounds.PageSize; needed > before {
		return needed + step, err
	}
	return before, err
}
