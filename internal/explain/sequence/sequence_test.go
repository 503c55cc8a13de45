package sequence_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/sequence"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// TestScenarios compares everything that happened in whole runs with golden files.
func TestScenarios(t *testing.T) {
	for _, name := range []string{"truncation", "election", "split-vote", "message-faults", "late-duplicate", "one-way"} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			tl := scenariotest.Run(t, name)
			s := sequence.Of(tl.View(), 0, tl.Events())
			checkTimes(t, s)
			golden.Same(t, "testdata/"+name+".txt", text(s))
		})
	}
}

// TestHeadlines lists what the headline says in whole runs. Sentences that only differ in numbers count
// as the same. After a change, read the new lines: each must be true at its moment.
func TestHeadlines(t *testing.T) {
	tier.Slow(t)
	var b strings.Builder
	said, number := map[string]bool{}, regexp.MustCompile(`\d+`)
	for _, name := range []string{"election", "truncation", "lost-write", "freeze", "hold-quorum", "transfer", "snapshot-install"} {
		fmt.Fprintf(&b, "== %s\n", name)
		tl := scenariotest.Run(t, name)
		for at, ok := tl.NextVisible(0, 1); ok; at, ok = tl.NextVisible(at, 1) {
			h := sequence.Headline(tl.At(at))
			text := strings.TrimSpace(h.Text + "  " + h.More)
			if key := number.ReplaceAllString(text, "0"); !said[key] {
				said[key] = true
				fmt.Fprintf(&b, "%s  %s\n", human.Seconds(tl.At(at).Now()), text)
			}
		}
	}
	golden.Same(t, "testdata/headlines.txt", b.String())
}

// TestForetold checks that messages in flight arrive when the sequence says.
func TestForetold(t *testing.T) {
	type way struct {
		request *replay.Machine
		answer  bool
	}
	tl := scenariotest.Run(t, "follower-batch")
	arrived := map[way]sm.Time{}
	for _, m := range sequence.Of(tl.View(), 0, tl.Events()).Messages {
		arrived[way{m.Machine, m.Answer}] = m.Arrives
	}
	for at, ok := tl.NextVisible(0, 1); ok; at, ok = tl.NextVisible(at, 1) {
		v := tl.At(at)
		for _, m := range sequence.Of(v, at, at).Messages {
			if is := arrived[way{m.Machine, m.Answer}]; m.Fate == sequence.Flying && m.Arrives > 0 && m.Arrives != is {
				t.Errorf("%s: %s from %s to %s arrives at %s, but is foretold for %s", human.Seconds(v.Now()), m.Text, m.From, m.To, human.Seconds(is), human.Seconds(m.Arrives))
			}
		}
	}
}

// TestSkip walks through a run in both directions, one thing at a time.
func TestSkip(t *testing.T) {
	tl := scenariotest.Run(t, "election")
	var forward, back []int
	for at := 0; at < tl.Events(); forward = append(forward, at) {
		at = sequence.Skip(tl, at, 1)
	}
	for at := tl.Events(); at > 0; back = append(back, at) {
		if next := sequence.Skip(tl, at, -1); next < at {
			at = next
		} else {
			t.Fatalf("event %d has nothing before it", at)
		}
	}
	if len(forward) < 50 || max(len(forward), len(back))-min(len(forward), len(back)) > 1 {
		t.Errorf("%d things forward, %d back", len(forward), len(back))
	}
}

// checkTimes checks that everything is in order, and that no message arrives before it is sent.
func checkTimes(t *testing.T, s *sequence.Sequence) {
	t.Helper()
	if !slices.IsSortedFunc(s.Notes, func(a, b sequence.NodeNote) int { return int(a.At - b.At) }) {
		t.Error("notes are not in order")
	}
	if !slices.IsSortedFunc(s.Roles, func(a, b sequence.RoleChange) int { return int(a.At - b.At) }) {
		t.Error("roles are not in order")
	}
	for _, m := range s.Messages {
		if m.Arrives != 0 && m.Arrives <= m.Sent {
			t.Errorf("%s from %s to %s arrives at %d, but is sent at %d", m.Text, m.From, m.To, m.Arrives, m.Sent)
		}
	}
}

// text lists a sequence by time: notes, messages sent, and messages that arrive.
func text(s *sequence.Sequence) string {
	type line struct {
		at   sm.Time
		text string
	}
	var lines []line
	for _, n := range s.Notes {
		sign := [...]string{sequence.Does: "", sequence.Asks: "▸ ", sequence.Answers: "◂ ", sequence.Fault: "◆ ", sequence.Will: "▁ "}[n.Sign]
		lines = append(lines, line{n.At, fmt.Sprintf("%s  %s%s", n.Node, sign, n.Text)})
	}
	for _, m := range s.Messages {
		fate := [...]string{sequence.Arrived: "", sequence.Flying: ", in flight", sequence.Held: ", held", sequence.Lost: " ✗"}[m.Fate]
		lines = append(lines, line{m.Sent, fmt.Sprintf("%s ──▶ %s  %s%s", m.From, m.To, m.Text, fate)})
		if m.Arrives > 0 {
			lines = append(lines, line{m.Arrives, fmt.Sprintf("%s ──▶ %s  %s, sent %s ago", m.From, m.To, m.Text, human.Exact(m.Arrives-m.Sent))})
		}
	}
	slices.SortStableFunc(lines, func(a, b line) int { return int(a.at - b.at) })
	var b strings.Builder
	for _, l := range lines {
		fmt.Fprintf(&b, "%s  %s\n", human.Seconds(l.at), strings.TrimSpace(l.text))
	}
	return b.String()
}

// TestHeldWork: a disk does not work while a user holds it.
func TestHeldWork(t *testing.T) {
	tl := scenariotest.Lines(t, `cluster nodes=3 seed=4
run until leader
write leader set x 0
run until append@last writing
advance 100us
hold append@last
advance 10ms
release append@last
run until answered`)
	v := tl.View()
	var worked, took sm.Time
	for _, w := range sequence.Of(v, 0, v.Events()).Work {
		if m := v.Of(w.Machine); len(m.Holds()) > 0 {
			worked += w.To - w.From
			_, took = m.Motion()
		}
	}
	if took < 10e6 || worked != took-10e6 {
		t.Errorf("the disk worked for %s of %s", human.Exact(worked), human.Exact(took))
	}
}

func TestCachesAndPowerCutsHaveTheirOwnWords(t *testing.T) {
	run := scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; run until logs equal and idle\n"+
		"disk n2 nosync ; write n1 set x 1 wait ; advance 200ms ; crash n2 power ; restart n2 ; run until logs equal and idle\n"+
		"crash n2 ; advance 1ms ; crash n2 power ; disk n2 heal ; crash n3 power")
	s := sequence.Of(run.View(), 0, run.Events())

	got := map[string]int{}
	for _, n := range s.Notes {
		got[n.Node+" "+n.Text]++
	}
	for _, m := range s.Messages {
		got[m.From+": "+m.Text]++
	}
	for text, want := range map[string]int{
		"n2 stores 2": 1, "n2 caches 3": 2, "n2: cached": 2, "n2 loses power": 2, "n2 crashes": 1,
		"n3 stores 3": 1, "n3: cached": 0, "n3 crashes": 1,
	} {
		if got[text] != want {
			t.Errorf("%q appears %d times, want %d", text, got[text], want)
		}
	}
}
