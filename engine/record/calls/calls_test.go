package calls_test

import (
	"reflect"
	"testing"
	"time"

	. "raftscope/engine/record/calls"
	"raftscope/recorder/wire"
)

// everything has each type of call, and no field that is zero in all of them.
func everything() *Batch {
	members := []Member{{"a", "10.0.0.1:1", 0}, {"b", "10.0.0.2:1", 1}}
	config := Configuration{7, members}
	entry := Entry{Position{3, 1 << 40}, ConfigurationEntry, 99, "set x", 5, members, 1<<32 - 1}
	b := &Batch{Until: time.Minute, Stop: StopClosed, Pauses: []Pause{{time.Second, 2 * time.Second}, {3 * time.Second, time.Minute}},
		Server: Server{"a", "10.0.0.1:1", "east", "v1.7.3", time.Second, time.Millisecond, true, true, true, true},
		Life:   1<<63 + 5, Number: 9, After: AfterSample, At: time.Second, Wall: time.Unix(1e9, 5).UTC(), Operations: 70, Dropped: 3,
		State: State{Leader, 3, "a", 4, entry, 1 << 40, Position{2, 6}, 8, 7, config, Configuration{1, members[:1]}}}
	for i, c := range []Call{
		Store{71, []Entry{entry, {Position: Position{3, 2}}}}, Delete{72, 3, 9, Conflict}, Set{73, "key", 4, "vote", 4, 60}, Vote{"there"},
		Apply{[]Entry{entry, {Position: Position{0, 6}}}}, Return{6, "42", 1 << 31}, Applied{},
		Snapshot{74, Position{2, 9}, config, Backup}, Restore{75, Position{2, 9}, config, 1 << 33},
		Propose{76, 12, "set y"}, Done{71, 1 << 33, "full"}, Send{77, "b", Request{InstallSnapshot, 3, Position{2, 9}, 4, 8, 1 << 33, true}, true},
		Receive{78, "c", Request{Term: 4}, true}, Take{78}, Answer{77, Response{4, true, 12, true}, "late"}, Commit{12}, Become{Shutdown},
		Follow{"c"}, Find{config}, Line{3, "added peer", []Arg{{"peer", "b", true}, {"term", "3", false}}}, Mark{"slow write"},
		Capture{79, Threshold}, Panic{"FSM.ApplyBatch", 11, 12, "no key"}, Reject{12, "no key"}, Refuse{"b", 3}, EndTest{},
		Fail{Unwinding, "TestA/b", "a_test.go:7", "got 2", 3, 4}, Clock{"7f", time.Hour},
	} {
		b.Records = append(b.Records, Record{time.Second + time.Duration(i*i), c})
	}
	return b
}

func encode(b *Batch) []byte {
	var e Encoder
	e.Begin(nil, &b.Head)
	for _, r := range b.Records {
		Add(&e, r.At, r.Call)
	}
	e.Stop(b.Stop)
	for _, p := range b.Pauses {
		e.Pause(p)
	}
	return e.Finish(b.Until)
}

func decode(frame []byte) (*Batch, error) {
	h, err := wire.ParseFrameHeader(frame)
	if err != nil {
		return nil, err
	}
	return Decode(h, frame[wire.FrameHeaderLen:], nil)
}

func TestRoundTrip(t *testing.T) {
	want := everything()
	got, err := decode(encode(want))
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v\nwant %+v", got, err, want)
	}
}

func TestEveryCutIsAnError(t *testing.T) {
	frame := encode(everything())
	for n := wire.FrameHeaderLen; n < len(frame); n++ {
		if _, err := decode(frame[:n]); err == nil {
			t.Errorf("%d of %d bytes: no error", n, len(frame))
		}
	}
}

func TestPauseAfterItsBatchIsAnError(t *testing.T) {
	b := everything()
	b.Until--
	if _, err := decode(encode(b)); err == nil {
		t.Error("no error")
	}
}

func TestAddAllocatesNothing(t *testing.T) {
	var e Encoder
	e.Begin(make([]byte, 1<<20), &everything().Head)
	entries := make([]Entry, 3)
	if n := testing.AllocsPerRun(100, func() {
		Add(&e, 0, Store{1, entries})
		Add(&e, 0, Send{Op: 2, To: "b"})
		Add(&e, 0, Answer{Op: 2})
	}); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func FuzzDecode(f *testing.F) {
	b := everything()
	f.Add(uint32(len(b.Records)), encode(b)[wire.FrameHeaderLen:])
	f.Fuzz(func(t *testing.T, count uint32, payload []byte) {
		b, err := Decode(wire.FrameHeader{Count: count, To: 1e12}, payload, nil)
		if err != nil {
			return
		}
		if again, err := decode(encode(b)); err != nil || len(again.Records) != len(b.Records) {
			t.Errorf("it does not decode again: %v", err)
		}
	})
}
