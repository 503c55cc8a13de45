package cli

import (
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/files/archive"
	"raftscope/internal/base/files/safefile"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
)

// withCopies runs a command that may copy pipes and archives, and then removes the copies. It reads all pipes first.
// run gets a name in place of "-", and the keyboard as its input.
func (f *incidentFlags) withCopies(c *cobra.Command, s streams, args []string, run func(s streams, paths []string) error) error {
	f.copies = new(archive.Copies)
	defer f.copies.Close()
	paths := slices.Clone(args)
	for _, word := range f.as {
		_, path, _ := strings.Cut(word, "=")
		paths = append(paths, path)
	}
	if !slices.ContainsFunc(paths, input.IsStream) {
		return run(s, args)
	}
	return cleanly(c, s, func() (err error) {
		for i, path := range paths {
			if !input.IsStream(path) {
				continue
			}
			if paths[i], err = f.spool(c, s, path); err != nil {
				return fmt.Errorf("read %s: %w", paths[i], safefile.Reason(err))
			}
			if named := i - len(args); named >= 0 {
				f.as[named] = strings.TrimSuffix(f.as[named], path) + paths[i]
			}
		}
		if keyboard := s.keyboard(); keyboard != nil {
			defer keyboard.Close()
			s.in = keyboard
		}
		return run(s, paths[:len(args)])
	})
}

// spool copies a pipe or standard input, and returns its name.
func (f *incidentFlags) spool(c *cobra.Command, s streams, path string) (name string, err error) {
	name, from := path, io.Reader(&namedPipe{path: path})
	if path == input.Stdin {
		name, from = "stdin", s.in
		if _, err := os.Lstat(name); err == nil { // the copy must not hide that file
			name = "standard input"
		}
	}
	switch {
	case f.copies.Real(name) != name: // it is named twice
		return name, nil
	case isTerminal(from):
		fmt.Fprintln(s.err, "raftscope: paste the lines, then press", human.EndOfInput(runtime.GOOS))
	case isTerminal(s.err):
		defer sayIfSlow(s.err, "reading "+name+" to its end")()
	}
	return name, f.copies.Spool(c.Context(), name, canceledReader{c.Context(), from})
}

// namedPipe opens a pipe at the first read. Opening waits for a writer, and only a read can be canceled.
type namedPipe struct {
	path string
	file *os.File
}

// Read implements io.Reader.
func (p *namedPipe) Read(b []byte) (n int, err error) {
	if p.file == nil {
		if p.file, err = os.Open(p.path); err != nil {
			return 0, err
		}
	}
	if n, err = p.file.Read(b); err != nil {
		p.file.Close()
	}
	return n, err
}

// keyboard opens the terminal's input if only the output goes to a terminal. Otherwise, it returns nil.
func (s streams) keyboard() *os.File {
	if isTerminal(s.in) || !isTerminal(s.out) {
		return nil
	}
	device := "/dev/tty"
	if runtime.GOOS == "windows" {
		device = "CONIN$"
	}
	file, _ := os.OpenFile(device, os.O_RDWR, 0) // without it, the result is printed
	return file
}
