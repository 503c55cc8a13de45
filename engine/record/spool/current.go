package spool

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/recorder/wire"
)

// currentFile is the file that batches are appended to.
type currentFile struct {
	File
	info  fs.FileInfo // tells it from another file with its name
	size  int64       // in bytes
	began time.Time   // when it got its first batch; for a file of an earlier process, its last one
}

// openCurrent opens or creates a server's recording, and cuts off a torn frame at its end.
func openCurrent(open func(string, int, fs.FileMode) (File, error), path string) (*currentFile, error) {
	if err := checkRegular(path); err != nil {
		return nil, err
	}
	file, err := open(path, os.O_RDWR|os.O_CREATE|carefully, fileMode)
	if err != nil {
		return nil, err
	}
	c := &currentFile{File: file}
	if err := c.prepare(path); err != nil {
		file.Close()
		return nil, err
	}
	return c, nil
}

func (c *currentFile) prepare(path string) (err error) {
	if c.info, err = c.Stat(); err != nil {
		return err
	}
	if !c.info.Mode().IsRegular() {
		return otherFile(path, "is not a regular file")
	}
	c.size, c.began = c.info.Size(), c.info.ModTime()
	start, err := readStart(c)
	switch {
	case err != nil:
		return err
	case start == calls.Magic:
		return c.cutTornFrame()
	case !strings.HasPrefix(calls.Magic, start):
		return otherFile(path, "has other contents")
	}
	c.Chmod(fileMode) // for an empty file that someone else made; some file systems have no modes
	c.size = int64(len(calls.Magic))
	_, err = c.WriteAt([]byte(calls.Magic), 0)
	return err
}

// cutTornFrame removes what a killed process has left of its last frame. It leaves any other damage to the reader.
func (c *currentFile) cutTornFrame() error {
	from := max(int64(len(calls.Magic)), c.size-calls.BatchMax-2*wire.FrameHeaderLen)
	tail := make([]byte, c.size-from)
	if _, err := c.ReadAt(tail, from); err != nil {
		return err
	}
	intact := intactLen(tail)
	if intact == len(tail) {
		return nil
	}
	c.size = from + int64(intact)
	return c.Truncate(c.size)
}

// intactLen returns the length of the end of a file without its last frame, if that frame is incomplete.
func intactLen(tail []byte) int {
	end := 0 // of the last frame with an intact header
	for at := len(tail); at > 0; {
		if at = bytes.LastIndex(tail[:at], []byte(wire.FrameMagic)); at < 0 {
			break
		}
		if h, err := wire.ParseFrameHeader(tail[at:]); err == nil {
			if end = at + wire.FrameHeaderLen + int(h.Length); end > len(tail) {
				return at
			}
			break
		}
	}
	if len(tail)-end < wire.FrameHeaderLen {
		return end
	}
	return len(tail)
}

// append writes a frame. After an error, it tries to remove the part that was written.
func (c *currentFile) append(frame []byte) error {
	if _, err := c.WriteAt(frame, c.size); err != nil {
		c.Truncate(c.size) // if this fails too, openCurrent tries again
		return err
	}
	if c.empty() {
		c.began = time.Now()
	}
	c.size += int64(len(frame))
	return nil
}

func (c *currentFile) empty() bool { return c.size == int64(len(calls.Magic)) }

// isAt reports whether the file still has this path, and nobody else has changed its size.
func (c *currentFile) isAt(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && os.SameFile(info, c.info) && info.Size() == c.size
}

// readStart returns as many bytes as calls.Magic has, or all of a shorter file.
func readStart(file io.ReaderAt) (string, error) {
	start := make([]byte, len(calls.Magic))
	n, err := file.ReadAt(start, 0)
	if err == io.EOF {
		err = nil
	}
	return string(start[:n]), err
}

// checkRegular refuses links, pipes, devices and folders without opening them, because that alone can have effects.
func checkRegular(path string) error {
	switch info, err := os.Lstat(path); {
	case err != nil || info.Mode().IsRegular():
		return nil
	case info.Mode()&fs.ModeSymlink != 0:
		return otherFile(path, "is a symbolic link")
	}
	return otherFile(path, "is not a regular file")
}

func otherFile(path, problem string) error {
	return fmt.Errorf("%s %s: %w", path, problem, errOtherFile)
}
