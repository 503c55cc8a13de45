package tui

import (
	"context"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"raftscope/engine"
	"raftscope/internal/debugger"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/race"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/load"
	"raftscope/replay/save"
)

// withPool lets the user of a source start branches and save them.
func withPool(t testing.TB, opt debugger.PoolOptions, src Source) Source {
	opt.Seed, opt.Origin.Versions = src.Seed, engine.Versions()
	pool := debugger.NewPool(opt)
	t.Cleanup(func() { pool.Close() })
	src.Pool, src.Saver = pool, &pool.Saver
	return src
}

func newSaver() *debugger.Saver {
	return &debugger.Saver{Header: recorder.Header{Seed: 7, Versions: engine.Versions()}}
}

func stackReader(t testing.TB) *engine.StackReader {
	l := engine.NewStackReader(engine.SessionOptions{})
	t.Cleanup(l.Close)
	return l
}

func startSession(t testing.TB, cluster string, first ...string) *engine.Session {
	t.Helper()
	return startSessionWith(t, engine.SessionOptions{}, cluster, first...)
}

func startSessionWith(t testing.TB, opt engine.SessionOptions, cluster string, first ...string) *engine.Session {
	t.Helper()
	if race.Enabled && !strings.HasPrefix(t.Name(), "TestSoak") {
		t.Skip("what it expects follows from the seed, and under the race detector runs are not equal")
	}
	cmds, err := grammar.ParseLine(1, cluster)
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Start(cmds[0].(grammar.Cluster), opt)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	for _, line := range first {
		cmds, err := grammar.ParseLine(1, line)
		if err != nil {
			t.Fatal(err)
		}
		for _, cmd := range cmds {
			if err := s.Do(cmd); err != nil {
				t.Fatal(err)
			}
		}
	}
	return s
}

// endedRun returns a run that tests can share. Closing a session gives its timeline an end, so that must not wait for a cleanup.
func endedRun(t testing.TB, cluster string, lines ...string) *replay.Timeline {
	t.Helper()
	s := startSession(t, cluster, lines...)
	must(t, s.Close())
	return s.Timeline()
}

// liveSource returns a cluster after its first commands.
func liveSource(t testing.TB, cluster string, first ...string) Source {
	t.Helper()
	s := startSession(t, cluster, first...)
	cmds, err := grammar.ParseLine(1, cluster)
	if err != nil {
		t.Fatal(err)
	}
	of := cmds[0].(grammar.Cluster)
	src := withPool(t, debugger.PoolOptions{}, Source{Seed: of.Seed})
	process, err := src.Pool.Adopt(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	sessions.Store(process, s)
	t.Cleanup(func() { sessions.Delete(process) })
	src.Timeline, src.Process = s.Timeline(), process
	return src
}

// sessions has the session behind the process of each liveSource.
var sessions sync.Map

func sessionOf(src Source) *engine.Session {
	s, _ := sessions.Load(src.Process)
	return s.(*engine.Session)
}

// liveCockpit starts a cluster, and shows it when it has a leader.
func liveCockpit(t testing.TB, cluster string, w, h int, first ...string) *cockpit {
	t.Helper()
	return newCockpit(t, liveSource(t, cluster, first...), w, h)
}

// lookingIntoRaft lets the cockpit read stacks, variables and exact timers. That repeats the run in more processes, so only
// the tests that need it pay for it.
func lookingIntoRaft(t testing.TB, src Source) Source {
	src.Target = stackReader(t)
	return src
}

// lookIntoRaft is lookingIntoRaft for a cockpit that is open.
func (c *cockpit) lookIntoRaft() *cockpit {
	c.t.Helper()
	c.setTarget(stackReader(c.t))
	c.refresh()
	c.settle()
	return c
}

// fixture is a value that several tests read and none changes. The first one to need it makes it. Unlike with sync.OnceValue,
// that test may fail or skip.
type fixture[T any] struct {
	mu    sync.Mutex
	value *T
}

func (f *fixture[T]) get(build func() T) T {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.value == nil {
		f.value = new(build())
	}
	return *f.value
}

var truncatedRun fixture[*replay.Timeline]

// runSource returns a run that the user can only look at.
func runSource(run *replay.Timeline) Source { return Source{Timeline: run} }

// namedSource is runSource with a name for the header.
func namedSource(run *replay.Timeline, name string) Source {
	return Source{Timeline: run, Name: name}
}

// savableSource is namedSource for a run that the user can save.
func savableSource(run *replay.Timeline, name string) Source {
	return Source{Timeline: run, Saver: newSaver(), Name: name}
}

// resumableSource returns a recorded run in whose past the user can act.
func resumableSource(t testing.TB, run *replay.Timeline) Source {
	return withPool(t, debugger.PoolOptions{}, runSource(run))
}

// loadingSource returns a run that is still being read. Reading ends with err, which may be nil.
func loadingSource(run *replay.Timeline, err error) Source {
	return Source{Timeline: run, Load: func(context.Context) error { return err }}
}

// recordedTruncation returns the path of a recording with a truncation.
func recordedTruncation(t testing.TB) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "truncation.rsc")
	run := truncatedRun.get(func() *replay.Timeline {
		return endedRun(t, "cluster seed=7", "run until leader", "write leader set x 1 wait", "truncate", "run until idle")
	})
	if err := newSaver().Save(t.Context(), save.InvestigationOf(run.View()), path, false); err != nil {
		t.Fatal(err)
	}
	return path
}

// recordingSource returns a recording that the cockpit will read.
func recordingSource(t testing.TB, path string) Source {
	t.Helper()
	l, err := load.Open(path, load.Options{Kinds: engine.KindSpecs()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return withPool(t, debugger.PoolOptions{}, Source{
		Timeline: l.Timeline(), Name: filepath.Base(path), Seed: l.Header().Seed, Target: stackReader(t),
		Load: l.Run, Loading: l.Progress,
	})
}

// readSource returns a recording that is already read. Several cockpits can show it.
func readSource(t testing.TB, path string) Source {
	t.Helper()
	src := recordingSource(t, path)
	if err := src.Load(t.Context()); err != nil {
		t.Fatal(err)
	}
	read := src.Loading()
	if read.Read == 0 || read.Err != nil {
		t.Fatalf("%s: %+v", path, read)
	}
	src.Load, src.Loading = nil, func() load.Progress { return read }
	return src
}

func replayCockpit(t testing.TB, path string, w, h int, options ...option) *cockpit {
	t.Helper()
	return newCockpit(t, recordingSource(t, path), w, h, options...)
}

// filesSource returns a source with nothing but files.
func filesSource(f evidence.Files) Source {
	return Source{Name: "incident", Files: &ServerFiles{Cluster: evidence.New(f), Start: func([]string, *RecoveryPlan) error { return nil }}}
}

// returningTo makes the cockpit open where a saved investigation has left off.
func returningTo(saved save.Investigation, src Source) Source {
	src.Return, src.Saved.Investigation = true, saved
	return src
}

// killCluster kills the process of a liveSource.
func killCluster(src Source) { sessionOf(src).Kill() }

func mustParse(t *testing.T, text string) *grammar.File {
	t.Helper()
	f, err := grammar.ParseFile("test", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return f
}
