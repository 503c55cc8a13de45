package debugger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"sync"
	"sync/atomic"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/save"
	"raftscope/replay/save/replace"
	"raftscope/sm"
)

// RecordTarget says where and how to record a run.
type RecordTarget struct {
	Path    string // empty: the run is not recorded
	Payload recorder.Payload
	Force   bool // overwrite the file
}

// RecordingFile is a recording that is being written. If it is to overwrite a file, it has another name until the run has succeeded.
type RecordingFile struct {
	*recorder.File
	path    string // where it is
	target  string // where it belongs
	keepAll bool   // see replace.Options
	payload recorder.Payload
	writer  *save.Writer
	created os.FileInfo // tells it from a file that takes its name
}

// Take implements sm.Sink, and keeps the file readable however well it compresses. The run continues if the recording has stopped.
func (r *RecordingFile) Take(events []sm.Event) error {
	if err := r.writer.Take(events); errors.Is(err, recorder.ErrClosed) {
		return err
	}
	return nil
}

// discard closes a recording that nobody needs, and removes it unless it is a device or a pipe.
func (r *RecordingFile) discard() {
	r.Close()
	if r.isInPlace() && r.created.Mode().IsRegular() {
		os.Remove(r.path)
	}
}

// Index is save.Index.
func (r *RecordingFile) Index(run replay.View) { save.Index(r.File, run, r.payload) }

// Settle gives a closed recording its final name, unless the run has failed. Then it says where the recording is.
func (r *RecordingFile) Settle(w io.Writer, failed bool) error {
	if r.path == r.target {
		return nil
	}
	target, draft := human.ShellWord(r.target), human.ShellWord(r.path)
	if failed {
		fmt.Fprintf(w, "raftscope: %s still has the old recording, because this run did not succeed. The new one is %s\n", target, draft)
		return nil
	}

	opt := replace.Options{Force: true, KeepAll: r.keepAll}
	aside, err := replace.With(context.Background(), r.path, r.target, opt)
	if err != nil {
		return fmt.Errorf("cannot replace %s: %w. The new recording is %s", target, err, draft)
	}
	if aside.Path != "" {
		fmt.Fprintln(w, "raftscope:", aside)
	}
	return nil
}

// Create starts a recording. If it stops early, failed is called once, and the run
// continues.
func (t RecordTarget) Create(seed uint64, wall bool, failed func(error)) (rec *RecordingFile, err error) {
	rec = &RecordingFile{path: t.Path, target: t.Path, payload: t.Payload}
	opt := recorder.FileOptions{Header: recorder.Header{Seed: seed, Versions: engine.Versions()}, Payload: t.Payload, Failed: failed}
	if t.Force {
		err = rec.createOver(t.Path, opt)
	} else {
		rec.File, err = recorder.Create(t.Path, opt)
	}
	if errors.Is(err, fs.ErrExist) {
		return nil, fsutil.ExistsError("record", rec.path)
	}
	if err != nil {
		return nil, err
	}
	rec.writer = save.NewWriter(rec.File)
	rec.created, _ = os.Stat(rec.path) // if it is gone already, it is never in place
	if err := rec.WriteKinds(engine.KindSpecsOn(wall)); err != nil {
		return nil, errors.Join(err, rec.Close())
	}
	return rec, nil
}

// createOver creates the file of a recording that may overwrite a path. If another run takes the name first, it tries the next one.
func (r *RecordingFile) createOver(path string, opt recorder.FileOptions) (err error) {
	const attemptsMax = 100
	for range attemptsMax {
		r.target, err = fsutil.FollowLink(path)
		if err == nil {
			err = replace.Check(context.Background(), r.target)
		}
		if err != nil {
			return fmt.Errorf("--record: cannot replace %s: %w", human.Clean(path), err)
		}

		info, missing := os.Stat(r.target)
		opt.Force = missing == nil && !info.Mode().IsRegular() // a device or a pipe needs no draft
		r.path = fsutil.Draft(r.target)
		r.File, err = recorder.Create(r.path, opt)
		if !errors.Is(err, fs.ErrExist) {
			break
		}
	}
	return err
}

