package pages

import (
	"encoding/binary"
	"errors"
	"os"
	"reflect"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"raftscope/internal/base/bounds"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/stores/boltfile"
	"raftscope/sm/catalog"
)

// scratchStore is unmodified raft-boltdb on a file without a name, so not even a killed process leaves it behind. The zero value has no
// file yet.
type scratchStore struct {
	file  *os.File
	store *raftboltdb.BoltStore

	calls        []*StoreCall
	transactions []*Transaction // of each call. That of Open has no pages, because it precedes the hook

	written []Page // by the current call
	txID    uint64 // of the last meta page
	zeros   []byte
}

// agreesWith reports whether the file's calls and some others are the same, as far as both go.
func (s *scratchStore) agreesWith(calls []*StoreCall) bool {
	n := min(len(s.calls), len(calls))
	return slices.EqualFunc(s.calls[:n], calls[:n], (*StoreCall).equal)
}

// repeat makes a call, and keeps its transaction.
func (s *scratchStore) repeat(c *StoreCall) error {
	s.written = s.written[:0]
	if err := s.call(c); err != nil {
		return err
	}
	info, err := s.file.Stat()
	if err != nil {
		return err
	}

	t := &Transaction{ID: s.txID, Pages: slices.Clone(s.written), SizeAfter: info.Size()}
	if n := len(s.transactions); n > 0 {
		t.Before = s.transactions[n-1].After
		t.SizeBefore = s.transactions[n-1].SizeAfter
	}
	t.After = t.Before.after(c)

	s.calls = append(s.calls, c)
	s.transactions = append(s.transactions, t)
	return nil
}

func (s *scratchStore) call(c *StoreCall) error {
	switch {
	case c.Method == Open:
		return s.open()
	case s.store == nil:
		return errors.New("no event shows that the node has started")
	case c.Method == DeleteRange:
		return s.store.DeleteRange(c.Range.First, c.Range.Last)
	case c.Method == Set:
		return s.store.Set([]byte(c.Key), valueOf(c))
	}

	logs := make([]*raft.Log, len(c.entries))
	for i, e := range c.entries { // all types and all times have the same length
		logs[i] = &raft.Log{Index: e.Index, Term: e.Term, Data: s.blank(e.data), Extensions: s.blank(e.extensions)}
	}
	return s.store.StoreLogs(logs)
}

// valueOf returns the value of a Set. Raft stores the address of a candidate, whose length can differ from that of its name.
func valueOf(c *StoreCall) []byte {
	if c.Key != catalog.KeyLastVoteCand {
		return binary.BigEndian.AppendUint64(nil, c.Value.Term)
	}
	address := make([]byte, max(0, int(c.Bytes)-len(c.Key)))
	copy(address, c.Value.Text)
	return address
}

func (s *scratchStore) blank(n int64) []byte {
	if int64(len(s.zeros)) < n {
		s.zeros = make([]byte, n)
	}
	return s.zeros[:n]
}

// open opens the store as a starting node does.
func (s *scratchStore) open() (err error) {
	if s.file == nil {
		s.file, err = fsutil.CreateNameless(os.TempDir())
	} else {
		err = s.store.Close()
	}
	if err != nil {
		return err
	}

	// NoSync changes no page. NoGrowSync would change the size of the file, and the hash map as free list would pick pages at random.
	options := &bbolt.Options{
		PageSize:     bounds.PageSize,
		FreelistType: bbolt.FreelistArrayType,
		Timeout:      time.Millisecond,
		OpenFile:     func(string, int, os.FileMode) (*os.File, error) { return fsutil.Duplicate(s.file) },
	}
	s.store, err = raftboltdb.New(raftboltdb.Options{Path: s.file.Name(), NoSync: true, BoltOptions: options})
	if err != nil {
		return err
	}
	return s.watchWrites()
}

func (s *scratchStore) watchWrites() error {
	hook, err := writeHook(reflect.ValueOf(s.store))
	if err != nil {
		return err
	}

	write := *hook
	*hook = func(b []byte, offset int64) (int, error) {
		page := pageOf(b, offset)
		s.written = append(s.written, page)
		if page.Kind == Meta {
			s.txID = boltfile.ParseWritten(b).TxID()
		}
		return write(b, offset)
	}
	return nil
}

type writeFunc = func(b []byte, offset int64) (int, error)

var errNoHook = errors.New("this release of bbolt does not show its writes")

// writeHook returns the private field through which the bbolt of a store writes. There is no public way: its statistics only count,
// its logger names no page, and its file must be an *os.File. A program with package sim can have another release of bbolt.
func writeHook(store reflect.Value) (*writeFunc, error) {
	field := store
	for _, name := range [...]string{"conn", "ops", "writeAt"} {
		parent := reflect.Indirect(field)
		if parent.Kind() != reflect.Struct {
			return nil, errNoHook
		}
		field = parent.FieldByName(name)
	}

	if !field.IsValid() || field.Type() != reflect.TypeFor[writeFunc]() {
		return nil, errNoHook
	}
	return (*writeFunc)(field.Addr().UnsafePointer()), nil
}

// reset gives up the file. Errors do not matter, because nobody needs its contents.
func (s *scratchStore) reset() {
	if s.store != nil {
		s.store.Close()
	}
	if s.file != nil {
		s.file.Close()
	}
	*s = scratchStore{}
}
