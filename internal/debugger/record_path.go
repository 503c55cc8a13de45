package debugger

import (
	"errors"
	"fmt"
	"io"
	"os"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/recorder"
)

// isDevice reports whether the recording goes to a device or a pipe. Reading that would take its contents.
func (r *RecordingFile) isDevice() bool { return r.created != nil && !r.created.Mode().IsRegular() }

// isInPlace reports whether the path still leads to the recording, as far as that shows without reading it.
func (r *RecordingFile) isInPlace() bool {
	before := r.Size() // the file can grow meanwhile
	now, err := os.Stat(r.path)
	if err != nil || !os.SameFile(now, r.created) || errors.Is(r.Err(), recorder.ErrChanged) {
		return false
	}
	return r.isDevice() || before <= now.Size() && now.Size() <= r.Size()
}

// isIntact reports whether the path leads to exactly what was recorded. It reads all of the file.
func (r *RecordingFile) isIntact() bool {
	if r.isDevice() {
		return true
	}
	if !r.isInPlace() {
		return false
	}

	file, err := fsutil.OpenShared(r.path)
	if err != nil {
		return false
	}
	defer file.Close()
	return r.IsIn(file)
}

// lost returns the error for a recording that is not intact.
func (r *RecordingFile) lost() error {
	err := fmt.Errorf("%s does not have this run, because another program has removed or changed it", human.ShellWord(r.path))
	if r.path != r.target {
		return fmt.Errorf("%w. %s is not replaced", err, human.ShellWord(r.target))
	}
	return err
}

// Hold keeps the contents of a new recording, even if another program removes or replaces its file. The caller must call putBack
// once, after Close and before Settle.
//
// If the file is gone by then, putBack writes it again, and says so on w. It never overwrites another file. It fails unless the
// recording is where Settle expects it.
func (r *RecordingFile) Hold() (putBack func(w io.Writer) error) {
	if r.isDevice() {
		return func(io.Writer) error { return nil }
	}

	held, err := fsutil.OpenShared(r.path)
	return func(w io.Writer) error {
		if err != nil {
			return r.lost()
		}
		defer held.Close()
		return r.putBack(w, held)
	}
}

func (r *RecordingFile) putBack(w io.Writer, held *os.File) error {
	if r.isIntact() {
		return nil
	}
	if errors.Is(r.Err(), recorder.ErrChanged) || !r.IsIn(held) {
		return r.lost()
	}

	was, path := r.path, fsutil.Draft(r.target)
	err := fsutil.WriteFile(path, false, func(draft string) error { return copyInto(draft, io.NewSectionReader(held, 0, r.Size())) })
	if err != nil {
		return fmt.Errorf("%w. It cannot be written again: %w", r.lost(), err)
	}

	isTaken := was == r.target && path != r.target // by a file that --force was not meant for
	if isTaken {
		return fmt.Errorf("%w. The recording is %s", r.lost(), human.ShellWord(path))
	}
	r.path = path
	fmt.Fprintf(w, "raftscope: %s was removed or replaced during the run, so the recording was written again\n", human.ShellWord(was))
	return nil
}

// copyInto creates a file that only its owner can read.
func copyInto(path string, contents io.Reader) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}

	_, err = io.Copy(file, contents)
	return errors.Join(err, file.Close())
}
