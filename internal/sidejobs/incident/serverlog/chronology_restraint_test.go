package serverlog

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// TestRestraint has lines that suggest more than they prove, each followed by its control.
func TestRestraint(t *testing.T) {
	const (
		banner   = " a SAYS ==> Starting Consul agent..."
		misses   = formed + "; 10 a waits b 500ms; 10 a waits c 500ms; 10 a quits; 10 a follows"
		bWins    = "; 12 b misses a; 12 b campaigns 3; 12.1 b wins 3 2; 12.1 b leads; 12.1 b adds a; 12.1 b adds c; 12.1 b pipes c"
		weed     = "0 a SAYS Start Seaweed Master 4 at a:1; 1 a SAYS is leader true change event"
		rqlite   = " a SAYS rqlited starting, version 10"
		elected  = "1" + rqlite + "; 2 a SAYS this node (ID=a) is now Leader"
		empty    = "; 60" + rqlite + `; 61 a WARN failed to get previous log: previous-index=9 last-index=0 error="log not found"`
		opens    = " a SAYS opening store with node ID a, listening on "
		replaced = weed + "; 0 b SAYS Start Seaweed Master 4 at b:1; 20 a SAYS is leader false change event; " +
			"21 b SAYS is leader true change event; 60 b SAYS volume 3 is created"
		noLeader = " a SAYS [ERROR] topo leader: leader not selected yet"
		ends     = formed + "; 30 a appends b EOF; 30.1 a follows"
		bStarts  = " b SAYS Start Seaweed Master 4 at b:1"
		bCalls   = `; 0.5 b ERROR failed to make requestVote RPC: target="{Voter a a:1}" error=EOF`
		aAlone   = "1 a campaigns 2; 2 a wins 2 2; 2 a leads; 2 a adds b; 2 a adds c; 10 a quits; 10 a follows; 12 a campaigns 3; 12.1 a wins 3 2"
		aCallsC  = "; 13 a appends c i/o timeout; 14 a misses; 14 a campaigns 3; 16 a asks c i/o timeout"
		timeouts = "; 20 a appends b i/o timeout; 20 a appends c i/o timeout; 30 a appends b i/o timeout; 30 a appends c i/o timeout"

		aSendsSnapshot = `; 26 a ERROR failed to send snapshot to: peer="{Voter b b:1}" error="dial tcp b:1: connection refused"`
	)
	rejects := func(peer string) string {
		return ` a WARN appendEntries rejected, sending older logs: peer="{Voter ` + peer + " " + peer + `:1}" next=1`
	}

	var retries string
	for at := range strings.FieldsSeq("1 2 3 6 11 21") {
		retries += "; " + at + rejects("b") + at + "; " + at + rejects("c") + at
	}

	var loop string
	for at := range strings.FieldsSeq("20 24 28 32 36 40 44 48 52") {
		loop += "; " + at + " a launches; " + at + ".1 a SAYS panic: bad page"
	}

	for name, c := range map[string]struct{ lines, says, never string }{
		"a banner long before a warning": {"-" + banner + "; 50 a lacks; 60 a lacks", "since an unknown time", "a starts"},
		"a second banner":                {"1 a lacks; -" + banner + "; 50 a lacks; 60 a lacks", "a has restarted by now", "a starts"},
		"a banner with a time":           {"1" + banner + "; 50 a lacks", "10:00:01.000 ◆ a starts", ""},

		"a lost quorum without INFO": {"10 a waits b 1s; 10 a waits c 1s; 10 a quits; 30 a refuses b a", "no line shows a leader for 20 s", ""},
		"a lost quorum with INFO":    {misses + bWins, "no line shows a leader for 2.1 s", "cannot rule"},

		"the missed follower wins": {misses + bWins, "? ? ? no leader", "unreachable"},
		"it had refused requests":  {misses + "; 10 a appends b connection refused" + bWins, "1 request from a to b fails: connection refused", ""},

		"all logs end at a step-down": {ends, "no line shows a leader until the logs end.", "! "},
		"the program runs on":         {ends + "; 50 a SAYS [INFO]  core: usage is measured", "! a failed once", ""},
		"the leader removes itself": {formed + "; 30 a INFO removed ourself, transitioning to follower; 30 a follows; 32 b misses a",
			"no line shows a leader until the logs end 2 s later.", "The last leader"},

		"a peer starts later": {weed + refused("a", "b", 1, 3) + refused("a", "c", 50, 55), "requests from a to c fail", "to b fail"},
		"it never starts":     {weed + refused("a", "b", 1, 55), "from a to b fail", ""},
		"peers fail in turn": {formed + refused("a", "b", 8, 10) + refused("a", "c", 35, 41) + "; 43 a appends b EOF",
			"requests from a to c fail", "to replicate"},

		"one delay":        {formed + "; 10 a waits b 515ms; 20 a snapshots", "no outage", "! |unreachable"},
		"a longer silence": {formed + "; 10 a waits b 515ms; 10.5 a waits b 1s", "leads unreachable|! a led", ""},

		"a leader wakes slowly":   {formed + bWins + "; 19 a refuses b a; 19.2 a outdated b; 19.4 a follows", "a steps down only now", "stalled"},
		"it has logged meanwhile": {formed + bWins + "; 15 a snapshots; 19 a refuses b a; 19.2 a outdated b", "b wins", "stalled"},

		"rqlite is wiped": {"1" + rqlite + "; 2 a SAYS first log applied since node a started" + empty, "a is back without its data", ""},
		"it had no data":  {"1" + rqlite + empty, "a starts", "its data"},

		"rqlite moves": {"1" + rqlite + "; 1" + opens + "a:1" + empty + "; 61" + opens + "a:2", "a calls itself a:2, not a:1", ""},
		"it stays":     {"1" + rqlite + "; 1" + opens + "a:1" + empty + "; 61" + opens + "a:1", "a starts", "calls itself"},
		"its first write comes late": {"1" + rqlite + "; 2 a SAYS this node (ID=a) is now Leader; 9 a SAYS first log applied since node a started",
			"The last leader is a.", ""},

		"it still finds no leader": {replaced + "; 40" + noLeader, "leader not selected yet", "cut off"},
		"another row has begun":    {replaced + "; 35 c lacks; 40" + noLeader, "leader not selected yet", "cut off"},
		"the leader is new":        {replaced + "; 22" + noLeader, "b wins", "cut off"},

		"rejections that go on":      {retries[2:], "From 10:00:01.000, the leader a fails", ""},
		"a catch-up before failures": {"1" + rejects("b") + "; 1" + rejects("c") + timeouts, "From 10:00:20.000, the leader a fails", ""},

		"a panic without a time": {"1 a lacks; - a SAYS panic: bad page; 50 b lacks", "now or later, a panics|49 s ? ?", "down ?"},
		"a panic with a time":    {"1 a lacks; 2 a SAYS panic: bad page; 50 b lacks", "a is down", "or later"},

		"a timeout shows the loss": {formed + "; 12 c misses a; 12 c campaigns 3" + bWins, "after at least 100 ms without", ""},
		"a step-down shows it":     {misses + bWins, "after 2.1 s without", ""},

		"it is killed again and again": {weed + "; 0" + bStarts + bCalls + refused("a", "b", 10, 30) + "; 15" + bStarts + "; 30" + bStarts,
			"2 restarts without a logged stop, of b.|20 requests from a to b fail", "orderly"},
		"it is killed once": {weed + "; 0" + bStarts + bCalls + refused("a", "b", 10, 30) + "; 30" + bStarts, "requests from a to b fail", "restarts"},

		"a rolling restart": {formed + "; 10 b stops; 12 b launches; 20 c stops; 22 c launches", "2 orderly restarts, of b and c.", "logged stop"},
		"a new ID":          {formed + `; 19 b SAYS opening store with node ID fresh, listening on b:1; 20 a INFO pipelining replication: peer="{Voter fresh b:1}"`, "b may have been wiped or replaced", ""},
		"the same ID":       {formed + "; 20 a pipes b", "no outage", "wiped"},

		"a vote times out after the win": {elected + "; 4 a asks b i/o timeout; 6 a asks b i/o timeout", "leads", "unreachable"},
		"a timeout after an answer":      {elected + "; 3" + rejects("b") + "; 6 a appends b i/o timeout", "leads", "unreachable"},
		"a timeout without one":          {elected + "; 6 a appends b i/o timeout", "from a to b fail", ""},

		"timeouts after a stop": {formed + "; 10 b stops" + strings.ReplaceAll(refused("a", "b", 11, 30), "connection refused", "i/o timeout"),
			"b is asked to stop|18 s leads unreachable", ""},
		"refusals after a stop": {formed + "; 10 b stops" + refused("a", "b", 11, 30), "19.1 s leads stopped", ""},

		"a restart hides INFO": {formed + "; 20 b launches; 30 b lacks", "A part of the log of b has no INFO lines", "levels are missing"},
		"a banner before INFO": {"0 a launches; 0 a SAYS Cluster Address: https://a:1; 0 a launches; " + formed, "no outage", "no INFO"},
		"it keeps its level":   {formed + "; 20 b launches; 21 b starts; 30 b lacks", "b starts", "no INFO"},

		"a crash loop":       {formed + bWins + loop, "◆ b hears nothing from a|◆ b wins term 3|10:00:20.100 ◆ a panics", ""},
		"a quiet server":     {formed + "; 20 b snapshots", "18 s ? ? ? leader unknown", "silent"},
		"the first election": {formed, "a wins term 2", "without a leader"},
		"a power cut": {formed + "; 60 a launches; 60 a starts; 61 a misses; 61 a campaigns 3; 62 a wins 3 2",
			"There is no leader for between 2 s and 60 s.|after at least 2 s", "leader for 2 s"},
		"no earlier leader": {"1 b starts; 1 c starts; 12 c misses a; 12 c campaigns 3" + bWins,
			"no leader for at least 100 ms (perhaps 11.1 s or more)", "between"},

		"a voter's log is missing": {aAlone, "for 2.1 s, but these logs cannot rule one out", ""},
		"each voter has a log":     {"0 b starts; 0 b follows; 0 c starts; 0 c follows; " + aAlone, "a leader for 2.1 s.", "cannot rule"},

		"a warning is no request": {formed + "; 10 a waits b 1s" + refused("a", "b", 20, 25),
			"10:00:10.000 ◆ no answer from b. From 10:00:20.100 to 10:00:24.100, 5 requests|failed 5 times in 4 s|get no answer, and then fail", ""},
		"a late timeout counts in neither place": {formed + "; 9 a appends b i/o timeout" + refused("a", "b", 20, 25),
			"10:00:20.100 ◆ until 10:00:24.100, 5 requests|failed 5 times in 4 s", "no answer from"},
		"failures go on after a start": {formed + refused("a", "b", 20, 25) + "; 25 b starts" + refused("a", "b", 26, 29),
			"8 requests from a to b|failed 8 times in 8 s", "times more"},
		"a snapshot is a request too": {formed + refused("a", "b", 20, 25) + aSendsSnapshot, "6 requests from a to b|failed 6 times|AppendEntries and snapshots", ""},

		"only the next leader gets an answer": {misses + bWins + aCallsC, "10:00:13.000 ◆ until 10:00:16.000, 2 requests from a to c", ""},
		"the old leader has rejoined":         {misses + bWins + "; 12.5 b pipes a" + aCallsC, "10:00:16.000 ◆ 1 request from a to c", ""},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			s := sketch(t, c.lines)
			text := s.Overview(TextOptions{Width: 120}) + s.FindingsText(TextOptions{Width: 120})
			words := strings.Join(strings.Fields(text), " ")

			for part := range strings.SplitSeq(c.says, "|") {
				if !strings.Contains(words, part) {
					t.Errorf("expected %q in\n%s", part, text)
				}
			}
			for part := range strings.SplitSeq(c.never, "|") {
				if part != "" && strings.Contains(words, part) {
					t.Errorf("expected no %q in\n%s", part, text)
				}
			}
		})
	}
}

