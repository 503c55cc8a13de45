package servertest

import (
	"io"
	"math/rand/v2"
	"time"

	"github.com/hashicorp/raft"
)

// jitter returns d, give or take a tenth.
func jitter(d time.Duration) time.Duration { return d - d/10 + rand.N(d/5+1) }

// disk is the stores of a server in one life. Writes take time.
type disk struct {
	*raft.InmemStore
	server *Server
}

// write waits, and then writes.
func (d *disk) write(do func() error) error {
	time.Sleep(jitter(time.Duration(d.server.diskTime.Load())))
	return do()
}

func (d *disk) StoreLog(log *raft.Log) error { return d.StoreLogs([]*raft.Log{log}) }

func (d *disk) StoreLogs(logs []*raft.Log) error {
	return d.write(func() error { return d.InmemStore.StoreLogs(logs) })
}

func (d *disk) DeleteRange(first, last uint64) error {
	return d.write(func() error { return d.InmemStore.DeleteRange(first, last) })
}

func (d *disk) Set(key, value []byte) error {
	return d.write(func() error { return d.InmemStore.Set(key, value) })
}

func (d *disk) SetUint64(key []byte, value uint64) error {
	return d.write(func() error { return d.InmemStore.SetUint64(key, value) })
}

// copyOf returns a store with the same contents.
func (c *Cluster) copyOf(old *raft.InmemStore) *raft.InmemStore {
	store := raft.NewInmemStore()
	last, err := old.LastIndex()
	c.check(err)
	first, err := old.FirstIndex()
	c.check(err)
	for i := first; i <= last; i++ {
		if log := new(raft.Log); old.GetLog(i, log) == nil {
			c.check(store.StoreLog(log))
		}
	}
	for _, key := range []string{"CurrentTerm", "LastVoteTerm"} {
		n, err := old.GetUint64([]byte(key))
		c.check(err)
		c.check(store.SetUint64([]byte(key), n))
	}
	if vote, err := old.Get([]byte("LastVoteCand")); err == nil {
		c.check(store.Set([]byte("LastVoteCand"), vote))
	}
	return store
}

// machine is a state machine without data. Applying takes time.
type machine struct{ server *Server }

func (m *machine) Apply(*raft.Log) any {
	time.Sleep(jitter(time.Duration(m.server.applyTime.Load())))
	return nil
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	if err := m.server.refusal.Swap(nil); err != nil {
		return nil, *err
	}
	time.Sleep(time.Duration(m.server.capture.Load()))
	return m, nil
}

func (m *machine) Restore(r io.ReadCloser) error        { return r.Close() }
func (m *machine) Persist(sink raft.SnapshotSink) error { return sink.Close() }
func (m *machine) Release()                             {}
