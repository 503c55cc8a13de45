package fault_test

import (
	"testing"
	"time"

	"raftscope/engine/internal/fault"
	"raftscope/replay/grammar"
)

// A user's command decides at once how much of an operation is done. It refuses operations that
// have not begun, and messages.
func TestFailHow(t *testing.T) {
	play(t, func(b *fault.Board, start time.Time) {
		o := b.Begin(write)
		tell := &told{id: 1}
		o.SetMachine(tell, nil)
		turn := make(chan struct{})
		got := make(chan ended, 1)
		go func() {
			o.Queue(turn, nil)
			got <- <-carry(o, 10*ms, nil, start)
		}()
		time.Sleep(ms)
		for _, how := range []fault.FailMode{{After: true}, {Wrote: 2}, {After: true, Crash: true}} {
			if err := o.Do(fault.Rule{Verb: grammar.Fail, Err: errDisk, How: how}); err == nil {
				t.Errorf("%+v of what waits in the queue: %v", how, err)
			}
		}
		close(turn)
		time.Sleep(ms)
		if err := o.Do(fault.Rule{Verb: grammar.Fail, Err: errDisk, How: fault.FailMode{Wrote: 2}}); err != nil {
			t.Fatal(err)
		}
		if e := <-got; e.fate != fault.Failed || e.at != 2*ms {
			t.Errorf("it ended with %v", e)
		}
		if o.How().Wrote != 2 || o.Err() != errDisk || tell.said[0] != "fault=failed, with 2 entries written: input/output error" {
			t.Errorf("%+v, %v, told %q", o.How(), o.Err(), tell.said)
		}
		m := b.Begin(message)
		if err := m.Do(fault.Rule{Verb: grammar.Fail, Err: errDisk, How: fault.FailMode{Crash: true}}); err == nil {
			t.Errorf("a crash at a message: %v", err)
		}
	})
}

// On a full disk, all writes fail until it is healed. Other nodes are not affected.
func TestBadDisk(t *testing.T) {
	play(t, func(b *fault.Board, start time.Time) {
		fate := func() fault.Outcome { return (<-carry(b.Begin(write), ms, nil, start)).fate }
		if b.SetSpace("n2", fault.NoWrites); !b.Full("n2") || b.Full("n1") {
			t.Error("full is not kept")
		}
		if f := fate(); f != fault.Failed {
			t.Errorf("a write to a full disk: %v", f)
		}
		if b.SetUnreadable("n2", []uint64{7, 5}); !b.IsUnreadable("n2", 5) || b.IsUnreadable("n1", 5) {
			t.Error("unreadable is not kept")
		}
		if got := b.Unreadable("n2"); len(got) != 2 || got[0] != 5 {
			t.Errorf("unreadable are %v", got)
		}
		b.SetSpace("n2", fault.Room)
		if b.SetUnreadable("n2", nil); b.IsUnreadable("n2", 5) {
			t.Error("it is not healed")
		}
		if f := fate(); f != fault.Arrived {
			t.Errorf("a write to a healed disk: %v", f)
		}
	})
}

// A rule can ask for more entries than the write has.
func TestWroteMoreThanThereIs(t *testing.T) {
	play(t, func(b *fault.Board, _ time.Time) {
		for entries, want := range map[int]string{1: "1 entry", 2: "2 entries", 9: "3 entries"} {
			what := write
			what.Entries = entries
			o := b.Begin(what)
			tell := &told{id: 1}
			o.SetMachine(tell, nil)
			if err := o.Do(fault.Rule{Verb: grammar.Fail, Err: errDisk, How: fault.FailMode{Wrote: 3}}); err != nil {
				t.Fatal(err)
			}
			if got := tell.said[0]; got != "fault=failed, with "+want+" written: input/output error" {
				t.Errorf("of %d entries: %q", entries, got)
			}
		}
	})
}

func TestOnlyGrowthFails(t *testing.T) {
	play(t, func(b *fault.Board, start time.Time) {
		b.SetSpace("n2", fault.NoGrowth)
		for kind, want := range map[string]fault.Outcome{
			"append": fault.Failed, "snapshot": fault.Failed,
			"meta": fault.Arrived, "truncate": fault.Arrived, "compact": fault.Arrived,
		} {
			op := b.Begin(fault.OpInfo{Class: fault.Disk, Kind: kind, Node: "n2"})
			if got := (<-carry(op, ms, nil, start)).fate; got != want {
				t.Errorf("%s: got %v, want %v", kind, got, want)
			}
		}
	})
}
