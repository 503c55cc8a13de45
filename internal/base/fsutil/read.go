package fsutil

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"
)

// ErrIrregular is the error for a folder, a pipe, a socket or a device.
var ErrIrregular = errors.New("it is not a regular file")

// OpenRegular is OpenShared for a regular file. Its errors do not name the path.
func OpenRegular(path string) (*os.File, fs.FileInfo, error) {
	return open(path, fs.FileMode.IsRegular, ErrIrregular)
}

// open checks the type twice. Opening a device can have effects, and the path can change in between.
func open(path string, is func(fs.FileMode) bool, wrongType error) (*os.File, fs.FileInfo, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, nil, Reason(err)
	}
	if !is(info.Mode()) {
		return nil, nil, wrongType
	}
	f, err := openShared(path, syscall.O_NONBLOCK)
	if err != nil {
		return nil, nil, Reason(err)
	}
	if info, err = f.Stat(); err == nil && !is(info.Mode()) {
		err = wrongType
	}
	if err != nil {
		f.Close()
		return nil, nil, Reason(err)
	}
	return f, info, nil
}

// ReadRegular returns the contents of a regular file of at most sizeMax bytes. Its errors do not name the path.
func ReadRegular(path string, sizeMax int64) ([]byte, error) {
	b, err := ReadHead(path, sizeMax+1)
	if int64(len(b)) > sizeMax {
		return nil, fmt.Errorf("it has more than %d bytes", sizeMax)
	}
	return b, err
}

// ReadHead returns up to n bytes from the beginning of a regular file.
func ReadHead(path string, n int64) ([]byte, error) {
	f, _, err := OpenRegular(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	b, err := io.ReadAll(io.LimitReader(f, n))
	return b, Reason(err)
}

// ReadNames returns up to countMax names in a folder, sorted, and whether it has more.
func ReadNames(path string, countMax int) (names []string, more bool, err error) {
	f, _, err := open(path, fs.FileMode.IsDir, errors.New("it is not a directory"))
	if err != nil {
		return nil, false, err
	}
	defer f.Close()
	names, err = f.Readdirnames(countMax + 1)
	if err != nil && err != io.EOF {
		return nil, false, Reason(err)
	}
	slices.Sort(names)
	return names[:min(len(names), countMax)], len(names) > countMax, nil
}

// Reason removes the operation and the path from an error of package os.
func Reason(err error) error {
	if at, ok := err.(*fs.PathError); ok {
		return at.Err
	}
	return err
}

// StartDir is the working directory in which this program began. It is empty if that had been deleted already.
var StartDir, _ = os.Getwd()

// Absolute returns the absolute form of a path, even if the working directory has been deleted. Without a StartDir, the path
// can stay relative.
func Absolute(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		return abs
	}
	return filepath.Join(StartDir, path)
}
