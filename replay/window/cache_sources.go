package window

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"strings"

	"raftscope/internal/base/fsutil"
)

// A file in the cache has users' keys and values, so it must go when they delete the recordings that it was made from. Another
// folder lists these under the same name, with a line for each:
//
//	5f3a09c1 "/home/ada/run.rsc"
//
// The number is a checksum of the recording's beginning. That has the time at which it was made, and stays if the file grows or
// gets notes. So it tells a recording from another one that has taken its name.

const (
	sourcesFolder = "sources"
	sourceLine    = "%08x %q\n"
	headBytes     = 4 << 10
)

// CacheSource is a recording that a file in the cache was made from.
type CacheSource struct {
	path string
	head uint32
}

// SourceAt returns the recording that a path leads to now.
func SourceAt(path string) CacheSource {
	head, _ := fsutil.ReadHead(path, headBytes) // a missing file counts as an empty one
	return sourceOf(path, head)
}

// source is SourceAt for an open file, whatever its path leads to by now.
func (f *File) source() CacheSource {
	head, _ := io.ReadAll(io.NewSectionReader(f, 0, headBytes))
	return sourceOf(f.Path(), head)
}

func sourceOf(path string, head []byte) CacheSource {
	return CacheSource{fsutil.Absolute(path), crc32.ChecksumIEEE(head)}
}

// sourcesPath returns where the sources of a file in the cache are listed.
func sourcesPath(cached string) string {
	return fsutil.CachePath(filepath.Join(sourcesFolder, filepath.Base(cached)))
}

// listSources replaces the sources of a file in the cache.
func listSources(cached string, sources []CacheSource) error {
	var list []byte
	for _, s := range sources {
		list = fmt.Appendf(list, sourceLine, s.head, s.path)
	}

	path := sourcesPath(cached)
	if old, err := os.ReadFile(path); err == nil && string(old) == string(list) {
		return touch(path)
	}
	return cmp.Or(os.MkdirAll(filepath.Dir(path), fsutil.FolderMode), fsutil.WriteBytes(path, true, list))
}

// hasSources reports whether all recordings that a file in the cache was made from are still there. Without a list, nobody can tell.
func hasSources(cached string) bool {
	list, err := os.ReadFile(sourcesPath(cached))
	for line := range strings.Lines(string(list)) {
		var s CacheSource
		if _, err := fmt.Sscanf(line, sourceLine, &s.head, &s.path); err != nil || SourceAt(s.path) != s {
			return false
		}
	}
	return err == nil
}
