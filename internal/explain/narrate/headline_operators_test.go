package narrate_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The tests in this file check what raftscope tells operators about the incidents that they report most.

const settled = "run until leader n2\nrun until commit all = 2\n"

// wantFinding compares the headline and the explanation of the newest machine of a kind.
func wantFinding(t *testing.T, v replay.View, kind *sm.Kind, node, want string) {
	t.Helper()
	m := v.Newest(kind, node).Machine
	h := narrate.HeadlineOf(v, m)
	if got := strings.Join(strings.Fields(h.Text+" "+h.More+" "+narrate.Explain(v, m)), " "); got != want {
		t.Errorf("%s:\n got %q\nwant %q", kind.Name(), got, want)
	}
}

// wantSentence looks for a text in the sentences of a run.
func wantSentence(t *testing.T, run *replay.Timeline, want string) {
	t.Helper()
	for from, to := 0, 0; to < run.Events(); {
		if from, to = narrate.StepBounds(run, to); strings.Contains(narrate.TellInstant(run, from, to), want) {
			return
		}
	}
	t.Errorf("no sentence says %q", want)
}

func wantDoing(t *testing.T, v replay.View, node, want string) {
	t.Helper()
	if got := narrate.ActivityOf(v, node).Text; got != want {
		t.Errorf("%s is %q, want %q", node, got, want)
	}
}

func TestDeadVoters(t *testing.T) {
	v := scenariotest.Lines(t, "cluster nodes=5 voters=3\n"+settled+`
crash n3 ; add voter n4 wait
crash n1 ; run until count election > 1 ; advance 10ms
`).View()
	wantFinding(t, v, catalog.Election, "", "Nobody can win: n1 and n3 are down. 2 of 4 said yes, and 3 are needed. An election takes a majority of the voters. n1 and n3 are down, but they count until a leader removes them. n5 has no vote, and only a leader can change that.")
	wantFinding(t, v, catalog.ConfigChange, "", "add voter n4 took 18.3 ms. n1, n2, n3 and n4 are the voters now. n1 and n3 are down, but they count: a majority is 3 of 4 voters.")
	wantFinding(t, v, catalog.PreVoteRPC, "", "n2 got no response from n3. n3 was down and refused the connection.")
}

func TestOnlyNonvoters(t *testing.T) {
	run := scenariotest.Lines(t, "cluster nodes=5 voters=3 nonvoters=2\n"+settled+`
crash n1 ; crash n2 ; crash n3 ; advance 3s
crash n5 ; restart n5 ; advance 10ms
write n4 set x 1 wait
`)
	v := run.View()
	wantSentence(t, run, "n4 has heard nothing from its leader n2 for its HeartbeatTimeout. It is not a voter, so it starts no election")
	wantFinding(t, v, catalog.Election, "", "n2 won the election of term 2 in 20.5 ms, with 2 of 3 votes. No leader can be elected: no voter is running. An election takes a majority of the voters. n1, n2 and n3 are down, but they count until a leader removes them. n4 and n5 have no vote, and only a leader can change that.")
	wantFinding(t, v, catalog.Exec, "", "set x 1 failed. Nothing was stored. n1, n2 and n3 crashed. n4 was not the leader, "+
		"and only the leader accepts requests. No leader can be elected: no voter is running.")
	wantFinding(t, v, catalog.Node, "n4", "n4 is waiting for a leader. No leader can be elected: no voter is running. It is not a voter, so it does not start an election.")
	if got := v.DescribeActual(cond.Leader{}); !strings.HasPrefix(got, "no voter is running: ") {
		t.Errorf("instead of a leader, it saw %q", got)
	}
}

