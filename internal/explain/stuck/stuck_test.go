package stuck_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/report"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	n2Leads = "cluster seed=1 start=off TrailingLogs=2\ntimeouts n2 x0.5; start all; run until leader n2; advance 500ms\n"
	five    = "; write n2 set a 1 x5; advance 3s"
	n1Late  = "crash n1; write n2 set a 1 x10 wait; snapshot n2 wait; "

	twoSnapshots    = "snapshot n1; advance 1s; snapshot n1; advance 1s"
	failedSnapshots = "write n2 set a 1 wait; advance 200ms; fail snapshot n1; " + twoSnapshots

	installLoop = "crash n1; write n2 set a 1 x10 wait; snapshot n2 wait; delay restore n1 by=3s; restart n1; advance 20s"
	hungFSM     = "hold fsm n2; client rate=100 set=1 calls=200; advance 5s; write n2 set late 1 timeout=1s; advance 20s"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// expect compares the lines with patterns in which # is a number and … is any text.
func expect(t *testing.T, got []stuck.Item, want string) {
	t.Helper()
	var lines []string
	for _, x := range got {
		lines = append(lines, string(x.Kind)+": "+x.Line)
	}
	pattern := strings.NewReplacer("#", `#?[\d,.]+`, "…", ".*").Replace(regexp.QuoteMeta(want))
	if text := strings.Join(lines, "\n"); !regexp.MustCompile("^" + pattern + "$").MatchString(text) {
		t.Errorf("got\n%s\nwant\n%s", text, want)
	}
}

func end(t testing.TB, text string) replay.View {
	t.Helper()
	return stuck.End(scenariotest.Lines(t, text).View())
}

func TestNodeThatReplacesEntriesIsNotStuck(t *testing.T) {
	run := scenariotest.Lines(t, n2Leads+"cut n2; write n2 set x 1; advance 5s; heal; run until logs equal and idle")
	began := run.View().Newest(catalog.Truncate, "n2").BornEvent()
	if len(stuck.At(run.At(began))) != 1 {
		t.Fatal("want n2 stuck before its truncation")
	}
	for n := began; n < run.Events(); n = run.EndOfInstant(n) {
		expect(t, stuck.At(run.At(run.EndOfInstant(n))), "")
	}
}

func TestBacklogThatIsJustCommittedIsNotStuck(t *testing.T) {
	run := scenariotest.Lines(t, n2Leads+"hold append n1; hold append n3"+five+"; clear all; advance 1s")
	began := run.View().Newest(catalog.Exec, "n2").BornEvent()
	asked := 0
	for n := began; n < run.Events(); n = run.EndOfInstant(n) {
		v := run.At(run.EndOfInstant(n))
		if open := v.Unfinished(catalog.Exec); len(open) > 0 && v.Node("n2").Commit == v.Node("n2").Last {
			asked++
			expect(t, slices.DeleteFunc(stuck.At(v), func(x stuck.Item) bool { return x.Kind != stuck.Writes }), "")
		}
	}
	if asked == 0 {
		t.Error("no write has waited after its commit")
	}
}

