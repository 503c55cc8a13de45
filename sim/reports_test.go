package sim

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/planted/service"
	"raftscope/internal/testing/tier"
)

// table is a state machine whose commands are keys. Each gets a lease of a minute.
type table struct {
	Ends  map[string]*expiry
	node  string
	calls int // no snapshot has it
}

type expiry struct {
	At    time.Time
	local time.Time // by the node's clock
}

func (l *table) Apply(log *raft.Log) any {
	l.Ends[string(log.Data)] = &expiry{At: log.AppendedAt.Add(time.Minute), local: time.Now()}
	l.calls++
	return nil
}

func (l *table) Snapshot() (raft.FSMSnapshot, error) {
	data, err := json.Marshal(l.Ends)
	return bytesSnapshot(data), err
}

func (l *table) Restore(r io.ReadCloser) error {
	clear(l.Ends)
	return json.NewDecoder(r).Decode(&l.Ends)
}

type bytesSnapshot []byte

func (bytesSnapshot) Release() {}

func (s bytesSnapshot) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(s)
	return err
}

func newTable(node string) *table { return &table{Ends: map[string]*expiry{}, node: node} }

// leasing returns a correct app.
func leasing() App {
	return App{
		Name:    "leases",
		New:     func(node, _ string) (raft.FSM, error) { return newTable(node), nil },
		Command: func(r *rand.Rand) []byte { return fmt.Append(nil, "k", r.IntN(3)) },
		Ignore:  []string{"calls", "Ends[*].local"},
	}
}

const (
	twoLeases = `write n1 apply "a" wait; write n1 apply "b" wait; advance 200ms` + "\n"
	anyFault  = "violat|App\\.|your"
)

func TestIgnore(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		ignore      []string
		want, never string
	}{
		"enough":  {leasing().Ignore, "digest", anyFault},
		"too few": {[]string{"calls"}, `Ends\["a"\].local is .* App.Ignore`, "no state had"},
		"one key": {[]string{"calls", `Ends["a"].local`}, `Ends\["b"\].local is `, `Ends\["a"\]`},
		"typo":    {[]string{"call", "Ends[*].local"}, "calls is 1 .*App.Ignore has `call`, but no state had such a field", "local"},
	} {
		t.Run(name, func(t *testing.T) {
			a := leasing()
			a.Ignore = c.ignore
			wantTranscript(t, a, "", twoLeases, c.want, c.never)
		})
	}
}

func TestBadIgnoreFailsTheTest(t *testing.T) {
	a := leasing()
	a.Ignore = append(a.Ignore, "Ends[*].gone")
	wantError(t, test(t, a, time.Second), "^App.Ignore has `Ends\\[\\*\\].gone`, but no state had such a field")

	a.Ignore = []string{"Ends[*"}
	wantError(t, test(t, a, time.Second), "expected a path as reports print it")
}

func TestStateKeepsTheRuleForFieldsOfANode(t *testing.T) {
	a := leasing()
	a.State = func(fsm raft.FSM) any { return fsm }
	wantTranscript(t, a, "", twoLeases, "digest", anyFault)
}

func TestStateThatReadsTheClock(t *testing.T) {
	tier.Slow(t)
	const outage = "crash n3; advance 2m; restart n3; advance 15s"
	a := leasing()
	a.Ignore = []string{"[*].local"}
	a.State = func(fsm raft.FSM) any {
		live := maps.Clone(fsm.(*table).Ends)
		maps.DeleteFunc(live, func(_ string, l *expiry) bool { return time.Now().After(l.At) })
		return live
	}
	const many = `write n1 apply "a" x100 wait` + "\n"                      // after these, nodes no longer check their own states between entries
	const restored = "snapshot n1 wait; restore from=n1 wait; advance 1s\n" // no entry leads to that state
	for name, script := range map[string]string{"early": twoLeases + outage, "late": many + outage, "restored": many + restored + outage} {
		t.Run(name, func(t *testing.T) {
			wantTranscript(t, a, "", script, "state-visible.* App.State must not read the clock", "state-machine-safety")
		})
	}
}

// stamping takes time for a snapshot, so a restored copy applies an entry later than the original.
type stamping struct {
	*table
	stamp func(*expiry) (answer any)
}

func (s stamping) Apply(log *raft.Log) any {
	s.table.Apply(log)
	return s.stamp(s.Ends[string(log.Data)])
}

func (s stamping) Snapshot() (raft.FSMSnapshot, error) {
	time.Sleep(time.Millisecond)
	return s.table.Snapshot()
}

