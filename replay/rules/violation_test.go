package rules_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftscope/internal/testing/golden"
	"raftscope/recorder"
	"raftscope/replay/frames"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// folder has two recordings for each rule. RULE.rsc breaks only this rule. RULE-close.rsc almost
// breaks it.
const folder = "../../testdata/violations"

// violation has a story that breaks a rule, and one that almost does.
type violation struct {
	rule          string
	broken, close func(t *testing.T) *inventedRun
	nodes         []string // that the violation names, in its order
}

var violations = []violation{
	{rules.ElectionSafety, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.leads("n2", 2)
		return s
	}, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.leads("n2", 3) // n1 has not heard of it, and leads on
		s.follows("n1")
		s.leads("n1", 4)
		return s
	}, []string{"n1", "n2"}},

	{rules.LeaderAppendOnly, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1")
		s.truncates("n1", 2, 2)
		return s
	}, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1")
		s.follows("n1")
		s.truncates("n1", 2, 2)
		s.leads("n1", 3)
		s.compacts("n1", 1, 1) // from the front it may drop them
		return s
	}, []string{"n1"}},

	{rules.LogMatching, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 set x=1", "n1", "n2")
		s.stores("2/2 set x=2", "n3")
		return s
	}, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 set x=1", "n1")
		s.leads("n2", 3)
		s.stores("3/2 set x=2", "n2", "n3") // another entry of another term
		s.crashes("n3")
		s.start("n3")
		s.load("n3", "1/1 configuration", "3/2 set x=2")
		s.works("n3", 3)
		return s
	}, []string{"n1", "n3"}},

	{rules.LeaderCompleteness, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1", "n2")
		s.commits(2, "n1")
		s.leads("n3", 3)
		return s
	}, func(t *testing.T) *inventedRun { // figure 8 of the paper: what is on a majority is not committed for that
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1", "n2")
		s.leads("n3", 3)
		s.stores("3/2 no-op", "n3")
		s.follows("n1")
		s.truncates("n1", 2, 2)
		s.stores("3/2 no-op", "n1")
		s.commits(2, "n3")
		s.truncates("n2", 2, 2)
		return s
	}, []string{"n1", "n3"}},

	{rules.StateMachineSafety, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1", "n2")
		s.commits(2, "n1")
		s.term("n3", 3)
		s.stores("3/2 no-op", "n3")
		s.commits(2, "n3")
		return s
	}, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1", "n2")
		s.stores("2/3 set x=1", "n1", "n2")
		s.commits(2, "n1", "n2")
		s.commits(3, "n1", "n2")
		s.applies(3, "aaaa", "n1", "n2")
		s.stores("1/2 set y=1", "n3") // of a leader that is long gone
		s.truncates("n3", 2, 2)
		s.stores("2/2 no-op", "n3")
		s.stores("2/3 set x=1", "n3")
		s.commits(2, "n3")
		s.commits(3, "n3")
		s.applies(3, "aaaa", "n3")
		return s
	}, []string{"n1", "n3"}},

	{rules.AcknowledgedWrite, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		x := s.writes("n1", "2/2 set x=1")
		s.stores("2/2 set x=1", "n2")
		s.commits(2, "n1")
		x.ok()
		s.truncates("n2", 2, 2)
		return s
	}, func(t *testing.T) *inventedRun { // a write whose client was told nothing yet
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.writes("n1", "2/2 set x=1")
		s.stores("2/2 set x=1", "n2")
		s.truncates("n2", 2, 2)
		s.leads("n3", 3)
		return s
	}, []string{"n2"}},

	{rules.DurableLog, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.stores("2/2 no-op", "n3")
		s.stores("2/3 set x=1", "n3")
		s.crashes("n3")
		s.start("n3")
		s.load("n3", "1/1 configuration", "2/2 no-op")
		s.works("n3", 2)
		return s
	}, func(t *testing.T) *inventedRun { // a truncation and a write that a crash cut off
		s := newInventedRun(t, 3)
		s.stores("2/2 no-op", "n3")
		s.stores("2/3 set x=1", "n3")
		s.removes("n3", 3, 3)
		s.crashes("n3")
		s.start("n3")
		s.load("n3", "1/1 configuration", "2/2 no-op")
		s.works("n3", 2)
		s.entry(s.nodes["n3"], catalog.EntryCreated, "2/3 set x=2")
		s.crashes("n3")
		s.start("n3")
		s.load("n3", "1/1 configuration", "2/2 no-op")
		s.works("n3", 2)
		return s
	}, []string{"n3"}},

	{rules.CachedLastEntry, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.stores("2/2 no-op", "n3")
		s.truncates("n3", 2, 2)
		s.believes("n3", 2, 2) // and that is the last thing that happens
		return s
	}, func(t *testing.T) *inventedRun { // between a truncation and the append behind it
		s := newInventedRun(t, 3)
		s.stores("2/2 no-op", "n3")
		s.truncates("n3", 2, 2)
		n := s.nodes["n3"]
		w := n.buf.Born(catalog.Append, catalog.AppendStart, 1, "2..2", "1 entry")
		w.Move(catalog.AppendPending)
		m, _, _ := s.entry(n, catalog.EntryCreated, "3/2 no-op")
		s.believes("n3", 2, 2)
		w.Move(catalog.AppendWriting)
		s.tick()
		w.Move(catalog.AppendDone)
		m.Move(catalog.EntryStored)
		s.believes("n3", 2, 3)
		s.term("n3", 3)
		return s
	}, []string{"n3"}},

	{rules.OneConfiguration, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 configuration n1 n2 n3 n4", "n1", "n2")
		s.stores("2/2 configuration n1 n2 n3 n5", "n3")
		return s
	}, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 configuration n1 n2 n3 n4", "n1")
		s.leads("n2", 3)
		s.stores("3/2 configuration n1 n2 n3 n5", "n2", "n3")
		return s
	}, []string{"n1", "n3"}},

	{rules.StoredConfiguration, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1")
		s.usesConfig("n1", "3: n1 n2") // the append failed
		s.stores("3/3 no-op", "n1")
		return s
	}, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 configuration n1 n2", "n1")
		s.usesConfig("n1", "2: n1 n2")
		n := s.nodes["n2"] // goes by it as soon as it is on its way to the disk
		w := n.buf.Born(catalog.Append, catalog.AppendStart, 1, "2..2", "1 entry")
		w.Move(catalog.AppendPending)
		m, _, _ := s.entry(n, catalog.EntryCreated, "2/2 configuration n1 n2")
		s.usesConfig("n2", "2: n1 n2")
		w.Move(catalog.AppendWriting)
		s.tick()
		w.Move(catalog.AppendDone)
		m.Move(catalog.EntryStored)
		s.tick()
		s.commits(2, "n1")
		s.compacts("n1", 1, 2)
		s.usesConfig("n1", "none")
		s.usesConfig("n1", "2: n1 n2")
		s.tick()
		return s
	}, []string{"n1"}},

	{rules.OneVote, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.votes("n3", "n1", 2, "")
		s.crashes("n3")
		s.start("n3")
		s.load("n3", "1/1 configuration")
		s.works("n3", 2)
		s.votes("n3", "n2", 2, "")
		return s
	}, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.votes("n3", "n2", 2, "pre-vote ")
		s.votes("n3", "n1", 2, "")
		s.votes("n3", "n1", 2, "") // the request came twice
		s.crashes("n3")
		s.start("n3")
		s.load("n3", "1/1 configuration")
		s.works("n3", 2)
		s.votes("n3", "n1", 2, "")
		s.votesForItself("n3", 3)
		s.votes("n3", "n2", 4, "")
		return s
	}, []string{"n3"}},

	{rules.Catalogue, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1", "n2")
		s.nodes["n2"].entries[2].Move(catalog.EntryApplied)
		s.tick()
		return s
	}, func(t *testing.T) *inventedRun {
		s := newInventedRun(t, 3)
		s.leads("n1", 2)
		s.stores("2/2 no-op", "n1", "n2")
		s.commits(2, "n2")
		s.applies(2, "aaaa", "n2")
		return s
	}, []string{"n2"}},
}

