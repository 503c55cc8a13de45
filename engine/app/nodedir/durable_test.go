package nodedir

import (
	"os"
	"testing"
	"testing/fstest"
)

func TestCopyLeavesOutTheDurableState(t *testing.T) {
	dir := t.TempDir()
	if err := Copy(dir, fstest.MapFS{Database: {}, Durable: {}}); err != nil {
		t.Fatal(err)
	}
	if got, _ := os.ReadDir(dir); len(got) != 1 || got[0].Name() != Database {
		t.Errorf("the copy has %v", got)
	}
}