func TestAt(t *testing.T) {
	const stalled = "follower: n1 is 5 entries behind, and has made no progress for 3 s: "
	for i, c := range []struct{ name, text, want string }{
		{"writes in flight", "write n2 set a 1 x5; advance 5ms", ""},
		{"short hold", "hold append n2; write n2 set a 1; advance 900ms", ""},
		{"crashed follower", "crash n1" + five, ""},
		{"idle follower that is cut off", "cut n1 | n2 n3; advance 5s", ""},
		{"new election", "crash n2; advance 5s", ""},
		{"healed", "hold append n1" + five + "; clear 1; advance 2s", ""},
		{"follower that catches up", "crash n1; write n2 set a 1 x400 wait; delay append n1 by=300ms; restart n1; advance 1500ms", ""},
		{"follower that is only slow", "delay append n1 by=700ms; client rate=150 set=1; advance 3500ms", ""},
		{"FSM that catches up", "delay fsm n1 by=100ms; client rate=30 set=1 for=4s; advance 5500ms", ""},
		{"snapshot that gets through", n1Late + "fail restore n1 count=3; restart n1; advance 5s", ""},

		{"hung FSM of the leader", hungFSM, "writes: 200 writes have had no response for up to 25 s, and wait for n2's FSM.Apply of entry 3, held by rule 1. " +
			"# are behind the full FSM queue (fsmMutateCh, 128 batches)"},
		{"hung leader", "hold append n2" + five, "writes: 5 writes have had no response for up to 3 s, and wait for n2's write of entry 3, held by rule 1"},
		{"hung leader without writes", "hold append n2; demote n3; advance 3s",
			"disk: n2 leads, but can commit nothing: its disk has been busy with the write of entry # for 3 s (held by rule 1)"},
		{"hung majority", "crash n3; hold append n1" + five,
			"writes: 5 writes have had no response for up to 3 s, and wait for n1's write of entry 3…\n" + stalled + "its disk …"},

		{"cut", "cut n1 | n2 n3" + five, stalled + "it is cut off from n2"},
		{"frozen", "freeze n1" + five, stalled + "it is frozen"},
		{"hung disk", "hold append n1" + five, stalled + "its disk has been busy with the write of entry # for 3 s (held by rule 1)"},
		{"failing disk", "fail append n1" + five, stalled + `it rejected n2's last request with "store failed: input/output error" (rule 1)…`},
		{"failing disk under a new leader", "client rate=20 set=1; advance 1s; fail append n1; advance 2s; transfer n3 wait; advance 3s",
			`follower: n1 is # entries behind, and has made no progress for 5 s: it rejected n3's last request with "store failed: …`},
		{"lost requests", "drop append-rpc n2>n1" + five, stalled + `n2's last request failed with "rpc timeout after 500ms" (dropped by rule 1)`},
		{"refused requests, then another error", "crash n1; write n2 set a 1 x10 wait; advance 4s; snapshot n2 wait; fail restore n1; restart n1; advance 3s",
			`follower: n1 is # entries behind, and has made no progress for # s: n2's last request failed with "failed to restore snapshot …" (rule 1)…`},
		{"backoff", "crash n1; write n2 set a 1; advance 22s; restart n1; advance 2s", "follower: n1 is 1 entry behind, … n2 backs off for another # s"},
		{"lost commit index", "write n2 set a 1 wait; advance 10ms; drop append-rpc n2>n1; advance 3s", "follower: n1's commit index is 1 entry behind, …"},
		{"hung FSM", "hold fsm n1" + five, "state-machine: n1's FSM is 5 entries behind: entry 3 has been in FSM.Apply for # s (held by rule 1)"},
		{"slow FSM", "delay fsm n1 by=100ms; client rate=30 set=1; advance 3s",
			"state-machine: n1's FSM is # entries behind: an entry takes # ms in FSM.Apply (delayed by rule 1)"},

		{"install that times out", installLoop, "install: n1 needs 3 s to install a snapshot, n2 gives up after 500 ms (rpc-timeout) and has sent it # times. " +
			"Raft's deadline grows with the snapshot's size, so model a large one with snapshot-size="},
		{"snapshot that cannot be read", n1Late + "fail restore n2; restart n1; advance 3s",
			`follower: n1 is # entries behind, and has made no progress for # s: n2 cannot read the snapshot for it, with "input/output error" (rule 1)`},
		{"snapshot whose read hangs", n1Late + "hold restore n2; restart n1; advance 3s",
			"follower: n1 is # entries behind, and has made no progress for # s: n2 is still reading the snapshot for it (held by rule 1)"},
		{"install that hangs", n1Late + "hold restore n1; restart n1; advance 3s", "install: n1 has been installing a snapshot for # s (held by rule 1), n2 gives up …"},
		{"two installs for two partitions", "cut n1 | n2 n3; write n2 set a 1 x10 wait; snapshot n2 wait; heal; run until states equal; cut n1 | n2 n3; " +
			"write n2 set a 1 x10 wait; advance 2s; snapshot n2 wait; heal; run until count install n1 DONE = 2; advance 4ms", ""},
		{"install that fails", n1Late + "fail restore n1; restart n1; advance 3s", `install: n2 has sent n1 a snapshot # times, and the last one failed with "…" (rule 1). n1 is # entries behind`},
		{"install that failed", n1Late + "fail snapshot n1; restart n1; advance 8s; clear 1; advance 10ms",
			`install: … the last one failed with "input/output error" (rule 1). Rule 1 has been cleared since. n2 backs off for another # s. n1 is # entries behind`},
		{"install that timed out", installLoop + "; clear all; advance 10ms", `install: … the last one failed with "rpc timeout after 500ms". Rule 1 has been cleared since…`},
		{"repaired disk", "disk n1 full" + five + "; disk n1 heal", stalled + `it rejected …. Its disk has been repaired since…`},
		{"healed cut", "cut n2 > n1; write n2 set a 1; advance 22s; heal; advance 600ms", "follower: …. The link was cut, and has been healed since. n2 backs off for another # s"},
		{"unreadable entry", "crash n1; write n2 set a 1 x5 wait; disk n2 unreadable 4; restart n1; advance 3s", stalled + "it waits for n2's disk, which cannot read entry 4 (GetLog)"},
		{"slow snapshot", "write n2 set a 1 wait; delay snapshot n2 by=1m; snapshot n2; advance 3s", "snapshot: n2 has been taking a snapshot for 3 s (delayed by rule 1)"},
		{"hung compaction", "write n2 set a 1 x5 wait; hold compact n2; snapshot n2; advance 3s", "snapshot: n2 has been compacting its log for # s (held by rule 1)"},

		{"writes in a backoff", "crash n3; fail append n1; write n2 set a 1; advance 3s",
			"writes: 1 write has had no response for 3 s, and waits for raft's backoff for n1 (# failures), after the request with … had failed in n1's write of entry 3 (…), or for the offline node n3\nfollower: …"},
		{"writes before and in a backoff", "crash n3; hold append n1; client rate=40 set=1; advance 4s",
			"writes: # writes have had no response for up to # s, and wait for n1's write of entry 3, held by rule 1, or for the offline node n3\nfollower: …"},
		{"hung write of the term", "hold meta n2; cut n2 | n1 n3; advance 5s; heal; advance 5s", "follower: n2 is …: its disk has been busy with the write of its term or vote for # s (held by rule 1)"},
		{"hung start", "write n2 set a 1 wait; advance 200ms; snapshot n1 wait; hold restore n1; crash n1; restart n1; advance 3s",
			"state-machine: n1 has not finished starting: it has been restoring a snapshot for 3 s (held by rule 1)"},
		{"hung restore of a backup", "write n2 set a 1 wait; snapshot n2 wait; hold restore n2; restore from=n2; advance 3s",
			"requests: 1 restore of a backup on n2 has had no response for 3 s, and waits for FSM.Restore, held by rule 1"},
		{"membership changes", "crash n3; hold append n1; demote n3; remove n3; advance 3s",
			"requests: 2 membership changes on n2 have had no response for up to 3 s. The oldest waits for …held by rule 1\nfollower: …"},
		{"read on a new leader", "hold fsm n1; write n2 set a 1 wait; transfer n1 wait; run until leader n1; read n1 get a; advance 3s",
			"requests: 1 read on n1 has had no response for 3 s, and waits for n1's FSM.Apply of entry 3, held by rule 1\nstate-machine: …"},
		{"own snapshots", "write n2 set a 1 wait; fail snapshot n2; snapshot n2; advance 1s; snapshot n2; advance 1s",
			`snapshot: n2 has failed to take a snapshot twice in a row, the last time with "input/output error" (rule 1)`},
		{"own snapshots in two lives", failedSnapshots + "; restart n1; advance 1s; write n2 set b 1 wait; advance 200ms; " + twoSnapshots,
			`snapshot: n1 has failed to take a snapshot 4 times in a row, the last time with "input/output error" (rule 1)`},
		{"own snapshots before a restart", failedSnapshots + "; restart n1; advance 3s", ""},
		{"installs in two lives", installLoop + "; restart n1; advance 40s", "install: … has sent it at least # times. …"},

		{"no majority", "crash n1; crash n2; advance 8s", "elections: # elections in 8 s had no winner. Now only 1 of 3 voters is running"},
		{"partitions", "cut n1 | n2 n3; cut n2 | n3; advance 8s", "elections: # elections in # s had no winner. Now no voter can reach a majority"},
		{"FSM right after a burst", "delay fsm n1 by=20ms; client rate=120 set=1 for=2s; advance 2400ms", ""},
		{"writes in and before a paused process", "write n2 set a 1; advance 5ms; freeze n2 fully" + five,
			"writes: 6 writes have had no response for up to 3 s, and wait for the frozen node n2"},
		{"lost votes", "drop vote-rpc all>all; crash n2; advance 8s", "elections: … does not answer …(dropped by rule 1)"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, !tier.Has(i))
			tier.SlowAfterFirst(t)
			expect(t, stuck.At(end(t, n2Leads+c.text)), c.want)
		})
	}
}