// watched returns the violations in events.
func watched(kinds []sm.KindSpec, events []sm.Event) *rules.Watcher {
	w := rules.NewWatcher()
	w.AddKinds(kinds)
	for i := range events {
		w.Take(&events[i])
	}
	w.EndInstant()
	return w
}

func specs() (all []sm.KindSpec) {
	for _, k := range catalog.All() {
		all = append(all, k.Spec())
	}
	return all
}

// TestViolations: each story breaks only its rule, and the close one breaks none. The recordings
// in testdata have the same events.
func TestViolations(t *testing.T) {
	for _, v := range violations {
		t.Run(v.rule, func(t *testing.T) {
			broken := v.broken(t)
			found := watched(specs(), broken.events).Violations()
			if len(found) != 1 || found[0].Rule != v.rule {
				t.Fatalf("found %v, want one violation of %s", found, v.rule)
			}
			got := found[0]
			if len(got.Events) == 0 || got.Seq == 0 || !slices.Equal(got.Nodes, v.nodes) {
				t.Errorf("%s: at event %d, nodes %v, want some events and nodes %v", got, got.Seq, got.Nodes, v.nodes)
			}
			for _, seq := range got.Events {
				if seq == 0 || seq > got.Seq {
					t.Errorf("%s names event %d, which was not there at event %d", got, seq, got.Seq)
				}
			}
			keep(t, v.rule, broken.events)
			near := v.close(t)
			if found := watched(specs(), near.events); found.Count() > 0 {
				t.Errorf("where it is nearly broken: %v", found.Violations())
			}
			keep(t, v.rule+"-close", near.events)
		})
	}
}

