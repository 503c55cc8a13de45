package cluster

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// withApp runs f with a cluster of an app, which n1 leads.
func withApp(t *testing.T, a app.App, options string, f func(w *testWorld)) {
	t.Helper()
	inWorld(t, "cluster leader=n1 app="+app.Register(a, nil)+" "+options, func(w *testWorld) {
		w.do("advance 3s")
		f(w)
	})
}

// noted returns the values of an attribute on all entries, restores and nodes, as lines of "NODE VALUE".
func (w *testWorld) noted(key string) string {
	var lines []string
	for _, kind := range []*sm.Kind{catalog.Entry, catalog.Restore, catalog.Node} {
		for _, m := range w.Timeline().View().ByKind(kind) {
			if text := textAttr(m, key); text != "" {
				lines = append(lines, m.Node()+" "+text)
			}
		}
	}
	return strings.Join(lines, "\n")
}

func (w *testWorld) notes(key string, want ...string) {
	w.t.Helper()
	got := w.noted(key)
	if len(want) == 0 && got != "" {
		w.t.Errorf("%s is %q, want none", key, got)
	}
	for _, text := range want {
		if !strings.Contains(got, text) {
			w.t.Errorf("%s is %q, want %q in it", key, got, text)
		}
	}
}

func (w *testWorld) raisesNoAlarm() {
	w.t.Helper()
	w.notes(catalog.AttrBroken)
	w.notes(catalog.AttrDiffers)
	w.expect("violations 0", "states equal")
}

const someCommands = "client rate=500 calls=12 ; advance 500ms"

func TestCorrectAppsSurviveAllCommands(t *testing.T) {
	tier.SlowSweep(t)
	for i, c := range []struct{ app, options string }{
		{"memory", ""}, {"batching", ""}, {"store", ""}, {"bbolt", ""}, {"bbolt", "NoSnapshotRestoreOnStart=true"},
	} {
		t.Run(c.app+c.options, func(t *testing.T) {
			tier.Sample(t, i)
			withApp(t, planted.Named(c.app), "TrailingLogs=2 "+c.options, func(w *testWorld) {
				const settles = "run until leader ; " + someCommands + " ; run until logs equal ; advance 1s"
				w.do(someCommands, "crash n2 ; restart n2", settles,
					"snapshot n2 wait", someCommands, "stop n2 ; restart n2", settles,
					"crash n3", someCommands, "snapshot n1 wait ; restart n3", settles, "crash n3 ; restart n3", settles,
					"restore from=n2 wait", settles, "truncate n1", settles,
					"stop n1 ; stop n2 ; stop n3 ; recover n1 n2 n3 ; start all", settles,
					"crash n1 ; crash n2 ; crash n3 ; forge n3 empty ; start all", settles)
				w.expect("count restore DONE >= 4", "count truncate DONE >= 1", "count exec DONE >= 120")
				w.raisesNoAlarm()
			})
		})
	}
}

// counter counts commands. It tells a hook about each call, which returns the answer.
type counter struct {
	N    int
	hook func(call string, c *counter, log *raft.Log) any
}

// hookCall is a call of a counter.
type hookCall struct {
	node, dir, name string
	fsm             *counter
	log             *raft.Log
}

func (c hookCall) is(node, name string) bool { return c.node == node && c.name == name }

func counting(hook func(hookCall) any) app.App {
	return app.App{
		Command: func(*rand.Rand) []byte { return []byte("count") },
		New: func(node, dir string) (raft.FSM, error) {
			c := &counter{hook: func(name string, c *counter, log *raft.Log) any { return hook(hookCall{node, dir, name, c, log}) }}
			err, _ := c.hook("New", c, nil).(error)
			return c, err
		},
	}
}

func noHook(hookCall) any { return nil }

func (c *counter) Apply(log *raft.Log) any {
	c.N++
	return c.hook("Apply", c, log)
}

func (c *counter) Snapshot() (raft.FSMSnapshot, error) {
	c.hook("Snapshot", c, nil)
	return textSnapshot(fmt.Sprint(c.N)), nil
}

func (c *counter) Restore(r io.ReadCloser) error {
	_, err := fmt.Fscan(r, &c.N)
	c.hook("Restore", c, nil)
	return err
}