// TestRestoreOutlastsTrailingLogs: the line is the same at every moment of an install, and between two.
func TestRestoreOutlastsTrailingLogs(t *testing.T) {
	tier.Slow(t)
	const loop = "cluster seed=1 leader=n2 TrailingLogs=4 SnapshotThreshold=8 SnapshotInterval=200ms rpc-timeout=10s\n" +
		"run until leader; crash n1; client rate=20 set=1; advance 1s; delay restore n1 by=1500ms; restart n1; advance 8s"
	run := scenariotest.Lines(t, loop+"; client stop; advance 5s")
	installs := run.View().ByKind(catalog.InstallRPC)
	installs = slices.DeleteFunc(slices.Clone(installs), func(m *replay.Machine) bool { return m.Now().Failed() })
	for n := installs[1].BornEvent() + 20; n < installs[3].BornEvent(); n = run.EndOfInstant(n) + 1 {
		expect(t, stuck.At(run.At(run.EndOfInstant(n))), "install: n1 has installed # snapshot… in # s, and is still # entries behind: an install takes 1.5 s (delayed by rule 1). "+
			"By then n2 is # entries ahead, and compacts its log to TrailingLogs=4")
		if t.Failed() {
			t.Fatalf("at event %d", n)
		}
	}
	if got := stuck.At(run.At(installs[3].BornEvent() + 20)); len(got) != 1 || got[0].Count != 3 {
		t.Errorf("during the fourth install: %v", got)
	}
	expect(t, stuck.At(stuck.End(run.View())), "")
}

