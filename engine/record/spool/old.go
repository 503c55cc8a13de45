package spool

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/engine/record/calls"
)

// The parts of a name like n1.20261226T044012.123Z.dump.rsc. The time is in UTC, and says when the file was rotated or dumped.
const (
	timeLayout = "20060102T150405.000Z"
	dumpSuffix = ".dump"
	extension  = ".rsc"
)

const (
	// filesPerLimit is how many full files fit into the limit. Each rotation deletes that share of the history.
	filesPerLimit = 16
	// dumpsMax is how many dumps are kept, however small they are.
	dumpsMax = 100
	// keepFreeMax is how many bytes the spool leaves free on a large disk. On a small one, it leaves a tenth.
	keepFreeMax = 1 << 30
	// crowdedMax is how many bytes the files may have even so, on a large disk. On a small one, it is a hundredth.
	crowdedMax = 64 << 20
)

// oldFile is a rotated file or a dump.
type oldFile struct {
	path string
	end  time.Time
	dump bool
	size int64
}

// oldFiles are sorted by time, oldest first.
type oldFiles []oldFile

// list returns the files that the spool may delete: they have exactly its names, and they are recordings of a server.
func (f *fileSet) list() (old oldFiles, err error) {
	dir, err := os.Open(f.dir)
	if err != nil {
		return nil, err
	}
	defer dir.Close()
	for err == nil {
		var names []string
		names, err = dir.Readdirnames(256)
		for _, name := range names {
			if file, ok := f.inspect(name); ok {
				old = append(old, file)
			}
		}
	}
	if err != io.EOF {
		return nil, err
	}
	slices.SortFunc(old, func(a, b oldFile) int { return a.end.Compare(b.end) })
	return old, nil
}

func (f *fileSet) inspect(name string) (_ oldFile, ours bool) {
	stamp, dump := strings.CutSuffix(strings.TrimSuffix(strings.TrimPrefix(name, f.stem+"."), extension), dumpSuffix)
	end, err := time.Parse(timeLayout, stamp)
	if err != nil || name != f.name(end, dump) {
		return oldFile{}, false
	}
	path := filepath.Join(f.dir, name)
	info, err := os.Lstat(path)
	if err != nil || !info.Mode().IsRegular() {
		return oldFile{}, false
	}
	file, err := f.OpenFile(path, os.O_RDONLY|carefully, 0)
	if err != nil {
		return oldFile{}, false
	}
	defer file.Close()
	start, _ := readStart(file)
	return oldFile{path, end, dump, info.Size()}, start == calls.Magic
}

// Kind says what a file is, by its name.
type Kind uint8

// The kinds of files. Only the current one grows.
const (
	Current Kind = iota
	Rotated
	Dumped
)

// Stem returns the name of a file without its folder, time and extension, like n1. All files of a server have the same stem.
func Stem(path string) (stem string, kind Kind) {
	name := strings.TrimSuffix(filepath.Base(path), extension)
	stamped, dump := strings.CutSuffix(name, dumpSuffix)
	if kind = Rotated; dump {
		kind = Dumped
	}
	if i := len(stamped) - len(timeLayout); i > 0 && stamped[i-1] == '.' {
		if _, err := time.Parse(timeLayout, stamped[i:]); err == nil {
			return stamped[:i-1], kind
		}
	}
	return name, Current
}

func (f *fileSet) name(end time.Time, dump bool) string {
	name := f.stem + "." + end.Format(timeLayout)
	if dump {
		name += dumpSuffix
	}
	return name + extension
}

// nextFile names a file that ends now. The name is free, and sorts after all others even if the clock has stepped back.
func (f *fileSet) nextFile(old oldFiles, dump bool, size int64) oldFile {
	end := time.Now().UTC().Truncate(time.Millisecond)
	if len(old) > 0 && !end.After(old[len(old)-1].end) {
		end = old[len(old)-1].end.Add(time.Millisecond)
	}
	for ; ; end = end.Add(time.Millisecond) {
		path := filepath.Join(f.dir, f.name(end, dump))
		if _, err := os.Lstat(path); err != nil {
			return oldFile{path, end, dump, size}
		}
	}
}

// limit returns how many bytes all files may have, if they have used bytes now.
// They stop growing when the disk is nearly full, because raft may need the rest.
func (f *fileSet) limit(used int64) int64 {
	free, size := f.space(f.dir)
	if size <= 0 {
		return f.DiskMax
	}
	return min(f.DiskMax, max(used+max(free-min(size/10, keepFreeMax), 0), min(size/100, crowdedMax), diskMin))
}

func (old oldFiles) size() (size int64) {
	for _, file := range old {
		size += file.size
	}
	return size
}

// trim deletes the oldest files until the rest fits into limit, together with the current file and a new dump of these sizes.
// Rotated files go first, unless dumps take more than half of the limit.
func (old oldFiles) trim(limit, current, newDump int64) error {
	rotated := slices.DeleteFunc(slices.Clone(old), func(file oldFile) bool { return file.dump })
	dumps := slices.DeleteFunc(slices.Clone(old), func(file oldFile) bool { return !file.dump })
	for total := old.size() + current + newDump; ; {
		from := &dumps
		switch {
		case newDump > 0 && len(dumps) >= dumpsMax:
		case total <= limit || len(rotated)+len(dumps) == 0:
			return nil
		case len(dumps) == 0 || len(rotated) > 0 && dumps.size()+newDump <= limit/2:
			from = &rotated
		}
		oldest := (*from)[0]
		if err := os.Remove(oldest.path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		*from, total = (*from)[1:], total-oldest.size
	}
}
