package scenario

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// byHand runs commands like a user, and returns their journal. "3ms! advance 1s" is interrupted after 3 ms.
func byHand(t *testing.T, first string, lines []string, opt engine.SessionOptions) *engine.Journal {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	s, err := engine.Start(enginetest.Cluster(t, first), opt)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, line := range lines {
		do := s.Do
		if text, rest, ok := strings.Cut(line, "! "); ok {
			after, _ := time.ParseDuration(strings.TrimSpace(text))
			line, do = rest, func(cmd grammar.Command) error {
				return s.DoUntil(cmd, engine.Moment{At: s.Now() + sm.Time(after)})
			}
		}
		for _, cmd := range enginetest.Commands(t, line) {
			if err := do(cmd); err != nil && !errors.Is(err, engine.ErrInterrupted) && !errors.As(err, new(*engine.CommandError)) {
				t.Fatalf("%s: %v", cmd, err)
			}
		}
	}
	return journalAt(t, s.Timeline().View().Later(s.Now()))
}

func journalAt(t *testing.T, v replay.View) *engine.Journal {
	t.Helper()
	j, err := engine.JournalOf(v)
	if err != nil {
		t.Fatal(err)
	}
	return j
}

func condOf(t *testing.T, text string) cond.Cond {
	t.Helper()
	return enginetest.Commands(t, "expect "+text)[0].(grammar.Expect).Cond
}

// markFirst marks a condition at the first event at which it holds.
func markFirst(t *testing.T, j *engine.Journal, text string) Mark {
	t.Helper()
	c := condOf(t, text)
	for n := range j.Past().Events() + 1 {
		if v := j.Past().Timeline().At(n); v.Holds(c) {
			return Mark{Events: n, At: v.Now(), Cond: c}
		}
	}
	t.Fatalf("%s never holds", text)
	return Mark{}
}

// saved returns the scenario of a journal, and checks it with a run of its own.
func saved(t *testing.T, j *engine.Journal, marks []Mark, opt engine.SessionOptions) (text string, left []Mark) {
	t.Helper()
	text, left, err := Story(t.Context(), j, marks, opt)
	if err != nil {
		t.Fatal(err)
	}
	v, err := Run(t.Context(), parseText(t, text), io.Discard, Options{})
	if err != nil || v.Failed+v.Violations > 0 || v.History.OK() == strings.Contains(text, "not linearizable") {
		t.Fatalf("the scenario fails: %v\n%s", err, text)
	}
	if v.Expectations < len(marks)-len(left) {
		t.Errorf("got %d expectations for %d marks, and %d are left", v.Expectations, len(marks), len(left))
	}
	if got, want := happened(v.Kept.View()), happened(j.Past()); got != want {
		t.Errorf("the scenario gives other events: %s\n%s", golden.Difference(got, want), text)
	}
	if late := time.Duration(v.Status.At - j.Past().Now()); late.Abs() > grammar.DurationMin {
		t.Errorf("the scenario ends %s after the run:\n%s", late, text)
	}
	return text, left
}

// happened returns the events of a run without its commands.
func happened(v replay.View) string {
	var b strings.Builder
	for i := range v.Events() {
		if e := v.Timeline().Event(i); e.Type != sm.Command {
			b.WriteString(human.Seconds(e.At) + " " + v.Timeline().Describe(i, false) + "\n")
		}
	}
	return b.String()
}

func TestStoryByHand(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		name, lines string
		marks       []string
		left        int
	}{
		{"steps", `write leader set x 0 ; run until leader ; write leader set x 1
			step ; step ; step ; restart n1 ; step ; step 5 ; finish exec@last
			advance 100ms ; advance 150ms ; note the leader goes down
			crash n3 ; crash n3
			1200ms! advance 24h
			run until last n1 = 99 timeout=300ms ; run until leader
			2ms! write leader set y 2 wait
			3ms! step 1000`,
			[]string{"count exec >= 1", "last n1 = 3", "commit n3 >= 3", "state n3 CRASHED", "told exec@last ok"}, 0},
		{"breakpoints", `run until leader ; break kind:append state:writing node:n1 ; write leader set x 1 ; run
			write leader set y 2 wait ; delete all ; run
			break kind:exec move:>DONE ignore=1 ; advance 1h ; disable 2 ; stop n2 ; restart n2 ; run until idle`,
			[]string{"last n3 = 3", "state n2 STOPPED"}, 1},
		{"plan", "run until leader ; write leader set x 1 wait ; truncate ; truncate plan",
			[]string{"count truncate >= 1", "kind:truncate type:born"}, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			j := byHand(t, "cluster seed=7", strings.Split(c.lines, "\n"), engine.SessionOptions{})
			var marks []Mark
			for _, text := range c.marks {
				marks = append(marks, markFirst(t, j, text))
			}
			text, left := saved(t, j, marks, engine.SessionOptions{})
			golden.Same(t, filepath.Join("testdata", c.name+".golden"), text)
			if len(left) != c.left {
				t.Errorf("left %v, expected %d marks", left, c.left)
			}
		})
	}
}

