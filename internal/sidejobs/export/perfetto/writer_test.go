package perfetto

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"

	"raftscope/internal/sidejobs/export"
	"raftscope/internal/testing/exporttest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The tests in internal/testing/readback check whole runs, and Perfetto's rules.

// fields has the fields of a message. A value is a uint64 or a []byte.
type fields map[protowire.Number][]any

func parse(t *testing.T, data any) fields {
	t.Helper()
	all := fields{}
	for b, _ := data.([]byte); len(b) > 0; {
		field, typ, n := protowire.ConsumeField(b)
		if n < 0 {
			t.Fatal(protowire.ParseError(n))
		}
		var value any
		switch rest := b[protowire.SizeTag(field):]; typ {
		case protowire.VarintType:
			value, _ = protowire.ConsumeVarint(rest)
		case protowire.Fixed64Type:
			value, _ = protowire.ConsumeFixed64(rest)
		default:
			value, _ = protowire.ConsumeBytes(rest)
		}
		all[field], b = append(all[field], value), b[n:]
	}
	return all
}

func (f fields) one(field protowire.Number) any {
	if len(f[field]) == 0 {
		return nil
	}
	return f[field][0]
}

// transcript exports events, and returns a line for each track event: time, track, [begin, ] or ^instant, flow> and >end of a flow.
// It fails if begins and ends do not match.
func transcript(t *testing.T, events []sm.Event) string {
	t.Helper()
	var trace bytes.Buffer
	exporttest.Export(t, events, New(&trace))
	var lines strings.Builder
	tracks, names, depths := map[any]any{}, map[any]any{}, map[any]int{}
	for _, data := range parse(t, trace.Bytes())[tracePacket] {
		p := parse(t, data)
		track, e := parse(t, p.one(packetTrack)), parse(t, p.one(packetEvent))
		tracks[track.one(trackID)] = track.one(trackName)
		for _, data := range parse(t, p.one(packetInterned))[internedNames] {
			names[parse(t, data).one(internID)] = parse(t, data).one(internText)
		}
		if len(e) == 0 {
			continue
		}
		lane := e.one(eventTrack)
		names[nil] = e.one(eventName)
		fmt.Fprintf(&lines, "%d %s/%d ", p.one(packetTime), tracks[lane].([]byte)[len(stepNode):], lane)
		switch e.one(eventType).(uint64) {
		case typeBegin:
			depths[lane]++
			fmt.Fprintf(&lines, "[%s", names[e.one(eventNameID)])
		case typeEnd:
			if depths[lane]--; depths[lane] < 0 {
				t.Fatalf("an end without a begin:\n%s", &lines)
			}
			lines.WriteString("]")
		case typeInstant:
			fmt.Fprintf(&lines, "^%s", names[e.one(eventNameID)])
		case typeCounter:
			fmt.Fprintf(&lines, "=%d", e.one(eventCount))
		}
		for _, f := range e[eventFlows] {
			fmt.Fprintf(&lines, " %d>", f)
		}
		for _, f := range e[eventFlowEnds] {
			fmt.Fprintf(&lines, " >%d", f)
		}
		lines.WriteString("\n")
	}
	for lane, depth := range depths {
		if depth != 0 {
			t.Fatalf("track %d has a begin without an end:\n%s", lane, &lines)
		}
	}
	return lines.String()
}

func born(at sm.Time, id sm.ID, kind *sm.Kind, subject string) sm.Event {
	return sm.Event{At: at, Type: sm.Born, Machine: id, Node: "n1", Life: 1, Kind: kind.Name(), Key: subject}
}

func moved(at sm.Time, id sm.ID, to sm.State) sm.Event {
	return sm.Event{At: at, Type: sm.Moved, Machine: id, State: to}
}

func linked(at sm.Time, cause sm.ID, role string, effect sm.ID) sm.Event {
	return sm.Event{At: at, Type: sm.Linked, Machine: effect, Other: cause, Key: role}
}

