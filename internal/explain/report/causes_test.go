package report

import (
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// TestCauses: a page names what blocked its write, also after the write has ended.
func TestCauses(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		name, scenario string
		exec           int // 0: Pick
		title, rest    string
	}{
		{"commit waits for disk", `cluster seed=1 disk=65ms..75ms net=200us..300us
run until leader
write leader set warm 1 wait
client rate=50 set=1 calls=40
advance 2s`, 0, "for n1's main goroutine, which was writing ", "| n1's disk (total) |"},

		{"burst paced by CommitTimeout", `cluster seed=1
run until leader
write leader set warm 1 wait
run until idle
delay append n1 by=10ms ; delay append n3 by=10ms
write leader set x 1 x500
run until answered`, 0, "(CommitTimeout=50ms), because a pipeline sends only one batch of MaxAppendEntries (64) per wake-up", "| sending waits for CommitTimeout |"},

		{"later write blocks", `cluster seed=1
run until leader n2
run until idle
write n2 set a 1
run until count append n2 DONE >= 2
delay append n2 by=60ms count=1
write n2 set b 2
run until answered`, 1, "it spent 61.5 ms on n2's disk, most of it waiting for n2's main goroutine, which was writing the later entry 4 to a slow disk (rule 1)", "See `append#"},

		{"timeout behind a full queue", `cluster seed=1
run until leader n2
write n2 set warm 1 wait
hold fsm n2
client rate=100 set=1 calls=200
advance 3s
write n2 set late 1 timeout=1s
advance 2s`, 202, "the full FSM queue (fsmMutateCh, 128 batches), behind n2's FSM.Apply of entry 4, held by rule 1", "timed out enqueuing"},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := scenariotest.Lines(t, c.scenario).View()
			m, _ := pick(t, v)
			if c.exec > 0 {
				m = v.Exec(c.exec).Machine
			}
			title, rest := cutTitle(Page(v, m, RunSource{}))
			if !strings.Contains(title, c.title) || !strings.Contains(rest, c.rest) {
				t.Errorf("want %q in the title, and %q below:\n%s\n%s", c.title, c.rest, title, rest)
			}
		})
	}
}

func TestTimedOutRowNamesItsCause(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n2\nrun until leader; run until idle; hold append n2; write n2 set a 1; advance 10ms; write n2 set b 1 timeout=1s; advance 2s").View()
	write := v.Exec(2)
	var b strings.Builder
	if err := v.Tree(write.Machine, replay.Options{Waits: latency.TreeWaits(v, write.Machine)}).Text(&b, replay.TreeStyle{}); err != nil {
		t.Fatal(err)
	}
	const want = "timed out waiting for n2's disk"
	if strings.Count(b.String(), want) != 2 {
		t.Errorf("want %q for the write and its apply:\n%s", want, b.String())
	}
	for _, m := range []replay.MachineView{write, v.Newest(catalog.Apply, "n2")} {
		if _, why := latency.EndingOf(v, m); why != want {
			t.Errorf("%s ends with %q, want %q", m.Name(), why, want)
		}
	}
}

// TestPageHidesNothing: a page about one write also has what is wrong with the whole run.
func TestPageHidesNothing(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ name, commands, want string }{
		{"hung write and refused one", "hold append n2; write n2 set a 1; write n1 set b 1; advance 3s", "## set a 1 "},
		{"one node diverges", "corrupt fsm n1; write n2 set a 1; advance 1s", "n1's data has diverged, because an injected fault (rule 1) made n1 apply entry 3"},
		{"all nodes fail alike", "fail fsm all; write n2 set a 1; advance 1s", "running nodes have the same wrong data"},
		{"shutdown with a hung disk", "hold append n2; write n2 set a 1; advance 10ms; stop n2; advance 20s; expect violation leader-exists", "explains leader-exists: see raftscope bug hung-disk"},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := scenariotest.Lines(t, "cluster leader=n2\nrun until leader; run until idle; "+c.commands).View()
			m, _ := pick(t, v)
			if page := Page(v, m, RunSource{}); !strings.Contains(page, c.want) {
				t.Errorf("want %q in\n%s", c.want, page)
			}
		})
	}
}

// The answer to an AppendEntries does not say that the follower's store failed, but the tree does.
func TestFollowersDiskError(t *testing.T) {
	v := scenariotest.Lines(t, `cluster seed=1
run until leader n2
run until idle and logs equal
fail append n1 with=ETIMEDOUT count=1
write n2 set b 2 wait
advance 1s`).View()
	var b strings.Builder
	if err := v.Tree(v.Exec(1).Machine, replay.Options{}).Text(&b, replay.TreeStyle{}); err != nil {
		t.Fatal(err)
	}
	const want = "n1's store failed: connection timed out"
	if text := b.String(); !strings.Contains(text, want) || strings.Contains(text, "differs before") {
		t.Errorf("the tree is\n%s", text)
	}
	for _, m := range v.ByKind(catalog.AppendRPC) {
		if rpc := v.Of(m); rpc.StateName() == catalog.Rejected && rpc.Reason() != want {
			t.Errorf("the reason of %s is %q", m.Name(), rpc.Reason())
		}
	}
}
