package app_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
)

// feed gives a twin each of n commands twice, as two nodes do, and returns its violation as "rule: text".
func feed(t *testing.T, a app.App, n uint64) (report string) {
	t.Helper()
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // as in the cluster's process
	synctest.Test(t, func(t *testing.T) { report = feedInBubble(t, a, n) })
	return report
}

func feedInBubble(t *testing.T, a app.App, n uint64) (report string) {
	first, err := a.New("n1", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer app.Close(first)
	twin, err := app.NewTwin(&a, t.TempDir(), first)
	if err != nil {
		t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(1, 1))
	for i := range n {
		log := &raft.Log{Term: 2, Index: i + 1, Data: planted.Command(r)}
		for range 2 {
			if v := twin.Apply(log); v != nil {
				if report != "" || v.Index != log.Index {
					t.Errorf("at %d after %q: %+v", log.Index, report, *v)
				}
				report = fmt.Sprintf("%s: %s", v.Rule, v.Text)
			}
		}
	}
	return report
}

func expect(t *testing.T, name, got, prefix string) {
	t.Helper()
	advises := strings.Contains(got, "App.State") || strings.Contains(got, "your function for the state")
	if !strings.HasPrefix(got, prefix) || prefix == "" && got != "" || strings.HasPrefix(got, string(app.Unseen)) && !advises {
		t.Errorf("%s: got %q, want %q", name, got, prefix)
	}
}

func TestTwinOfPlantedApps(t *testing.T) {
	tier.Slow(t)
	for name, want := range map[string]string{
		"memory": "", "bbolt": "", "batching": "", "random": "", // only a cluster finds the last one
		"alias":   "snapshot-frozen: data.Counts[",
		"retry":   "applied-once: data.Counts[",
		"merge":   "restore-replaces: data.Counts[",
		"dropped": "snapshot-restores: data.Issued is 1 at the snapshot, but 0 after Restore",
		"panic":   "fsm-returns: Apply panics: delete of a leased key",
		"unseen":  "state-visible: medium.DB (bbolt.DB) has data",
	} {
		expect(t, name, feed(t, planted.Named(name), 70), want)
	}
}

// custom is a state machine whose habits a test sets. Its snapshots have what saved returns.
type custom struct {
	counts map[string]uint64
	extra  any

	saved                         func() map[string]uint64
	onApply, onRelease, onRestore func()
	onSnapshot                    func() error
}

func customApp(change func(c *custom, node, dir string)) app.App {
	return app.App{Once: true, New: func(node, dir string) (raft.FSM, error) {
		c := &custom{counts: map[string]uint64{}, onApply: func() {}, onRelease: func() {}, onRestore: func() {}, onSnapshot: func() error { return nil }}
		c.saved = func() map[string]uint64 { return c.counts }
		change(c, node, dir)
		return c, nil
	}}
}

func (c *custom) Apply(log *raft.Log) any {
	c.onApply()
	c.saved()["index"] = log.Index
	return nil
}

func (c *custom) Snapshot() (raft.FSMSnapshot, error) {
	return customSnapshot{maps.Clone(c.saved()), c.onRelease}, c.onSnapshot()
}

func (c *custom) Restore(r io.ReadCloser) error {
	c.onRestore()
	return json.NewDecoder(r).Decode(new(c.saved()))
}

type customSnapshot struct {
	counts  map[string]uint64
	release func()
}

func (s customSnapshot) Persist(sink raft.SnapshotSink) error {
	return json.NewEncoder(sink).Encode(s.counts)
}
func (s customSnapshot) Release() { s.release() }

func TestTwinOfHabits(t *testing.T) {
	type page struct {
		items    []int
		children []*page
	}
	for name, test := range map[string]struct {
		want   string
		change func(c *custom, node, dir string)
	}{
		"name and birth": {"", func(c *custom, node, dir string) { c.extra = []any{node, dir, time.Now()} }},
		"name as a key":  {`state-visible: extra["n1"] exists`, func(c *custom, node, _ string) { c.extra = map[string]int{node: 1} }},
		"lock until Release": {"", func(c *custom, _, _ string) {
			var mu sync.Mutex
			c.onSnapshot, c.onRelease = func() error { mu.Lock(); return nil }, mu.Unlock
			c.onApply = func() { mu.Lock(); defer mu.Unlock() }
		}},
		"refuses at times": {"", func(c *custom, _, _ string) {
			calls := 0
			c.onSnapshot = func() error { calls++; return []error{nil, io.EOF}[calls%2] }
		}},
		"refuses always": {"snapshot-restores: Snapshot always fails: no", func(c *custom, _, _ string) {
			c.onSnapshot = func() error { return errors.New("no") }
		}},
		"panic": {"fsm-returns: Restore panics: no", func(c *custom, _, _ string) { c.onRestore = func() { panic("no") } }},
		"closure": {"state-visible: commands change the snapshot", func(c *custom, _, _ string) {
			hidden := map[string]uint64{}
			c.saved = func() map[string]uint64 { return hidden }
		}},
		"closed file": {`state-visible: the file "data"`, func(c *custom, _, dir string) {
			c.onApply = func() { os.WriteFile(filepath.Join(dir, "data"), nil, 0o600) }
		}},
		"random start": {"state-visible: extra differs between new", func(c *custom, _, _ string) {
			c.extra, c.onApply = rand.Int(), func() { c.extra = c.extra.(int) + 1 }
		}},
		"large": {"state-visible: the state is too large", func(c *custom, _, _ string) { c.extra = make([]int, app.FieldsMax+1) }},
		"shape": {"state-visible: extra.children[0].items[0]", func(c *custom, _, _ string) {
			c.extra = &page{[]int{2}, []*page{{items: []int{1}}}}
			c.onRestore = func() { c.extra = &page{items: []int{1, 2}} }
		}},
	} {
		expect(t, name, feed(t, customApp(test.change), 12), test.want)
	}
}

func TestSnapshotTestsAreAmortized(t *testing.T) {
	tier.Slow(t)
	made := 0
	report := feed(t, customApp(func(c *custom, _, _ string) { c.extra = make([]int, 1000); made++ }), 1000)
	if report != "" || made < 80 || made > 130 {
		t.Errorf("1000 commands made %d state machines: %s", made, report)
	}
}

func TestRegister(t *testing.T) {
	a := planted.Named("memory")
	a.Name = ""
	first, second := app.Register(a, nil), app.Register(a, []string{"x"})
	r, err := app.Lookup(second)
	if err != nil || first == second || !strings.HasPrefix(first, "planted") || !slices.Equal(r.ChildArgs, []string{"x"}) {
		t.Errorf("registered %q and %q, found %v, %v", first, second, r, err)
	}
	if _, err := app.Lookup("other"); err == nil || !strings.Contains(err.Error(), second) {
		t.Errorf("got %v, want the known names", err)
	}
}

// BenchmarkCommand measures what a command costs with three nodes: only comparing, and with the twin's tests.
func BenchmarkCommand(b *testing.B) {
	for _, fields := range []int{10, 1000, 10_000} {
		a := customApp(func(c *custom, _, _ string) {
			for i := range fields {
				c.counts[fmt.Sprint("k", i)] = 1
			}
		})
		for _, tested := range []bool{false, true} {
			b.Run(fmt.Sprintf("fields=%d/twin=%t", fields, tested), func(b *testing.B) {
				fsm, _ := a.New("n1", "")
				twin, err := app.NewTwin(&a, b.TempDir(), fsm)
				if err != nil {
					b.Fatal(err)
				}
				for i := uint64(1); b.Loop(); i++ {
					log := &raft.Log{Index: i}
					fsm.Apply(log)
					for range 3 {
						twin.StateOf(fsm)
					}
					if tested && twin.Apply(log) != nil {
						b.Fatal("a test has failed")
					}
				}
			})
		}
	}
}

func TestFieldsOfANodeAreLeftOut(t *testing.T) {
	a := customApp(func(c *custom, node, _ string) { c.extra = []any{node, node == "n1", time.Now(), "shared"} })
	first, _ := a.New("n1", "")
	twin, err := app.NewTwin(&a, t.TempDir(), first)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := twin.StateOf(first); got.String() != `extra[3]: "shared"` {
		t.Errorf("got %s, %v", got, err)
	}
}