func (c *counter) Close() { c.hook("Close", c, nil) }

type textSnapshot string

func (s textSnapshot) Release() {}

func (s textSnapshot) Persist(sink raft.SnapshotSink) error {
	_, err := io.WriteString(sink, string(s))
	return err
}

type takesBatches struct{}

func (takesBatches) ApplyBatch(logs []*raft.Log) []any { return make([]any, len(logs)) }

type takesConfigurations struct{}

func (takesConfigurations) StoreConfiguration(uint64, raft.Configuration) {}

func TestRaftSeesTheInterfacesOfTheApp(t *testing.T) {
	type batching struct {
		raft.FSM
		takesBatches
	}
	type configured struct {
		raft.FSM
		takesConfigurations
	}
	type both struct {
		batching
		takesConfigurations
	}
	for want, fsm := range map[[2]bool]raft.FSM{{}: struct{ raft.FSM }{}, {true, false}: batching{}, {false, true}: configured{}, {true, true}: both{}} {
		a := counting(noHook)
		a.New = func(_, _ string) (raft.FSM, error) { return fsm, nil }
		withApp(t, a, "", func(w *testWorld) {
			wrapped := w.nodes["n1"].life.fsm()
			_, batches := wrapped.(raft.BatchingFSM)
			_, configurations := wrapped.(raft.ConfigurationStore)
			if got := [2]bool{batches, configurations}; got != want {
				t.Errorf("%T: batches and configurations: %v, want %v", fsm, got, want)
			}
		})
	}
}

func TestTheAppGetsItsCommands(t *testing.T) {
	applies := map[string]int{}
	withApp(t, counting(func(c hookCall) any {
		if c.log == nil {
			return nil
		}
		if applies[c.node]++; string(c.log.Data) != "a\x00\xff" || c.log.Extensions != nil {
			t.Errorf("%s gets %q with extensions %q", c.node, c.log.Data, c.log.Extensions)
		}
		clear(c.log.Data)
		return c.fsm.N
	}), "log-cache=8", func(w *testWorld) {
		w.do(`write n1 apply "a\x00\xff" wait ; advance 1s ; crash n2 ; restart n2 ; advance 1s`)
		w.expect(`attr exec@1 result = "1"`)
		w.notes(catalog.AttrChanges, "n3 `N` `` `0`", "n3 `N` `0` `1`")
		w.raisesNoAlarm()
	})
	if got := fmt.Sprint(applies); got != "map[n1:1 n1001:1 n2:2 n3:1]" { // n1001 is the twin
		t.Errorf("applies: %s", got)
	}
}

func TestNodesAreCompared(t *testing.T) {
	tier.Slow(t)
	const write, restart = "write n1 apply x wait", "crash n2 ; restart n2"
	state := func(c *counter) any { c.N += 10; return nil }
	answer := func(*counter) any { return 7 }
	for _, c := range []struct {
		call            string
		bug             func(*counter) any
		line, key, want string
	}{
		{"Apply", state, write, catalog.AttrDiffers, "n2 `N` `12` `2` `n1`"},
		{"Apply", state, restart, catalog.AttrDiffers, "n2 `N` `11` `1` `n1`"},
		{"Restore", state, "snapshot n2 wait ; " + restart, catalog.AttrDiffers, "n2 `N` `11` `1` `n1`"},
		{"Apply", answer, write, catalog.AttrBroken, "n2 same-answer: Apply returns 7 on n2, but nothing on n1"},
		{"Apply", answer, restart, catalog.AttrBroken, "n2 same-answer: Apply returns 7 on n2, but nothing on n1"},
	} {
		armed := false
		withApp(t, counting(func(call hookCall) any {
			if armed && call.is("n2", c.call) {
				return c.bug(call.fsm)
			}
			return nil
		}), "", func(w *testWorld) {
			w.do(write, "advance 1s")
			armed = true
			w.do(c.line, "advance 1s", write, "advance 1s")
			if got := w.noted(c.key); got != c.want {
				t.Errorf("%s: %q, want %q", c.line, got, c.want)
			}
			w.expect("violations 1")
		})
	}
}

