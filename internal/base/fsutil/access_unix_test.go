//go:build unix

package fsutil_test

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
	"testing"

	"raftscope/internal/base/fsutil"
)

// overwritten replaces the file "run" with a draft that has a mode.
func overwritten(t *testing.T, mode fs.FileMode) fs.FileInfo {
	t.Helper()
	failed := fsutil.WriteFile("run", true, func(draft string) error {
		return errors.Join(os.WriteFile(draft, nil, 0o600), os.Chmod(draft, mode))
	})
	info, err := os.Stat("run")
	if err := errors.Join(failed, err); err != nil {
		t.Fatal(err)
	}
	return info
}

func TestInheritedMode(t *testing.T) {
	t.Chdir(t.TempDir())
	plant(t, ".", "run=old")

	for _, c := range []struct{ old, draft, want fs.FileMode }{
		{0o644, 0o600, 0o600},
		{0o660, 0o600, 0o660},
		{0o640, 0o600, 0o640},
		{0o664, 0o600, 0o660},
		{0o600, 0o644, 0o600},
		{0o664, 0o644, 0o664},
	} {
		if err := os.Chmod("run", c.old); err != nil {
			t.Fatal(err)
		}
		if got := overwritten(t, c.draft).Mode(); got != c.want {
			t.Errorf("%v over %v: got %v, want %v", c.draft, c.old, got, c.want)
		}
	}
}

func TestInheritedOwner(t *testing.T) {
	const owner, group = 4001, 4002
	t.Chdir(t.TempDir())
	plant(t, ".", "run=old")
	if err := os.Chown("run", owner, group); err != nil {
		t.Skip("only root may give a file away")
	}

	if got := overwritten(t, 0o600).Sys().(*syscall.Stat_t); got.Uid != owner || got.Gid != group {
		t.Errorf("got %d:%d, want %d:%d", got.Uid, got.Gid, owner, group)
	}

	if err := os.Chmod(".", fs.ModeSticky|0o777); err != nil {
		t.Fatal(err)
	}
	if !fsutil.IsMine(overwritten(t, 0o600)) {
		t.Error("in a folder like /tmp, a stranger gets the new contents")
	}
}
