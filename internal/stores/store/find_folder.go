package store

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
)

// namesMax limits the files and folders that one call of Find or Read looks at.
const namesMax = 20_000

// pathCache remembers the folders and files that have been looked at.
type pathCache struct {
	ctx     context.Context
	folders map[string]*folderListing
	files   map[string]sniffedFile
	names   int // in all folders so far
}

func newPathCache(ctx context.Context) *pathCache {
	return &pathCache{ctx: ctx, folders: map[string]*folderListing{}, files: map[string]sniffedFile{}}
}

// folderListing is the list of what is in a folder, as paths. Symbolic links count as what they point to.
type folderListing struct {
	path           string
	files, folders []string
	more           bool // it has more than namesMax allows
	err            error
	pairs          []serverLayout // what pathCache.pairs has returned
}

func (s *pathCache) folder(path string) *folderListing {
	if f := s.folders[path]; f != nil {
		return f
	}
	f := &folderListing{path: path}
	s.folders[path] = f
	var names []string
	names, f.more, f.err = fsutil.ReadNames(path, min(namesMax/2, namesMax-s.names))
	s.names += len(names)
	for _, name := range names {
		if inside := filepath.Join(path, name); isFolder(inside) {
			f.folders = append(f.folders, inside)
		} else {
			f.files = append(f.files, inside)
		}
	}
	return f
}

// listBelow lists the folders below a path, level by level. So if there are too many names, it leaves out
// the deepest folders, like those of Nomad's allocations.
func (s *pathCache) listBelow(path string) {
	seen := map[string]bool{}
	for depth, level := 0, []string{path}; depth <= depthMax; depth++ {
		var next []string
		for _, dir := range level {
			if id := fileIdentity(dir); !seen[id] && s.ctx.Err() == nil && (depth == 0 || !isHidden(dir)) {
				seen[id], next = true, append(next, s.folder(dir).folders...)
			}
		}
		level = next
	}
}

func isHidden(path string) bool { return strings.HasPrefix(filepath.Base(path), ".") }

func (s *pathCache) file(path string) sniffedFile {
	f, ok := s.files[path]
	if !ok && s.ctx.Err() == nil {
		f.path = path
		f.kind, f.what = sniff(s.ctx, path)
		s.files[path] = f
	}
	return f
}

// filesOf returns the files of some kinds in a folder.
func (s *pathCache) filesOf(dir string, kinds ...fileKind) (paths []string) {
	for _, path := range s.folder(dir).files {
		if slices.Contains(kinds, s.file(path).kind) {
			paths = append(paths, path)
		}
	}
	return paths
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// parent also works for "." and "..".
func parent(dir string) string { return filepath.Join(dir, "..") }

// nameOf is filepath.Base, but also works for "." and "..".
func nameOf(dir string) string { return filepath.Base(fsutil.Absolute(dir)) }

// fileIdentity is the same for all paths that lead to a file or folder, except for hard links.
func fileIdentity(path string) string {
	path = fsutil.Absolute(path)
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	return path
}
