package spool

import (
	"io"
	"io/fs"
	"os"
	"time"
)

// Options are the limits of a Spool. Package engine/record explains them to users. A number below 1 selects the default.
type Options struct {
	DiskMax   int64         // bytes in all files; 1 GiB by default, and at least 1 MiB
	FileAge   time.Duration // when a file is rotated at the latest; 1 hour by default
	OnlyDumps bool          // write no continuous file
	Window    time.Duration // how far back the ring reaches; 5 minutes by default
	MemoryMax int           // bytes in the ring; 16 MiB by default
	Strip     bool          // cut what may be users' data from every batch

	// OpenFile replaces os.OpenFile, so that tests can make a disk hang or fail.
	OpenFile func(path string, flag int, mode fs.FileMode) (File, error)

	space func(folder string) (free, size int64) // replaces diskSpace in tests
}

// File is what a Spool needs of an *os.File.
type File interface {
	io.ReaderAt
	io.WriterAt
	io.Closer
	Stat() (fs.FileInfo, error)
	Truncate(size int64) error
	Chmod(fs.FileMode) error
}

// diskMin is the smallest limit for all files, in bytes. It leaves room for a few large batches.
const diskMin = 1 << 20

func (o Options) withDefaults() Options {
	o.DiskMax = max(positive(o.DiskMax, 1<<30), diskMin)
	o.FileAge = positive(o.FileAge, time.Hour)
	o.Window = positive(o.Window, 5*time.Minute)
	o.MemoryMax = positive(o.MemoryMax, 16<<20)
	if o.OpenFile == nil {
		o.OpenFile = func(path string, flag int, mode fs.FileMode) (File, error) { return os.OpenFile(path, flag, mode) }
	}
	if o.space == nil {
		o.space = diskSpace
	}
	return o
}

func positive[N ~int | ~int64](n, otherwise N) N {
	if n > 0 {
		return n
	}
	return otherwise
}
