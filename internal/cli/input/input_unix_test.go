//go:build unix

package input

import (
	"path/filepath"
	"syscall"
	"testing"
)

// Opening a pipe without a writer would block.
func TestPipeIsNotOpened(t *testing.T) {
	path := filepath.Join(t.TempDir(), "story.txt")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	if got := Of(path); got != Other || !IsStream(path) {
		t.Errorf("got kind %d, want a stream of kind %d", got, Other)
	}
}
