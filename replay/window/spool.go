package window

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sort"
	"sync"

	"raftscope/internal/base/fsutil"
)

// ErrDisk means that the disk does not take the past of a long run.
var ErrDisk = errors.New("cannot keep the past of this long run on disk")

// Spool is a temporary file without a name, which only grows at its end. The system removes it when the spool is garbage, or the
// process ends. One goroutine writes while others read. The zero value is ready.
//
// A checkpoint is a fork, and shares its open files with the original. So each process continues in a file of its own.
type Spool struct {
	mu     sync.Mutex
	pieces []spoolPiece
	folder string // of the last piece
	pid    int    // of the process that has created it
	size   int64  // of that file
}

type spoolPiece struct {
	file *os.File
	from int64 // its offset in the spool
}

// prefix returns a spool that shares the first bytes, and continues in a file of its own. A file stays until no spool has it.
func (s *Spool) prefix(size int64) *Spool {
	s.mu.Lock()
	defer s.mu.Unlock()

	n := sort.Search(len(s.pieces), func(i int) bool { return s.pieces[i].from >= size })
	return &Spool{pieces: slices.Clone(s.pieces[:n])}
}

// WriteAt implements io.WriterAt. It fails with ErrDisk. The offset must be the end, or that of a write that is repeated.
func (s *Spool) WriteAt(b []byte, offset int64) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.ownsEnd() {
		if err := s.addPiece(offset); err != nil {
			return 0, err
		}
	}
	last := s.pieces[len(s.pieces)-1]
	n, err := last.file.WriteAt(b, offset-last.from)
	if s.size = sizeOnDisk(last.file); err != nil {
		return n, diskError(s.folder, err)
	}
	return n, nil
}

// ownsEnd reports whether no other process uses the end of the last piece. A fork can get the ID of an original that has ended.
func (s *Spool) ownsEnd() bool {
	return len(s.pieces) > 0 && s.pid == os.Getpid() && s.size == sizeOnDisk(s.pieces[len(s.pieces)-1].file)
}

func sizeOnDisk(file *os.File) int64 {
	size, _ := file.Seek(0, io.SeekEnd) // no read or write uses the position
	return size
}

// addPiece prefers the cache, because the folder for temporary files is often in memory.
func (s *Spool) addPiece(from int64) error {
	folder := fsutil.CachePath("")
	file, err := fsutil.CreateNameless(folder)
	if err != nil {
		var second error
		if file, second = fsutil.CreateNameless(os.TempDir()); second != nil {
			return diskError(cmp.Or(folder, os.TempDir()), err)
		}
		folder = os.TempDir()
	}
	s.pieces, s.folder, s.pid, s.size = append(s.pieces, spoolPiece{file, from}), folder, os.Getpid(), 0
	return nil
}

func diskError(folder string, err error) error {
	return fmt.Errorf("%w, in %s: %w. Make room there, or set XDG_CACHE_HOME to another directory", ErrDisk, folder, fsutil.Reason(err))
}

// ReadAt implements io.ReaderAt.
func (s *Spool) ReadAt(b []byte, offset int64) (n int, err error) {
	s.mu.Lock()
	all := s.pieces
	s.mu.Unlock()
	for n < len(b) && err == nil {
		at, part := offset+int64(n), b[n:]
		next := sort.Search(len(all), func(i int) bool { return all[i].from > at })
		if next == 0 {
			return n, io.EOF
		}
		if next < len(all) {
			part = part[:min(int64(len(part)), all[next].from-at)]
		}
		var read int
		read, err = all[next-1].file.ReadAt(part, at-all[next-1].from)
		n += read
	}
	return n, err
}
