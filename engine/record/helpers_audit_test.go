package record_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"raftscope/engine/record/calls"
	"raftscope/internal/sidejobs/join"
	"raftscope/recorder/wire"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// recording is the batches of a file.
type recording []*calls.Batch

// readRecording reads a file, and audits it.
func readRecording(t *testing.T, path string) recording {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return parseRecording(t, data)
}

// parseRecording decodes and audits the contents of a file.
func parseRecording(t *testing.T, data []byte) recording {
	t.Helper()
	r, audits := decodeRecording(t, data), map[calls.Life]*audit{}
	for _, b := range r {
		if audits[b.Life] == nil {
			audits[b.Life] = &audit{}
		}
		if err := audits[b.Life].batch(b); err != nil {
			t.Fatalf("%s, batch %d: %v\n%s", b.Server.ID, b.Number, err, recording{b})
		}
	}
	return r
}

func decodeRecording(t *testing.T, data []byte) (r recording) {
	t.Helper()
	var unpacker wire.Unpacker
	for data = bytes.TrimPrefix(data, []byte(calls.Magic)); len(data) > 0; {
		h, err := wire.ParseFrameHeader(data[:wire.FrameHeaderLen])
		must(t, err)
		payload, err := unpacker.Unpack(h, data[wire.FrameHeaderLen:][:h.Length])
		must(t, err)
		b, err := calls.Decode(h, payload, nil)
		must(t, err)
		r, data = append(r, b), data[wire.FrameHeaderLen+h.Length:]
	}
	return r
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// callsOf returns all calls of one type.
func callsOf[C calls.Call](r recording) (all []C) {
	for _, b := range r {
		for _, record := range b.Records {
			if c, ok := record.Call.(C); ok {
				all = append(all, c)
			}
		}
	}
	return all
}

func (r recording) lastState() calls.State { return r[len(r)-1].State }

// String has a line for each call, and for the state at the beginning of each stretch.
func (r recording) String() string {
	var s strings.Builder
	for _, b := range r {
		if b.After != calls.AfterBatch {
			fmt.Fprintf(&s, "-- after %s: %s\n", [...]string{"", "the start", "off", "sampling"}[b.After], brief(reflect.ValueOf(b.State)))
		}
		for _, record := range b.Records {
			v := reflect.ValueOf(record.Call)
			fmt.Fprintln(&s, v.Type().Name()+brief(v))
		}
	}
	return s.String()
}

// brief prints a value without its zero fields.
func brief(v reflect.Value) string {
	var parts []string
	switch x := v.Interface().(type) {
	case calls.Position:
		return fmt.Sprintf("%d/%d", x.Term, x.Index)
	case calls.Member:
		return string(x.ID)
	case calls.Arg:
		return x.Key + map[bool]string{false: "=", true: "=@"}[x.Server] + x.Value
	}
	switch v.Kind() {
	case reflect.Struct:
		for field, value := range v.Fields() {
			if !value.IsZero() && (value.Kind() != reflect.Slice || value.Len() > 0) {
				parts = append(parts, field.Name+":"+brief(value))
			}
		}
		return "{" + strings.Join(parts, " ") + "}"
	case reflect.Slice:
		for _, value := range v.Seq2() {
			parts = append(parts, brief(value))
		}
		return "[" + strings.Join(parts, " ") + "]"
	}
	return fmt.Sprint(v.Interface())
}

// audit checks what package calls promises about the batches of one life.
type audit struct {
	last       *calls.Batch
	operations uint64
	op         calls.Op
	state      calls.State // only role, term, leader and commit index
	open       map[calls.Op]calls.Call
	taken      calls.Op
	unseen     bool // main may handle a request from before the stretch, or not know yet that a heartbeat has ended its leadership
	applying   bool
}

func (a *audit) batch(b *calls.Batch) error {
	state := calls.State{Role: b.State.Role, Term: b.State.Term, Leader: b.State.Leader, Commit: b.State.Commit}
	switch {
	case a.last == nil && (b.Number != 1 || b.After == calls.AfterBatch), a.last != nil && (b.Number != a.last.Number+1 || b.At < a.last.Until):
		return fmt.Errorf("it does not follow %+v", a.last)
	case b.Operations != a.operations:
		return fmt.Errorf("it counts %d earlier operations, want %d", b.Operations, a.operations)
	case b.After != calls.AfterBatch:
		a.state, a.open, a.taken, a.unseen, a.applying = state, map[calls.Op]calls.Call{}, 0, b.After != calls.AfterStart, false
	case b.At != a.last.Until || !reflect.DeepEqual(state, a.state):
		return fmt.Errorf("it restates %+v at %v, want %+v at %v", state, b.At, a.state, a.last.Until)
	}
	a.last = b
	for i, r := range b.Records {
		if problem := a.call(r.Call); problem != "" {
			return fmt.Errorf("record %d, %T%+v, %s", i, r.Call, r.Call, problem)
		}
	}
	return nil
}

func (a *audit) call(call calls.Call) (problem string) {
	_, ofClient := call.(calls.Propose)
	if done, ok := call.(calls.Done); ok {
		_, ofClient = a.open[done.Op].(calls.Propose)
	}
	if a.state.Role == calls.Shutdown && !ofClient {
		return "comes after the shutdown"
	}
	handled, _ := a.open[a.taken].(calls.Receive)
	follows := a.state.Role != calls.Leader && !a.unseen
	switch c := call.(type) {
	case calls.Store:
		last := c.Entries[len(c.Entries)-1].Index
		if follows && last > 1 && last != handled.Request.Position.Index+uint64(handled.Request.Entries) {
			return "is not for the request that raft has taken"
		}
		if a.state.Role == calls.Leader && a.taken != 0 {
			return "is a leader's, but comes before an Answer"
		}
		return a.begin(c.Op, c)
	case calls.Commit:
		if c.Index <= a.state.Commit || follows && c.Index > handled.Request.Commit {
			return "is not for the request that raft has taken"
		}
		a.state.Commit = c.Index
	case calls.Vote:
		if handled.Request.RPC != calls.RequestVote && !a.unseen {
			return "is not for a request for a vote"
		}
	case calls.Set:
		if c.Key == "CurrentTerm" {
			a.state.Term = c.Number
		}
		return a.begin(c.Op, c)
	case calls.Delete, calls.Capture, calls.Snapshot, calls.Restore, calls.Propose, calls.Send, calls.Receive:
		return a.begin(reflect.ValueOf(c).FieldByName("Op").Interface().(calls.Op), c)
	case calls.Take:
		if r, ok := a.open[c.Op].(calls.Receive); !ok || r.Fast || a.taken != 0 {
			return "takes no request, or a second one"
		}
		a.taken, a.unseen = c.Op, false
	case calls.Answer:
		if r, ok := a.open[c.Op].(calls.Receive); ok && !r.Fast && c.Err == "" && a.taken != c.Op {
			return "comes before its Take"
		}
		return a.end(c.Op)
	case calls.Done:
		return a.end(c.Op)
	case calls.Apply:
		if a.applying || c.Entries[len(c.Entries)-1].Index > a.state.Commit {
			return "comes before an Applied or a Commit"
		}
		a.applying = true
		a.operations++
	case calls.Applied:
		if !a.applying {
			return "has no Apply"
		}
		a.applying = false
	case calls.Become:
		a.unseen = a.unseen || a.state.Role == calls.Leader
		a.state.Role = c.Role
	case calls.Follow:
		a.state.Leader = c.Leader
	}
	return ""
}

func (a *audit) begin(op calls.Op, c calls.Call) (problem string) {
	if a.op++; op != a.op {
		return fmt.Sprint("should have the number ", a.op)
	}
	a.operations++
	a.open[op] = c
	return ""
}

func (a *audit) end(op calls.Op) (problem string) {
	if a.open[op] == nil {
		return "ends nothing"
	}
	delete(a.open, op)
	if a.taken == op {
		a.taken = 0
	}
	return ""
}

// judge gives events to raft's rules.
type judge struct{ *rules.Watcher }

func (j judge) Take(events []sm.Event) error {
	for i := range events {
		j.Watcher.Take(&events[i])
	}
	return nil
}

// wantNoViolation audits and joins recordings, and checks raft's rules.
func wantNoViolation(t *testing.T, paths ...string) (all []recording) {
	t.Helper()
	for _, path := range paths {
		all = append(all, readRecording(t, path))
	}
	run, err := join.Open(context.Background(), paths, join.Options{})
	must(t, err)
	defer run.Close()
	j := judge{rules.NewWatcher()}
	j.AddKinds(catalog.JoinedSpecs())
	must(t, join.Retrace(context.Background(), run, j))
	j.EndInstant()
	if all := j.Violations(); len(all) > 0 {
		t.Errorf("%d violations, the first is %v", len(all), all[0])
	}
	return all
}
