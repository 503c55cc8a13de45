package cluster

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/datadir"
)

// hostFailed ends the run because this computer's own disk failed, for example because it is full.
// Raft would treat that as an error of the node's disk, and the run would be misleading.
//
// Files that are missing or already exist are raft's own doing. Two snapshots of the same entry
// that begin in the same millisecond get the same name (file_snapshot.go, snapshotName).
func (l *life) hostFailed(err error) {
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrExist) {
		return
	}
	l.world.fail(l.world.hostError(l.node, err))
}

func (w *World) hostError(n *node, err error) error {
	return HostError{LocatedError{fmt.Errorf("write the files of %s to the disk of this computer: %w (they are in %s; set %s to use another directory)",
		n.name, err, w.home(), datadir.Env)}}
}

// home returns the folder that has the world's folder.
func (w *World) home() string {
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

// hostSnapshots reports errors of this computer's disk.
type hostSnapshots struct {
	raft.SnapshotStore
	failed func(error)
}

// Create implements raft.SnapshotStore.
func (s hostSnapshots) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration, configurationIndex uint64, trans raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, term, configuration, configurationIndex, trans)
	if err != nil {
		s.failed(err)
	}
	return sink, err
}
