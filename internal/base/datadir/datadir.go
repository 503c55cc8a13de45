// Package datadir makes the folder in which a cluster's process keeps the files of
// its nodes. In virtual time, the folder is in memory if the system has a place for that. It is locked
// as long as the process lives. If a process was killed, the next one removes its folder.
package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// prefix begins the name of each folder. The process number follows.
const prefix = "raftscope-"

// LockName is the file that a living process has locked in its folder.
const LockName = "lock"

// unclaimedAge is the minimum age at which a folder without a lock is removed. A younger one may
// belong to a process that is about to lock it.
const unclaimedAge = time.Minute

// Env is the environment variable that overrides Base.
const Env = "RAFTSCOPE_DATA"

// Base returns the folder that contains the folders of all processes. It is in memory if possible:
// raft's snapshot store always calls fsync, and on a real disk that takes real time.
func Base() string {
	if dir := os.Getenv(Env); dir != "" {
		return dir
	}
	if shm := "/dev/shm"; filepath.IsAbs(shm) && isWritable(shm) {
		return shm
	}
	return os.TempDir()
}

func isWritable(dir string) bool {
	probe, err := os.MkdirTemp(dir, ".raftscope-probe-")
	return err == nil && os.Remove(probe) == nil
}

// Name is reserved for the folder of a process that does not exist yet. The parent chooses it, so it
// can remove the folder at whatever moment the process is killed.
type Name string

// NewName returns an unused name in Base.
func NewName() Name { return newName(Base()) }

// memoryMax is how many bytes of copied files a folder in memory may get. In a container, that place
// often has only 64 MiB.
const memoryMax = 16 << 20

// NewNameFor is NewName for a folder that will get copies of so many bytes. If they are many, it is on a disk.
func NewNameFor(size int64) Name {
	if size <= memoryMax {
		return NewName()
	}
	return NewNameOnDisk()
}

// NextTo returns an unused name next to a folder.
func NextTo(dir string) Name { return newName(filepath.Dir(dir)) }

func newName(base string) Name { return Name(filepath.Join(base, fmt.Sprint(rand.Uint32()))) }

// Of returns the path of the folder, given the number of its process.
func (n Name) Of(pid int) string {
	base, key := filepath.Split(string(n))
	return filepath.Join(base, fmt.Sprintf("%s%d-%s", prefix, pid, key))
}

// Make creates and locks a folder for this process, at a path from Name.Of.
func Make(dir string) error {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return fmt.Errorf("make a directory: %w (%s)", err, Advice(dir))
	}
	if err := lock(dir); err != nil {
		os.RemoveAll(dir)
		return fmt.Errorf("lock a directory: %w (%s)", err, Advice(dir))
	}
	return nil
}

// Remove removes a folder that Make created. It ignores any other path.
func Remove(dir string) error {
	if dir == "" || !strings.HasPrefix(filepath.Base(dir), prefix) {
		return nil
	}
	if err := remove(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("remove the directory for the nodes' files: %w", err)
	}
	return nil
}

// ClearLeftovers removes the folders in base that nobody has locked, because their processes were
// killed. If that fails, the folder belongs to another user.
func ClearLeftovers(base string) {
	dirs, _ := filepath.Glob(filepath.Join(base, prefix+"[0-9]*-*"))
	for _, dir := range dirs {
		if info, err := os.Lstat(dir); err == nil && info.IsDir() && isAbandoned(dir, time.Since(info.ModTime())) {
			os.RemoveAll(dir)
		}
	}
}
