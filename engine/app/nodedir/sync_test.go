package nodedir

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/hashicorp/go-hclog"
	"go.etcd.io/bbolt"

	"raftscope/internal/base/bounds"
)

func TestEmptyDatabaseEqualsBbolts(t *testing.T) {
	own, original := filepath.Join(t.TempDir(), Database), filepath.Join(t.TempDir(), Database)
	db, err := bbolt.Open(original, 0o600, &bbolt.Options{PageSize: bounds.PageSize})
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(db.Close(), createDatabase(own)); err != nil {
		t.Fatal(err)
	}
	got, _ := os.ReadFile(own)
	want, _ := os.ReadFile(original)
	if !bytes.Equal(got, want[:4*bounds.PageSize]) { // on Windows, bbolt has already extended it
		t.Error("the files differ")
	}
}

func TestModes(t *testing.T) {
	type syncs struct{ transactions, growth, snapshots bool }
	for mode, want := range map[SyncMode]syncs{Unsynced: {}, RealSize: {growth: true}, Synced: {true, true, true}} {
		dir := t.TempDir()
		db, err := mode.Open(dir)
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		snaps, err := mode.Snapshots(dir, hclog.NewNullLogger())
		if err != nil {
			t.Fatal(err)
		}
		if wrapped, ok := snaps.(unixStore); ok {
			snaps = wrapped.SnapshotStore
		}
		bolt, store := reflect.ValueOf(db).Elem().FieldByName("conn").Elem(), reflect.ValueOf(snaps).Elem()
		got := syncs{!bolt.FieldByName("NoSync").Bool(), !bolt.FieldByName("NoGrowSync").Bool(), !store.FieldByName("noSync").Bool()}
		if got != want {
			t.Errorf("mode %d syncs %+v, want %+v", mode, got, want)
		}
	}
}
