package copies_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/copies"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/sequence"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

// lackCase has what each view says once n3 has lacked the last write for some seconds.
type lackCase struct {
	commands string
	cause    facts.LackCause

	table, logs, sequence, stuck string // a part of each
	wait                         latency.Resource
	fault                        string // the start of a command that is to blame
}

const (
	lastWrite     = " ; write n1 set x 1 ; advance 3s"
	needsSnapshot = "crash n3 ; write n1 set a 1 x10 wait ; snapshot n1 wait ; "
)

var lackCases = []lackCase{
	{"crash n3" + lastWrite, facts.LackDown, "it was down", "n3 is down", "n3 is down", "", latency.OnDown, "crash n3"},
	{"cut n3" + lastWrite, facts.LackCut, "cut link", "n1 is cut off from n3", "n3 is not answering", "cut off from n1", latency.OnCut, "cut"},
	{"freeze n3" + lastWrite, facts.LackFrozen, "it was frozen", "n3 is frozen", "n3 is frozen", "it is frozen", latency.OnFreeze, "freeze"},
	{
		"stop n3 ; advance 100ms ; address n3 10.0.0.9 ; restart n3" + lastWrite, facts.LackAddress,
		"wrong address", "wrong address for n3", "", "old address", latency.OnAddress, "address",
	},
	{"disk n3 full" + lastWrite, facts.LackFailure, "disk full", "(disk full)", "", "no space left", latency.OnDisk, "disk n3 full"},
	{"fail append n3" + lastWrite, facts.LackFailure, "I/O error", "(I/O error)", "", "input/output error", latency.OnDisk, "fail append"},
	{
		"drop append-rpc n1>n3" + lastWrite, facts.LackLost,
		"dropped", "(dropped)", "n3 is not answering", "dropped by rule 1", latency.OnRPCTimeout, "drop",
	},
	{
		"hold append n3 ; write n1 set a 1 x70 wait" + lastWrite, facts.LackBusyDisk,
		"its disk is busy", "the write of entry 3 (held by rule 1)", "is held", "its disk has been busy", latency.OnDisk, "hold append",
	},
	{
		"crash n3 ; write n1 set a 1 x5 wait ; disk n1 unreadable 4 ; restart n3" + lastWrite, facts.LackUnreadableEntry,
		"unreadable entry", "cannot read entry 4", "", "cannot read entry 4", latency.OnDisk, "disk n1 unreadable",
	},
	{
		needsSnapshot + "hold restore n1 ; restart n3" + lastWrite, facts.LackSnapshotRead,
		"needs a snapshot", "still reading the snapshot", "", "still reading the snapshot", latency.OnDisk, "hold restore",
	},

	// The second fault takes over from the first. The table still says what became of the requests.
	{
		"disk n3 full" + lastWrite + " ; disk n3 heal ; cut n3 ; advance 2s", facts.LackCut,
		"cut link", "n1 is cut off from n3", "n3 is not answering", "cut off from n1", latency.OnCut, "cut",
	},
	{
		"drop append-rpc n1>n3" + lastWrite + " ; crash n3 ; advance 10ms", facts.LackDown,
		"dropped", "n3 is down", "n3 is down", "", latency.OnDown, "crash n3",
	},
}

func TestViewsAgreeOnALack(t *testing.T) {
	for i, c := range lackCases {
		t.Run(c.commands, func(t *testing.T) {
			tier.SlowIf(t, !tier.Has(i))
			tier.SlowAfterFirst(t)
			c.check(t, scenariotest.Lines(t, "cluster leader=n1 TrailingLogs=2\nrun until leader ; advance 200ms\n"+c.commands).View())
		})
	}
}

func TestViewsAgreeOnADeadlock(t *testing.T) {
	tier.Slow(t)
	isDeadlocked := func(run *replay.Timeline) bool {
		wait, _ := run.View().Paused("n3")
		return wait.Stuck
	}
	v := scenariotest.Search(t, `cluster leader=n1 seed=107
run until leader ; run until logs equal and idle
client rate=20 set=1 ; advance 1s
disk n3 full only=growth ; advance 6s ; disk n3 heal ; client stop ; advance 1s`, isDeadlocked).View()

	lackCase{
		cause: facts.LackDeadlock, table: "leader is stuck", logs: "deadlocked", sequence: "deadlocked", stuck: "deadlocked",
		wait: latency.OnDeadlock,
	}.check(t, v)
}

func (c lackCase) check(t *testing.T, v replay.View) {
	if got := facts.LackOf(v, "n1", "n3").Cause; got != c.cause {
		t.Fatalf("the cause is %d, want %d", got, c.cause)
	}

	var logs logdiff.Logs
	logs.Read(v, func(node string) string { return node })
	item, _ := stuck.On(v, "n3")
	for _, view := range []struct{ name, got, want string }{
		{"the table", storedWords(v, "n3"), c.table},
		{"the logs", logs.Headline().More, c.logs},
		{"the sequence", sequence.Headline(v).More, c.sequence},
		{"stuck", item.Line, c.stuck},
	} {
		if !strings.Contains(view.got, view.want) {
			t.Errorf("%s: got %q, want %q", view.name, view.got, view.want)
		}
	}

	if got := latency.PendingPeer(v, "n1", "n3").Cause; got.Resource != c.wait {
		t.Errorf("the replication waits for %s, want %s", got.Awaited(), c.wait)
	}

	isFault := func(position int) bool { return strings.Contains(v.Timeline().Event(position).Text, c.fault) }
	if faults := blame.Follower(v, "n3"); c.fault != "" && c.cause != facts.LackDown && !slices.ContainsFunc(faults, isFault) {
		t.Errorf("the events %v are to blame, want %q", faults, c.fault)
	}
}

// storedWords returns what the table of the last write says about a node's copy.
func storedWords(v replay.View, node string) string {
	write := v.LastExec()
	table := copies.Of(v, facts.CallOf(v, write.Machine), write, facts.AccountOf(v, v.Outcome(write.Machine).Entry))
	row := table.On(node)
	return strings.Join(table.Words(row.Cells[row.Furthest()]), " | ")
}

func TestSetbackEndsWithItsTerm(t *testing.T) {
	tier.Slow(t)
	const write = " ; write n1 set x 1 wait ; advance 200ms ; "
	const toN2 = " ; transfer n2 wait ; run until leader n2 ; advance 20ms"
	const toN1 = " ; transfer n1 wait ; run until leader n1 ; advance 20ms"
	for _, c := range []struct{ setback, laterTerm, words string }{
		{"drop append-rpc n1>n3" + write + "hold append-rpc n2>n3", toN2, "dropped"},
		{"drop append-rpc n1>n3 answers ; write n1 set x 1 ; run until last n3 >= 3 ; hold append-rpc all>n3 ; advance 200ms", toN2 + toN1, "response lost"},
	} {
		script := "cluster leader=n1\nrun until leader ; advance 200ms\n" + c.setback
		if got := storedWords(scenariotest.Lines(t, script).View(), "n3"); !strings.Contains(got, c.words) {
			t.Errorf("%s: got %q, want %q", c.setback, got, c.words)
		}
		if got := storedWords(scenariotest.Lines(t, script+c.laterTerm).View(), "n3"); strings.Contains(got, c.words) {
			t.Errorf("%s, in a later term: got %q", c.setback, got)
		}
	}
}
