package spool

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftscope/engine/record/calls"
)

// fileMode keeps recordings private: they have addresses and raft's log, and may have labels of commands.
const fileMode = 0o600

// fileSet is all files that belong to one path. One goroutine uses it.
type fileSet struct {
	Options
	path      string
	dir, stem string // for /data/n1.rsc: /data and n1

	lock    *pathLock    // nil until open succeeds
	current *currentFile // nil after an error, and with OnlyDumps
	fileMax int64        // the size at which current is rotated
}

func newFileSet(path string, o Options) *fileSet {
	if absolute, err := filepath.Abs(path); err == nil {
		path = absolute // the program may change its directory later
	}
	return &fileSet{Options: o, path: path, dir: filepath.Dir(path), stem: strings.TrimSuffix(filepath.Base(path), extension)}
}

func (f *fileSet) hidden(suffix string) string { return filepath.Join(f.dir, "."+f.stem+suffix) }

func (f *fileSet) lockPath() string { return f.hidden(".lock") }

// open makes sure that the lock is held and the current file is open. Both may have been deleted or moved since the last call.
func (f *fileSet) open() error {
	if err := f.takeLock(); err != nil || f.OnlyDumps {
		return err
	}
	if f.current != nil && f.current.isAt(f.path) {
		return nil
	}
	f.closeCurrent()
	c, err := openCurrent(f.OpenFile, f.path)
	if err != nil {
		return err
	}
	old, err := f.list()
	if err == nil {
		// Only DiskMax counts here. If another program fills the disk, each retry would otherwise delete more of the history.
		f.fileMax = f.limit(old.size()+c.size) / filesPerLimit
		err = old.trim(f.DiskMax, max(f.fileMax, c.size), 0)
	}
	if err != nil {
		c.Close()
		return err
	}
	f.current = c
	return nil
}

func (f *fileSet) takeLock() (err error) {
	if f.lock != nil && f.lock.held() {
		return nil
	}
	f.close()
	if err := checkRegular(f.path); err != nil { // before a lock file appears next to /dev/null
		return err
	}
	if f.lock, err = newLock(f.lockPath()); err != nil {
		var at *fs.PathError
		if errors.As(err, &at) && !errors.Is(err, errOtherFile) {
			err = at.Err
		}
		return &fs.PathError{Op: "open", Path: f.path, Err: err}
	}
	os.Remove(f.hidden(".tmp")) // of a dump that was killed
	return nil
}

// append adds a frame to the current file, or to a new one if it is time to rotate.
func (f *fileSet) append(frame []byte) error {
	if err := f.open(); err != nil {
		return err
	}
	c := f.current
	if c.size+int64(len(frame)) > f.fileMax || !c.empty() && time.Since(c.began) >= f.FileAge {
		if err := f.rotate(int64(len(calls.Magic) + len(frame))); err != nil {
			return err
		}
	}
	err := f.current.append(frame)
	if err != nil {
		f.closeCurrent()
	}
	return err
}

// rotate begins a new file, with room for at least size bytes.
func (f *fileSet) rotate(size int64) error {
	old, err := f.list()
	if err != nil {
		return err
	}
	if c := f.current; !c.empty() {
		f.closeCurrent() // Windows cannot rename an open file
		rotated := f.nextFile(old, false, c.size)
		if err := os.Rename(f.path, rotated.path); err != nil {
			return err
		}
		old = append(old, rotated)
	}
	limit := f.limit(old.size())
	if err := old.trim(limit, max(limit/filesPerLimit, size), 0); err != nil {
		return err
	}
	return f.open()
}

// dump writes frames to a new file. If they need more than the dumps' share of the disk, it leaves out the oldest.
func (f *fileSet) dump(frames Frames) (path string, err error) {
	if err := f.takeLock(); err != nil {
		return "", err
	}
	old, err := f.list()
	if err != nil {
		return "", err
	}
	var current int64 // bytes
	if info, err := os.Lstat(f.path); err == nil {
		current = info.Size()
	}
	limit := f.limit(old.size() + current)
	if !f.OnlyDumps {
		current = max(current, limit/filesPerLimit) // it will grow
	}
	frames = frames.newest(limit / 2)
	file := f.nextFile(old, true, frames.Size())
	if err := old.trim(limit, current, file.size); err != nil {
		return "", err
	}

	temporary := f.hidden(".tmp")
	out, err := f.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, fileMode)
	if err != nil {
		return "", err
	}
	w := bufio.NewWriterSize(io.NewOffsetWriter(out, 0), 64<<10)
	frames.WriteTo(w) // Flush returns its error
	if err = cmp.Or(w.Flush(), out.Close()); err == nil {
		err = os.Rename(temporary, file.path)
	}
	if err != nil {
		os.Remove(temporary)
		return "", err
	}
	return file.path, nil
}

func (f *fileSet) closeCurrent() (err error) {
	if f.current != nil {
		err = f.current.Close()
		f.current = nil
	}
	return err
}

func (f *fileSet) close() error {
	err := f.closeCurrent()
	if f.lock != nil {
		f.lock.release()
		f.lock = nil
	}
	return err
}
