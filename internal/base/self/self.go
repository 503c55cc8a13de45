// Package self finds the program that this process runs, also after an upgrade has deleted or replaced its file.
//
// Linux keeps the old file for as long as the process runs. On other systems, the functions fail once the file has changed.
package self

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
)

const hasProc = runtime.GOOS == "linux"

// Path returns the path at which this process can read its program.
func Path() (string, error) {
	if hasProc {
		return "/proc/self/exe", nil
	}
	return atStart.intactPath()
}

// SharedPath is Path for other programs. It is valid while this process runs.
func SharedPath() (string, error) {
	if hasProc {
		pid, err := os.Readlink("/proc/self") // os.Getpid differs if /proc belongs to another namespace
		return "/proc/" + pid + "/exe", err
	}
	return atStart.intactPath()
}

// Command returns a command that starts this program again. The new process should call [RestoreName].
func Command() (*exec.Cmd, error) {
	path, err := Path()
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(path)
	cmd.Args[0] = atStart.path
	return cmd, nil
}

// RestoreName gives a process from [Command] the program's name. Otherwise ps and top would call it exe.
func RestoreName() {
	if hasProc {
		os.WriteFile("/proc/self/comm", []byte(filepath.Base(os.Args[0])), 0) // the process also works without
	}
}

// executableFile is an executable file as it was at one time.
type executableFile struct {
	path string
	info fs.FileInfo
	err  error // why it was not found
}

var atStart = programAt(os.Executable())

func programAt(path string, err error) executableFile {
	if err != nil {
		return executableFile{path: os.Args[0], err: err}
	}
	info, err := os.Stat(path)
	return executableFile{path, info, err}
}

// intactPath returns the path if it still has the same file.
func (p executableFile) intactPath() (string, error) {
	if p.err != nil {
		return "", fmt.Errorf("find the program raftscope: %w", p.err)
	}

	now, err := os.Stat(p.path)
	isSame := err == nil && os.SameFile(p.info, now) && now.Size() == p.info.Size() && now.ModTime().Equal(p.info.ModTime())
	if !isSame {
		return "", fmt.Errorf("the program %s has changed since it started. Save your work as a recording, and start it again", p.path)
	}
	return p.path, nil
}
