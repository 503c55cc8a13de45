package export_test

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"raftscope/engine"
	"raftscope/internal/sidejobs/export"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// writer calls its function for each machine.
type writer func(*export.Machine) error

func (writer) Begin(export.Run) error            { return nil }
func (writer) Event(export.Event) error          { return nil }
func (w writer) Machine(m *export.Machine) error { return w(m) }
func (writer) End(export.Ending) error           { return nil }

func start(t *testing.T, w writer) *export.Exporter {
	t.Helper()
	x := export.New(export.Run{}, w)
	t.Cleanup(x.Close)
	must(t, x.AddKinds(engine.KindSpecs()))
	return x
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// An export says the same about each machine as the cockpit.
func TestMachinesAreThoseOfTheTimeline(t *testing.T) {
	tier.Slow(t)
	for _, name := range []string{"truncation", "stress"} {
		timeline := scenariotest.Run(t, name)
		v, got := timeline.View(), map[sm.ID]export.Machine{}
		x := start(t, func(m *export.Machine) error {
			if _, twice := got[m.ID]; twice {
				t.Errorf("%s: %s came twice", name, m.Name())
			}
			got[m.ID] = *m
			return nil
		})
		var born []sm.ID
		for i := range v.Events() {
			e := timeline.Event(i)
			must(t, x.Take([]sm.Event{e}))
			if e.Type == sm.Born {
				born = append(born, e.Machine)
			}
		}
		must(t, x.End(export.Ending{}))
		for _, id := range born {
			m, want := got[id], v.Machine(id)
			motion, took := want.Motion()
			if !m.Known() || m.Name() != want.Name() || m.Born != want.Born() || m.Motion != motion || m.End-m.Born != took ||
				len(m.Causes) != len(want.Causes()) || len(m.Effects) != len(want.Effects()) {
				t.Fatalf("%s: %s has motion %d and took %d, got %+v", name, want.Name(), motion, took, m)
			}
			if parent, has := got[m.Parent]; has && m.Root != parent.Root || !has && m.Root != m.ID {
				t.Fatalf("%s: %s has the root %d, but its parent has %d", name, m.Name(), m.Root, parent.Root)
			}
		}
	}
}

// The machines are the same if most of the register is in its file, or if there can be no such file.
func TestRegisterOfALongRun(t *testing.T) {
	tier.Slow(t)
	timeline := scenariotest.Run(t, "stress")
	exported := func() (all []export.Machine, inMemory int) {
		x := start(t, func(m *export.Machine) error {
			all = append(all, export.Machine{Ref: m.Ref, Parent: m.Parent, Causes: m.Causes, Effects: m.Effects})
			return nil
		})
		for i := range timeline.Events() {
			must(t, x.Take([]sm.Event{timeline.Event(i)}))
		}
		must(t, x.End(export.Ending{}))
		return all, x.SlotsInMemory()
	}
	want, machines := exported()
	export.SetRecentMax(t, 6)
	for folder, wantInMemory := range map[string]int{t.TempDir(): 6, filepath.Join(t.TempDir(), "missing"): machines} {
		t.Setenv("TMPDIR", folder)
		t.Setenv("TMP", folder)
		if got, inMemory := exported(); !reflect.DeepEqual(got, want) || inMemory > wantInMemory {
			t.Errorf("in %s: the machines differ, or %d of them are in memory", folder, inMemory)
		}
	}
}

func birth(id sm.ID) sm.Event {
	return sm.Event{Type: sm.Born, Machine: id, At: sm.Time(id), Node: "n1", Kind: catalog.Exec.Name(), State: catalog.ExecStart}
}

// only returns the machine that the events describe.
func only(t *testing.T, kind *sm.Kind, events ...sm.Event) (got export.Machine) {
	t.Helper()
	x := export.New(export.Run{}, writer(func(m *export.Machine) error {
		got = *m
		return nil
	}))
	must(t, x.AddKinds([]sm.KindSpec{kind.Spec()}))
	must(t, x.Take(append([]sm.Event{{Type: sm.Born, Machine: 1, Kind: kind.Name()}}, events...)))
	must(t, x.End(export.Ending{}))
	return got
}

// A rejection or a crash has its reason in an attribute.
func TestReasonOfARejection(t *testing.T) {
	rejected, _ := catalog.Vote.State(catalog.Rejected)
	m := only(t, catalog.Vote, sm.Event{Type: sm.Failed, Machine: 1, State: rejected},
		sm.Event{Type: sm.Attributed, Machine: 1, Key: catalog.AttrReason, Text: "we have a leader", IsText: true})
	if m.Reason != "we have a leader" {
		t.Errorf("got %+v", m)
	}
}

// An entry of dqlite is born in a final state.
func TestTruncatedEntryOfDqlite(t *testing.T) {
	truncated, _ := catalog.DqliteEntry.State(catalog.Truncated)
	m := only(t, catalog.DqliteEntry, sm.Event{Type: sm.Moved, At: 5, Machine: 1, State: truncated})
	if m.State != truncated || m.End != 5 || len(m.Moves) != 2 {
		t.Errorf("got %+v", m)
	}
}

// A finished machine is forgotten, but a later link still finds its kind and its root.
func TestLongRun(t *testing.T) {
	tier.FullOnly(t)
	const machines = 300_000
	var last export.Machine
	written := 0
	x := start(t, func(m *export.Machine) error {
		last = *m
		written++
		return nil
	})
	must(t, x.Take([]sm.Event{birth(1), birth(2), {Type: sm.Linked, Machine: 2, Other: 1}, {Type: sm.Closed, Machine: 1}, {Type: sm.Closed, Machine: 2}}))
	var half int64
	for id := sm.ID(3); id < machines; id++ {
		must(t, x.Take([]sm.Event{birth(id), {Type: sm.Closed, Machine: id}}))
		if id == machines/2 {
			half = heaptest.Live()
		}
	}
	if each := (heaptest.Live() - half) / (machines / 2); each > 20 {
		t.Errorf("a finished machine keeps %d bytes", each)
	}
	must(t, x.Take([]sm.Event{birth(machines), {Type: sm.Linked, Machine: machines, Other: 2}}))
	must(t, x.End(export.Ending{}))
	if last.Motion != replay.Running || last.Parent != 2 || last.Root != 1 || last.Causes[0].Name() != "exec#2" || written != machines {
		t.Errorf("got %+v after %d machines", last, written)
	}
}

func TestMachinesThatNeverFinishAreNotAllHeld(t *testing.T) {
	tier.Slow(t)
	full := errors.New("full")
	x := start(t, func(*export.Machine) error { return full })
	for id := sm.ID(1); id < 1<<18; id++ {
		if err := x.Take([]sm.Event{birth(id)}); err == full {
			return
		}
	}
	t.Error("none was written")
}