func TestSlowReplay(t *testing.T) {
	tier.Slow(t)
	const restarted = "cluster\n" + settled + `
write n2 set x 1 x4 wait
crash n1 ; crash n2 ; crash n3 ; delay fsm all by=500ms ; start all
elect n3 ; run until leader n3
read n3 get x ; write n3 set y 1 ; advance 900ms
`
	v := scenariotest.Lines(t, restarted).View()
	wantFinding(t, v, catalog.Exec, "", "set y 1 is committed, but is waiting for n3's FSM, which is replaying several entries after a restart, delayed by rule 1. "+
		"Applies on all nodes were delayed by 500 ms. A majority has entry 8, "+
		"so it cannot be lost. n3 applies entries in order, and answers once it has applied this one.")
	wantFinding(t, v, catalog.Read, "", "The barrier of get x is committed, but is waiting for n3's FSM, which is replaying entry 3 after a restart, delayed by rule 1. Once n3 has applied the barrier, it has applied all earlier writes too. Then get x sees them.")
	wantFinding(t, v, catalog.Node, "n3", "n3 is the leader of term 3. It is applying entry 3 of 9, which you delay.")
	wantDoing(t, v, "n3", "applying 3 of 9")
	v = scenariotest.Lines(t, restarted+"run until answered").View()
	wantFinding(t, v, catalog.Exec, "", "set y 1 took 3.01 s; it waited 2.50 s for n3's FSM, which was replaying several entries after a restart, delayed by rule 1. "+
		"Applies on all nodes were delayed by 500 ms.")
}

// A configuration change has no path, but gets the same cause as a write.
func TestBlockedChange(t *testing.T) {
	const start = "cluster\n" + settled + "advance 300ms ; run until idle ; crash n3 ; drop append-rpc n2>n1 count=1\n"
	v := scenariotest.Lines(t, start+"demote n3 ; advance 20ms").View()
	wantFinding(t, v, catalog.ConfigChange, "", "demote n3 is waiting for the timeout (rpc-timeout=500ms) of the request with entry 3, dropped by rule 1. "+
		"1 voter has stored it; 2 are needed. An AppendEntries from n2 to n1 was dropped. Entry 3 is on n2's disk. "+
		"Once n1 stores it too, 2 of 2 voters have it. That is a majority, so n2 commits it and tells the client ok.")
}

func TestSlowApply(t *testing.T) {
	tier.Slow(t)
	const start = "cluster\n" + settled + "advance 1ms\n"
	v := scenariotest.Lines(t, start+"delay fsm n2 by=1s ; write n2 set x 1 wait").View()
	wantFinding(t, v, catalog.Exec, "", "set x 1 took 1.00 s; it spent 1.00 s in n2's FSM.Apply, delayed by rule 1. Applies on n2 were delayed by 1.00 s.")
	v = scenariotest.Lines(t, start+"hold fsm n2 ; write n2 set x 1 ; advance 1s ; clear all ; run until answered").View()
	wantFinding(t, v, catalog.Exec, "", "set x 1 took 1.00 s; it spent 990 ms in n2's FSM.Apply, held by rule 1. Applies on n2 were held.")

	v = scenariotest.Lines(t, start+"hold fsm n2 ; write n2 set x 1 x2 ; advance 1s").View()
	wantDoing(t, v, "n2", "apply 3 held")
	if waits := v.Held()[0].Waits; !slices.Contains(waits, v.Exec(1).Machine) || !slices.Contains(waits, v.Exec(2).Machine) {
		t.Errorf("both writes wait for the apply, but got %v", waits)
	}
}

