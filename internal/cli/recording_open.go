package cli

import (
	"context"
	"io"

	"raftscope/engine"
	"raftscope/replay/window"
)

// runRequirements is what a command needs of a run. The zero value takes any run.
type runRequirements struct {
	window.Options

	noServers error // why the recordings of real servers do not do, or nil
	simulated bool  // nor do traces and server logs

	// load loads all that the command will ask about. nil is loadedRun.seek. It may be called again: see window.Retry.
	load func(*loadedRun) error
}

var (
	// verified is for a command that prints as it reads on. It cannot begin again, so damage must show first.
	verified = runRequirements{Verify: true}
	// repeatable is for a command that runs the cluster again.
	repeatable = runRequirements{noServers: engine.ErrReal, simulated: true}
)

// openRun opens the run that some arguments stand for: see findInput. It skips damaged parts, and warns of them or a missing end.
func (s streams) openRun(ctx context.Context, paths []string, f readFlags, n runRequirements) (*loadedRun, error) {
	in, err := s.findInput(ctx, paths, f.cut)
	if err != nil {
		return nil, err
	}
	return in.open(ctx, f.at, n, s.err)
}

// open is openRun for an input that is already found. at is the value of --at.
func (in *runFiles) open(ctx context.Context, at string, n runRequirements, warn io.Writer) (*loadedRun, error) {
	if n.noServers != nil && in.servers != nil { // that spares the user the wait for a join
		return nil, in.unsupportedError(n.noServers)
	}

	r, err := window.Retry(n.Options, func(opt window.Options) (*loadedRun, error) {
		r, err := in.index(ctx, opt, warn, (*window.Reader).Read)
		if err != nil {
			return nil, err
		}

		r.at = at
		if n.load != nil {
			return r, n.load(r)
		}
		return r, r.seek(ctx)
	})

	switch {
	case err != nil:
		return nil, err
	case n.noServers != nil && r.timeline.Joined():
		return nil, in.unsupportedError(n.noServers)
	case n.simulated && (r.timeline.Traced() || r.timeline.Derived()):
		return withCluster(r, nil)
	}
	return r, nil
}

// heldFile returns the recording of a whole run. If the run is open, it is the same file, whatever its path leads to by now.
func (in *runFiles) heldFile() (*window.File, error) {
	if in.held != nil {
		return in.held, nil
	}

	file, err := window.OpenFile(in.file)
	if err != nil {
		return nil, err // it already names the file
	}

	in.held = file
	in.opened.add(file)
	return file, nil
}

// openFiles are the recordings that a command holds until it ends. A nil list leaves them to the garbage collector.
type openFiles []*window.File

func (all *openFiles) add(files ...*window.File) {
	if all != nil {
		*all = append(*all, files...)
	}
}

func (all *openFiles) close() {
	for _, file := range *all {
		file.Close()
	}
}
