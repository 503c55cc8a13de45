package input

import (
	"path/filepath"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/stores/archive"
)

// NoteRead tells IsOriginal that the command reads a file or a folder. Resolve does that itself.
func (r *Resolver) NoteRead(path string) { r.read = append(r.read, path) }

// IsOriginal reports whether a path leads to an input that no output may replace, because no output has all that is in it. That is
// a file that the command has unpacked or converted, or one that a server has written. It also works on nil.
func (r *Resolver) IsOriginal(path string) bool {
	if r == nil || path == "" {
		return false
	}
	if fsutil.Overwrites(path, r.Sources()...) {
		return true
	}

	isRead := slices.ContainsFunc(r.read, func(read string) bool {
		return archive.Within(path, read) || archive.Within(canonical(path), canonical(read))
	})
	return isRead && slices.Contains([]Kind{Database, Log, ServerRecording, Trace}, Of(path))
}

// canonical returns an absolute path, which has no links if it exists.
func canonical(path string) string {
	path = fsutil.Absolute(path)
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	return path
}
