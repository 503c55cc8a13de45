package datadir

import (
	"os"
	"runtime"
	"strings"
	"testing"
)

func TestDescribe(t *testing.T) {
	for fileSystem, want := range map[string]string{
		"ext4":  "the nodes' files are in /data (ext4). Set RAFTSCOPE_DATA to choose another disk",
		"tmpfs": "the nodes' files are in /data, which is memory (tmpfs), so fsync does nothing. Set RAFTSCOPE_DATA to a directory on a disk",
		"":      "the nodes' files are in /data. Set RAFTSCOPE_DATA to choose another disk",
	} {
		if got := describe("/data", fileSystem); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if _, err := os.Stat("/proc/self"); err == nil && runtime.GOOS == "linux" && fileSystem("/proc") != "proc" {
		t.Errorf("/proc is of type %q", fileSystem("/proc"))
	}
}

func TestNewNameOnDisk(t *testing.T) {
	t.Setenv(Env, "")
	t.Setenv("TMPDIR", "")
	if name := NewNameOnDisk(); strings.HasPrefix(string(name), "/dev/shm") {
		t.Errorf("%s is in memory", name)
	}
	dir := t.TempDir()
	t.Setenv(Env, dir)
	if name := NewNameOnDisk(); !strings.HasPrefix(string(name), dir) {
		t.Errorf("%s is not in %s", name, dir)
	}
}