// TestEveryRuleHasItsViolation checks that the table has every rule that a Watcher checks.
func TestEveryRuleHasItsViolation(t *testing.T) {
	for _, name := range rules.Names() {
		if !rules.IsLiveness(name) && !slices.ContainsFunc(violations, func(v violation) bool { return v.rule == name }) {
			t.Errorf("no recording breaks %s", name)
		}
	}
	files, err := filepath.Glob(filepath.Join(folder, "*.rsc"))
	if err != nil || len(files) != 2*len(violations) {
		t.Errorf("%d recordings in %s, want %d: %v", len(files), folder, 2*len(violations), err)
	}
}

// keep compares a recording in testdata with the events, or writes it with -update.
func keep(t *testing.T, name string, events []sm.Event) {
	t.Helper()
	path := filepath.Join(folder, name+".rsc")
	if golden.Update() {
		if err := os.MkdirAll(folder, 0o755); err != nil {
			t.Fatal(err)
		}
		record(t, path, events)
	}
	file, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	var got []sm.Event
	if err := file.EachFrame(0, func(frame frames.Frame) error { got = append(got, frame.Events...); return nil }); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(got, events) || len(file.Damage()) > 0 {
		t.Errorf("%s does not hold the events of the test, %d and %d; go test ./replay/rules -update writes it anew", path, len(got), len(events))
	}
}

func record(t *testing.T, path string, events []sm.Event) {
	t.Helper()
	start := time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC)
	f, err := recorder.Create(path, recorder.FileOptions{Header: recorder.Header{Start: start, Seed: 1}, Force: true})
	if err != nil {
		t.Fatal(err)
	}
	var used []sm.KindSpec
	for _, k := range catalog.All() {
		if slices.ContainsFunc(events, func(e sm.Event) bool { return e.Kind == k.Name() }) {
			used = append(used, k.Spec())
		}
	}
	if err := f.WriteKinds(used); err != nil {
		t.Fatal(err)
	}
	if err := f.Take(events); err != nil {
		t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
}
