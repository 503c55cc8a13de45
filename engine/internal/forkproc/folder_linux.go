//go:build linux && amd64 && !race && !go1.28

package forkproc

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"

	"raftscope/internal/base/datadir"
)

// folderMax is the largest folder that is copied, in bytes. The original waits meanwhile.
const folderMax = 1 << 30

// copyFolder copies a process's folder to a new one, and returns the bytes that it takes. It fails
// unless they fit room times into the free space.
func copyFolder(from, to string, room int64) (size int64, err error) {
	var dirs, files []string
	err = fs.WalkDir(os.DirFS(from), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil, name == ".", name == datadir.LockName:
		case d.IsDir():
			dirs = append(dirs, name)
		default:
			files = append(files, name)
			var st unix.Stat_t
			err = unix.Stat(filepath.Join(from, name), &st)
			size += st.Blocks * 512
		}
		return err
	})
	if err == nil {
		err = checkRoom(from, size, room)
	}
	if err == nil {
		err = datadir.Make(to)
	}
	for i := 0; i < len(dirs) && err == nil; i++ {
		err = os.Mkdir(filepath.Join(to, dirs[i]), 0o700)
	}
	for i := 0; i < len(files) && err == nil; i++ {
		err = copyFile(filepath.Join(from, files[i]), filepath.Join(to, files[i]))
	}
	return size, err
}

func checkRoom(dir string, size, room int64) error {
	var disk unix.Statfs_t
	if err := unix.Statfs(dir, &disk); err != nil {
		return err
	}
	if most := min(folderMax, int64(disk.Bavail)*disk.Bsize/room); size > most {
		return fmt.Errorf("the directory has %d bytes, expected at most %d", size, most)
	}
	return nil
}

// copyFile keeps the holes of a file: bolt makes its database larger than it needs.
func copyFile(from, to string) error {
	in, err := unix.Open(from, unix.O_RDONLY, 0)
	if err != nil {
		return err
	}
	defer unix.Close(in)
	out, err := unix.Open(to, unix.O_WRONLY|unix.O_CREAT|unix.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer unix.Close(out)
	for at := int64(0); ; {
		if at, err = unix.Seek(in, at, unix.SEEK_DATA); err != nil {
			break
		}
		hole, err := unix.Seek(in, at, unix.SEEK_HOLE)
		if err == nil {
			_, err = unix.Seek(out, at, io.SeekStart)
		}
		if err == nil {
			_, err = unix.Sendfile(out, in, &at, int(hole-at)) // it advances at
		}
		if err != nil {
			return err
		}
	}
	if err != unix.ENXIO { // no more data
		return err
	}
	length, err := unix.Seek(in, 0, io.SeekEnd)
	if err != nil {
		return err
	}
	return unix.Ftruncate(out, length)
}
