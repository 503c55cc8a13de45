package nodedir

import (
	"encoding/binary"
	"hash/fnv"
	"math/bits"
	"os"
	"path/filepath"
	"reflect"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"raftscope/internal/base/bounds"
)

// SyncMode says when a node's files are synced. On macOS, each sync flushes the cache of the whole drive.
type SyncMode int

// The modes.
const (
	Unsynced SyncMode = iota
	RealSize          // when the database grows: only then does bbolt give it the size that it has in production
	Synced            // as in production
)

// applyTo makes a store sync new snapshots only if the mode is Synced.
func (m SyncMode) applyTo(snaps *raft.FileSnapshotStore) {
	// Raft has this private switch for its own tests. A release without it only takes longer.
	if noSync := reflect.ValueOf(snaps).Elem().FieldByName("noSync"); noSync.Kind() == reflect.Bool {
		*(*bool)(noSync.Addr().UnsafePointer()) = m != Synced
	}
}

// Pad gives the copy of an Unsynced database the room to grow that it has in production (db.go, grow).
// The folder of an app with its own store has no database, and stays as it is.
func Pad(dir string) error {
	path := filepath.Join(dir, Database)
	db, err := bbolt.Open(path, 0, &bbolt.Options{ReadOnly: true})
	if err != nil {
		return nil
	}
	var used int64
	db.View(func(tx *bbolt.Tx) error { used = tx.Size(); return nil })
	db.Close()
	if info, err := os.Stat(path); err != nil || info.Size() != used { // it has room already
		return err
	}
	return os.Truncate(path, min(1<<bits.Len64(uint64(used)), used+int64(db.AllocSize)))
}

// createDatabase writes an empty database, unless the file exists. bbolt would sync it despite all options (db.go, init).
func createDatabase(path string) error {
	if _, err := os.Lstat(path); err == nil {
		return nil
	}
	const (
		magic, version           = 0xED0CDAED, 2
		leaf, meta, freelist     = 0x02, 0x04, 0x10 // types of pages
		freelistAt, rootAt, size = 2, 3, 4          // in pages
		headerSize               = 16
	)
	file, order := make([]byte, size*bounds.PageSize), binary.NativeEndian
	for id, flags := range []uint16{meta, meta, freelistAt: freelist, rootAt: leaf} {
		page := file[id*bounds.PageSize:]
		order.PutUint64(page, uint64(id))
		order.PutUint16(page[8:], flags)
		if flags == meta {
			fields, _ := binary.Append(nil, order, struct {
				Magic, Version, PageSize, Flags              uint32
				Root, Sequence, Freelist, Pages, Transaction uint64
			}{magic, version, bounds.PageSize, 0, rootAt, 0, freelistAt, size, uint64(id)})
			sum := fnv.New64a()
			sum.Write(fields)
			copy(page[headerSize:], order.AppendUint64(fields, sum.Sum64()))
		}
	}
	return os.WriteFile(path, file, 0o600)
}
