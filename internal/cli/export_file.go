package cli

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
)

// writeError is an error of the output, not of the recording.
type writeError struct{ error }

func (e *writeError) Unwrap() error { return e.error }

// asWriteError marks an error of the output. It returns nil for nil.
func asWriteError(err error) error {
	if err == nil {
		return nil
	}
	return &writeError{err}
}

// toFile lets fill write the output, through a buffer. fill must return errors of w as a *writeError. If anything fails, it leaves
// no file.
func (j *exportJob) toFile(ctx context.Context, fill func(w io.Writer) error) error {
	if j.output == input.Stdin {
		if isTerminal(j.s.out) {
			return errors.New("--output: standard output is a terminal, expected a file or a pipe")
		}
		return buffered(j.s.out, fill)
	}
	return j.toPath(ctx, func(name string) error {
		file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, fsutil.FileMode)
		if err != nil {
			return asWriteError(err)
		}
		return cmp.Or(buffered(file, fill), asWriteError(file.Close()))
	})
}

// toPath is toFile for an output that is a path. create makes the file under another name.
func (j *exportJob) toPath(ctx context.Context, create func(name string) error) error {
	if err := j.checkOutput(j.output); err != nil {
		return err
	}
	// A link is most likely /dev/stdout, for which there is a better way.
	switch info, err := os.Lstat(j.output); {
	case input.Of(j.output).IsFolder():
		return fmt.Errorf("--output: %s is a directory, expected a file", human.Clean(j.output))
	case err == nil && !info.Mode().IsRegular():
		return fmt.Errorf("--output: %s is a link, a device or a pipe, expected a file. To write to standard output, use -o -", human.Clean(j.output))
	}
	var unread error
	err := writeOutput(ctx, j.s.err, j.output, j.force, func(name string) error {
		err := create(name)
		if _, written := errors.AsType[*writeError](err); !written {
			unread = err
		}
		return err
	}, j.in.file)
	switch {
	case unread != nil:
		return unread // it already names the file
	case err != nil:
		return outputError(j.output, err)
	}
	return nil
}

func buffered(w io.Writer, fill func(io.Writer) error) error {
	buffer := bufio.NewWriterSize(w, 256<<10)
	if err := fill(buffer); err != nil {
		return err
	}
	return asWriteError(buffer.Flush())
}

// checkOutput refuses to overwrite a file that is being exported, even with --force.
func (j *exportJob) checkOutput(path string) error {
	if fsutil.Overwrites(path, slices.Concat(j.in.paths, j.in.servers, j.in.traces, []string{j.in.file})...) {
		return fmt.Errorf("--output: %s is the recording, expected another file", human.Clean(path))
	}
	return j.s.checkNotOriginal("output", path)
}

// outputError says why the file of --output could not be written.
func outputError(path string, err error) error {
	if errors.Is(err, fs.ErrExist) {
		return fsutil.ExistsError("output", path)
	}
	return fmt.Errorf("write %s: %w", human.Clean(path), err)
}
