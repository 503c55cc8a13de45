package blame_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

const (
	write    = " ; write n1 set x 1 ; "
	storing  = write + "run until last n2 >= 3 and last n3 >= 3 ; " // both followers are writing
	cutOff   = "cut n1 | n2 n3 until=commit-term > 2"
	harmless = "delay append n1 by=1us"
)

// Each run also has a harmless fault on the path of its last write.
var courses = []struct{ name, options, commands, faults string }{
	{"no harm", "", write + "advance 1s", ""},
	{"minority", "", "; crash n3" + write + "advance 1s", ""},
	{"cut", "", ";" + cutOff + write + "advance 5s", "cut n1"},
	{"cut and two crashes", "", storing + cutOff + "; crash n2 ; crash n3 ; restart n2 ; restart n3 ; advance 6s", "cut n1, crash n2, crash n3"},
	{"lost responses", "", storing + cutOff + "; advance 5s", "cut n1"},
	{"redundant crash", "nodes=5", "; crash n5 ; cut n1 for=4s" + write + "advance 6s", "cut n1"},
	{"frozen leader", "", write + "step 2 ; freeze n1 fully for=5s ; advance 8s", "freeze n1"},
	{"crashes and a frozen leader", "", storing + "crash n2 for=300ms ; crash n3 for=300ms ; advance 2ms ; freeze n1 fully for=5s ; advance 8s", "crash n2, crash n3, freeze n1"},
	{"full disk saves it", "", write + "step 2 ; freeze n1 for=5s ; disk n2 full ; advance 12s", "freeze n1, disk n2 full"},
	{"lost race", "", "; cut n2 > n1" + write + "advance 9ms ; crash n1 ; heal ; advance 5s", "cut n2 > n1, crash n1"},
	{"race lost on a thin link", "", write + "step 2 ; bandwidth n2 n3 > n1 100kbit ; run until commit n1 >= 3 ; crash n1 ; advance 5s", "bandwidth n2, crash n1"},
	{"race lost on a wide link", "", write + "step 2 ; bandwidth n2 n3 > n1 1Gbit ; run until commit n1 >= 3 ; crash n1 ; advance 5s", "crash n1"},
	{"frozen leader survives", "seed=2", storing + "drop prevote-rpc all>all ; freeze n1 fully for=4s ; advance 6s", "drop prevote-rpc, freeze n1"},
	{"two timers", "", write + "timeout n2 ; timeout n3 ; advance 3s", "timeout n2, timeout n3"},
	{"early commit", "", "; corrupt raft n1 matchIndex[n2]=9" + write + "advance 1s", "corrupt raft"},
	{"harmless change", "", storing + "corrupt raft n1 nextIndex[n3]=3 ; advance 3ms ; stop n2 ; stop n3 ; advance 20ms", ""},
	{"stopped followers", "", "; stop n2 ; stop n3" + write + "advance 3s ; restart n2 ; restart n3 ; advance 5s", "stop n2, stop n3"},
	{"crashes save it", "", "; cut n1 > n2 n3" + write + "advance 600ms ; crash n2 ; crash n3 ; advance 5s ; heal ; restart n2 ; advance 8s", "cut n1, crash n2, crash n3"},
	{"restarted followers", "", write + "step 2 ; restart n2 ; restart n3 ; advance 2s", "stop n2, stop n3"},
	{"leader campaigns", "", write + "step 4 ; elect n1 ; advance 2s", "elect n1"},
	{"full disks", "", "; disk n2 full for=300ms ; disk n3 full" + write + "advance 2s", "disk n2 full, disk n3 full"},
	{"thin links", "", "; bandwidth n1>n2 1kbit ; bandwidth n1>n3 1kbit" + write + "advance 8s", "bandwidth n1 > n2, bandwidth n1 > n3"},
	{"backoff", "", "; cut n3 for=8s ; advance 8100ms ; crash n2" + write + "advance 300ms", "cut n3, crash n2"},
	{"three ways to wait", "nodes=5", "; cut n1 > n2 ; cut n3 > n1 ; hold append-rpc n1>n5" + write + "advance 12ms", "cut n1 > n2, cut n3 > n1, hold"},
	{"failed truncation", "", ";" + cutOff + "; fail truncate n1 count=1" + write + "advance 6s", "cut n1, fail truncate"},
	{"spoiled applies", "", "; fail fsm n2 count=1 ; corrupt fsm n3 count=1" + write + "advance 1s", "fail fsm n2, corrupt fsm n3"},
	{"crash by a rule", "", "; crash append n1 after count=1" + write + "advance 5s", "crash append n1"},
	{"unreadable after a cut", "", write + "disk n1 unreadable 2 ; cut n1 for=300ms ; advance 450ms", "disk n1 unreadable, cut n1"},
	{
		"wrong commit", "",
		write + "cut n1 ; advance 1s ; disk n1 unreadable 2 ; heal n1 | n2 n3 ; advance 4s ; disk n1 heal ; advance 6s ; expect violation",
		"cut n1, disk n1 unreadable",
	},
	{"no room for a change", "", write + "step ; disk n1 full ; remove n2 ; advance 20ms ; expect violation", "disk n1 full, remove n2"},
	{"reset and cut", "", write + "step 2 ; restart n2 ; restart n3 ; advance 2ms ; cut n2 > n1 n3 ; advance 20ms", "stop n3, cut n2"},
	{"candidates write their term", "", write + "step 3 ; timeout n2 ; timeout n3 ; advance 20ms", "timeout n2, timeout n3"},
	{"cut stalls a transfer", "", "; cut n3 ; write n1 set a 1 wait ; transfer n3 ; advance 400ms" + write + "advance 3s", "cut n3, transfer n3"},
	{"transfer has just begun", "", "; cut n3 ; write n1 set a 1 wait ; transfer n3 ; advance 1ms" + write + "advance 3s", "transfer n3"},
	{
		"crash makes a slow node necessary", "TrailingLogs=1",
		"; crash n3 ; write n1 set a 1 x5 wait ; snapshot n1 wait ; delay restore all by=200ms ; restart n3 ; advance 50ms ; crash n2" + write + "advance 3s",
		"crash n3, delay restore, crash n2",
	},
	{
		"a slow start costs the lease", "",
		"; write n1 set a 1 wait ; advance 1s ; snapshot n2 wait ; crash n2 ; delay restore n2 by=9s ; restart n2 ; advance 2s ; crash n3 ; advance 1s" +
			write + "advance 1s",
		"delay restore, crash n3",
	},
	{"wiped majority", "", "; stop all ; advance 1s ; forge n1 n3 empty ; start n1 ; start n3 ; advance 3s" + write + "advance 1s", "stop n1, stop n2, forge"},
	{"removed node", "", "; remove n3 wait ; remove n2 wait ; crash n2 ; advance 1s ; crash n1 ; advance 1s" + write + "advance 1s ; restart n1", "crash n1"},
	{"all disks are slow", "", "; delay append all by=200ms ; crash n2" + write + "advance 3s", "delay append all"},
	{"thin link of a minority", "nodes=5", "; bandwidth n1 | n2 1Mbit" + write + "advance 1s", ""},
	{"small delays add up", "", "; delay append n1 by=1ms ; delay fsm n1 by=1ms" + write + "advance 1s", "delay append n1, delay fsm n1"},
	{"crash after the loss", "", "; cut n1 ; write n1 set a 1 x20" + write + "advance 4s ; crash leader ; advance 9s", "cut n1"},
	{"wipe after the commit", "", storing + cutOff + "; advance 6s ; crash n2 ; forge n2 terms=1 ; advance 1s", "cut n1"},
	{"start index", "", "; corrupt raft n1 commitment.startIndex=9" + write + "advance 1s", "corrupt raft"},
	{"retry", "", ";" + cutOff + "; write n1 set x 1 retry ; advance 8s", "cut n1"},
	{"small delays of a retry", "", "; crash n3 ; delay message n1>n2 by=2ms ; delay append n2 by=3ms ; cut n2 for=2s ; write n1 set x 1 retry ; advance 12s", "crash n3, cut n2"},
	{"backup", "", "; write n1 set a 1 wait ; snapshot n1 wait" + write + "advance 1s ; restore from=n1 wait ; advance 1s", "restore"},
	{"wipe", "", write + "advance 1s ; crash all ; forge n1 n2 n3 terms=1,2 ; start all ; advance 5s", "crash n1, forge"},
	{
		"truncation by hand", "disk-mode=pipelined",
		"; cut n3" + write + "advance 1s ; crash n1 ; crash n2 ; disk-queue n1 truncate from=3 ; advance 50ms ; disk-queue n1 close ; " +
			"heal ; restart n1 ; advance 5s ; restart n2 ; advance 12s ; expect violation",
		"cut n3, crash n1, crash n2, disk-queue n1 truncate",
	},
}