func TestShutdown(t *testing.T) {
	tier.Slow(t)
	const (
		start   = "cluster seed=1 leader=n2 rpc-timeout=60s\nrun until leader; write n2 set a 1 wait; run until idle; "
		request = "hold append-rpc n2>n1; write n2 set a 1 wait; write n2 set a 2 x5 wait; stop n2; advance 20s"
	)
	for _, c := range []struct{ name, text, want string }{
		{"request", request, "shutdown: n2 has been shutting down for 20 s: it waits for n1 to answer the request with entry 4 (held by rule 1), or for rpc-timeout. " +
			"Its heartbeats continue, and keep n1 from electing another leader\nelections: # elections in 20 s had no winner. Now n1 refuses to vote for n3: …"},
		{"disk", "hold append n2; write n2 set a 2; advance 10ms; stop n2; advance 5s",
			"shutdown: n2 has been shutting down for 5 s: it waits for its disk to finish the write of entry # (held by rule 1). " +
				"Its heartbeats continue, and keep n1 and n3 from electing another leader\nwrites: 1 write …"},
		{"follower", "advance 200ms; hold fsm n1; write n2 set a 2 wait; advance 200ms; stop n1; advance 5s",
			"shutdown: n1 has been shutting down for 5 s: it waits for its FSM.Apply of entry 4 (held by rule 1)"},
		{"prompt", "stop n2; advance 5s", ""},
	} {
		t.Run(c.name, func(t *testing.T) { expect(t, stuck.At(end(t, start+c.text)), c.want) })
	}
	var nodes strings.Builder
	if err := end(t, start+request).NodesText(&nodes); err != nil || !strings.Contains(nodes.String(), "shutting down, was leader") {
		t.Errorf("%v\n%s", err, &nodes)
	}
}

