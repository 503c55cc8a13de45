package copies

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

func tableOf(v replay.View, write *replay.Machine) Table {
	return Of(v, facts.CallOf(v, write), v.Of(write), facts.AccountOf(v, v.Outcome(write).Entry))
}

// text returns the usual cells of a node, with the longest words.
func (t *Table) text(node string) string {
	var cells []string
	for _, stage := range t.Stages(false) {
		c := t.On(node).Cells[stage]
		words := append(t.Words(c), "")
		cells = append(cells, strings.TrimSpace(string([]rune("-○●◆✗°×✓?")[c.Status])+" "+words[0]))
	}
	return strings.Join(cells, " | ")
}

func TestFurthestCell(t *testing.T) {
	tier.Slow(t)
	const (
		sent = " ; write n1 set x 1 ; advance 200ms"
		lost = " ; cut n1 for=4s ; write n1 set x 1 ; advance 9s"
	)
	for _, c := range []struct {
		commands, node string
		stage          CopyStage
		status         StageStatus
		detail         StatusDetail
		cause          facts.LackCause
	}{
		{"advance 1ms" + sent, "n3", Applied, Reached, NoDetail, facts.NoLack},
		{"cut n1 > n3" + sent, "n3", Stored, Stopped, NotArrived, facts.LackCut},
		{"drop append-rpc n1>n3" + sent, "n3", Stored, Stopped, NotArrived, facts.LackDropped},
		{"crash n3" + sent, "n3", Stored, Stopped, NotArrived, facts.LackDown},
		{"hold append-rpc n1>n3" + sent, "n3", Stored, Held, NotArrived, facts.LackHeld},
		{"freeze n3" + sent, "n3", Stored, Held, NotArrived, facts.LackFrozen},
		{"delay append-rpc n1>n3 by=300ms" + sent, "n3", Stored, Working, InFlight, facts.LackDelayed},
		{"cut n3 ; advance 8100ms" + sent, "n3", Stored, Stopped, NotSent, facts.LackCut},
		{"cut n3 for=8s ; advance 8100ms" + sent, "n3", Stored, Pending, NotSent, facts.LackBackoff},
		{"remove n3 ; advance 1s" + sent, "n3", Stored, Pending, NoMember, facts.NoLack},
		{"hold append n3" + sent, "n3", Stored, Held, Writing, facts.NoLack},
		{"hold append n3" + sent + sent, "n3", Stored, Pending, NotSent, facts.LackBusyDisk},
		{"disk n3 full" + sent, "n3", Stored, Stopped, WriteError, facts.NoLack},
		{"crash append n3 before count=1" + sent, "n3", Stored, Stopped, CrashedWriting, facts.NoLack},
		{"crash append n1 before count=1" + sent, "n3", Stored, Pending, NotSent, facts.NoLack},
		{"cut n3 > n1" + sent, "n3", Committed, Stopped, AnswerLost, facts.NoLack},
		{"cut n3 > n1 for=300ms" + sent + " ; advance 2s", "n3", Applied, Reached, NoDetail, facts.NoLack},
		{"write n1 set x 1 ; run until last n2 >= 3 and last n3 >= 3 ; crash n1 ; run until leader", "n3", Stored, Reached, NoDetail, facts.NoLack},
		{"fail append n3 after" + sent, "n3", Committed, Stopped, WrittenAnyway, facts.NoLack},
		{"hold fsm n3" + sent, "n3", Applied, Held, Applying, facts.NoLack},
		{"fail fsm n3 count=1" + sent, "n3", Applied, Stopped, ApplyError, facts.NoLack},
		{"fail fsm n3 count=1" + sent + " ; restart n3 ; advance 1s", "n3", Applied, Reached, NoDetail, facts.NoLack},
		{"reload TrailingLogs=0 ; cut n3 > n1 for=400ms" + sent + " ; snapshot n1 wait ; advance 3s", "n3", Applied, Reached, InSnapshot, facts.NoLack},
		{"advance 1ms" + lost, "n1", Removed, Reached, NoDetail, facts.NoLack},
		{"hold truncate n1" + lost, "n1", Removed, Held, Removing, facts.NoLack},
		{"fail truncate n1" + lost, "n1", Removed, Stopped, RemovalError, facts.NoLack},
		{"crash truncate n1 before" + lost, "n1", Removed, Stopped, CrashedRemoving, facts.NoLack},
	} {
		v := scenariotest.Breaking(t, "cluster leader=n1\nrun until leader ; advance 200ms ; run until idle\n"+c.commands).View()
		table := tableOf(v, v.LastExec().Machine)
		row := table.On(c.node)
		got := row.Cells[row.Furthest()]
		if row.Furthest() != c.stage || got.Status != c.status || got.Detail != c.detail || got.Cause != c.cause {
			t.Errorf("%s: %s has %s", c.commands, c.node, table.text(c.node))
		}
	}
}

