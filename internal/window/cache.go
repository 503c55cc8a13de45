package window

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/userfile"
	"raftscope/recorder"
	"raftscope/replay/frames"
)

// The cache keeps the files that were used last.
const (
	CacheBytesMax = 2 << 30
	cacheAgeMax   = 30 * 24 * time.Hour
)

const indexFolder = "index"

// Cached returns the path in the cache for the file that some facts identify, or "" if there is no cache.
func Cached(facts ...any) string {
	return userfile.Cache(filepath.Join(indexFolder, fmt.Sprintf("%.16x.rsc", sha256.Sum256(fmt.Appendln(nil, facts...)))))
}

// cachedIndex returns the path for the index of a recording. It stays the same if the file moves or gets notes.
func cachedIndex(held *File, file *frames.File) string {
	events, _ := held.Fingerprint(false)
	digest, complete := file.Digest()
	return Cached(headerText(file.Header()), events, digest, complete, file.End(), file.Damaged())
}

// Cache makes a recording at a path from Cached. fill gets it with its header, and must not close it.
func Cache(path string, h recorder.Header, fill func(*recorder.File) error) error {
	if path == "" {
		return os.ErrNotExist
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	prune()
	return fsutil.WriteFile(path, true, func(name string) error {
		file, err := recorder.Create(name, recorder.FileOptions{Header: h, Copy: true})
		if err != nil {
			return err
		}
		return errors.Join(fill(file), file.Close())
	})
}

// Used keeps a file in the cache for longer, and removes those that are overdue. The file need not exist.
func Used(path string) {
	os.Chtimes(path, time.Time{}, time.Now())
	prune()
}

// markSuspect makes the next reader verify the recording whose index belongs at a path.
func markSuspect(index string) {
	if index != "" && os.MkdirAll(filepath.Dir(index), 0o700) == nil {
		os.WriteFile(index+suspectEnd, nil, 0o600)
	}
}

func isSuspect(index string) bool {
	_, err := os.Stat(index + suspectEnd)
	return err == nil
}

const suspectEnd = ".suspect"

// prune removes the files that were not used for longest, until the others are within the limits.
func prune() {
	folder := userfile.Cache(indexFolder)
	entries, _ := os.ReadDir(folder)
	var all []os.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			all = append(all, info)
		}
	}
	slices.SortFunc(all, func(a, b os.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	var total int64
	for i, info := range all {
		total += info.Size()
		hasNoRoom := i > 0 && total > CacheBytesMax // the newest one may be in use
		if hasNoRoom || time.Since(info.ModTime()) > cacheAgeMax {
			fsutil.Remove(filepath.Join(folder, info.Name()))
		}
	}
}