func TestAnOutageKeepsItsLinesAndGainsALimit(t *testing.T) {
	o := sketch(t, formed+"; 60 a launches; 60 a starts; 61 a misses; 61 a campaigns 3; 62 a wins 3 2").Chronology.Worst
	if got := [3]float64{secondOf(o.EarliestFrom), secondOf(o.From), secondOf(o.To)}; got != [3]float64{2, 60, 62} {
		t.Errorf("got the seconds %v, expected 2, 60 and 62", got)
	}
}

// Only its own later line shows that a quiet leader has kept its role.
func TestALaterLineProvesAQuietLeader(t *testing.T) {
	const lines = "0 a SAYS Start Seaweed Master 4 at a:1; 1 a SAYS is leader true change event; 50 a SAYS "
	for last, want := range map[string]string{"is leader false change event": "leads", "Start Seaweed Master 4 at a:1": "silent"} {
		if got := statesAt(sketch(t, lines+last), 30); got != want {
			t.Errorf("before %q, got %s, expected %s", last, got, want)
		}
	}
}

func TestTheLastLineIsNotTheEndIfEntriesFollow(t *testing.T) {
	lines := formed + refused("a", "b", 10, 20)
	for last, want := range map[int]string{20: "The last leader is a.\n", 50: "have later entries, until 10:00:50.000"} {
		if got := sketchWith(t, ledFor(2, 1, last), lines).Overview(TextOptions{Width: 400}); !strings.Contains(got, want) {
			t.Errorf("expected %q in\n%s", want, got)
		}
	}
}

