package window

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/fsutil"
	"raftscope/recorder"
	"raftscope/replay/frames"
)

// The cache keeps the files that were used last.
const (
	CacheBytesMax = 2 << 30
	cacheAgeMax   = 30 * 24 * time.Hour
)

const indexFolder = "index"

// CachePath returns the path in the cache for the file that some facts identify, or "" if there is no cache.
func CachePath(facts ...any) string {
	return fsutil.CachePath(filepath.Join(indexFolder, fmt.Sprintf("%.16x.rsc", sha256.Sum256(fmt.Appendln(nil, facts...)))))
}

// cachedIndex returns the path for the index of a recording. It stays the same if the file moves or gets notes.
func cachedIndex(held *File, file *frames.File) string {
	events, _ := held.Fingerprint(false)
	digest, complete := file.Digest()
	return CachePath(headerText(file.Header()), events, digest, complete, file.End(), file.Damaged())
}

// Cache makes a recording at a path from [CachePath]. fill gets it with its header, and must not close it. It stays while its sources do.
func Cache(path string, sources []CacheSource, h recorder.Header, fill func(*recorder.File) error) error {
	if path == "" {
		return os.ErrNotExist
	}
	if err := os.MkdirAll(filepath.Dir(path), fsutil.FolderMode); err != nil {
		return err
	}
	TrimCache()
	if err := listSources(path, sources); err != nil { // first, or another process would remove the file
		return err
	}
	return fsutil.WriteFile(path, true, func(name string) error {
		file, err := recorder.Create(name, recorder.FileOptions{Header: h, Copy: true})
		if err != nil {
			return err
		}
		return errors.Join(fill(file), file.Close())
	})
}

// MarkUsed keeps a file in the cache for longer, and removes those that are overdue. The file need not exist. Its sources may have moved.
func MarkUsed(path string, sources []CacheSource) {
	if touch(path) == nil {
		listSources(path, sources) // without them, the file only goes sooner
	}
	TrimCache()
}

func touch(path string) error { return os.Chtimes(path, time.Time{}, time.Now()) }

// markSuspect makes the next reader verify the recording whose index belongs at a path.
func markSuspect(index string) {
	if index != "" && os.MkdirAll(filepath.Dir(index), fsutil.FolderMode) == nil {
		os.WriteFile(index+suspectEnd, nil, fsutil.FileMode)
	}
}

func isSuspect(index string) bool {
	_, err := os.Stat(index + suspectEnd)
	return err == nil
}

const suspectEnd = ".suspect"

// TrimCache removes the files whose recordings are gone. Then it removes those that were not used for longest, until the others are
// within the limits. It reads a few KiB for each file, so every start of the program can afford it.
func TrimCache() {
	folder := fsutil.CachePath(indexFolder)
	fsutil.Sweep(folder)
	var total int64
	for _, info := range newestFirst(folder) {
		path := filepath.Join(folder, info.Name())
		isOrphan := info.Size() > 0 && !hasSources(path)            // an empty file is only a mark
		hasNoRoom := total > 0 && total+info.Size() > CacheBytesMax // the newest one may be in use
		if !isOrphan {
			total += info.Size()
		}
		if isOrphan || hasNoRoom || isOverdue(info) {
			fsutil.Remove(path)
			fsutil.Remove(sourcesPath(path))
		}
	}

	for _, info := range newestFirst(fsutil.CachePath(sourcesFolder)) {
		if isOverdue(info) { // somebody else has removed its file
			fsutil.Remove(sourcesPath(info.Name()))
		}
	}
}

func isOverdue(info os.FileInfo) bool { return time.Since(info.ModTime()) > cacheAgeMax }

// newestFirst returns the files in a folder.
func newestFirst(folder string) (all []os.FileInfo) {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			all = append(all, info)
		}
	}
	slices.SortFunc(all, func(a, b os.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	return all
}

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