func faultsOf(v replay.View, r blame.Reason) (commands []string) {
	for _, f := range injected.Among(v, r.Faults()) {
		commands = append(commands, f.Command.String())
	}
	return commands
}

func TestReasonHasExactlyTheFaultsBehindAWrite(t *testing.T) {
	for _, c := range courses {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := run(t, c.options, harmless+c.commands)
			r := blame.Explain(v, v.LastExec(), nil)
			t.Log(narrate.ReasonOf(v, &r).Full)

			want := slices.DeleteFunc(strings.Split(c.faults, ", "), func(fault string) bool { return fault == "" })
			if got := faultsOf(v, r); !slices.EqualFunc(got, want, strings.HasPrefix) {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestFaultAfterTheAnswerIsNotItsCause(t *testing.T) {
	v := run(t, "", "crash n3 ; delay append n2 by=2s"+write+"advance 300ms ; elect n1 ; advance 100ms ; fail append@n2 ; advance 3s")
	answered := facts.LastMove(v.LastExec())
	if causes := blame.Answer(v, v.LastExec()); len(causes) == 0 || slices.Max(causes) > facts.AfterInstant(v, answered).Events() {
		t.Errorf("the response is event %d, and its causes are %v", answered, causes)
	}
}

// muchLater continues a run until its newest window no longer needs the earlier events as its run-up.
const muchLater = " ; client rate=100 set=1 for=500ms ; advance 1m ; client rate=100 set=1 for=500ms ; advance 1s"

// newestWindow returns the end of a run as a long run has it, which is without an old machine's events.
func newestWindow(t *testing.T, whole replay.View, old *replay.Machine) replay.View {
	t.Helper()
	newest := windowtest.Roll(t, whole.Timeline(), 300, nil).Newest()
	if newest.FirstEvent() <= old.BornEvent() {
		t.Fatalf("the newest window begins at event %d, so it still has %s", newest.FirstEvent(), old.Name())
	}
	return newest.View().Later(whole.Now())
}

func TestOldRemovalKeepsItsReason(t *testing.T) {
	tier.Slow(t)
	for name, request := range map[string]string{"write": "write n1 set x 1", "membership change": "demote n3"} {
		whole := run(t, "", "cut n1 | n2 n3 ; "+request+" ; advance 4s ; heal ; advance 3s"+muchLater)
		truncation := whole.Newest(catalog.Truncate, "n1")
		newest := newestWindow(t, whole, truncation.Machine)

		for _, removal := range []replay.MachineView{truncation, facts.RemovedWrites(whole, truncation)[0].Entry} {
			loaded, _, err := window.WithLifetime(t.Context(), newest, removal.Ref())
			if err != nil {
				t.Fatal(err)
			}

			want := narrate.Explain(whole, removal.Machine)
			if got := narrate.Explain(loaded, loaded.Machine(removal.ID()).Machine); got != want || !strings.Contains(want, "cut off") {
				t.Errorf("%s, %s:\n got %s\nwant %s", name, removal.Name(), got, want)
			}
		}
	}
}

func TestLongRunGivesTheSameReasons(t *testing.T) {
	compare := func(t *testing.T, whole replay.View, writes []*replay.Machine) {
		newest := newestWindow(t, whole, writes[0])
		for _, write := range writes {
			loaded, _, err := window.WithLifetime(t.Context(), newest, write.Ref())
			if err != nil {
				t.Fatal(err)
			}

			want := blame.Explain(whole, whole.Of(write), nil)
			got := blame.Explain(loaded, loaded.Machine(write.ID()), nil)
			if a, b := narrate.ReasonOf(loaded, &got), narrate.ReasonOf(whole, &want); a != b {
				t.Errorf("%s:\n got %s\nwant %s", write.Name(), a.Full, b.Full)
			}
		}
	}

	for i, c := range courses {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, i > 6)
			tier.SlowAfterFirst(t)
			v := run(t, c.options, harmless+c.commands+muchLater)
			compare(t, v, v.ByKind(catalog.Exec)[:2])
		})
	}
}

func BenchmarkExplain(b *testing.B) {
	for _, c := range courses[:4] {
		b.Run(c.name, func(b *testing.B) {
			v := run(b, c.options, harmless+c.commands)
			path := latency.Path(v, v.LastExec().Machine)
			for b.Loop() {
				blame.Explain(v, v.LastExec(), path)
			}
		})
	}
}