func TestAServerMayHaveAnAnonymousLog(t *testing.T) {
	const calls = `; 9 a ERROR failed to make requestVote RPC: target="{Voter h:9333 h:19333}" error=EOF`
	for lines, want := range map[string]string{
		"1 a follows":            "h h:9333 h:19333 no log",
		"1 a follows; 2 b lacks": "h h:9333 h:19333 no known log",
		"2 b SAYS is leader false change event: h:9333.19333 =>":             "b h:9333 h:19333 10:00:02",
		"2 b SAYS is leader true change event: g:9333.19333 => h:9333.19333": "b h:9333 h:19333 10:00:02",
	} {
		got := sketch(t, lines+calls).serversTable()
		if !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("expected %q in\n%s", want, got)
		}
	}
}

// While n2 leads without a log, it can add n3 again.
func TestRemovalEndsWithAnUnseenLeader(t *testing.T) {
	const log = `2025-03-09T10:00:00.000Z [INFO]  raft: entering leader state: leader="Node at n1 [Leader]"
2025-03-09T10:00:01.000Z [INFO]  raft: updating configuration: command=RemoveServer server-id=n3 server-addr= servers="[{Suffrage:Voter ID:n1 Address:n1} {Suffrage:Voter ID:n2 Address:n2}]"
2025-03-09T10:00:05.000Z [INFO]  raft: entering follower state: follower="Node at n1 [Follower]" leader-address= leader-id=
2025-03-09T10:01:00.000Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr=n2 last-leader-id=n2
2025-03-09T10:01:00.000Z [INFO]  raft: entering candidate state: node="Node at n1 [Candidate]" term=4
2025-03-09T10:01:00.010Z [ERROR] raft: failed to make requestVote RPC: target="{Voter n2 n2}" error="connection refused" term=4
2025-03-09T10:01:02.000Z [WARN]  raft: Election timeout reached, restarting election
2025-03-09T10:01:02.000Z [INFO]  raft: entering candidate state: node="Node at n1 [Candidate]" term=5
2025-03-09T10:01:02.010Z [ERROR] raft: failed to make requestVote RPC: target="{Voter n2 n2}" error="connection refused" term=5
`
	s := storyIn(t, log)
	last := &s.Chronology.Rows[len(s.Chronology.Rows)-1]
	if !last.NoLeader || last.States[2] != StateUnknown {
		t.Errorf("expected no leader and an unknown n3 at the end, got\n%s", textOf(t, s))
	}
}