func TestTranscripts(t *testing.T) {
	for _, c := range []struct {
		name   string
		events []sm.Event
		want   string
	}{
		{"a lane is free in the instant in which its machine finishes", []sm.Event{
			born(0, 1, catalog.Append, ""), moved(0, 1, catalog.AppendWriting), born(1, 2, catalog.Append, ""),
			moved(2, 1, catalog.AppendDone), born(2, 3, catalog.Append, ""),
		}, `
0 append/3 [append 2>
0 append/3 [writing
1 append/4 [append 4>
1 append/4 [start
2 append/3 ]
2 append/3 ]
2 append/3 [append 6>
2 append/3 [start
2 append/4 ]
2 append/4 ]
2 append/3 ]
2 append/3 ]
`},
		{"an answer goes back to the caller", []sm.Event{
			born(0, 1, catalog.AppendRPC, "n1>n2"), born(1, 2, catalog.AppendFollower, ""), linked(1, 1, catalog.ArrivesAs, 2),
			moved(1, 2, catalog.AppendFollowerDone), moved(2, 1, catalog.AppendRPCDone),
		}, `
0 append-rpc/3 [append-rpc n1>n2 2>
0 append-rpc/3 [sent
1 append-follower/4 [append-follower 4>
1 append-rpc/3 ^arrives as 2> 3>
1 append-follower/4 ] 5> >3
2 append-rpc/3 ]
2 append-rpc/3 ^answer >5
2 append-rpc/3 ]
`},
		{"a lost answer has no arrow", []sm.Event{
			born(0, 1, catalog.AppendRPC, "n1>n2"), born(1, 2, catalog.AppendFollower, ""), linked(1, 1, catalog.ArrivesAs, 2),
			moved(1, 2, catalog.AppendFollowerDone), moved(2, 1, catalog.AppendRPCFailed),
		}, `
0 append-rpc/3 [append-rpc n1>n2 2>
0 append-rpc/3 [sent
1 append-follower/4 [append-follower 4>
1 append-rpc/3 ^arrives as 2> 3>
1 append-follower/4 ] 5> >3
2 append-rpc/3 ]
2 append-rpc/3 ^FAILED 2>
2 failures/5 ^append-rpc FAILED 2>
2 append-rpc/3 ]
`},
		{"a cause that has finished, and an effect that is older", []sm.Event{
			born(0, 1, catalog.Entry, "2/7"), moved(0, 1, catalog.EntryApplied), born(1, 2, catalog.AppendRPC, ""),
			linked(2, 1, catalog.SentBy, 2),
		}, `
0 entry/3 [entry 2/7 2>
0 commit index/4 =7
0 entry/3 ]
1 append-rpc/5 [append-rpc 4>
1 append-rpc/5 [sent
2 entry/6 ^sent by 2> 3>
2 append-rpc/5 ^sent by 4> >3
2 append-rpc/5 ]
2 append-rpc/5 ]
`},
		{"a snapshot is committed, also without a restore", []sm.Event{
			born(0, 1, catalog.Node, ""), {Type: sm.Attributed, Machine: 1, Key: catalog.AttrSnapshot, Text: "2/7", IsText: true},
		}, `
0 node/3 [node 2>
0 role/4 [follower
0 role of n1/5 [follower
0 node/3 ^snapshot
0 commit index/6 =7
0 node/3 [follower
0 node/3 ]
0 node/3 ]
0 role/4 ]
0 role of n1/5 ]
`},
		{"a node is down between its lives, and time never goes back", []sm.Event{
			born(-5, 1, catalog.Node, ""), moved(2, 1, catalog.NodeStopped), born(1, 2, catalog.Node, ""),
		}, `
0 node/3 [node 2>
0 role/4 [follower
0 role of n1/5 [follower
0 node/3 [follower
2 node/3 ]
2 role/4 ]
2 role/4 [down (stopped)
2 role of n1/5 ]
2 role of n1/5 [down (stopped)
2 node/3 ]
2 node/3 [node 4>
2 role/4 ]
2 role/4 [follower
2 role of n1/5 ]
2 role of n1/5 [follower
2 node/3 [follower
2 node/3 ]
2 node/3 ]
2 role/4 ]
2 role of n1/5 ]
`},
	} {
		if got := "\n" + transcript(t, c.events); got != c.want {
			t.Errorf("%s: got%s\nwant%s", c.name, got, c.want)
		}
	}
}

func TestMemoryIsBounded(t *testing.T) {
	tier.FullOnly(t)
	var events []sm.Event
	long := strings.Repeat("x", heldBytesMax/50)
	for id := range sm.ID(lanesMax + 10) {
		events = append(events, born(0, id+1, catalog.Exec, ""), sm.Event{Type: sm.Log, Node: fmt.Sprint(id), Text: fmt.Sprint(id)})
		if id < 55 {
			events = append(events, sm.Event{Type: sm.Attributed, Machine: id + 1, Key: "a", Text: long, IsText: true})
		}
	}
	w := New(io.Discard)
	x := export.New(export.Run{}, w)
	if err := errors.Join(x.AddKinds(catalog.Specs()), x.Take(events)); err != nil {
		t.Fatal(err)
	}
	if len(w.open) != lanesMax || len(w.groups) > groupsMax+1 || len(w.out.names.ids) > internedMax || len(w.open[55].args) > 0 {
		t.Errorf("it holds %d machines, %d groups, %d names and %d bytes", len(w.open), len(w.groups), len(w.out.names.ids), w.heldBytes)
	}
	if err := w.End(export.Ending{}); err != nil || w.heldBytes != 0 {
		t.Errorf("at the end, it holds %d bytes and returns %v", w.heldBytes, err)
	}
}

// After an event with a wrong time, the rest of a run can be one instant.
func TestMemoryIsBoundedWithinAnInstant(t *testing.T) {
	tier.FullOnly(t)
	w := New(io.Discard)
	x := export.New(export.Run{}, w)
	err := x.AddKinds(catalog.Specs())
	for id := sm.ID(1); err == nil && id < 2*lanesMax; id++ {
		err = x.Take([]sm.Event{born(0, id, catalog.Append, ""), {Type: sm.Attributed, Machine: id, Key: "a"}, moved(0, id, catalog.AppendDone)})
	}
	if err != nil || len(w.moved) > lanesMax+1 || len(w.moved[0].args) > 0 {
		t.Errorf("it holds %d machines, and returns %v", len(w.moved), err)
	}
}

func TestErrorOfTheOutput(t *testing.T) {
	r, closed := io.Pipe()
	r.Close()
	w := New(closed)
	for _, err := range []error{w.Begin(export.Run{}), w.Event(export.Event{Event: &sm.Event{Type: sm.Note}}), w.End(export.Ending{})} {
		if !errors.Is(err, io.ErrClosedPipe) {
			t.Errorf("got %v", err)
		}
	}
}

func FuzzWriter(f *testing.F) {
	exporttest.Seed(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		events := exporttest.Events(data)
		if first := transcript(t, events); transcript(t, events) != first {
			t.Error("the same events give two traces")
		}
	})
}
