package source

import (
	"fmt"
	"os"
	"path"
	"sync"

	"raftscope/internal/base/human"
)

// fileBytesMax keeps a wrong path from filling the memory.
const fileBytesMax = 8 << 20

// File is a source file. Callers share it, and must not change it.
type File struct {
	Lines []Line // line 1 comes first
}

var (
	files onceCache[*File]       // by Frame.File
	trees onceCache[moduleFiles] // by its directory
)

// onceCache computes each value once.
type onceCache[T any] struct{ results sync.Map }

func (c *onceCache[T]) get(key string, compute func() (T, error)) (T, error) {
	result, _ := c.results.LoadOrStore(key, sync.OnceValues(compute))
	return result.(func() (T, error))()
}

// FileOf returns the file of a frame, which has the frame's line. The error is one line for the user.
// Any goroutine may call it, and only the first call for a file reads from the disk.
func FileOf(f Frame) (*File, error) {
	file, err := files.get(f.File, func() (*File, error) { return open(f) })
	if err == nil && (f.Line < 1 || f.Line > len(file.Lines)) {
		return nil, changed(f.File)
	}
	return file, err
}

func open(f Frame) (*File, error) {
	if !f.InRaft() {
		text, err := read(f.File)
		if err != nil {
			return nil, fmt.Errorf("cannot read %s. Build the program on this computer, without -trimpath", human.Clean(f.File))
		}
		if !fits(text, compiled()[f.File]) {
			return nil, changed(f.File)
		}
		return split(text), nil
	}
	origin := path.Dir(f.File)
	all, err := trees.get(origin, func() (moduleFiles, error) { return thisBuild().find(origin) })
	if err != nil {
		return nil, err
	}
	text, ok := all[path.Base(f.File)]
	if !ok {
		return nil, fmt.Errorf("raft %s has no file %s", RaftRelease(), human.Clean(path.Base(f.File)))
	}
	return split(text), nil
}

func changed(file string) error {
	return fmt.Errorf("%s has changed since this program was built. Build it again", human.Clean(path.Base(file)))
}

// read returns the content of a regular file. Opening a pipe would block.
func read(file string) ([]byte, error) {
	if info, err := os.Stat(file); err == nil && (!info.Mode().IsRegular() || info.Size() > fileBytesMax) {
		return nil, fmt.Errorf("%s is no source file", file)
	}
	return os.ReadFile(file)
}

// RaftRelease returns the version of raft in this program, like v1.7.3. It is LocalCopy for a raft from a directory.
func RaftRelease() string { return thisBuild().version }

// Link returns the address of a frame's line on GitHub. It is "" outside of raft, and for a raft that is not published there.
func Link(f Frame) string { return thisBuild().link(f) }

// DirOf returns the directory in which another program can read the source of a frame in raft, or "".
func DirOf(f Frame) string {
	b, origin := thisBuild(), path.Dir(f.File)
	for _, dir := range b.candidateDirs(origin) {
		if t, err := readTree(dir); err == nil && b.matches(t, origin) {
			return dir
		}
	}
	return ""
}
