package replica

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"runtime"
	"syscall"
)

// zeros is the unit of a copy.
var zeros [64 << 10]byte

// copyFile copies a file, and leaves holes for its zeros. Logs and databases often reserve far more than they use.
func copyFile(to, from string, info fs.FileInfo) error {
	src, err := os.Open(from)
	if err != nil {
		return err
	}
	defer src.Close()
	dst, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, info.Mode().Perm())
	if err != nil {
		return err
	}
	return errors.Join(copyData(dst, src, info.Size()), dst.Truncate(info.Size()), dst.Close())
}

func copyData(dst, src *os.File, size int64) error {
	block := make([]byte, min(size, int64(len(zeros))))
	for at := nextData(src, 0, size); at < size; at = nextData(src, at+int64(len(block)), size) {
		n, err := src.ReadAt(block, at)
		if err != nil && err != io.EOF {
			return err
		}
		if !bytes.Equal(block[:n], zeros[:n]) {
			if _, err := dst.WriteAt(block[:n], at); err != nil {
				return err
			}
		}
	}
	return nil
}

// nextData skips the hole at an offset, if the system knows of one. Only Linux is asked, because it also counts the
// pages that a program has changed through mmap. Elsewhere, holes are read.
func nextData(file *os.File, at, size int64) int64 {
	const seekData = 3 // lseek(2)
	if runtime.GOOS != "linux" || at >= size {
		return at
	}
	switch next, err := file.Seek(at, seekData); {
	case err == nil:
		return next
	case errors.Is(err, syscall.ENXIO): // the hole reaches the end
		return size
	}
	return at
}
