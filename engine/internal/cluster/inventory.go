package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"raftscope/engine/app/nodedir"
)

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