func TestDifferenceAfterARestoreNamesTheClock(t *testing.T) {
	for name, stamp := range map[string]func(*expiry) any{
		"in the state":  func(e *expiry) any { e.At = time.Now().UTC(); return nil },
		"in the answer": func(*expiry) any { return time.Now().UnixNano() },
	} {
		t.Run(name, func(t *testing.T) {
			a := leasing()
			a.New = func(node, _ string) (raft.FSM, error) { return stamping{newTable(node), stamp}, nil }
			a.State = func(fsm raft.FSM) any { return fsm.(stamping).table }
			wantTranscript(t, a, "nodes=1", twoLeases, "snapshot-restores.* If Apply reads the clock.* Persist must", "state-visible")
		})
	}

	t.Run("unless it shows at once", func(t *testing.T) {
		forgetful := leasing()
		forgetful.Ignore = []string{"Ends[*].local"}
		wantTranscript(t, forgetful, "nodes=1", twoLeases, "snapshot-restores.* Persist must", "clock")
	})
}

// hasty only applies the last command of a batch.
type hasty struct{ *table }

func (h hasty) ApplyBatch(logs []*raft.Log) []any {
	if last := logs[len(logs)-1]; last.Type == raft.LogCommand {
		h.Apply(last)
	}
	return make([]any, len(logs))
}

func TestReportNamesBatches(t *testing.T) {
	const script = "crash n3\n" + twoLeases + "restart n3; advance 3s"
	t.Run("batches", func(t *testing.T) {
		a := leasing()
		a.New = func(node, _ string) (raft.FSM, error) { return hasty{newTable(node)}, nil }
		a.Ignore = []string{"table.calls", "table.Ends[*].local"}
		wantTranscript(t, a, "", script, "n3 applied it in a batch of 2 commands and 1 configuration, and n1 alone", "clock|App\\.")
	})
	t.Run("none", func(t *testing.T) {
		wantTranscript(t, public(planted.Named("clock")), "", `write n1 apply "lease k0" wait; advance 1s`, "the clock", "batch")
	})
}

// unflushed writes nothing into its snapshots.
type unflushed struct{ *table }

func (unflushed) Snapshot() (raft.FSMSnapshot, error) { return bytesSnapshot(nil), nil }
func (unflushed) Restore(io.ReadCloser) error         { return nil }

func TestReportNamesAnEmptySnapshot(t *testing.T) {
	a := leasing()
	a.New = func(node, _ string) (raft.FSM, error) { return unflushed{newTable(node)}, nil }
	a.Ignore = nil
	wantTranscript(t, a, "", twoLeases, "after Restore into a new state machine.* a snapshot of 0 bytes", "no state had")
}

func TestBinaryCommandsAreEscaped(t *testing.T) {
	const script = `write n1 apply "\b\x80" wait; write n1 apply "\b\x81" wait; write n1 apply "text\n" wait`
	a := served("barrier")
	a.Serve = func(_ context.Context, n Node) Handler {
		return func([]byte) (any, error) { return n.Name == "n1", nil }
	}
	wantTranscript(t, a, "", script, `on n1: "\\b\\x80".* "\\b\\x80" on n1 answers.* on n1: "\\b\\x81".* on n1: text `, "\uFFFD")
}

func TestReportHasTheLabelsOfCommands(t *testing.T) {
	a := leasing()
	a.Describe = func(command []byte) string { return "lease\x1b of " + string(command) }
	f := &failedRun{app: register(t, a), scenario: "cluster\n" + `write n1 apply "a" wait` + "\n"}
	const want = `write n1 apply "a" wait  # lease of a` + "\n"
	if got := f.described(); !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLeakIsNotShrunk(t *testing.T) {
	tier.Slow(t)
	saveInto(t)
	for _, bug := range service.Stuck() {
		if bug.App.Name == "loop-without-ctx" {
			wantError(t, test(t, public(bug.App), time.Minute), "still runs", "not shrunk, because a leak")
			return
		}
	}
	t.Error("no app leaks")
}

func TestFailureSurvivesTheDeadline(t *testing.T) {
	saveInto(t)
	f := find(t, public(planted.Named("alias")))
	ctx, cancel := context.WithDeadline(t.Context(), time.Now())
	defer cancel()
	f.shrink(ctx)
	wantError(t, errors.New(f.report(t)), "^snapshot-frozen", "the test is about to time out", `write n\d apply ".*  # `, "raftscope open")
}
