package boltfile

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"io/fs"
	"os"
	"slices"

	"raftscope/internal/base/fsutil"
)

// Errors that say what is wrong with a file. None names its path.
var (
	// errNoDatabase: bbolt did not write this file, or both meta pages are lost.
	errNoDatabase = errors.New("not a bbolt database")
	// ErrDamaged: bbolt cannot have left the file like this.
	ErrDamaged = errors.New("damaged")
	// ErrLeak comes with ErrDamaged if everything else is valid. bbolt itself works with such a file.
	ErrLeak = errors.New("some of its pages are neither in use nor free")
	// errTooLarge: the file exceeds a limit of this package.
	errTooLarge = errors.New("too large")
)

// The layout of a meta page (bbolt's internal/common/meta.go). Numbers are little-endian, so a file
// from a big-endian machine has no valid meta page.
const (
	metaSize    = 64 // magic 4, version 4, page size 4, flags 4, root 8, sequence 8, free list 8, pages 8, txid 8, checksum 8
	metaMagic   = 0xED0CDAED
	metaVersion = 2
	noFreeList  = 1<<64 - 1 // in place of the free list's page, with the option NoFreelistSync
	pageSizeMin = 1 << 9
	pageSizeMax = 1 << 16
)

var le = binary.LittleEndian

// beginMax is how many bytes IsDatabase needs.
const beginMax = pageHeader + 4

// IsDatabase reports whether a file with this beginning is a bbolt database.
func IsDatabase(begin []byte) bool {
	return len(begin) >= beginMax && le.Uint32(begin[pageHeader:]) == metaMagic
}

// File is an open database. It holds no lock.
type File struct {
	file   *os.File
	info   fs.FileInfo
	states []*State
}

// Open opens a database and reads its meta pages.
func Open(path string) (*File, error) {
	file, _, err := fsutil.OpenRegular(path)
	if err != nil {
		return nil, err
	}
	f := &File{file: file, states: readStates(file)}
	// A growing file gets its pages before its meta page, so the size is taken second.
	if f.info, err = file.Stat(); err == nil && len(f.states) == 0 {
		err = fmt.Errorf("%w: it has no valid meta page", errNoDatabase)
	}
	if err != nil {
		file.Close()
		return nil, fsutil.Reason(err)
	}
	for _, s := range f.states {
		s.size = f.info.Size()
	}
	return f, nil
}

// Close closes the file. Its states cannot be read afterwards.
func (f *File) Close() error { return f.file.Close() }

// Size returns the file's size in bytes when it was opened.
func (f *File) Size() int64 { return f.info.Size() }

// InUse reports whether a process has the database open for writing. Only Unix can tell, but Changed notices the writes everywhere.
// A server that starts in this instant tries again after 50 ms (bbolt's flockRetryTimeout).
func (f *File) InUse() bool { return fsutil.IsLocked(f.file.Fd()) }

// States returns the states of the valid meta pages, newest first. There are one or two.
func (f *File) States() []*State { return f.states }

// Changed reports whether the file has been written to since it was opened.
func (f *File) Changed() bool {
	now, err := f.file.Stat()
	if err != nil || now.Size() != f.info.Size() || !now.ModTime().Equal(f.info.ModTime()) {
		return true
	}
	return !slices.EqualFunc(f.states, readStates(f.file), func(a, b *State) bool { return a.TxID == b.TxID })
}

// State is a database as of one transaction.
type State struct {
	TxID uint64 // the number of the transaction

	r        io.ReaderAt
	size     int64 // bytes of the file
	pageSize int64
	pages    uint64 // the number of the first page that was never used
	root     uint64 // the page with the buckets
	freeList uint64 // its page, or noFreeList
}

// HasFreeList reports whether the file lists its free pages. Without the list, Check cannot notice that
// the root of a bucket has been overwritten with another valid page.
func (s *State) HasFreeList() bool { return s.freeList != noFreeList }

// readStates returns the states of the valid meta pages, newest first, without their size.
func readStates(r io.ReaderAt) []*State {
	var states []*State
	first := readMeta(r, 0)
	if first != nil {
		states = append(states, first)
	}
	for at := int64(pageSizeMin); at <= pageSizeMax; at *= 2 {
		if first != nil && at != first.pageSize {
			continue
		}
		if second := readMeta(r, at); second != nil && second.pageSize == at {
			states = append(states, second)
			break
		}
	}
	if len(states) == 2 && states[0].TxID < states[1].TxID {
		slices.Reverse(states)
	}
	return states
}

// readMeta returns nil if there is no valid meta page at an offset.
func readMeta(r io.ReaderAt, at int64) *State {
	m := make([]byte, metaSize)
	if _, err := r.ReadAt(m, at+pageHeader); err != nil {
		return nil
	}
	if le.Uint32(m) != metaMagic || le.Uint32(m[4:]) != metaVersion || le.Uint64(m[56:]) != sum(m[:56]) {
		return nil
	}
	size := int64(le.Uint32(m[8:]))
	if size < pageSizeMin || size > pageSizeMax || size&(size-1) != 0 {
		return nil
	}
	return &State{r: r, pageSize: size, root: le.Uint64(m[16:]), freeList: le.Uint64(m[32:]), pages: le.Uint64(m[40:]), TxID: le.Uint64(m[48:])}
}

func sum(b []byte) uint64 {
	h := fnv.New64a()
	h.Write(b)
	return h.Sum64()
}

func damaged(format string, args ...any) error {
	return fmt.Errorf("%w: %s", ErrDamaged, fmt.Sprintf(format, args...))
}