func TestSlowDisksAreNotStuck(t *testing.T) {
	expect(t, stuck.At(end(t, "cluster nodes=1 disk=2s\nrun until leader; run until idle; write n1 set a 1; advance 1500ms")), "")
}

func TestUselessSnapshots(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Run(t, "findings/snapshot-loop")
	broken := run.BrokenRules()
	at := slices.IndexFunc(broken, func(b rules.Violation) bool { return strings.Contains(b.Sentence, "snapshots") })
	expect(t, stuck.At(run.AtSeq(broken[at].Seq)), "install: … a snapshot # times, but … rejects the entries after it with …")
}

func TestEndStopsAtABreakpoint(t *testing.T) {
	if v := end(t, n2Leads+"hold append n2; write n2 set a 1; break kind:append; advance 1h"); v.Now() > sm.Time(time.Minute) {
		t.Errorf("the run ends at %d", v.Now())
	}
}

func TestSummariesBeginWithTheWorst(t *testing.T) {
	v := end(t, n2Leads+installLoop)
	const want = "n1 needs 3 s to install a snapshot"
	for _, subject := range []*replay.Machine{nil, v.Newest(catalog.Node, "n1").Machine} {
		if h := narrate.HeadlineOf(v, subject); !strings.HasPrefix(h.Text, want) {
			t.Errorf("headline: %q", h.Text)
		}
	}
	if h := narrate.HeadlineOf(v, v.Newest(catalog.Node, "n3").Machine); !strings.HasPrefix(h.Text, "n3 follows") {
		t.Errorf("headline of a healthy node: %q", h.Text)
	}
	if page := report.Page(v, v.LastExec().Machine, report.RunSource{}); !strings.HasPrefix(page, "- "+want) {
		t.Errorf("page:\n%s", page)
	}
}

func TestRealServers(t *testing.T) {
	for _, c := range []struct {
		name  string
		fault func(*servertest.Cluster)
		want  string
	}{
		{"healthy", func(*servertest.Cluster) {}, ""},
		{"stopped", func(c *servertest.Cluster) { c.Servers[2].Stop() }, ""},
		{"cut", func(c *servertest.Cluster) { c.Servers[2].Cut(true) }, "follower: n3 is 5 entries behind, and has made no progress for # s: n1's last request failed with …"},
		{"hung disk", func(c *servertest.Cluster) { c.Servers[2].SlowDisk(4 * time.Second) },
			"follower: n3 is 5 entries behind, and has made no progress for # s: its disk has been busy with the write of entry # for # s"},
		{"hung FSM", func(c *servertest.Cluster) { c.Servers[2].SlowApply(4 * time.Second) },
			"state-machine: n3's FSM is 5 entries behind: entry # has been in FSM.Apply for # s"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			paths := servertest.Record(t, servertest.Options{}, func(cluster *servertest.Cluster) {
				cluster.Write(1, 2)
				cluster.Sleep(200 * time.Millisecond)
				c.fault(cluster)
				cluster.Write(1, 5)
				cluster.Sleep(3 * time.Second)
			})
			v := stuck.End(servertest.Join(t, paths...).View())
			expect(t, stuck.At(v), c.want)
		})
	}
}