// TestFullApplyQueue sends more writes than fit into the queue of a state machine.
func TestFullApplyQueue(t *testing.T) {
	tier.Slow(t)
	const start = "cluster net=100us disk=100us start=off\ntimeouts n2 x0.5 ; start all\n" + settled + "advance 1ms\n"
	const fill = "client rate=500 set=1 calls=170 ; advance 500ms ; write n2 set y 1 ; advance 100ms"
	v := scenariotest.Lines(t, start+"hold fsm n2\n"+fill).View()
	wantFinding(t, v, catalog.Exec, "", "set y 1 is waiting for n2's main goroutine, which is blocked by the full FSM queue (fsmMutateCh, 128 batches), "+
		"behind n2's FSM.Apply of entry 3, held by rule 1. Applies on n2 were held. n2 has committed up to entry 132. "+
		"Its raft continues when the FSM takes the next batch.")
	v = scenariotest.Lines(t, start+"crash n3 ; hold fsm n1\n"+fill).View()
	wantFinding(t, v, catalog.Exec, "", "set y 1 is waiting for the full pipeline to n1 (MaxRPCsInFlight, 2 requests), behind n1's main goroutine, "+
		"which is blocked by the full FSM queue (fsmMutateCh, 128 batches), behind n1's FSM.Apply of entry 3, "+
		"held by rule 1, or for the offline node n3. 1 node has stored it; 2 are needed. n3 crashed. "+
		"Applies on n1 were held. Entry 173 is on n2's disk. Once n1 stores it too, "+
		"2 of 3 nodes have it. That is a majority, so n2 commits it and tells the client ok.")
	wantDoing(t, v, "n1", "apply 3 held")
}

func TestFullLeader(t *testing.T) {
	const full = "cluster\n" + settled + "disk n2 full\n"
	wantFinding(t, scenariotest.Lines(t, full).View(), catalog.Node, "n2", "n2 is the leader of term 2. Its disk is full. Heartbeats need no disk, so it only steps down when a write fails.")
	wantFinding(t, scenariotest.Lines(t, full+"write n2 set x 1 wait").View(), catalog.Exec, "", "set x 1 failed. Nothing was stored. The disk became full on n2. n2 stepped down, "+
		"because it could not store entries on its own disk. That does not keep it from running for leader again.")
}

func TestTrailingLogs(t *testing.T) {
	tier.Slow(t)
	const behind = "cluster TrailingLogs=2\n" + settled + "stop n3\n"
	run := scenariotest.Lines(t, behind+`
write n2 set x 1 x4 wait ; snapshot n2 wait
delay restore n3 by=300ms ; restart n3 ; run until count restore n3 = 1
write n2 set x 2 x4 wait ; snapshot n2 wait
run until count install-rpc = 2
`)
	wantFinding(t, run.View(), catalog.Install, "", "n3 installed n2's snapshot up to entry 6 in 306 ms. n3 needs another snapshot after this one: its next entry is 7, but n2's log begins at entry 9 (TrailingLogs=2). With more TrailingLogs, n2 keeps more entries.")
	wantSentence(t, run, "but that is not enough anymore: n3 needs entry 7 next, and n2's log begins at entry 9")

	// The leader has all entries that n3 lacks.
	run = scenariotest.Lines(t, behind+"write n2 set x 1 x2 wait ; snapshot n2 wait ; restart n3 ; run until count restore n3 = 1")
	wantFinding(t, run.View(), catalog.Install, "", "n3 is installing n2's snapshot up to entry 4. It is loading the snapshot into its FSM. n3 needed entry 3 next, but n2 no longer had entry 2 (TrailingLogs=2), and AppendEntries needs its term.")

	// The snapshot takes longer than the leader waits.
	run = scenariotest.Lines(t, behind+"write n2 set x 1 x4 wait ; snapshot n2 wait ; delay restore n3 by=1200ms ; restart n3 ; advance 2s")
	wantSentence(t, run, "arrives at n3, and waits: n3 is still installing n2's snapshot up to entry 6")
	wantSentence(t, run, "n2 does not know that n3 already has entry 3, and n2's log begins at entry 5")
}

// An idle leader's requests are hidden, so no failed one shows that raft has logged only half of the silence.
func TestSilenceAfterAnIdlePipeline(t *testing.T) {
	const cut = "\nrun until leader ; advance 1s ; cut n1 n2 | n3 n4 n5 ; advance 2s"

	wantSentence(t, scenariotest.Lines(t, "cluster nodes=5 leader=n1"+cut), "n1 has heard nothing from n3 for at least ")
	wantSentence(t, scenariotest.Lines(t, "cluster nodes=5 leader=n1 inflight=1"+cut), "n1 has heard nothing from n3 for 5")
}
