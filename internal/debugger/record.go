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

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/base/wire"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/save"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/sm"
)

// Target says where and how to record a run.
type Target struct {
	Path    string // empty: the run is not recorded
	Payload recorder.Payload
	Force   bool // overwrite the file
}

// File is a recording that is being written. If it is to overwrite a file, it has another name until the run has succeeded.
type File struct {
	*recorder.File
	path    string // where it is
	target  string // where it belongs
	payload recorder.Payload
	writer  *save.Writer
}

// Take implements sm.Sink, and keeps the file readable however well it compresses. The run continues if the recording has stopped.
func (r *File) Take(events []sm.Event) error {
	if err := r.writer.Take(events); errors.Is(err, recorder.ErrClosed) {
		return err
	}
	return nil
}

// Index is save.Index.
func (r *File) Index(run replay.View) { save.Index(r.File, run, r.payload) }

// Settle gives a closed recording its final name, unless the run has failed. Then it says where the recording is.
func (r *File) Settle(w io.Writer, failed bool) (err error) {
	if r == nil || r.path == r.target {
		return nil
	}
	if !failed {
		WarnOfOverwrite(w, r.target, true)
		if err = fsutil.ReplaceWithDraft(r.path, r.target); err == nil {
			return nil
		}
	}
	fmt.Fprintf(w, "raftscope: %s still has the old recording, because this run did not succeed. The new one is %s\n", human.ShellWord(r.target), human.ShellWord(r.path))
	return err
}

// Create starts a recording. If it stops early, failed is called once, and the run
// continues.
func (t Target) Create(seed uint64, wall bool, failed func(error)) (rec *File, err error) {
	rec = &File{path: t.Path, target: t.Path, payload: t.Payload}
	if t.Force {
		rec.path = fsutil.Draft(t.Path)
	}
	rec.File, err = recorder.Create(rec.path, recorder.FileOptions{
		Header:  recorder.Header{Seed: seed, Versions: engine.Versions()},
		Payload: t.Payload, Force: t.Force && rec.path == t.Path, Failed: failed,
	})
	if errors.Is(err, fs.ErrExist) {
		return nil, fsutil.ExistsError("record", rec.path)
	}
	if err != nil {
		return nil, err
	}
	rec.writer = save.NewWriter(rec.File)
	if err := rec.WriteKinds(engine.KindSpecsOn(wall)); err != nil {
		return nil, errors.Join(err, rec.Close())
	}
	return rec, nil
}

// recording is the recording of a run in the cockpit. Nothing else may write to the
// terminal then, so it keeps the error that stopped it until the cockpit asks. nil means
// that the run is not recorded.
type recording struct {
	target  Target
	branch  int // 0: it gets the file that the user has named
	started bool
	file    *File // nil if it has not started, or could not

	mu   sync.Mutex
	err  error // what stopped it
	seen bool  // broken has returned err
}

// recording returns the recording of a branch, or nil if the pool records nothing. It has not started: a later branch without a
// command of its own needs no file.
func (p *Pool) recording(branch int) *recording {
	if p.opt.Record.Path == "" {
		return nil
	}
	r := &recording{target: p.opt.Record, branch: branch}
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
func (r *recording) start(s *engine.Session) {
	if r == nil || r.started {
		return
	}
	if r.started = true; r.branch > 0 {
		r.target.Path = unusedFile(r.target.Path, r.branch)
	}
	options, _ := recorded.Cluster(s.Timeline())
	file, err := r.target.Create(options.Seed, s.Timeline().WallClock(), r.fail)
	if err == nil {
		r.file, err = file, s.Record(context.Background(), file)
	}
	if err != nil {
		r.fail(err)
	}
}

func (r *recording) fail(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.err = err
}

// name returns the path of the file, or nothing before it has started.
func (r *recording) name() string {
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
func (r *recording) broken() (why error, isNew bool) {
	if r == nil {
		return nil, false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	isNew = r.err != nil && !r.seen
	r.seen = r.err != nil
	return r.err, isNew
}

// close adds the ending of a run whose session is closed, and closes the recording. It returns the error that stopped it, if any.
func (r *recording) close(run replay.View, work save.Investigation) (err error) {
	if r == nil {
		return nil
	}
	if r.file != nil {
		r.file.Index(run)
		r.file.Take(run.Ending()) // the file keeps its error
		wire.SetEnd(r.file, run.Now())
		if len(work.Branches) > 0 {
			err = work.Attach(r.file.File)
		}
		err = cmp.Or(err, r.file.Close())
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return cmp.Or(err, r.err)
}