// BenchmarkAt has a follower that is cut off, and thousands of writes behind a slow state machine.
func BenchmarkAt(b *testing.B) {
	v := end(b, n2Leads+"cut n1 | n2 n3; delay fsm n2 by=1ms; write n2 set a 1 x10000; advance 3s")
	for b.Loop() {
		if len(stuck.At(v)) < 2 {
			b.Fatal(stuck.At(v))
		}
	}
}

func TestCause(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		commands string
		absence  facts.PeerAbsence
		kind     *sm.Kind
		verb     string
	}{
		{"cut n2 > n1" + five, facts.Unreachable, nil, ""},
		{"stop n1; address n1 10.0.0.7; restart n1" + five, facts.Misplaced, nil, ""},
		{"hold append n1" + five, facts.Present, catalog.Append, catalog.FaultHeld},
		{"hold append n2" + five, facts.Present, catalog.Append, catalog.FaultHeld},
		{"hold fsm n1" + five, facts.Present, catalog.Entry, catalog.FaultHeld},
		{"drop append-rpc n2>n1" + five, facts.Present, catalog.AppendRPC, catalog.FaultDropped},
		{"drop vote-rpc all>all; crash n2; advance 8s", facts.Present, catalog.VoteRPC, catalog.FaultDropped},
		{installLoop, facts.Present, catalog.InstallRPC, catalog.FaultDelayed},
	} {
		got, _ := stuck.On(end(t, n2Leads+c.commands), "")
		var kind *sm.Kind
		if op := got.Cause.Operation; op != nil {
			kind = op.Kind().Model()
		}
		if got.Cause.Absence != c.absence || kind != c.kind || got.Cause.Fault.Verb != c.verb {
			t.Errorf("%s: %+v", c.commands, got)
		}
	}
}

// Work in the background is only to blame if the follower's write is queued behind it.
func TestBackgroundWork(t *testing.T) {
	tier.Slow(t)
	const dropped = "n2's last request failed with … (dropped by rule 2)"
	for _, c := range []struct{ option, held, fault, want string }{
		{"disk-mode=pipelined", "compact", "drop append-rpc n2>n1", dropped},
		{"disk-mode=sync", "compact", "drop append-rpc n2>n1", dropped},
		{"disk-mode=pipelined", "compact", "hold append n1", "its disk has been busy with the write of entry # for # s (held by rule 2)"},
		{"disk-mode=sync", "compact", "advance 1ms", "its disk has been busy with the compaction of entries 1 to 6 for # s (held by rule 1)"},
		{"nodes=5", "snapshot", "drop append-rpc n2>n1", dropped},
		{"snapshot-disk=shared", "snapshot", "advance 1ms", "its disk has been busy with the write of the snapshot for # s (held by rule 1)"},
	} {
		t.Run(c.option+" "+c.fault, func(t *testing.T) {
			v := end(t, "cluster seed=4 leader=n2 TrailingLogs=2 "+c.option+"\nrun until leader; write n2 set a 1 x6 wait; advance 300ms; "+
				"hold "+c.held+" n1; snapshot n1; advance 200ms; "+c.fault+five)
			expect(t, stuck.At(v), "follower: n1 is 5 entries behind, …: "+c.want+"\nsnapshot: n1 has been …")
		})
	}
}