func TestOnlyAPartOfAnAnswerCounts(t *testing.T) {
	a := counting(func(c hookCall) any { return []any{c.fsm.N, c.node} })
	a.Answer = func(answer any) any { return answer.([]any)[0] }
	withApp(t, a, "", func(w *testWorld) {
		w.do(someCommands)
		w.notes(catalog.AttrAnswer, `n2 [0]: 1, [1]: "n2"`)
		w.raisesNoAlarm()
	})
}

func TestAPanicCrashesOneNode(t *testing.T) {
	for _, c := range []struct{ node, call, line, want string }{
		{"n1", "Apply", "write n1 apply x", "Apply of entry 2/4"},
		{"n2", "New", "stop n2 ; restart n2", "App.New"},
		{"n2", "Snapshot", "snapshot n2", "Snapshot after entry 3"},
		{"n2", "Restore", "snapshot n2 wait ; crash n2 ; restart n2", "Restore of snapshot 2/3"},
		{"n2", "Restore", "snapshot n1 wait ; restore from=n1", "Restore of snapshot 2/4"},
		{"n1", "Restore", "snapshot n1 wait ; restore from=n1", "Restore of snapshot 2/4"},
	} {
		armed := false
		withApp(t, counting(func(call hookCall) any {
			if armed && call.is(c.node, c.call) {
				panic("boom")
			}
			return nil
		}), "", func(w *testWorld) {
			w.do("write n1 apply x wait ; advance 1s")
			armed = true
			w.do(c.line, "advance 1s")
			w.expect("state "+c.node+" CRASHED", "not state n3 CRASHED", "violation fsm-returns")
			w.notes(catalog.AttrReason, c.node+" the app fails: "+c.want+" panics: boom (", "userapp_test.go:")
			armed = false
			w.do("restart "+c.node, "run until leader ; write leader apply x retry wait")
			w.expect("told exec@last ok")
		})
	}
}

func TestRecoverRefusesAPanic(t *testing.T) {
	withApp(t, counting(func(c hookCall) any {
		if c.is("n2", "Apply") {
			panic("boom")
		}
		return nil
	}), "", func(w *testWorld) {
		w.do("write n1 apply x ; run until state n2 CRASHED")
		w.fails(ErrRefused, "recover n2", "Apply of entry 2/3 panics: boom")
	})
}

func TestACrashLosesWhatCloseWrites(t *testing.T) {
	withApp(t, counting(func(c hookCall) any {
		return os.WriteFile(filepath.Join(c.dir, "last"), []byte(c.name), 0o600)
	}), "", func(w *testWorld) {
		w.do("write n1 apply x ; advance 1s ; crash n2 ; stop n3 ; advance 1s")
		for node, want := range map[string]string{"n2": "Apply", "n3": "Close"} {
			if got, err := os.ReadFile(filepath.Join(node, "fsm", "last")); string(got) != want {
				t.Errorf("%s has %q, want %q: %v", node, got, want, err)
			}
		}
	})
}

func TestAnApplyInTheBackgroundNamesTheHook(t *testing.T) {
	if race.Enabled {
		t.Skip("reading such a state is a data race")
	}
	withApp(t, counting(func(c hookCall) any {
		if c.log != nil {
			go func() { c.fsm.N++ }()
		}
		return nil
	}), "", func(w *testWorld) {
		w.do(someCommands)
		w.notes(catalog.AttrBroken, "state-visible: N is 1 on n1, but 2 later", "App.State")
		w.expect("violations 1")
	})
}

// Such a snapshot has later entries than its index says.
func TestASnapshotDuringAReplayOnDisk(t *testing.T) {
	tier.Slow(t)
	withApp(t, planted.Named("bbolt"), "MaxAppendEntries=1", func(w *testWorld) {
		w.do(someCommands, "crash n2 ; delay fsm n2 by=10ms ; restart n2 ; advance 1ms ; run until kind:entry node:n2 state:APPLIED ; snapshot n2 wait")
		w.expect("attr snapshot@n2 index < 12")
		w.do(someCommands, "crash n2 ; restart n2 ; advance 2s")
		w.raisesNoAlarm()
	})
}

// badStore breaks GetLog or GetUint64 of a store.
type badStore struct {
	app.Store
	readErr func(error) error
	term    uint64
}