func TestStoryLeavesMarks(t *testing.T) {
	tier.Slow(t)
	j := byHand(t, "cluster", []string{"run until leader ; restart n1"}, engine.SessionOptions{})
	n, now, leader := j.Past().Events(), j.Past().Now(), condOf(t, "leader")
	mark := func(events int, at sm.Time, c cond.Cond) Mark { return Mark{Events: events, At: at, Cond: c} }
	marks := []Mark{
		mark(n, now, leader), mark(0, 0, condOf(t, "not leader")),
		mark(1, 0, leader), mark(n+1, now, leader), mark(n, now+1, leader), mark(-1, 0, leader), mark(n, now, nil), mark(n, now, condOf(t, "not leader n9")),
		mark(n, now, condOf(t, "text:restart")), // it holds, but the scenario lacks that command
	}
	if text, left := saved(t, j, marks, engine.SessionOptions{}); fmt.Sprint(left) != fmt.Sprint(marks[2:]) {
		t.Errorf("left %v of\n%s", left, text)
	}
}

func TestStoryExpectsViolations(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	j := journalAt(t, runOnce(t, filepath.Join(scenarios, "findings", "torn-vote.txt")).verdict.Kept.View())
	if text, _ := saved(t, j, nil, engine.SessionOptions{}); !strings.Contains(text, "\nexpect violation ") {
		t.Errorf("got\n%s", text)
	}
}

func TestStoryWithFile(t *testing.T) {
	tier.Slow(t)
	data, err := os.ReadFile(filepath.Join(stores, "alpha.db"))
	opt := engine.SessionOptions{Base: filepath.Join(t.TempDir(), "my files")}
	path := filepath.Join(opt.Base, "alpha.db")
	if err := errors.Join(err, os.Mkdir(opt.Base, 0o700), os.WriteFile(path, data, 0o600)); err != nil {
		t.Fatal(err)
	}
	j := byHand(t, "cluster start=off", []string{"forge n1 from=alpha.db ; start n1 ; advance 10ms"}, opt)
	if text, _ := saved(t, j, nil, opt); len(grammar.FilesRead(parseText(t, text).Commands())) != 1 {
		t.Errorf("got\n%s", text)
	}
	os.Remove(path)
	if _, _, err := Story(t.Context(), j, nil, opt); !errors.Is(err, engine.ErrDiverged) {
		t.Errorf("without the file: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, _, err := Story(ctx, j, nil, opt); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled: %v", err)
	}
}

// TestSavedAndSharedStories saves and shares random sessions, in which some commands are interrupted. Every
// second one ends at a random event.
func TestSavedAndSharedStories(t *testing.T) {
	tier.Slow(t)
	for n := range tier.Size(*stories) {
		seed := uint64(*firstStory + 300_000 + n)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c, first := newCommander(seed)
			lines := []string{"run until leader timeout=5s"}
			for _, line := range c.story(commandsPerStory) {
				switch {
				case strings.HasPrefix(line, "print "), strings.HasPrefix(line, "expect "):
				case c.rnd.IntN(4) == 0:
					lines = append(lines, fmt.Sprintf("%dus! %s", c.upTo(1<<c.upTo(20)), line))
				default:
					lines = append(lines, line)
				}
			}
			j := byHand(t, first, lines, engine.SessionOptions{})
			run := j.Past().Timeline()
			if n%2 == 1 {
				j = journalAt(t, run.At(run.Events()-c.rnd.IntN(run.Events()/2)))
			}
			var marks []Mark
			for range 6 { // each one holds until the end of its instant, but not much longer
				v := run.At(c.upTo(j.Past().Events()))
				end := min(run.EndOfInstant(v.Events()-1), j.Past().Events())
				text := fmt.Sprintf("count append-rpc >= %d and count append-rpc <= %d", v.Count(run.Kind("append-rpc"), ""), run.At(end).Count(run.Kind("append-rpc"), ""))
				marks = append(marks, Mark{Events: v.Events(), At: v.Now(), Cond: condOf(t, text)})
			}
			text, left := saved(t, j, marks, engine.SessionOptions{})
			if len(left) > 0 {
				t.Errorf("left %v of\n%s", left, text)
			}
			t.Logf("%d events, %d commands, %d characters", j.Past().Events(), len(j.Lines), len(shared(t, j)))
		})
	}
}

// shared returns the line of a journal, and checks that it leads to the same moment.
func shared(t *testing.T, j *engine.Journal) string {
	t.Helper()
	line, err := ShareLine(t.Context(), j, engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	story, err := ParseShareLine(line)
	if err != nil {
		t.Fatal(err)
	}
	s, err := story.Play(t.Context(), engine.SessionOptions{})
	if s != nil {
		defer s.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	var want sm.Digest
	for events := range j.Past().Batches() {
		for i := range events {
			want.Add(&events[i])
		}
	}
	if s.Digest() != want || s.Now() != j.Past().Now() {
		t.Errorf("the line gives the digest %s at %d, expected %s at %d", s.Digest(), s.Now(), want, j.Past().Now())
	}
	return line
}

// SnapshotInterval equals HeartbeatTimeout here. If both timers of the restarted node fire at the same time, their order
// depends on how the interrupted command ended.
func TestStoryWithSnapshotTimer(t *testing.T) {
	tier.FullOnly(t)
	j := byHand(t, "cluster seed=7 SnapshotThreshold=100 SnapshotInterval=1s TrailingLogs=10", []string{
		"run until leader ; client rate=100 ; crash n3 ; advance 10s ; restart n3",
		"12.693483s! advance 15s",
		"snapshot n2 ; crash n1 ; advance 2s ; restart n1 ; advance 3s",
	}, engine.SessionOptions{})
	if _, _, err := Story(t.Context(), j, nil, engine.SessionOptions{}); err != nil {
		t.Error(err)
	}
}
