//go:build unix

package gocmd

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

func TestSignalsReachTheGoCommand(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "go"), []byte("#!/bin/sh\nkill -TERM $PPID\nexec sleep 60\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))

	// Help starts the go command at once. A build first asks it about the module.
	for _, args := range [][]string{{"build", "-h"}, {"build"}} {
		status, err := Command{Args: args}.Run(t.Context())
		if want := 128 + int(syscall.SIGTERM); status != want || err != nil {
			t.Errorf("go %s: status %d and error %v, want status %d", args, status, err, want)
		}
	}
}
