package search

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const slowDisks = `cluster seed=4
run until leader ; client rate=20 set=1 ; advance 1s
delay disk n1 by=40ms for=400ms ; advance 2s
crash n3 for=500ms ; advance 2s
hold append n2 count=1 ; advance 300ms`

func stateOf(_ replay.View, m replay.MachineView) string { return m.Name() + " " + m.StateName() }

// sift completes a sieve, and returns how many readings that took.
func sift(t *testing.T, s *Sieve[string], end replay.View) (readings int) {
	for r := s.Plan(end, end.Timeline()); r != nil; r = s.Plan(end, end.Timeline()) {
		if err := r.Run(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.Add(r)
		if readings++; readings > 1000 {
			t.Fatal("it never ends")
		}
	}
	return readings
}

func rowsOf(found []*ListedOperation[string]) (rows []string) {
	for _, l := range found {
		rows = append(rows, l.Row)
	}
	return rows
}

// selected asks the filter about every machine of a whole run.
func selected(q Selection, end replay.View) (rows []string) {
	v := end
	if q.To > 0 && q.To < end.Now() {
		v = end.Timeline().AtTime(q.To + 999).Later(q.To)
	}

	for _, m := range slices.Backward(v.Machines()) {
		isKind := q.Kinds == nil || slices.ContainsFunc(q.Kinds, func(k *sm.Kind) bool { return k.Name() == m.Kind().Name() })
		if isKind && m.Born() >= q.From && (q.Node == "" || q.Node == m.Node()) && q.Filter.Machine(v.Of(m)) {
			rows = append(rows, stateOf(v, v.Of(m)))
		}
	}
	return rows
}

func selections(t *testing.T, whole *replay.Timeline) (all []Selection) {
	disks := []*sm.Kind{catalog.Append, catalog.Meta}
	for _, text := range []string{"", "slow>30ms", "state:pending or state:writing", "node:n3 type:fail", "set k1"} {
		f, err := whole.ParseFilter(text)
		if err != nil {
			t.Fatal(err)
		}
		for _, span := range [][2]sm.Time{{}, {2e9, 2.3e9}, {0, 1e9}, {4e9, 60e9}} {
			all = append(all,
				Selection{Filter: f, From: span[0], To: span[1]},
				Selection{Filter: f, Kinds: disks, Node: "n2", From: span[0], To: span[1]})
		}
	}
	return all
}

func TestSieveListsWhatTheFilterSelects(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, slowDisks)
	end := whole.View().Later(whole.Now() + 50e6)
	long := windowtest.Roll(t, whole, 1500, nil).Newest().View().Later(end.Now())

	listed := 0
	for i, q := range selections(t, whole) {
		if !tier.Has(i) {
			continue
		}

		want := selected(q, end)
		listed += len(want)
		for name, run := range map[string]replay.View{"whole": end, "in windows": long} {
			s := NewSieve(q, stateOf)
			sift(t, s, run)
			if got := rowsOf(s.Found()); !slices.Equal(got, want) {
				t.Errorf("%s, %+v: got %d rows, want %d: %s", name, q, len(got), len(want), firstDifference(got, want))
			}
		}
	}
	if listed == 0 {
		t.Error("nothing is selected")
	}
}

func firstDifference(got, want []string) string {
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			return fmt.Sprintf("%s instead of %s", got[i], want[i])
		}
	}
	return "one is the start of the other"
}

func TestSieveFollowsAGrowingRun(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, slowDisks)
	for i, q := range selections(t, whole) {
		if !tier.Has(i) {
			continue
		}

		s := NewSieve(q, stateOf)
		for at := sm.Time(0.5e9); at < whole.Now()+1e9; at += 0.77e9 {
			end := whole.AtTime(at).Later(at)
			sift(t, s, end)
			if got, want := rowsOf(s.Found()), selected(q, end); !slices.Equal(got, want) {
				t.Fatalf("%+v at %d: got %d rows, want %d: %s", q, at, len(got), len(want), firstDifference(got, want))
			}
		}
	}
}

func TestSieveHasRowsBeforeItIsComplete(t *testing.T) {
	tier.Slow(t)
	end := scenariotest.Lines(t, slowDisks).View()
	s := NewSieve(Selection{Kinds: []*sm.Kind{catalog.Exec}}, stateOf)
	first := s.Plan(end, end.Timeline())
	if err := first.Run(t.Context()); err != nil {
		t.Fatal(err)
	}

	s.Add(first)
	if s.IsComplete() || len(s.Found()) == 0 || s.Found()[0].ID != end.LastExec().ID() {
		t.Errorf("after one reading, it is complete: %v, and has %v", s.IsComplete(), rowsOf(s.Found()))
	}
}

func TestSieveAddsWhatRunsAtTheMoment(t *testing.T) {
	whole := scenariotest.Lines(t, slowDisks)
	writing, _ := whole.ParseFilter("kind:append state:writing")
	s := NewSieve(Selection{Filter: writing, Node: "n1"}, stateOf)
	sift(t, s, whole.View())

	write := whole.View().ByKindOn(catalog.Append, "n1")[5]
	began, _, _ := whole.View().Of(write).Entered(whole.View().Of(write).Moves()[2].State)
	then := whole.At(began + 1)
	if got := rowsOf(s.With(then)); !slices.Contains(got, stateOf(then, then.Of(write))) || slices.Contains(rowsOf(s.Found()), got[len(got)-1]) {
		t.Errorf("with %s, it has %v, and without %v", stateOf(then, then.Of(write)), got, rowsOf(s.Found()))
	}
}

func TestSieveOnDamagedIDs(t *testing.T) {
	s := recordertest.New()
	s.Born("node", "n1", 1, "", "n1", "")
	s.Born("exec", "n1", 1, "", "1", "set x 1")
	s.Events[1].Machine = 1 << 31
	s.Events = append(s.Events, sm.Event{Seq: 3, Type: sm.Log, Node: "n1", Life: 1, Machine: 1 << 63})

	run := replay.NewTimeline()
	if err := errors.Join(run.AddKinds(engine.KindSpecs()), run.Append(s.Events)); err != nil {
		t.Fatal(err)
	}
	everything, err := run.ParseFilter("")
	if err != nil {
		t.Fatal(err)
	}

	q := Selection{Filter: everything}
	sieve := NewSieve(q, stateOf)
	sift(t, sieve, run.View())
	if got, want := rowsOf(sieve.Found()), selected(q, run.View()); len(want) != 2 || !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
