//go:build slow

package rules_test

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/frames"
	"raftscope/replay/persist"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestStoriesWithPackedPages(t *testing.T) {
	tier.OneShard(t)
	rules.PackEarly(t)
	for name, test := range map[string]func(*testing.T){
		"violations": TestViolations, "others": TestOtherViolations, "snapshots": TestRestoredSnapshots,
		"servers": TestResumedServersBreakRules, "hostile": TestHostileEvents,
	} {
		t.Run(name, test)
	}
}

// results returns all that a Watcher has found.
func results(w *rules.Watcher) []any {
	return []any{w.Count(), w.Violations(), w.Undecided(), w.Divergences()}
}

func TestPackingChangesNoResult(t *testing.T) {
	tier.OneShard(t)
	compare := func(name string, kinds []sm.KindSpec, events []sm.Event) {
		want := results(watched(kinds, events))
		t.Run(name, func(t *testing.T) {
			rules.PackEarly(t)
			if got := results(watched(kinds, events)); !reflect.DeepEqual(got, want) {
				t.Errorf("packed: %v\nwant:   %v", got, want)
			}
		})
	}
	for seed := range uint64(20) {
		compare(fmt.Sprint("chaos ", seed), specs(), chaos(t, rand.New(rand.NewPCG(seed, 1))))
	}
	err := filepath.WalkDir("../../testdata", func(path string, _ fs.DirEntry, err error) error {
		if file, notRun := frames.OpenFile(path); notRun == nil {
			defer file.Close()
			var events []sm.Event
			kinds, _ := file.Kinds()
			err = file.EachFrame(0, func(f frames.Frame) error { events = append(events, f.Events...); return nil })
			compare(filepath.Base(path), kinds, events)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// The watcher is saved and loaded at random events, while most of its pages are packed.
func TestSavingChangesNoState(t *testing.T) {
	tier.OneShard(t)
	rules.PackEarly(t)
	for seed := range uint64(tier.Size(4)) {
		r := rand.New(rand.NewPCG(seed, 1))
		events := chaos(t, r)
		w := watched(specs(), nil)
		for i := range events {
			w.Take(&events[i])
			if r.IntN(20) > 0 {
				continue
			}

			saved := persist.Save(w.Persist)
			w = rules.NewWatcher()
			if err := persist.Load(saved, w.Persist); err != nil {
				t.Fatal(err)
			}
		}

		w.EndInstant()
		if !reflect.DeepEqual(w, watched(specs(), events)) {
			t.Errorf("seed %d: the watcher ends in another state", seed)
		}
	}
}

// chaos returns a run in which the nodes go through the same 60 indexes one after the other, and
// often disagree. So each one meets what the others have left in packed pages.
func chaos(t *testing.T, r *rand.Rand) []sm.Event {
	s := newInventedRun(t, 3)
	mostly := func(usual, rare int) int { return []int{usual, rare}[r.IntN(15)/14] }
	for turn, name := range []string{"n1", "n2", "n3"} {
		s.leads(name, int64(3+turn))
		var stored []string
		for index := 2; index < 60; index++ {
			what := fmt.Sprintf("%d/%d add k%d=1", mostly(2, 3), index, mostly(index, 0))
			stored = append(stored, what)
			if x := s.writes(name, what); r.IntN(3) > 0 {
				x.ok()
			}
		}
		s.stores(stored[30], name)
		s.nodes[name].entries[20].AttrText("fault", catalog.Fault{Verb: catalog.FaultCorrupted}.String())
		for index := 1; index < 60; index++ {
			s.commits(uint64(index), name)
			s.applies(uint64(index), fmt.Sprint(mostly(index, 0)), name)
		}
		s.crashes(name)
		s.start(name)
		stored = slices.DeleteFunc(stored, func(string) bool { return mostly(0, 1) == 1 })
		s.load(name, slices.Concat(stored[10:], stored[:10])...)
		s.works(name, int64(3+turn))
	}
	return s.events
}

// longRun is a story whose events go to a Watcher, and are not kept.
type longRun struct {
	*inventedRun
	w           *rules.Watcher
	first, last uint64 // of the logs of the nodes that are up
	up          []string
}

func newLongRun(t testing.TB) *longRun {
	r := &longRun{inventedRun: newInventedRun(t, 3), w: rules.NewWatcher(), first: 1, last: 1, up: []string{"n1", "n2", "n3"}}
	r.w.AddKinds(specs())
	r.leads("n1", 2)
	r.commits(1, r.up...)
	r.applies(1, "1", r.up...)
	return r
}

func (r *longRun) watch() {
	for i := range r.events {
		r.w.Take(&r.events[i])
	}
	r.events = r.events[:0]
}

func entryAt(index uint64) string { return fmt.Sprintf("2/%d set k%d=c1-%d", index, index%9, index) }
func hashAt(index uint64) string  { return fmt.Sprint(index) }

// write adds entries, and compacts the logs when they have logMax of them.
func (r *longRun) write(entries int, logMax uint64) {
	for range entries {
		r.last++
		x := r.writes("n1", entryAt(r.last))
		r.stores(entryAt(r.last), r.up[1:]...)
		r.commits(r.last, r.up...)
		r.applies(r.last, hashAt(r.last), r.up...)
		x.ok()
		if r.last-r.first >= logMax {
			for _, name := range r.up {
				r.compacts(name, r.first, r.last-2)
			}
			r.first = r.last - 1
		}
		r.watch()
	}
}

// restores loads a snapshot into a node's state machine.
func (r *longRun) restores(name string, index uint64, hash string) {
	m := r.nodes[name].buf.Born(catalog.Restore, catalog.RestoreStart, 2, "", "")
	m.Attr("index", int64(index))
	m.Attr("term", 2)
	m.Move(catalog.RestoreWriting)
	m.AttrText("hash", hash)
	m.Move(catalog.RestoreDone)
	r.tick()
	r.watch()
}

// bytes returns the live memory of the Watcher, and drops it.
func (r *longRun) bytes() int64 {
	with := heaptest.Live()
	r.w = nil
	defer runtime.KeepAlive(r)
	return with - heaptest.Live()
}

func (r *longRun) expect(t *testing.T, broken, undecided string) {
	t.Helper()
	r.watch()
	for what, c := range map[string][2]string{"broken": {fmt.Sprint(r.w.Violations()), broken}, "undecided": {fmt.Sprint(r.w.Undecided()), undecided}} {
		if got, want := c[0], c[1]; !strings.Contains(got, want) || want == "" && got != "[]" {
			t.Errorf("%s: %s, want %q", what, got, want)
		}
	}
}

func TestMemoryStopsGrowing(t *testing.T) {
	tier.OneShard(t)
	rules.ForgetEarly(t, 64)
	after := func(writes int) int64 {
		r := newLongRun(t)
		r.crashes("n3") // its log stays behind
		r.up = r.up[:2]
		r.write(writes, 40)
		r.expect(t, "", "")
		return r.bytes()
	}
	if short, long := after(400), after(4000); long > 2*short {
		t.Errorf("%d bytes after 400 writes, and %d after 4000", short, long)
	}
}

func TestNodeComesBackFromFarBehind(t *testing.T) {
	tier.OneShard(t)
	rules.ForgetEarly(t, 16)
	r := newLongRun(t)
	r.write(5, 20)
	r.crashes("n3")
	r.up = r.up[:2]
	r.write(200, 20)
	r.start("n3")
	r.load("n3", "1/1 configuration", entryAt(2), entryAt(3), entryAt(4), entryAt(5), entryAt(6))
	r.works("n3", 2)
	r.restores("n3", 5, "wrong")
	r.expect(t, "different contents after the same entry 2/5", "")
}

func TestForgottenEntriesAreUndecided(t *testing.T) {
	tier.OneShard(t)
	rules.ForgetEarly(t, 16)
	r := newLongRun(t)
	r.write(200, 20)
	r.restores("n3", 50, "wrong")
	r.expect(t, "entries 51 to 190 are in neither", "a node is back at entries that all nodes had compacted")
}

func TestForgottenLeadersAreUndecided(t *testing.T) {
	tier.OneShard(t)
	rules.ForgetEarly(t, 16)
	r := newLongRun(t)
	for term := range int64(40) {
		r.follows("n1")
		r.leads("n1", 3+term)
	}
	r.leads("n2", 40)
	r.expect(t, "both elected leader of term 40", "")
	r.leads("n3", 3)
	r.expect(t, "term 40", "its first leader is no longer known")
}

// Wrong data from an injected fault is not raft's fault, however long ago it was.
func TestForgottenWrongDataIsNoViolation(t *testing.T) {
	tier.OneShard(t)
	rules.ForgetEarly(t, 16)
	r := newLongRun(t)
	for index := uint64(2); index < 60; index++ {
		r.stores(entryAt(index), r.up...)
		r.commits(index, r.up...)
		r.applies(index, hashAt(index), "n1", "n2")
		if index == 2 {
			r.nodes["n3"].entries[index].AttrText("fault", catalog.Fault{Verb: catalog.FaultCorrupted}.String())
		}
		r.applies(index, "wrong"+hashAt(index), "n3")
	}
	for _, c := range []struct {
		hash     string
		diverged bool
	}{{hashAt(5), false}, {"wrong" + hashAt(5), true}} {
		r.restores("n3", 5, c.hash)
		if all := r.w.Divergences(); (all[len(all)-1].Entry != 0) != c.diverged {
			t.Errorf("after a restore of %q: %v", c.hash, all)
		}
	}
	r.expect(t, "", "so it counts as diverged")
}

// BenchmarkFullLogs measures the memory for the longest logs that raft keeps by default at 2,000 writes a second.
func BenchmarkFullLogs(b *testing.B) {
	for b.Loop() {
		r := newLongRun(b)
		r.write(490_000, 500_000)
		b.ReportMetric(float64(r.bytes())/(1<<20), "MiB")
	}
}
