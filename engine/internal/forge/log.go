package forge

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"raftscope/engine/app/nodedir"
	"raftscope/internal/base/human"
	"raftscope/internal/stores/evidence"
	"raftscope/sm/catalog"
)

// copyLog copies the entries. Only configurations change, because they name servers.
func (c *serverCopy) copyLog(ctx context.Context) error {
	all := c.from.Entries
	if len(all) == 0 {
		return nil
	}
	untracked := &c.files.Untracked
	if old := len(all) - TrackedMax; old > 0 {
		untracked.Range = catalog.Range{First: all[0].Index, Last: all[old-1].Index}
	}
	w, err := newLogWriter(c.files.Dir, c.files.syncs)
	if err != nil {
		return err
	}
	defer w.db.Close()
	var damaged, failed error
	err = c.from.Log.Read(ctx, all[0].Index, all[len(all)-1].Index, func(e evidence.Contents) bool {
		log := raft.Log{Index: e.Index, Term: e.Term, Type: raft.LogType(e.Type), Data: e.Data, Extensions: e.Extensions, AppendedAt: e.Time()}
		if e.Type == evidence.Config || e.Type == evidence.AddPeer || e.Type == evidence.RemovePeer {
			if log.Data, damaged = c.renamed(e); damaged != nil {
				return false
			}
			if untracked.Has(e.Index) {
				kept := untracked.Configs[max(0, len(untracked.Configs)-1):]
				untracked.Configs = append(kept, &raft.Log{Index: log.Index, Type: log.Type, Data: log.Data})
			}
		}
		failed = w.add(&log)
		return failed == nil
	})
	if err = errors.Join(err, damaged); err != nil {
		return refuse("copy %s: %w", human.Clean(c.from.Path), err)
	}
	if failed == nil {
		failed = w.flush()
	}
	if failed != nil {
		return fmt.Errorf("write the log of %s: %w", c.files.node, failed)
	}
	return nil
}

// renamed returns the data of a configuration entry with our nodes, in the format that it had.
func (c *serverCopy) renamed(e evidence.Contents) (data []byte, err error) {
	i, ok := slices.BinarySearchFunc(c.from.Configurations, e.Index, func(c evidence.Configuration, index uint64) int {
		return cmp.Compare(c.Index, index)
	})
	if !ok || len(c.from.Configurations[i].Members) == 0 {
		return nil, fmt.Errorf("the configuration of entry %d is damaged", e.Index)
	}
	members := c.servers.rename(c.from.Configurations[i])
	if e.Type == evidence.Config {
		return raft.EncodeConfiguration(members), nil
	}
	var peers [][]byte // as in raft's configuration.go, encodePeers
	for _, s := range members.Servers {
		peers = append(peers, []byte(s.Address))
	}
	err = codec.NewEncoderBytes(&data, new(codec.MsgpackHandle)).Encode(peers)
	return data, err
}

// batchBytes is how much of a log is written in one transaction, and so kept in memory.
const batchBytes = 1 << 20

// logWriter writes entries in order into a new raft.db. Unlike raft-boltdb, it fills the pages.
type logWriter struct {
	db      *bbolt.DB
	encoder *codec.Encoder
	batch   bytes.Buffer // encoded entries
	entries []batchedEntry
}

type batchedEntry struct {
	index uint64
	size  int
}

func newLogWriter(dir string, syncs nodedir.SyncMode) (*logWriter, error) {
	made, err := syncs.Open(dir) // makes the buckets
	if err == nil {
		err = made.Close()
	}
	if err != nil {
		return nil, err
	}
	path, w := filepath.Join(dir, nodedir.Database), new(logWriter)
	if w.db, err = bbolt.Open(path, 0o600, &bbolt.Options{Timeout: time.Millisecond, NoSync: true, NoGrowSync: true}); err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}
	format := new(codec.MsgpackHandle)
	format.TimeNotBuiltin = true // as in raft-boltdb's util.go
	w.encoder = codec.NewEncoder(&w.batch, format)
	return w, nil
}

func (w *logWriter) add(log *raft.Log) error {
	before := w.batch.Len()
	if err := w.encoder.Encode(log); err != nil {
		return err
	}
	if w.entries = append(w.entries, batchedEntry{log.Index, w.batch.Len() - before}); w.batch.Len() < batchBytes {
		return nil
	}
	return w.flush()
}

func (w *logWriter) flush() error {
	defer func() { w.entries = w.entries[:0] }()
	defer w.batch.Reset()
	return w.db.Update(func(tx *bbolt.Tx) error {
		logs := tx.Bucket([]byte(nodedir.LogBucket))
		logs.FillPercent = 1
		for _, e := range w.entries {
			if err := logs.Put(binary.BigEndian.AppendUint64(nil, e.index), w.batch.Next(e.size)); err != nil {
				return err
			}
		}
		return nil
	})
}