func servers(t *testing.T, numbers string) *replay.Timeline {
	paths, err := filepath.Glob(repo.Root + "/testdata/recordings/servers/consul-server-[" + numbers + "].rsc")
	if err != nil {
		t.Fatal(err)
	}
	return servertest.Join(t, paths...)
}

func TestOtherSources(t *testing.T) {
	all := servers(t, "123").View()
	leader := servers(t, "1").View()
	trace := timelinetest.Recorded(t, repo.Root+"/testdata/traces/dqlite-cluster.trace").View()
	for _, c := range []struct {
		v          replay.View
		write      *replay.Machine
		node, want string
	}{
		{all, all.ByKind(catalog.Exec)[19], "consul-server-2", "✓ 2.38 ms | ✓ by 4.44 ms | ✓ 4.46 ms"},
		{all, all.LastExec().Machine, "consul-server-1", "? not recorded | ? | ?"},
		{all, all.LastExec().Machine, "consul-server-2", "✓ 2.20 ms | ? | ?"},
		{leader, leader.ByKind(catalog.Exec)[19], "consul-server-2", "✓ by 2.59 ms | ? | ?"},
		{trace, trace.Machine(29).Machine, "n1", "✓ 700 µs | ✓ by 1.10 ms | ✓ 1.31 ms"},
		{trace, trace.Machine(29).Machine, "n2", "✓ 920 µs | ✓ by 1.66 ms | ✓ 1.80 ms"},
	} {
		table := tableOf(c.v, c.write)
		if got := table.text(c.node); got != c.want {
			t.Errorf("%s on %s: got %q, want %q", c.write.Name(), c.node, got, c.want)
		}
	}
}

// With snapshots, restarts and changes of members, each row agrees with the log and the FSM of its node.
func TestRowsAgreeWithTheNodes(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(4) {
		for _, story := range []string{scenariotest.Lives(seed), scenariotest.Troubled(seed)} {
			run := scenariotest.Breaking(t, story)
			for _, command := range run.View().Commands() {
				v := run.At(int(command))
				writes := v.ByKind(catalog.Exec)
				for i := 0; i < len(writes) && !facts.MayUnsettle(v); i += 1 + len(writes)/10 {
					checkRows(t, v, tableOf(v, writes[i]), story)
				}
			}
		}
	}
}

func checkRows(t *testing.T, v replay.View, table Table, story string) {
	if table.Entry == nil {
		return
	}

	term, index, _ := table.Entry.Position()
	isCommitted := facts.IsCommitted(v.Fate(table.Entry))
	for _, row := range table.Rows {
		node := v.Node(row.Node)
		inLog, _ := facts.TermAt(v, row.Node, index)
		has := inLog == term && v.LogSpan(row.Node).Stored >= index || isCommitted && node.Snapshot >= index
		isShown := row.Cells[Stored].Status == Reached && row.Cells[Removed].Status != Reached
		isStale := table.IsLost && node.Snapshot >= index // raft may keep it among its trailing logs
		lacksApply := isCommitted && node.Applied >= index && row.Cells[Applied].Status < Stopped
		if has != isShown && !isStale || lacksApply {
			t.Fatalf("at event %d, %s has %s for %s, but is %+v\n%s", v.Events(), row.Node, table.text(row.Node), table.Attempt.Name(), node, story)
		}
	}
}

func TestForgedSnapshotProvesNothing(t *testing.T) {
	v := scenariotest.Lines(t, `cluster leader=n1
run until leader ; advance 200ms ; crash n3 ; write n1 set x 1 wait
forge n3 terms=1,2,2 snapshot=3 ; start n3 ; advance 1ms`).View()
	table := tableOf(v, v.LastExec().Machine)
	if got := table.text("n3"); got != "? a snapshot covers its index | ? | ?" {
		t.Errorf("n3 has %s", got)
	}
}

func TestNameBeforeTheEntryExists(t *testing.T) {
	for write, want := range map[string]string{"set x 1": "x=1", "set a-long-key 1": "write"} {
		v := scenariotest.Lines(t, "cluster leader=n1\nrun until commit all = 2; write n1 "+write).View()
		table := tableOf(v, v.Exec(1).Machine)
		if got := table.Name(9); got != want || table.Entry != nil {
			t.Errorf("%s: got %q with the entry %v, want %q without one", write, got, table.Entry, want)
		}
	}
}
