package recorder

import (
	"bytes"
	"errors"
	"hash/crc32"
	"io"
	"os"
	"slices"
)

// ErrChanged means that another program has written into a recording, or has cut it. The recorder leaves that file alone.
var ErrChanged = errors.New("another program has changed the file")

// ownFile is the output of a recording. raftscope refuses to replace it until it is closed. Other programs know nothing of that,
// and cp or the shell's > put their contents into the very file that is open here. So each write checks the file first.
type ownFile struct {
	*os.File
	release  func()
	isDevice bool // or a pipe, so it cannot be checked

	header []byte // the first write. It has the start time, which tells one recording from another
	size   int64
}

// check fails with ErrChanged unless the file has the size and the header that were written.
func (f *ownFile) check() error {
	if f.isDevice {
		return nil
	}
	info, err := f.Stat()
	if err != nil {
		return err
	}
	if info.Size() != f.size {
		return ErrChanged
	}

	header := make([]byte, len(f.header))
	if _, err := f.ReadAt(header, 0); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	if !bytes.Equal(header, f.header) {
		return ErrChanged
	}
	return nil
}

func (f *ownFile) Write(b []byte) (int, error) {
	if err := f.check(); err != nil {
		return 0, err
	}

	n, err := f.File.Write(b)
	if f.size == 0 {
		f.header = slices.Clone(b[:n])
	}
	f.size += int64(n)
	return n, err
}

func (f *ownFile) Truncate(size int64) error {
	if err := f.check(); err != nil {
		return err
	}

	f.size = size
	return f.File.Truncate(size)
}

func (f *ownFile) Close() error {
	f.release()
	return f.File.Close()
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// noteWritten counts bytes that have reached the file.
func (f *File) noteWritten(b []byte) {
	f.size += int64(len(b))
	f.checksum = crc32.Update(f.checksum, castagnoli, b)
}

// IsIn reports whether a file begins with exactly the bytes that were written so far. It reads all of them, and also works after
// Close.
func (f *File) IsIn(file io.ReaderAt) bool {
	f.mu.Lock()
	size, want := f.size, f.checksum
	f.mu.Unlock()

	got := crc32.New(castagnoli)
	n, err := io.Copy(got, io.NewSectionReader(file, 0, size))
	return err == nil && n == size && got.Sum32() == want
}