// branchRecorder is the recording of a run in the cockpit. Nothing else may write to the
// terminal then, so it keeps the error that stopped it until the cockpit asks. nil means
// that the run is not recorded.
type branchRecorder struct {
	target  RecordTarget
	branch  int // 0: it gets the file that the user has named
	started bool
	file    *RecordingFile // nil if it has not started, or could not

	mu   sync.Mutex
	err  error // what stopped it
	seen bool  // broken has returned err

	closed atomic.Bool
}

// recording returns the recording of a branch, or nil if the pool records nothing. It has not started: a later branch without a
// command of its own needs no file.
func (p *Pool) recording(branch int) *branchRecorder {
	if p.opt.Record.Path == "" {
		return nil
	}
	r := &branchRecorder{target: p.opt.Record, branch: branch}
	r.target.Force = r.target.Force && branch == 0
	return r
}

// unusedFile returns the name for the file of a branch. --force is only about the file that the user has named, so if
// that name is taken, it is one with a higher number.
func unusedFile(first string, branch int) (path string) {
	for n := branch; n < branch+1000; n++ {
		path = save.OfBranch(first, n)
		if _, err := os.Lstat(path); err != nil {
			break
		}
	}
	return path
}

// start creates the file, and records everything that has happened in a session and will happen. Later calls do nothing.
// If ctx ends while it writes the past, it leaves no file, and the next call starts again.
func (r *branchRecorder) start(ctx context.Context, s *engine.Session) {
	if r == nil || r.started {
		return
	}
	target := r.target
	if r.branch > 0 {
		target.Path = unusedFile(target.Path, r.branch)
	}

	options, _ := s.Timeline().Options()
	file, err := target.Create(options.Seed, s.Timeline().WallClock(), r.fail)
	if err == nil {
		err = s.Record(ctx, file)
	}
	if errors.Is(err, context.Canceled) {
		file.discard()
		return
	}

	r.started = true
	r.target = target
	r.file = file
	if err != nil {
		r.fail(err)
	}
}

// fail keeps the error that has stopped the recording. A file that another program has changed counts as displaced instead.
func (r *branchRecorder) fail(err error) {
	if errors.Is(err, recorder.ErrChanged) {
		return
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	r.err = err
}

// sink returns where a new cluster must continue the recording, or nil.
func (r *branchRecorder) sink() sm.Sink {
	if r == nil || r.file == nil {
		return nil
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if r.err != nil {
		return nil
	}
	return r.file
}

// name returns the path of the file, or nothing before it has started.
func (r *branchRecorder) name() string {
	if r == nil || !r.started {
		return ""
	}
	if r.file != nil {
		return r.file.path
	}
	return r.target.Path
}

// broken returns the error that stopped the recording, or nil. isNew is true when it
// returns that error for the first time.
func (r *branchRecorder) broken() (why error, isNew bool) {
	if r == nil {
		return nil, false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	isNew = r.err != nil && !r.seen
	r.seen = r.err != nil
	return r.err, isNew
}

// errDisplaced means that the recorder writes to a file that nobody will find.
var errDisplaced = errors.New("the file was removed, replaced or cut")

// isDisplaced reports whether a recording that has started is no longer in its place.
func (r *branchRecorder) isDisplaced() bool { return r != nil && r.file != nil && !r.file.isInPlace() }

// isIntact reports whether a recording that has started is in its place, without damage. It reads all of the file.
func (r *branchRecorder) isIntact() bool { return r.file.Err() == nil && r.file.isIntact() }

// runEnd is what a recording gets last.
type runEnd struct {
	view replay.View // for the index; may be zero
	at   sm.Time
}

func endOf(run replay.View) runEnd { return runEnd{view: run, at: run.Now()} }

// close adds the end of a run whose session is closed, and closes the recording. It returns the error that stopped it, if any.
// Later calls do nothing.
func (r *branchRecorder) close(end runEnd, work save.Investigation) (err error) {
	if r == nil {
		return nil
	}
	if wasClosed := r.closed.Swap(true); wasClosed {
		return nil
	}

	if r.file != nil {
		if end.view.Timeline() != nil {
			r.file.Index(end.view)
		}
		r.file.SetEnd(end.at)
		if len(work.Branches) > 0 {
			err = r.file.writer.Attach(context.Background(), work)
		}
		if errors.Is(err, recorder.ErrChanged) { // see fail
			err = nil
		}
		err = cmp.Or(err, r.file.Close())
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return cmp.Or(err, r.err)
}
