package html

import (
	"context"
	"errors"
	stdhtml "html"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/sidejobs/incident/serverlog/derive"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

var (
	ids   = regexp.MustCompile(` id="([^"]*)"`)
	hrefs = regexp.MustCompile(` href="([^"]*)"`)
	tags  = regexp.MustCompile(`<[^>]*>`)
)

// written returns a page, after it has checked what holds for every page.
func written(t testing.TB, run *replay.Timeline, budget int) (*Page, string) {
	t.Helper()
	p, err := newPage(t.Context(), run.View(), Source{Name: "run.rsc", Files: "run.rsc"}, budget)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := p.Write(&b); err != nil {
		t.Fatal(err)
	}
	page, places := b.String(), make(map[string]bool)
	for _, id := range ids.FindAllStringSubmatch(page, -1) {
		if places["#"+id[1]] {
			t.Errorf("two elements have the id %q", id[1])
		}
		places["#"+id[1]] = true
	}
	for _, href := range hrefs.FindAllStringSubmatch(page, -1) {
		if !places[href[1]] {
			t.Errorf("a link leads to %q, which is not on the page", href[1])
		}
	}
	for _, wrong := range []string{"NaN", "Inf%", "ZgotmplZ", ` width="-`} {
		if i := strings.Index(page, wrong); i >= 0 {
			t.Errorf("the page has %q", page[max(0, i-40):i+len(wrong)])
		}
	}
	if i := strings.IndexFunc(page, func(r rune) bool { return r != '\n' && unicode.In(r, unicode.Cc, unicode.Bidi_Control) }); i >= 0 {
		t.Errorf("the page has a control character: %q", page[max(0, i-40):i+3])
	}
	return p, page
}

// text returns what a reader sees of a page.
func text(page string) string {
	return strings.Join(strings.Fields(stdhtml.UnescapeString(tags.ReplaceAllString(page, ""))), " ")
}

// sink is a load.Sink that fills a timeline.
type sink struct{ *replay.Timeline }

func (s sink) Take(events []sm.Event) error { return s.Append(events) }
func (sink) Reached(_, _ int64)             {}
func (sink) Waits(string)                   {}

func TestSaysWhatMatters(t *testing.T) {
	tier.SlowSweep(t)
	recorded := func(path string) func(testing.TB) *replay.Timeline {
		return func(t testing.TB) *replay.Timeline { return timelinetest.Recorded(t, repo.Root+"/"+path) }
	}
	scenario := func(name string) func(testing.TB) *replay.Timeline {
		return func(t testing.TB) *replay.Timeline { return scenariotest.Run(t, name) }
	}
	lines := func(text string) func(testing.TB) *replay.Timeline {
		return func(t testing.TB) *replay.Timeline { return scenariotest.Lines(t, text) }
	}
	servers := func(n string) func(testing.TB) *replay.Timeline {
		return func(t testing.TB) *replay.Timeline {
			run := sink{replay.NewTimeline()}
			files := join.Recordings{Paths: []string{repo.Root + "/testdata/recordings/servers/consul-server-" + n + ".rsc"}}
			if err := files.Read(t.Context(), run); err != nil {
				t.Fatal(err)
			}
			return run.Timeline
		}
	}
	const safe = "no violation of raft's safety invariants"
	for i, c := range []struct {
		run      func(testing.TB) *replay.Timeline
		headline string
		has      []string
		lacks    string
	}{
		{
			recorded("tui/internal/pane/testdata/truncation.rsc"), `set a 1, set b 2 and set c 3 failed with "leadership lost" and were lost.`,
			[]string{
				"the cut link to n1 or n2", "At 2.577 s, n3 stepped down: its lease", "6 writes: 3 ok, 3 failed (lost).",
				"1.564 ◆ cut n3 | n1 n2", "3.312 n1 wins term 3", "3.826 n3 has removed entries 4–6", "length 3.829 s", safe,
			}, "leaves out",
		},
		{
			scenario("told-error-applied"), `incr d failed with "connection lost: the node went down" and was applied anyway.`,
			[]string{"This is a simulation", "incr c was retried and applied more than once.", "2 writes: 1 ok, 1 failed (applied anyway)."}, "and then lost",
		},
		{
			recorded("testdata/violations/election-safety.rsc"), "An invariant is broken: n1 and n2 were both elected leader of term 2.",
			[]string{"Two nodes were elected leader of the same term.", "The invariant “election-safety”"}, safe,
		},
		{
			recorded("testdata/recordings/history/stale-answer.rsc"), "The response to get x on n3 is not linearizable.",
			[]string{"is not linearizable. read#5 (n3: get x) was told 1"}, "key y",
		},
		{
			scenario("restore-backup"), "set x 2 was acknowledged and then lost.",
			[]string{"which undoes 1 acknowledged write", "2 ok (1 lost later), 1 failed (lost).", "n1 has installed a snapshot up to entry 6"}, "installed 1 snapshot",
		},
		{
			servers("1"), "Writes were slow from 0.285 to 0.434 s (median 57.5 ms).",
			[]string{"Writes waited for consul-server-1's disk (97 %).", "At the end: consul-server-1 stopped recording", "269 writes: 268 ok, 1 not recorded", "0 s is 00:00:00", "slow writes"}, "No server is recorded",
		},
		{servers("3"), "consul-server-3 applied the log up to entry 700000269, but the leader's writes are not recorded.", nil, "no writes"},
		{
			scenario("findings/stuck-install"), "An invariant is broken: n1 has been stuck at commit index 12",
			[]string{"A healthy node never caught up.", "n3 has sent n1 a snapshot 12 times", "more installs until"}, "✓ raftscope",
		},
		{
			scenario("stale-read"), "1 stale read returned old data at 1.204 s.",
			[]string{"This stale read missed set x new.", "n3's leadership transfer failed with", "This is an example of the stale reads."}, "is told old",
		},
		{
			scenario("findings/torn-vote"), "set y 1 was acknowledged and then lost.",
			[]string{"its log lacks entry 5 (term 3)", "only 1 of 3 nodes may still have it: n2"}, "entry 3/5",
		},
		{
			scenario("findings/wrong-commit"), "An invariant is broken: entry 4 (term 3) is committed on n2, and at the same index entry 4 (term 2) on n3.",
			[]string{"Nodes disagreed about committed data.", "A node removed an entry that it had already applied.", "on n3 was truncated after it was applied"}, "APPLIED > TRUNCATED",
		},
		{
			scenario("restart-replay"), "At 1.168 s, n1 crashed. 2 more crashes followed.",
			[]string{"1.368 n1 crashes; n1 starts", "7 writes: all ok"}, "1 snapshot failed",
		},
		{
			scenario("hold-quorum"), "set x 1 and set x 2 took 312 ms to 2.01 s.",
			[]string{"They mostly waited for the offline node n1 or n2's disk.", "rule 2: hold append n2 count=1"}, "✓ raftscope",
		},
		{
			lines("cluster nodes=3 seed=2\nrun until leader\nwrite n3 set a 1 wait\nadvance 200ms\nstop n1\nstop n2\nstop n3\nadvance 1s\n"), "1 write: ok.",
			[]string{"set a 1 took 10.1 ms.", "At the end: n1, n2 and n3 shut down cleanly. The last leader was n3."}, "At the end: No leader",
		},
		{
			lines("cluster leader=n1\nrun until leader; crash n3; transfer n3; advance 200ms; stop n1; advance 1s; restart n1; advance 3s\n"),
			"At 1.415 s, n3 crashed.", []string{"There were no writes.", "◆ transfer n3", "the leader n1 shuts down"}, "was transferred",
		},
		{func(testing.TB) *replay.Timeline { return replay.NewTimeline() }, "This recording has no events.", nil, safe},
	} {
		t.Run(c.headline, func(t *testing.T) {
			tier.Sample(t, i)
			run := c.run(t)
			p, page := written(t, run, Budget)
			if !strings.HasPrefix(p.content.Headline, c.headline) {
				t.Errorf("the headline is %q", p.content.Headline)
			}
			seen := text(page)
			for _, want := range c.has {
				if !strings.Contains(seen, want) {
					t.Errorf("the page lacks %q", want)
				}
			}
			if strings.Contains(seen, c.lacks) {
				t.Errorf("the page says %q", c.lacks)
			}
			if _, again := written(t, run, Budget); again != page {
				t.Error("the same run gives another page")
			}
		})
	}
}

// TestBudget has a run whose rare events come after many ordinary writes.
func TestBudget(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, "cluster nodes=3 seed=2\nrun until leader\nclient rate=300\nadvance 1s\ncrash n3\nadvance 3s\n")
	const budget = 1_000_000
	p, page := written(t, run, budget)
	if len(page) > budget || len(page) < budget*9/10 {
		t.Errorf("the page has %d bytes, want a little less than %d", len(page), budget)
	}
	for _, g := range p.content.Groups {
		if len(g.Trees) == 0 || g.noun == "election" && g.Missing() > 0 {
			t.Errorf("%s: the page has %d of %d", g.Title, len(g.Trees), g.Total())
		}
	}
	for _, f := range p.content.Findings {
		if slices.ContainsFunc(f.Links, func(l labeledRef) bool { return l.Anchor == "" }) {
			t.Errorf("%q names something that is left out", f.Title)
		}
	}
	if left := human.JoinAnd(p.LeftOut()); !strings.Contains(left, "other writes") || !strings.Contains(text(page), "leaves out "+left+".") {
		t.Errorf("the page leaves out %q, or does not say so", left)
	}
}

