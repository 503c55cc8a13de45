package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
	"raftscope/internal/base/datadir"
)

// hostFailed ends the run because this computer's own disk failed, for example because it is full.
// Raft would treat that as an error of the node's disk, and the run would be misleading.
//
// While the node has all of its inventory, files that are missing or already exist are raft's own doing. Two snapshots
// of the same entry that begin in the same millisecond get the same name (file_snapshot.go, snapshotName).
func (w *World) hostFailed(n *node, err error) {
	if w.checkFiles(n) != nil || errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrExist) {
		return
	}
	w.fail(w.hostError(n, err))
}

func (l *life) hostFailed(err error) { l.world.hostFailed(l.node, err) }

func (w *World) hostError(n *node, err error) error {
	return HostError{LocatedError{fmt.Errorf("write the files of %s to the disk of this computer: %w (they are in %s; set %s to use another directory)",
		n.name, err, w.parentDir(), datadir.Env)}}
}

// parentDir returns the folder that has the world's folder.
func (w *World) parentDir() string {
	dir, _ := filepath.Abs(w.opt.Dir) // if that fails, "." is all that we know
	return filepath.Dir(dir)
}

// HostError is an error of this computer's disk.
type HostError struct{ Err error }

func (e HostError) Error() string { return e.Err.Error() }

func (e HostError) Unwrap() error { return e.Err }

// LocatedError is an error that already says where the nodes' files are.
type LocatedError struct{ error }

func (e LocatedError) Unwrap() error { return e.error }

// fail ends the run with an error that the cluster did not cause.
func (w *World) fail(err error) {
	select {
	case w.failures <- err:
		w.spoilIfHost(err)
	default: // only the first error counts
	}
}

// spoilIfHost withholds all further events if an error, which may be nil, is a HostError. See World.isSpoiled.
func (w *World) spoilIfHost(err error) {
	if errors.As(err, new(HostError)) && !w.cfg.Wall {
		w.isSpoiled.Store(true)
	}
}

// hostSnapshots reports errors of this computer's disk, and keeps the node's inventory current.
type hostSnapshots struct {
	raft.SnapshotStore
	world *World
	node  *node
}

// Create implements raft.SnapshotStore.
func (s hostSnapshots) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration, configurationIndex uint64, trans raft.Transport) (raft.SnapshotSink, error) {
	s.world.checkFiles(s.node) // raft would create the directories again
	sink, err := s.SnapshotStore.Create(version, index, term, configuration, configurationIndex, trans)
	if err != nil {
		s.world.hostFailed(s.node, err)
		return nil, err
	}
	s.world.addFiles(s.node)
	return hostSink{sink, s.world, s.node}, nil
}

// List implements raft.SnapshotStore.
func (s hostSnapshots) List() ([]*raft.SnapshotMeta, error) {
	defer s.world.checkFiles(s.node)
	return s.SnapshotStore.List()
}

// Open implements raft.SnapshotStore.
func (s hostSnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	defer s.world.checkFiles(s.node)
	return s.SnapshotStore.Open(id)
}

// hostSink is a sink of hostSnapshots.
type hostSink struct {
	raft.SnapshotSink
	world *World
	node  *node
}

func (s hostSink) Close() error  { return s.world.finishSnapshot(s.node, s.SnapshotSink.Close) }
func (s hostSink) Cancel() error { return s.world.finishSnapshot(s.node, s.SnapshotSink.Cancel) }

// Another program can delete a node's files during a run, as a cleaner of temporary files does. No error tells us that:
//
//	raft.db is deleted     bbolt keeps writing to its open file. A restart creates an empty one
//	snapshots is deleted   raft's store creates it again, and lists no snapshot
//	a snapshot is deleted  Open fails with ErrNotExist, as it does for one that raft has just reaped
//
// So each node has an inventory of the files that the run has given it. The cluster checks that before and after each command,
// and wherever the run would otherwise see a difference.

// fileInventory lists the files that a node must have. An app's own files are not among them, because it may delete those.
type fileInventory struct {
	mu        sync.Mutex
	lasting   []string // only forge removes these
	snapshots []string // their files, also of unfinished ones
	finishing int      // how many sinks are renaming or removing snapshots right now
}

// missing returns the first path that is gone, or "".
func (v *fileInventory) missing() string {
	for _, path := range slices.Concat(v.lasting, v.snapshots) {
		if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
			return path
		}
	}
	return ""
}

// add adds the files that are new in a node's folder.
func (v *fileInventory) add(dir string) {
	for _, name := range []string{".", nodedir.Database, nodedir.SnapshotsDir, dataFile} {
		path := filepath.Join(dir, name)
		if _, err := os.Lstat(path); err == nil {
			v.lasting = withPath(v.lasting, path)
		}
	}
	if v.finishing > 0 {
		return
	}

	files, _ := fs.Glob(os.DirFS(dir), nodedir.SnapshotsDir+"/*/*") // only a bad pattern fails
	for _, name := range files {
		v.snapshots = withPath(v.snapshots, filepath.Join(dir, name))
	}
}

func withPath(all []string, path string) []string {
	if slices.Contains(all, path) {
		return all
	}
	return append(all, path)
}

// withInventory calls use with the node's inventory. Looking at files must not change what the run draws.
func (w *World) withInventory(n *node, use func(*fileInventory)) {
	n.files.mu.Lock()
	defer n.files.mu.Unlock()
	w.chance.Isolate(func() { use(&n.files) })
}

// checkFiles ends the run with a HostError if one of the node's files has vanished, and returns that error.
func (w *World) checkFiles(n *node) error {
	var path string
	w.withInventory(n, func(v *fileInventory) { path = v.missing() })
	if path == "" {
		return nil
	}

	err := HostError{fmt.Errorf("the files of %s have vanished from the disk of this computer: %s is missing", n.name, path)}
	w.fail(err)
	return err
}

// CheckFiles fails with a HostError if a file of any node has vanished. The cluster cannot continue then.
func (w *World) CheckFiles() error {
	for _, name := range w.names {
		if err := w.checkFiles(w.nodes[name]); err != nil {
			w.err = cmp.Or(w.err, err)
			return err
		}
	}
	return nil
}

// addFiles follows whatever may have given a node new files.
func (w *World) addFiles(n *node) {
	w.withInventory(n, func(v *fileInventory) { v.add(n.dir) })
}

// replaceFiles follows a command that has given a node another folder.
func (w *World) replaceFiles(n *node) {
	w.withInventory(n, func(v *fileInventory) {
		v.lasting, v.snapshots = nil, nil
		v.add(n.dir)
	})
}

// finishSnapshot closes or cancels a sink with finish. That renames or removes its files, and can reap older snapshots.
func (w *World) finishSnapshot(n *node, finish func() error) error {
	w.checkFiles(n)
	w.withInventory(n, func(v *fileInventory) {
		v.finishing++
		v.snapshots = nil
	})

	defer w.checkFiles(n)
	defer w.withInventory(n, func(v *fileInventory) {
		v.finishing--
		v.add(n.dir)
	})
	return finish()
}
