package record_test

import (
	"bytes"
	"errors"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/engine/record/payload"
)

// scripted is a state machine whose responses come from a function.
type scripted struct {
	raft.FSM
	respond func() []any
}

func (s scripted) ApplyBatch([]*raft.Log) []any { return s.respond() }

// recordBatch passes n entries from index 7 on to a state machine, on its own goroutine. It returns what is recorded of the
// failures, and the panic with its stack.
func recordBatch(t *testing.T, inTest bool, n int, respond func() []any) (failures []calls.Call, value any, stack string) {
	rec, err := record.Open("", record.Options{KeepTexts: true})
	must(t, err)
	defer rec.Close()
	if inTest {
		rec.BeginTest(t.Name(), payload.On)
	}
	conf, store, snapshots, transport := singleServer()
	fsm := rec.Wrap(conf, scripted{respond: respond}, store, store, snapshots, transport).FSM.(raft.BatchingFSM)

	var logs []*raft.Log
	for i := range n {
		logs = append(logs, &raft.Log{Index: uint64(7 + i)})
	}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer func() {
			value = recover()
			stack = string(debug.Stack())
		}()
		fsm.ApplyBatch(logs)
	}()
	<-ended

	var file bytes.Buffer
	rec.WriteTo(&file)
	for _, b := range (&solo{t: t}).batches(file.Bytes()) {
		for _, r := range b.Records {
			switch r.Call.(type) {
			case calls.Panic, calls.Reject:
				failures = append(failures, r.Call)
			}
		}
	}
	return failures, value, stack
}

var errQuoting = errors.New("top secret")

func raisePanic() []any { panic(errQuoting) }

func TestPanicContinues(t *testing.T) {
	for inTest, text := range map[bool]string{true: "top secret", false: ""} {
		got, value, stack := recordBatch(t, inTest, 2, raisePanic)
		want := []calls.Call{calls.Panic{Method: "FSM.ApplyBatch", First: 7, Last: 8, Text: text}}
		if !slices.Equal(got, want) || value != errQuoting || !strings.Contains(stack, "raisePanic") {
			t.Errorf("got %+v, want %+v. The panic is %v at\n%s", got, want, value, stack)
		}
	}
}

func TestGoexitIsNoPanic(t *testing.T) {
	got, value, _ := recordBatch(t, true, 1, func() []any {
		runtime.Goexit()
		return nil
	})
	if len(got) > 0 || value != nil {
		t.Errorf("got %+v, and the panic %v", got, value)
	}
}

func TestOnlyTestsRecordErrorsOfTheFSM(t *testing.T) {
	type response struct{ Err error }
	responses := []any{errQuoting, response{errQuoting}, nil, "text", response{}, (*runtime.PanicNilError)(nil), struct{ error }{}}
	both := []calls.Call{calls.Reject{Index: 7, Err: "top secret"}, calls.Reject{Index: 8, Err: "top secret"}}
	for inTest, want := range map[bool][]calls.Call{true: both, false: nil} {
		if got, _, _ := recordBatch(t, inTest, len(responses), func() []any { return responses }); !slices.Equal(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

// failsOnce is stores with a method that fails on its first call.
type failsOnce struct {
	raft.LogStore
	raft.StableStore
	raft.SnapshotStore
	method string
}

func (f *failsOnce) fault(method string) error {
	if f.method != method {
		return nil
	}
	f.method = ""
	return errors.New("planted")
}

func (f *failsOnce) GetUint64([]byte) (uint64, error)    { return 1, f.fault("GetUint64") }
func (f *failsOnce) LastIndex() (uint64, error)          { return 1, f.fault("LastIndex") }
func (f *failsOnce) GetLog(uint64, *raft.Log) error      { return f.fault("GetLog") }
func (f *failsOnce) List() ([]*raft.SnapshotMeta, error) { return nil, f.fault("List") }

func TestOwnReadsUseUpNoFault(t *testing.T) {
	rec, err := record.Open("", record.Options{})
	must(t, err)
	defer rec.Close()

	for _, method := range []string{"GetUint64", "LastIndex", "GetLog", "List"} {
		conf, store, snapshots, transport := singleServer()
		stores := &failsOnce{store, store, snapshots, method}
		if _, err := rec.NewRaft(conf, &register{}, stores, stores, stores, transport); err == nil || !strings.Contains(err.Error(), "planted") {
			t.Errorf("%s: NewRaft returned %v", method, err)
		}
	}
}
