package planted

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"raftscope/engine/app"
)

// medium keeps one value on disk.
type medium interface {
	load() ([]byte, error)
	save([]byte) error
	io.Closer
}

// ledger is the state of a disk.
type ledger struct {
	Counts map[string]int
	Index  uint64 // of the last command, so that a replay skips it
}

// disk has no state in memory. It takes all commands but "del" as "add".
type disk struct {
	medium
	flaw flaw
}

func onDisk(f flaw, open func(path string) (medium, error)) app.App {
	return app.App{
		Name: string(f), Command: Command, Describe: describe,
		State: func(fsm raft.FSM) any { return fsm.(disk).ledger() },
		New: func(_, dir string) (raft.FSM, error) {
			m, err := open(filepath.Join(dir, "ledger"))
			return disk{m, f}, err
		},
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func (d disk) ledger() ledger {
	l := ledger{Counts: map[string]int{}}
	text, err := d.load()
	if must(err); len(text) > 0 {
		must(json.Unmarshal(text, &l))
	}
	return l
}

func (d disk) count(key string) int { return d.ledger().Counts[key] }

func (d disk) Apply(log *raft.Log) any {
	c, l := parse(log.Data), d.ledger()
	if log.Index <= l.Index {
		return nil
	}
	if d.flaw != againFile && d.flaw != againBolt {
		l.Index = log.Index
	}
	if l.Counts[c.key] += c.n; c.op == "del" {
		delete(l.Counts, c.key)
	}
	text, err := json.Marshal(l)
	must(err)
	must(d.save(text))
	return nil
}

func (d disk) Snapshot() (raft.FSMSnapshot, error) { return snapshot{d.ledger()}, nil }

func (d disk) Restore(r io.ReadCloser) error {
	text, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	return d.save(text)
}

type file struct{ *os.File }

func openFile(path string) (medium, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	return file{f}, err
}

func (f file) load() ([]byte, error) { return io.ReadAll(io.NewSectionReader(f, 0, 1<<20)) }

func (f file) save(text []byte) error {
	if _, err := f.WriteAt(text, 0); err != nil {
		return err
	}
	return f.Truncate(int64(len(text)))
}

type bolt struct{ *bbolt.DB }

var bucket = []byte("ledger")

func openBolt(path string) (medium, error) {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoSync: true, NoGrowSync: true})
	return bolt{db}, err
}

func (b bolt) load() (text []byte, err error) {
	err = b.View(func(tx *bbolt.Tx) error {
		if in := tx.Bucket(bucket); in != nil {
			text = bytes.Clone(in.Get(bucket))
		}
		return nil
	})
	return text, err
}

func (b bolt) save(text []byte) error {
	return b.Update(func(tx *bbolt.Tx) error {
		in, err := tx.CreateBucketIfNotExists(bucket)
		if err != nil {
			return err
		}
		return in.Put(bucket, text)
	})
}

// logStore is raft-boltdb, perhaps with a flaw.
type logStore struct {
	*raftboltdb.BoltStore
	flaw flaw
}

func withStore(f flaw) app.App {
	a := inMemory(f)
	a.Store = func(dir string) (app.Store, error) {
		db, err := raftboltdb.New(raftboltdb.Options{Path: filepath.Join(dir, "log.db"), NoSync: true})
		return logStore{db, f}, err
	}
	return a
}

func (s logStore) GetLog(index uint64, log *raft.Log) error {
	err := s.BoltStore.GetLog(index, log)
	if s.flaw == storeTime {
		*log = raft.Log{Index: log.Index, Term: log.Term, Type: log.Type, Data: log.Data, Extensions: log.Extensions}
	}
	return err
}

func (s logStore) DeleteRange(first, last uint64) error {
	if s.flaw == storeRange {
		last--
	}
	return s.BoltStore.DeleteRange(first, last)
}
