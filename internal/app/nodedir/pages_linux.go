package nodedir

import (
	"reflect"
	"syscall"

	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
)

// ReleasePages takes the mapped pages of a database out of the process's resident memory. The next read maps them again.
// Otherwise each page stays once it has been read, and a compaction reads them all.
func ReleasePages(store *raftboltdb.BoltStore) {
	conn := reflect.ValueOf(store).Elem().FieldByName("conn")
	if !conn.IsValid() || conn.Type() != reflect.TypeFor[*bbolt.DB]() { // a release without this field only takes more memory
		return
	}

	db := (*bbolt.DB)(conn.UnsafePointer())
	db.View(func(tx *bbolt.Tx) error { // the mapping cannot move during a transaction
		syscall.RawSyscall(syscall.SYS_MADVISE, db.Info().Data, uintptr(tx.Size()), syscall.MADV_DONTNEED)
		return nil
	})
}
