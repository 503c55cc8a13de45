package cluster

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"

	"github.com/hashicorp/raft"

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
