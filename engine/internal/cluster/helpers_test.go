package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// testWorld is a cluster in this process. A command with an unexpected result ends the test.
type testWorld struct {
	*World
	t *testing.T
}

// inWorld runs f with a cluster. Any violation panics, and the bubble fails the test if a goroutine
// outlives Close. The settings are those of a debuggee, so each run is the same.
func inWorld(t *testing.T, cluster string, f func(w *testWorld)) {
	t.Helper()
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	base, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir()) // raft logs file names
	synctest.Test(t, func(t *testing.T) {
		w := &testWorld{World: New(enginetest.Cluster(t, cluster), Options{Base: base, Strict: true, GC: true}), t: t}
		defer w.Close()
		f(w)
		if d := w.Timeline().Damage(); d.Events > 0 {
			t.Errorf("the timeline left out %d events: %v", d.Events, d.Reasons)
		}
	})
}

// withoutPreemption moves a test that compares runs to a process of its own, in which it holds Go's monitor as a debuggee does.
// Otherwise a busy machine changes the order of goroutines. It returns true in that process, where the test continues.
func withoutPreemption(t *testing.T) bool {
	t.Helper()
	if !tier.OwnProcess(t) {
		return false
	}
	runtime.GOMAXPROCS(1)
	runtimeseed.HoldMonitor()
	return true
}

// do runs commands.
func (w *testWorld) do(lines ...string) {
	w.t.Helper()
	for _, line := range lines {
		for _, cmd := range enginetest.Commands(w.t, line) {
			if err := w.Do(cmd); err != nil {
				w.t.Fatalf("%s: %v", cmd, err)
			}
		}
	}
}

// fails runs a command whose error must wrap want and contain all the given texts.
func (w *testWorld) fails(want error, line string, says ...string) {
	w.t.Helper()
	err := w.Do(enginetest.Commands(w.t, line)[0])
	if !errors.Is(err, want) {
		w.t.Fatalf("%s: got error %v, want one that wraps %q", line, err, want)
	}
	for _, s := range says {
		if !strings.Contains(err.Error(), s) {
			w.t.Errorf("%s: error %q does not say %q", line, err, s)
		}
	}
}

// expect checks conditions of the grammar.
func (w *testWorld) expect(conds ...string) {
	w.t.Helper()
	enginetest.Expect(w.t, w.Timeline(), conds...)
}

// last returns the newest machine of a kind on a node, or on any node.
func (w *testWorld) last(kind *sm.Kind, node string) *replay.Machine {
	w.t.Helper()
	m := w.Timeline().View().Newest(kind, node).Machine
	if m == nil {
		w.t.Fatalf("there is no %s on %q", kind.Name(), node)
	}
	return m
}

// call returns the machine of a client call.
func (w *testWorld) call(ordinal int) *replay.Machine {
	w.t.Helper()
	for _, kind := range []*sm.Kind{catalog.Exec, catalog.Read} {
		for _, m := range w.Timeline().View().ByKind(kind) {
			if m.Subject() == strconv.Itoa(ordinal) {
				return m
			}
		}
	}
	w.t.Fatalf("there is no call %d", ordinal)
	return nil
}

// leads returns the leader.
func (w *testWorld) leads() string {
	w.t.Helper()
	name := w.Timeline().View().Leader()
	if name == "" {
		w.t.Fatal("there is no leader")
	}
	return name
}

// follower returns a node that does not lead.
func (w *testWorld) follower() string {
	w.t.Helper()
	leader := w.leads()
	for _, name := range w.names {
		if name != leader {
			return name
		}
	}
	w.t.Fatal("there is no follower")
	return ""
}

// stored reads a node's log with raft-boltdb alone. The log must have no gap.
func (w *testWorld) stored(node string) []raft.Log {
	w.t.Helper()
	logs := enginetest.StoredLogs(w.t, filepath.Join(w.opt.Dir, node, nodedir.Database))
	for i := range logs[min(1, len(logs)):] {
		if logs[i+1].Index != logs[i].Index+1 {
			w.t.Fatalf("entry %d of %s is missing", logs[i].Index+1, node)
		}
	}
	return logs
}

func textAttr(m *replay.Machine, key string) string {
	v, _ := m.Now().Attr(key)
	return v.Text
}
