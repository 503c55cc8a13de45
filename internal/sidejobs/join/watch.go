package join

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"raftscope/engine/record/spool"
)

// addNewFiles follows the servers that have begun to record in Options.Watch.
func (r *Run) addNewFiles(ctx context.Context) error {
	for _, f := range r.openWatched() {
		if _, kind := spool.Stem(f.path); kind == spool.Current {
			r.followed = append(r.followed, f)
		}
		if err := r.scan(ctx, f, f.info.Size()); err != nil {
			return err
		}
	}
	return nil
}

// openWatched adds the new files in Options.Watch to the run, and returns them.
func (r *Run) openWatched() []*recordingFile {
	before := len(r.files)
	for _, root := range r.options.Watch {
		for _, path := range recordingsIn(root) {
			_, kind := spool.Stem(path)
			isPast := kind != spool.Current && len(r.lives) > 0 // pollRotation finds those that matter
			isFollowed := slices.ContainsFunc(r.followed, func(f *recordingFile) bool { return filepath.Clean(f.path) == path })
			if !isPast && !isFollowed {
				_ = r.addFile(path) // it may not have its magic yet, so the next search tries again
			}
		}
	}
	return r.files[before:]
}

// recordingsIn returns the paths below a directory that are named like recordings. If root is no directory, it returns that.
func recordingsIn(root string) (paths []string) {
	if info, err := os.Stat(root); err != nil || !info.IsDir() {
		return []string{filepath.Clean(root)}
	}

	// Directories come and go, so an error only leaves out a part.
	_ = fs.WalkDir(os.DirFS(root), ".", func(path string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() && filepath.Ext(path) == ".rsc" {
			paths = append(paths, filepath.Join(root, path))
		}
		return nil
	})
	return paths
}
