package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/spf13/pflag"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/human"
	"raftscope/internal/save"
	"raftscope/recorder"
	"raftscope/replay"
)

// recordFlags are the flags for recording a run.
type recordFlags struct {
	path    string
	payload string
	force   bool
}

func (f *recordFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.path, "record", "", "record the run into `FILE`, for raftscope replay")
	f.payload = recorder.Payload{}.String()
	flags.VarPF((*payloadFlag)(&f.payload), "payload", "", "keys/values to `KEEP`: whole (default), off or prefix=BYTES").DefValue = ""
	flags.BoolVar(&f.force, "force", false, "overwrite the FILE of --record")
}

// payloadFlag is the value of --payload. It implements pflag.Value.
type payloadFlag string

// Set implements pflag.Value.
func (f *payloadFlag) Set(text string) error {
	_, err := recorder.ParsePayload(text)
	*f = payloadFlag(text)
	return err
}

// String implements pflag.Value.
func (f *payloadFlag) String() string { return string(*f) }

// Type implements pflag.Value.
func (f *payloadFlag) Type() string { return "string" }

// check refuses --payload and --force without --record: the user probably forgot it.
func (f *recordFlags) check(flags *pflag.FlagSet) error {
	if f.path == "" && flags.Changed("record") {
		return errors.New("--record: got nothing, expected a file")
	}
	for _, name := range []string{"payload", "force"} {
		if f.path == "" && flags.Changed(name) {
			return fmt.Errorf("--%s needs --record FILE", name)
		}
	}
	return nil
}

// checkInputs fails if the recording would overwrite a file that the run reads.
func (f *recordFlags) checkInputs(scenario *grammar.File) error {
	reads := []string{scenario.Name}
	for _, path := range grammar.FilesRead(scenario.Commands()) {
		reads = append(reads, path, filepath.Join(filepath.Dir(scenario.Name), path))
	}
	return f.checkReads(reads...)
}

// checkReads fails if the recording would overwrite one of some files.
func (f *recordFlags) checkReads(reads ...string) error {
	old, err := os.Stat(f.path)
	if err != nil {
		return nil // nothing to overwrite; create reports other problems
	}
	for _, path := range reads {
		if info, err := os.Stat(path); err == nil && os.SameFile(old, info) {
			return fmt.Errorf("--record: this run reads %s, expected another file", f.path)
		}
	}
	return nil
}

// newRecording is a recording that is being written. If it is to overwrite a file, it has another name until the run has succeeded.
type newRecording struct {
	*recorder.File
	path   string // where it is
	target string // where it belongs
}

// settle gives a closed recording its final name, unless the run has failed. Then it says where the recording is.
func (r *newRecording) settle(w io.Writer, failed bool) (err error) {
	if r == nil || r.path == r.target {
		return nil
	}
	if !failed {
		if err = save.Replace(r.path, r.target); err == nil {
			return nil
		}
	}
	fmt.Fprintf(w, "raftscope: %s still has the old recording, because this run did not succeed. The new one is %s\n", human.ShellWord(r.target), human.ShellWord(r.path))
	return err
}

// create starts a recording. If it stops early, failed is called once, and the run
// continues.
func (f *recordFlags) create(seed uint64, wall bool, failed func(error)) (*newRecording, error) {
	payload, err := recorder.ParsePayload(f.payload)
	if err != nil {
		return nil, err
	}
	rec := &newRecording{path: f.path, target: f.path}
	if f.force {
		rec.path = save.Draft(f.path)
	}
	rec.File, err = recorder.Create(rec.path, recorder.FileOptions{
		Header:  recorder.Header{Seed: seed, Versions: engine.Versions()},
		Payload: payload, Force: f.force && rec.path == f.path, Failed: failed,
	})
	if errors.Is(err, fs.ErrExist) {
		return nil, save.ExistsError("record", rec.path)
	}
	if err != nil {
		return nil, err
	}
	if err := rec.WriteKinds(engine.KindSpecsOn(wall)); err != nil {
		return nil, errors.Join(err, rec.Close())
	}
	return rec, nil
}

// liveRecording is the recording of a run in the cockpit. Nothing else may write to the
// terminal then, so it keeps the error that stopped it until the cockpit asks. nil means
// that the run is not recorded.
type liveRecording struct {
	flags   recordFlags
	seed    uint64
	branch  int // 0: it gets the file that the user has named
	started bool
	file    *newRecording // nil if it has not started, or could not

	mu   sync.Mutex
	err  error // what stopped it
	seen bool  // broken has returned err
	once sync.Once
}

// begin starts the recording of a session. It returns nil if --record is not set.
func (f *recordFlags) begin(s *engine.Session, seed uint64) (*liveRecording, error) {
	if f.path == "" {
		return nil, nil
	}
	r := &liveRecording{flags: *f, seed: seed}
	if r.start(s); r.file == nil {
		return nil, r.err
	}
	return r, nil
}

// ofBranch returns the recording of a later branch, which has not started: a branch without a command of its own needs
// no file. It is nil if --record is not set.
func (f *recordFlags) ofBranch(number int, seed uint64) *liveRecording {
	if f.path == "" {
		return nil
	}
	return &liveRecording{flags: recordFlags{path: f.path, payload: f.payload}, seed: seed, branch: number}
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
func (r *liveRecording) start(s *engine.Session) {
	if r == nil || r.started {
		return
	}
	if r.started = true; r.branch > 0 {
		r.flags.path = unusedFile(r.flags.path, r.branch)
	}
	file, err := r.flags.create(r.seed, s.Timeline().WallClock(), r.fail)
	if err == nil {
		r.file, err = file, s.Record(file)
	}
	if err != nil {
		r.fail(err)
	}
}

func (r *liveRecording) fail(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.err = err
}

// name returns the path of the file, or nothing before it has started.
func (r *liveRecording) name() string {
	if r == nil || !r.started {
		return ""
	}
	if r.file != nil {
		return r.file.path
	}
	return r.flags.path
}

// broken returns the error that stopped the recording, or nil. isNew is true when it
// returns that error for the first time.
func (r *liveRecording) broken() (why error, isNew bool) {
	if r == nil {
		return nil, false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	isNew = r.err != nil && !r.seen
	r.seen = r.err != nil
	return r.err, isNew
}

// finish records the ending of a run whose session is closed.
func (r *liveRecording) finish(run replay.View) {
	if r != nil && r.file != nil {
		r.file.Take(run.Ending()) // the file keeps its error
	}
}

// close closes the recording and returns the error that stopped it, if any.
func (r *liveRecording) close() (err error) {
	if r == nil {
		return nil
	}
	if r.file != nil {
		r.once.Do(func() { err = r.file.Close() })
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return cmp.Or(err, r.err)
}

// settle lets a closed recording overwrite the old file, unless the cockpit has ended with an error.
func (r *liveRecording) settle(w io.Writer, err error) error {
	if r == nil {
		return err
	}
	return cmp.Or(err, r.file.settle(w, err != nil))
}