// TestWhyNoWinner: the cause is the same at every moment, whichever request has failed last.
func TestWhyNoWinner(t *testing.T) {
	tier.Slow(t)
	const heldVoter = "hold disk n3; write n1 set a 1 wait; cut n1 | n2 n3"
	for name, c := range map[string]struct{ text, want string }{
		"held voter":   {sized("") + heldVoter, "n3 does not answer n2: its disk has been busy with the write of entry # for # s (held by rule 1)"},
		"long timeout": {sized("rpc-timeout=1m retransmit=off") + heldVoter, "n3 does not answer n2: its disk …"},
		"cut snapshot": {sized(largeSnapshots) + n3Late + "advance 8s; cut n1 | n2 n3",
			"n3 does not answer n2: it has been waiting for the bytes of n1's snapshot for # s, and that link is cut"},
		"old addresses": {sized("") + "crash n2; crash n3; write n1 set a 1; advance 1s; address n2 10.0.0.2; address n3 10.0.0.3; restart n2; restart n3",
			"n1 has n2 at its old address, where nobody listens"},
	} {
		t.Run(name, func(t *testing.T) {
			last := end(t, c.text+"; advance 15s")
			for v := range moments(last) {
				if v.Now() > last.Now()-sm.Time(7*time.Second) && !t.Failed() {
					expect(t, stuck.At(v), "elections: # elections in # s had no winner. Now "+c.want)
				}
			}
		})
	}
}

func TestJoined(t *testing.T) {
	tier.Slow(t)
	for faults, want := range map[string]string{
		"cut n4 n5 | n1 n2 n3":           "follower: n4 …: it is cut off from n1. n5 is stuck in the same way",
		"disk n4 full; disk n5 full":     "follower: n4 … n5 is stuck in the same way",
		"disk n4 full; freeze n5":        "follower: n4 …\nfollower: n5 … frozen",
		"cut n4 | n1; freeze n5":         "follower: n4 … from n1\nfollower: n5 … frozen",
		"hold append n4; hold append n5": "follower: n4 … rule 1)\nfollower: n5 … rule 2)",
	} {
		expect(t, stuck.Joined(stuck.At(end(t, sized("nodes=5")+faults+"; write n1 set a 1 x5; advance 3s"))), want)
	}
}

func TestDelayMustExplainTheWait(t *testing.T) {
	tier.Slow(t)
	const large = "cluster seed=1 disk-rate=1MB/s snapshot-size=1GB\nrun until leader; write leader set x 1 wait; "
	const hangs = "snapshot: n# has been taking a snapshot for 5 s"
	for text, want := range map[string]string{
		large + "delay disk leader by=1ms": "",
		large + "delay disk leader by=10s": "",
		large + "delay disk leader by=20m": hangs + " (delayed by rule 1)",
		large + "hold snapshot leader":     hangs + " (held by rule 1)",

		// A later, shorter delay does not hide the long one.
		n2Leads + "write n2 set x 1 wait; delay snapshot n2 by=1m; delay disk n2 by=1ms": hangs + " (delayed by rule 1)",
	} {
		expect(t, stuck.At(end(t, text+"; snapshot leader; advance 5s")), want)
	}
}

func TestJoinedIgnoresTheWording(t *testing.T) {
	for faults, want := range map[string]int{"cut n4 n5 | n1 n2 n3": 1, "cut n4 | n1; freeze n5": 2} {
		all := stuck.At(end(t, sized("nodes=5")+faults+"; write n1 set a 1; advance 1500ms"))
		for _, line := range []string{all[0].Line, "other words"} {
			all[1].Line = line
			if got := stuck.Joined(all); len(got) != want {
				t.Errorf("%s: got %d lines, want %d", faults, len(got), want)
			}
		}
	}
}

func TestQueuedTimeIsNoWork(t *testing.T) {
	run := scenariotest.Lines(t, n2Leads+"delay disk n1 by=3s; write n2 set a 1; advance 100ms; transfer n3; advance 5500ms")
	expect(t, stuck.At(run.View()), "follower: n1 …: its disk has been busy with the write of its term or vote for 2.6 s (delayed by rule 1)")
}