func (s badStore) GetLog(index uint64, log *raft.Log) error {
	return s.readErr(s.Store.GetLog(index, log))
}

func (s badStore) GetUint64(key []byte) (uint64, error) {
	n, err := s.Store.GetUint64(key)
	return min(n, s.term), err
}

func TestABadStoreIsBlamed(t *testing.T) {
	tier.Slow(t)
	wrap := func(term uint64, readErr func(error) error) app.App {
		a := planted.Named("store")
		open := a.Store
		a.Store = func(dir string) (app.Store, error) {
			s, err := open(dir)
			if filepath.Dir(dir) == "n2" {
				s = badStore{s, readErr, term}
			}
			return s, err
		}
		return a
	}
	for want, a := range map[string]app.App{
		"AppendedAt from GetLog(":                             planted.Named("store-time"),
		"instead of raft.ErrLogNotFound itself":               wrap(9, func(err error) error { return errors.Join(err) }),
		"GetLog panics: boom (":                               wrap(9, func(error) error { panic("boom") }),
		`GetUint64("CurrentTerm") returns "1" instead of "2"`: wrap(1, func(err error) error { return err }),
	} {
		withApp(t, a, "TrailingLogs=2 SnapshotThreshold=4 SnapshotInterval=100ms", func(w *testWorld) {
			if w.do(`write n1 apply "lease k9"`, someCommands); w.nodes["n2"].up() != nil {
				w.do("crash n2")
			}
			w.do("restart n2 ; advance 1s")
			w.notes(catalog.AttrBroken, want)
			w.expect("violation log-store", "violations 1")
		})
	}
}

func TestAStoreMayLoseATimeThatNobodyReads(t *testing.T) {
	a := counting(noHook)
	a.Store = planted.Named("store-time").Store
	withApp(t, a, "", func(w *testWorld) {
		w.do(someCommands, "snapshot n2 wait", someCommands)
		w.raisesNoAlarm()

		w.do("crash n2 ; restart n2 ; advance 1s", someCommands)
		w.expect("count restore DONE >= 1", "count exec DONE = 36")
		w.raisesNoAlarm()
	})
}

func TestTheAppsConfigReachesRaft(t *testing.T) {
	a := counting(noHook)
	a.Config = func(c *raft.Config) { c.TrailingLogs, c.SnapshotInterval = 5, time.Hour }
	withApp(t, a, "TrailingLogs=7", func(w *testWorld) {
		if c := w.nodes["n1"].life.raft.ReloadableConfig(); c.TrailingLogs != 7 || c.SnapshotInterval != time.Hour {
			t.Errorf("raft has %+v", c)
		}
	})
}

func TestCommandsFitTheApp(t *testing.T) {
	inWorld(t, "cluster", func(w *testWorld) { w.fails(ErrRefused, "write n1 apply x", "cluster app=NAME") })
	withApp(t, planted.Named("store"), "", func(w *testWorld) {
		w.fails(ErrRefused, "read n1 get x", "print data")
		w.fails(ErrRefused, "forge n1 term=9", "App.Store")
		w.fails(ErrRefused, "disk-queue n1 append 1", "App.Store")
	})
	withApp(t, counting(noHook), "disk-mode=pipelined", func(w *testWorld) {
		w.do("stop n3 ; forge n3 term=9 ; disk-queue n3 append 1 ; advance 1s ; disk-queue n3 close ; advance 1s")
		if !slices.ContainsFunc(w.stored("n3"), func(l raft.Log) bool { return string(l.Data) == "count" }) {
			t.Error("disk-queue has not drawn a command")
		}
	})
}

func TestCallersOfAnAppAreLimitedByTheBandwidth(t *testing.T) {
	withApp(t, planted.Named("memory"), "bandwidth=8Mbit", func(w *testWorld) {
		before := w.Timeline().View().Count(catalog.Exec, catalog.Done)
		w.do("client concurrency=4 size=50KB for=1s", "advance 2s")
		if done := w.Timeline().View().Count(catalog.Exec, catalog.Done) - before; done < 18 || done > 24 {
			t.Errorf("%d writes of 50 KB in a second at 1 MB/s, and 4 more in flight", done)
		}
		w.expect("states equal")
	})
}
