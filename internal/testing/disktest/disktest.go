// Package disktest is a disk for package spool that hangs, is slow, fills up or fails on request. The files are real.
package disktest

import (
	"io/fs"
	"os"
	"sync"
	"time"
)

// Disk opens files. The zero value is a healthy disk.
type Disk struct {
	mu      sync.Mutex
	fault   Fault
	changed chan struct{} // closed by the next Set
}

// Fault says what is wrong with a disk.
type Fault struct {
	Hang     bool          // opens and writes wait until the next Set
	Delay    time.Duration // of each write
	Open     error
	Write    error // half of the bytes are written first
	Truncate error
}

// Set replaces the fault.
func (d *Disk) Set(f Fault) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.changed != nil {
		close(d.changed)
	}
	d.fault, d.changed = f, make(chan struct{})
}

// wait returns the fault when the disk does not hang.
func (d *Disk) wait() Fault {
	for {
		d.mu.Lock()
		fault, changed := d.fault, d.changed
		d.mu.Unlock()
		if !fault.Hang {
			return fault
		}
		<-changed
	}
}

// File is an open file on a Disk.
type File struct {
	*os.File
	disk *Disk
}

// OpenFile is like os.OpenFile.
func (d *Disk) OpenFile(path string, flag int, mode fs.FileMode) (File, error) {
	if err := d.wait().Open; err != nil {
		return File{}, &fs.PathError{Op: "open", Path: path, Err: err}
	}
	f, err := os.OpenFile(path, flag, mode)
	return File{f, d}, err
}

// WriteAt writes to the file, unless the fault prevents that.
func (f File) WriteAt(b []byte, offset int64) (int, error) {
	fault := f.disk.wait()
	time.Sleep(fault.Delay)
	if fault.Write == nil {
		return f.File.WriteAt(b, offset)
	}
	n, _ := f.File.WriteAt(b[:len(b)/2], offset)
	return n, &fs.PathError{Op: "write", Path: f.Name(), Err: fault.Write}
}

// Truncate cuts the file, unless the fault prevents that.
func (f File) Truncate(size int64) error {
	if err := f.disk.wait().Truncate; err != nil {
		return &fs.PathError{Op: "truncate", Path: f.Name(), Err: err}
	}
	return f.File.Truncate(size)
}
