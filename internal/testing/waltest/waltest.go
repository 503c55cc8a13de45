// Package waltest writes folders in the format of hashicorp/raft-wal, for tests.
//
// The library itself has too many dependencies for this module. The module compat tests against it.
package waltest

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"
)

// Segment describes a segment's file.
type Segment struct {
	Batches  [][]*raft.Log // required
	Min, Max uint64        // the entries that truncations have left; 0: the first or the last one
}

var le = binary.LittleEndian

// Write writes a folder and returns the paths of its segments. All but the last are sealed, although
// they have no index frame. It stores no term if term is 0.
func Write(t testing.TB, dir string, term uint64, segments ...Segment) (paths []string) {
	t.Helper()
	errs := []error{os.MkdirAll(dir, 0o700)}
	var list []map[string]any
	for id, s := range segments {
		base, lastBatch := s.Batches[0][0].Index, s.Batches[len(s.Batches)-1]
		info := map[string]any{"ID": id, "BaseIndex": base, "MinIndex": cmp.Or(s.Min, base), "Codec": 1}
		if id < len(segments)-1 {
			info["MaxIndex"], info["SealTime"] = cmp.Or(s.Max, lastBatch[len(lastBatch)-1].Index), time.Unix(1.7e9, 0)
		}
		list, paths = append(list, info), append(paths, filepath.Join(dir, fmt.Sprintf("%020d-%016x.wal", base, id)))
		errs = append(errs, os.WriteFile(paths[id], s.encode(base, uint64(id)), 0o600))
	}
	meta, err := json.Marshal(map[string]any{"NextSegmentID": len(segments), "Segments": list})
	if err := errors.Join(append(errs, err, writeMeta(filepath.Join(dir, "wal-meta.db"), meta, term))...); err != nil {
		t.Fatal(err)
	}
	return paths
}

func (s Segment) encode(base, id uint64) []byte {
	b := le.AppendUint64(le.AppendUint64(le.AppendUint64(le.AppendUint64(nil, 0x58eb6b0d), base), id), 1)
	from := 0
	for _, batch := range s.Batches {
		for _, log := range batch {
			e := binary.AppendUvarint(binary.AppendUvarint(binary.AppendUvarint(nil, log.Index), log.Term), uint64(log.Type))
			e = append(binary.AppendUvarint(e, uint64(len(log.Data))), log.Data...)
			e = append(binary.AppendUvarint(e, uint64(len(log.Extensions))), log.Extensions...)
			e, _ = log.AppendedAt.AppendBinary(e) // only fails for absurd time zones
			b = append(le.AppendUint32(le.AppendUint32(b, 1), uint32(len(e))), e...)
			b = append(b, make([]byte, -len(b)&7)...)
		}
		b = le.AppendUint32(le.AppendUint32(b, 3), crc32.Checksum(b[from:], crc32.MakeTable(crc32.Castagnoli)))
		from = len(b)
	}
	return append(b, make([]byte, 100)...)
}

func writeMeta(path string, meta []byte, term uint64) error {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoSync: true, NoGrowSync: true})
	if err != nil {
		return err
	}
	return errors.Join(db.Update(func(tx *bbolt.Tx) error {
		list, errList := tx.CreateBucket([]byte("wal-meta"))
		stable, errStable := tx.CreateBucket([]byte("stable"))
		err := errors.Join(errList, errStable)
		if err == nil && term > 0 {
			err = stable.Put([]byte("CurrentTerm"), le.AppendUint64(nil, term))
		}
		if err != nil {
			return err
		}
		return list.Put([]byte("m"), meta)
	}), db.Close())
}
