package fsutil

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"raftscope/internal/base/plaintext"
)

// StatePath returns the path of a file for state, such as a history. It is raftscope/NAME in
// $XDG_STATE_HOME or ~/.local/state, or empty if there is no such folder.
func StatePath(name string) string {
	return pathIn(name, os.Getenv("XDG_STATE_HOME"), inHome(".local/state"))
}

// ConfigPath returns the path of a file for settings. It is raftscope/NAME in os.UserConfigDir,
// on Linux $XDG_CONFIG_HOME or ~/.config, or empty if there is no such folder.
func ConfigPath(name string) string {
	system, _ := os.UserConfigDir()
	return pathIn(name, system, inHome(".config"))
}

// CachePath returns the path of a file that raftscope can make again. It is raftscope/NAME in $XDG_CACHE_HOME or os.UserCacheDir, or
// empty if there is no such folder.
func CachePath(name string) string {
	system, _ := os.UserCacheDir()
	return pathIn(name, os.Getenv("XDG_CACHE_HOME"), system, inHome(".cache"))
}

// pathIn returns raftscope/NAME in the first absolute folder, or "". The XDG specification says to ignore relative ones, but
// package os fails on them.
func pathIn(name string, folders ...string) string {
	for _, folder := range folders {
		if filepath.IsAbs(folder) {
			return filepath.Join(folder, "raftscope", name)
		}
	}
	return ""
}

// inHome returns a folder in the user's home. It is relative if there is no home.
func inHome(folder string) string {
	home, _ := os.UserHomeDir()
	return filepath.Join(home, folder)
}

// errNoFile means that a path is empty, or that something other than a file is there.
var errNoFile = errors.New("not a regular file")

// ReadUserFile returns all lines of a file, without blanks around them. A file of more than bytesMax is an error, because a
// caller that wrote back a part of it would lose the rest. So is a plaintext.Flaw.
func ReadUserFile(path string, bytesMax int64) ([]string, error) {
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && info.Size() > bytesMax {
		return nil, fmt.Errorf("%s has %d bytes, expected at most %d", path, info.Size(), bytesMax)
	}
	text, err := tail(path, bytesMax)
	if flaw := plaintext.Check(text); flaw != nil {
		return nil, fmt.Errorf("%s, line %d: %w", path, flaw.Line, flaw)
	}
	return linesOf(text), err
}

// TailUserFile returns the lines in the last bytes of a file, without blanks around them.
func TailUserFile(path string, bytesMax int64) ([]string, error) {
	text, err := tail(path, bytesMax)
	return linesOf(text), err
}

// tail returns the decoded text of the whole lines in the last bytes of a file.
func tail(path string, bytesMax int64) ([]byte, error) {
	if path == "" {
		return nil, errNoFile
	}
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, &os.PathError{Op: "open", Path: path, Err: errNoFile} // opening a FIFO would block
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.NewSectionReader(f, max(0, info.Size()-bytesMax), bytesMax))
	if err != nil {
		return nil, err
	}
	if info.Size() > bytesMax { // the first line is incomplete
		_, data, _ = bytes.Cut(data, []byte("\n"))
	}
	return plaintext.Decode(data), nil
}

func linesOf(text []byte) (lines []string) {
	for line := range strings.Lines(string(text)) {
		lines = append(lines, strings.Trim(line, " \t\r\n"))
	}
	return lines
}

// WriteUserFile replaces a file, and creates its folder if necessary. Readers see either the old file
// or the new one. If the file is a symbolic link, it replaces the target.
func WriteUserFile(path string, lines []string) error {
	if to, err := FollowLink(path); err == nil {
		path = to
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	if err := WriteBytes(path, true, []byte(strings.Join(lines, "\n")+"\n")); err != nil {
		return &fs.PathError{Op: "write", Path: path, Err: err}
	}
	return nil
}
