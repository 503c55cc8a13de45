package fsutil

import (
	"fmt"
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

// ReadUserFile returns all lines of a file, without blanks around them. A file of more than bytesMax is an error, because a
// caller that wrote back a part of it would lose the rest. So is a plaintext.Flaw. Any other error is an *fs.PathError.
func ReadUserFile(path string, bytesMax int64) (lines []string, err error) {
	data, err := ReadHead(path, bytesMax+1)
	if err != nil {
		return nil, &fs.PathError{Op: "read", Path: path, Err: err}
	}
	if int64(len(data)) > bytesMax {
		return nil, fmt.Errorf("%s has more than %d bytes", path, bytesMax)
	}

	text := plaintext.Decode(data)
	if flaw := plaintext.Check(text); flaw != nil {
		return nil, fmt.Errorf("%s, line %d: %w", path, flaw.Line, flaw)
	}
	for line := range strings.Lines(string(text)) {
		lines = append(lines, strings.Trim(line, " \t\n"))
	}
	return lines, nil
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