// TestFailover has many writes that are refused for the same reason.
func TestFailover(t *testing.T) {
	run := scenariotest.Lines(t, "cluster nodes=3 seed=2\nrun until leader\nadvance 200ms\ncrash n3\n"+strings.Repeat("write n1 set a 1\nadvance 10ms\n", 40)+"advance 3s\n")
	p, page := written(t, run, Budget/5)
	o := p.content.Overview
	if rows := rowsOf(page); p.content.AllPeriods != nil || !strings.Contains(strings.Join(rows, " "), `40 got "node is not the leader"`) {
		t.Errorf("the table does not sum up the errors: %q", rows)
	}
	if !strings.Contains(p.content.Headline, `40 writes failed with "node is not the leader"`) || !strings.HasPrefix(p.content.First.Why, "an example of the failed writes") {
		t.Errorf("the headline is %q, and the first picture is %s", p.content.Headline, p.content.First.Why)
	}
	if got := p.content.Subheads[0]; !strings.Contains(got, "after the crash of the leader n3") {
		t.Errorf("below the headline: %q", got)
	}
	var ticks []string
	for _, tick := range o.Ticks {
		ticks = append(ticks, tick.Text)
	}
	if !slices.Contains(ticks, "1.0 s") && !slices.Contains(ticks, "2.0 s") {
		t.Errorf("the ticks are not at round times: %q", ticks)
	}
}

