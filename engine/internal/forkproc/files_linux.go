//go:build linux && amd64 && !race && !go1.28

package forkproc

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"

	"raftscope/internal/base/datadir"
)

// deleted is what /proc adds to the path of a file that was removed.
const deleted = " (deleted)"

// moveTo copies the working directory to dir, and makes this process use the new files as if it had
// always done so. It returns their size in bytes. For room, see copyFolder.
func moveTo(dir string, room int64) (size int64, err error) {
	old, err := os.Readlink("/proc/self/cwd") // spelled like the other paths in /proc
	if err != nil {
		return 0, err
	}
	if size, err = copyFolder(old, dir, room); err != nil {
		return 0, err
	}
	if err := os.Chdir(dir); err != nil {
		return 0, err
	}
	if err := reopenAll(old + "/"); err != nil {
		return 0, err
	}
	return size, remapAll(old + "/")
}

// reopenAll replaces the descriptors of all files whose path begins with old.
func reopenAll(old string) error {
	const fds = "/proc/self/fd"
	entries, err := os.ReadDir(fds)
	if err != nil {
		return err
	}
	for _, e := range entries {
		fd, _ := strconv.Atoi(e.Name())
		link := filepath.Join(fds, e.Name())
		path, _ := os.Readlink(link) // the descriptor that listed them is closed by now
		switch name, ours := strings.CutPrefix(path, old); {
		case path == "anon_inode:[eventpoll]":
			err = newPoller(fd)
		case !ours:
		case name == datadir.LockName:
			err = unix.Close(fd)
		case strings.HasSuffix(name, deleted):
			err = reopen(fd, link, true) // raft may still be sending a snapshot that it has removed
		default:
			err = reopen(fd, name, false)
		}
		if err != nil {
			return fmt.Errorf("open %s again: %w", path, err)
		}
	}
	return nil
}

// reopen makes fd refer to path, with the same flags and offset. shared means that the original has
// the same file, so nobody may write to it.
func reopen(fd int, path string, shared bool) error {
	flags, err := unix.FcntlInt(uintptr(fd), unix.F_GETFL, 0)
	if err != nil {
		return err
	}
	if shared && flags&unix.O_ACCMODE != unix.O_RDONLY {
		return unix.EBUSY
	}
	offset, err := unix.Seek(fd, 0, io.SeekCurrent)
	if err != nil {
		return err
	}
	next, err := unix.Open(path, flags, 0)
	if err != nil {
		return err
	}
	defer unix.Close(next)
	if _, err := unix.Seek(next, offset, io.SeekStart); err != nil {
		return err
	}
	if flags&unix.O_ACCMODE == unix.O_RDWR {
		// Bolt locks its database. Nobody asks for the lock of any other file.
		unix.Flock(next, unix.LOCK_EX|unix.LOCK_NB)
	}
	return unix.Dup3(next, fd, unix.O_CLOEXEC)
}

// newPoller replaces the runtime's epoll instance, whose events point into the memory of a process.
// The new one is empty: the cluster waits for no file, and no other thread could wake this one.
func newPoller(fd int) error {
	next, err := unix.EpollCreate1(0)
	if err != nil {
		return err
	}
	defer unix.Close(next)
	return unix.Dup3(next, fd, unix.O_CLOEXEC)
}

// remapAll replaces the mappings of all files whose path begins with old.
func remapAll(old string) error {
	maps, err := os.ReadFile("/proc/self/maps")
	if err != nil {
		return err
	}
	for line := range strings.Lines(string(maps)) {
		if mapping, name, ours := strings.Cut(strings.TrimSuffix(line, "\n"), " "+old); ours {
			if err := remap(mapping, name); err != nil {
				return fmt.Errorf("map %s again: %w", name, err)
			}
		}
	}
	return nil
}

// remap maps a file in place of a mapping, which is the beginning of a line of /proc/self/maps.
func remap(mapping, path string) error {
	var from, to, offset uintptr
	if _, err := fmt.Sscanf(mapping, "%x-%x r--s %x", &from, &to, &offset); err != nil {
		return fmt.Errorf("expected a shared mapping for reading, like bolt's: %w", err)
	}
	fd, err := unix.Open(path, unix.O_RDONLY, 0)
	if err != nil {
		return err
	}
	defer unix.Close(fd)
	if _, _, errno := unix.RawSyscall6(unix.SYS_MMAP, from, to-from, unix.PROT_READ, unix.MAP_SHARED|unix.MAP_FIXED, uintptr(fd), offset); errno != 0 {
		return errno
	}
	return nil
}
