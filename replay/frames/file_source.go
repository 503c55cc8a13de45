package frames

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"raftscope/internal/base/fsutil"
)

// byteSource is where a File reads from. It can change at any time.
type byteSource interface {
	io.ReaderAt
	io.Closer
	// length returns the current size in bytes.
	length() (int64, error)
	// moved fails with ErrReplaced if the name no longer belongs to this file.
	moved() error
}

// OpenFile opens the recording at path. It fails with ErrNotRecording, ErrVersion, ErrDamaged if
// the header is damaged, or with an error of the system.
func OpenFile(path string) (*File, error) {
	f, err := openFile(path)
	if err == nil {
		return f, nil
	}
	if named, ok := errors.AsType[*fs.PathError](err); ok {
		err = named.Err // without the path, which is already in the message
	}
	err = fmt.Errorf("open recording %s: %w", path, err)
	if errors.Is(err, ErrNotRecording) {
		err = fmt.Errorf("%w. To make one, type: raftscope run --record FILE SCENARIO", err)
	}
	return nil, err
}

func openFile(path string) (*File, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() { // opening a pipe would block
		return nil, errors.New("not a regular file")
	}
	file, err := fsutil.OpenShared(path)
	if err != nil {
		return nil, err
	}
	f, err := open(&diskFile{file, fsutil.Absolute(path)})
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}

	f.file = file
	return f, nil
}

// NewFile reads the recording in a file that is already open, even if that was renamed or deleted since. Several goroutines can
// share the file, each with its own File. The caller closes the file: [File.Close] does not. NewFile fails like [OpenFile].
func NewFile(file *os.File) (*File, error) {
	f, err := open(borrowedSource{&diskFile{file, file.Name()}})
	if err != nil {
		return nil, err
	}

	f.file = file
	return f, nil
}

// ReadThrough makes the File take its bytes from a reader that has the same ones as its file, such as a copy.
func (f *File) ReadThrough(r io.ReaderAt) { f.src = redirectedSource{f.src, r} }

// redirectedSource is a source whose bytes come from elsewhere.
type redirectedSource struct {
	byteSource
	bytes io.ReaderAt
}

func (r redirectedSource) ReadAt(b []byte, offset int64) (int, error) {
	return r.bytes.ReadAt(b, offset)
}

// borrowedSource is a source that its owner closes.
type borrowedSource struct{ byteSource }

func (borrowedSource) Close() error { return nil }

type diskFile struct {
	*os.File
	path string // where moved looks for it
}

func (d *diskFile) length() (int64, error) {
	info, err := d.Stat()
	if err != nil {
		return 0, err
	}
	return info.Size(), nil
}

func (d *diskFile) moved() error {
	mine, err := d.Stat()
	if err != nil {
		return err
	}
	named, err := os.Stat(d.path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("%w: the file is gone", ErrReplaced)
	case err != nil:
		return err
	case !os.SameFile(mine, named):
		return fmt.Errorf("%w: there is now another file of that name", ErrReplaced)
	}
	return nil
}