func TestMarksKeepTheirDistance(t *testing.T) {
	var l overviewLane
	for _, column := range []int{100, 98, 108, 116, 50} {
		l.mark(column, overviewPin{})
	}
	var phone []int
	for _, m := range l.Marks {
		if !m.Crowded {
			phone = append(phone, m.column)
		}
	}
	if len(l.Marks) != 4 || !slices.Equal(phone, []int{100, 116, 50}) {
		t.Errorf("the lane has %d marks, and on a phone those at %v", len(l.Marks), phone)
	}
}

func TestEveryRuleHasPlainWords(t *testing.T) {
	for _, name := range rules.Names() {
		if rankOf(brokenRule{Rule: name}) < 0 {
			t.Errorf("breaches lacks %s", name)
		}
	}
}

func TestServerLogs(t *testing.T) {
	const lines = `2026-03-01T16:39:50.000Z [INFO]  raft: entering follower state: follower="Node at a:8300 [Follower]" leader-address= leader-id=
2026-03-01T16:39:51.000Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=
2026-03-01T16:39:51.001Z [INFO]  raft: entering candidate state: node="Node at a:8300 [Candidate]" term=2
2026-03-01T16:39:51.020Z [INFO]  raft: election won: term=2 tally=2
2026-03-01T16:39:51.021Z [INFO]  raft: entering leader state: leader="Node at a:8300 [Leader]"
2026-03-01T16:39:58.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down
2026-03-01T16:39:58.001Z [INFO]  raft: entering follower state: follower="Node at a:8300 [Follower]" leader-address= leader-id=
`
	path := filepath.Join(t.TempDir(), "a.log")
	if err := os.WriteFile(path, []byte(lines), 0o600); err != nil {
		t.Fatal(err)
	}
	story, err := serverlog.Read(t.Context(), []serverlog.Input{{Path: path}}, serverlog.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := derive.Timeline(story)
	if err != nil {
		t.Fatal(err)
	}
	_, page := written(t, run, Budget)
	for _, want := range []string{"derived from the logs of servers", "16:39:58.000", "failed to contact quorum of nodes"} {
		if !strings.Contains(text(page), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

func TestHostileRuns(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(tier.Size(3)) {
		written(t, timelinetest.Hostile(t, rand.New(rand.NewPCG(seed, 0)), 1+10*int(seed)), Budget/4)
	}
}

// jobs returns a run with a kind for each name, and a machine of each kind.
func jobs(t *testing.T, doc string, names ...string) *replay.Timeline {
	run := replay.NewTimeline()
	for i, name := range names {
		kind := sm.KindSpec{Name: name, Doc: doc}
		for s := range statesMax {
			kind.States = append(kind.States, sm.StateSpec{Name: string(rune('a' + s)), Doc: doc, Flags: sm.Initial | sm.Final})
		}
		born := sm.Event{Seq: uint64(i + 1), Type: sm.Born, Machine: sm.ID(i + 1), Kind: name}
		if err := errors.Join(run.AddKinds([]sm.KindSpec{kind}), run.Append([]sm.Event{born})); err != nil {
			t.Fatal(err)
		}
	}
	return run
}

func TestLongExplanationsLeaveRoom(t *testing.T) {
	run := jobs(t, strings.Repeat(`"`, textMax), strings.Split("abcdefghijklmnopqrstuvwxyz", "")...)
	p, page := written(t, run, Budget/5)
	if len(page) > Budget/5 || len(p.LeftOut()) > 0 || strings.Contains(page, "dqlite") {
		t.Errorf("the page has %d bytes, leaves out %q, and says: %s", len(page), p.LeftOut(), p.content.Origin)
	}
}

// One machine with many moves is the effect of all others.
func TestTreesShareALongMachine(t *testing.T) {
	tier.FullOnly(t)
	const roots, moves = 500, 40_000
	run := jobs(t, "A job.", "job")
	var events []sm.Event
	for id := sm.ID(2); id < 2+roots; id++ {
		events = append(events, sm.Event{Type: sm.Born, Machine: id, Kind: "job"}, sm.Event{Type: sm.Linked, Machine: 1, Other: id})
	}
	events = append(events, slices.Repeat([]sm.Event{{Type: sm.Moved, Machine: 1}}, moves)...)
	for i := range events {
		events[i].Seq = uint64(i + 2)
	}
	if err := run.Append(events); err != nil {
		t.Fatal(err)
	}
	if p, _ := written(t, run, Budget); len(p.content.Groups[0].Trees) > 2*readMax/moves {
		t.Errorf("the page has read the moves for %d trees", len(p.content.Groups[0].Trees))
	}
}

func TestErrors(t *testing.T) {
	tier.Slow(t)
	run := timelinetest.Large(t, 100)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := New(ctx, run.View(), Source{}); !errors.Is(err, context.Canceled) {
		t.Errorf("New returns %v after a cancellation", err)
	}
	p, _ := written(t, run, Budget)
	r, w := io.Pipe()
	r.Close()
	if err := p.Write(w); !errors.Is(err, io.ErrClosedPipe) {
		t.Errorf("Write returns %v, want the error of the writer", err)
	}
}

func TestHeadlineSaysWhatIsStuck(t *testing.T) {
	tier.Slow(t)
	const (
		load     = "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 500ms; "
		troubles = "crash n1 for=3s; advance 4s; "
	)
	for fault, want := range map[string]string{
		troubles + "hold append leader":            "writes have had no response",
		"hold fsm follower":                        "n2's FSM is 22 entries behind",
		"fail append follower":                     "n2 is 22 entries behind, and has made no progress",
		"crash follower; crash leader; advance 5s": "3 elections in 7 s had no winner",
	} {
		p, _ := written(t, scenariotest.Lines(t, load+fault+"; advance 2s").View().Timeline(), Budget)
		if got := p.content.Headline; !strings.Contains(strings.ToLower(got), strings.ToLower(want)) {
			t.Errorf("%s: %q lacks %q", fault, got, want)
		}
	}
}
