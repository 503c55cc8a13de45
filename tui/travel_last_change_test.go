package tui

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/tui/internal/prompt"
)

// lostWrites returns a cluster in which n1 has truncated its entries 4 and 5, and then restarted.
func lostWrites(t *testing.T, more ...string) *cockpit {
	t.Helper()
	return liveCockpit(t, "cluster seed=7", 120, 36, append([]string{"run until leader", "write leader set x 1 wait", "run until idle",
		"cut n1 | n2 n3", "write n1 set y 2", "write n1 set y 3", "advance 5s", "heal", "run until logs equal", "advance 1s",
		"crash n1", "advance 1s", "restart n1", "advance 2s"}, more...)...)
}

// changes presses < once for each text. The cursor must go back each time, unless there is no change.
func (c *cockpit) changes(texts ...string) {
	c.t.Helper()
	for _, text := range texts {
		before := c.at().Events()
		c.keys("<").shows(text)
		if moved := c.at().Events() < before; moved == strings.HasPrefix(text, "there is no") {
			c.t.Fatalf("%s: the cursor went from %d to %d", text, before, c.at().Events())
		}
	}
}

func TestChangesOfAMachine(t *testing.T) {
	live := lostWrites(t)
	for _, c := range []*cockpit{live, newCockpit(t, runSource(live.run()), 120, 36).keys("end")} {
		c.command("root exec@1")
		c.changes(`"set x 1" on n1 went from proposed to done`, "from executed to proposed", "from start to executed",
			`"set x 1" on n1 began`, "there is no earlier change of this operation")
		c.keys("end", "j", "j")
		c.changes("n1 applied entry 3 of term 2", "n1 began to apply entry 3", "n1 marked entry 3 of term 2 as committed", "n1 stored entry 3")
		c.keys("home", "<").shows("first select an operation")
	}
}

func TestChangesOfANode(t *testing.T) {
	tier.Slow(t)
	c := lostWrites(t).keys("tab")
	c.changes("n1's applied index went from 1 to 3", "applied index went from 0 to 1", "n1's commit index went from 0 to 4",
		"n1 restarted", "n1's role went from follower to crashed")
	// Views that move the selection by themselves must not end the sequence.
	for _, view := range []string{"1", "2", "3", "4", "5"} {
		c.keys("end", view).command("changed n1 term")
		c.shows("n1's term went from 2 to 3")
		c.changes("n1's term went from 1 to 2", "n1's term went from 0 to 1", "n1 started", "there is no earlier change of n1's term")
	}
	for line, text := range map[string]string{
		"changed n1 vote":     "n1's vote went from none to n1 in term 2",
		"changed n1 last":     "n1's last index went from 5 to 4",
		"changed n2 leader":   "n2's leader went from",
		"changed n3 role":     "n3's role went from candidate to leader",
		"changed n3 snapshot": "n3 started",
	} {
		c.keys("end").command(line)
		c.shows(text)
	}
}

func TestChangesOfACell(t *testing.T) {
	c := lostWrites(t, "crash n2", "forge n2 empty", "crash n3", "write n1 set z 1", "advance 1ms")
	c.command("goto -1ms")
	c.keys("2", "G")
	c.changes("n1 marked entry 4 of term 3 as committed", "n1 found entry 4 of term 3 on its disk", "n1 marked entry 4 of term 3",
		"n1 stored entry 4 of term 3", "n1 began to write entry 4 of term 3", "n1 truncated entry 4 of term 2", "n1 stored entry 4 of term 2",
		"n1 began to write entry 4 of term 2", "there is no earlier change of n1's log at index 4")
	c.keys("end", "G", "l")
	c.changes("n2 no longer has entry 4 of term 3 on its disk", "n2 marked entry 4 of term 3 as committed")
}

// The cell is empty, so only its node is selected.
func TestChangesOfATruncatedCell(t *testing.T) {
	c := lostWrites(t, "crash n1", "write leader set z 1 wait").keys("2", "G", "h", "h")
	if c.scene().Node != "n1" {
		t.Fatalf("the cursor is not on an empty cell:\n%s", c.screen())
	}
	c.changes("n1 truncated entry 5 of term 2", "n1 stored entry 5 of term 2")
}

func TestChangesOfACellInASnapshot(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7 TrailingLogs=0", 120, 36, "run until leader", "crash n3", "write leader set x 1 wait",
		"snapshot leader wait", "write leader set x 2 wait", "restart n3", "run until logs equal", "advance 1s")
	c.keys("2", "G", "k", "l", "l")
	c.changes("n3 has entry 3 in a snapshot", "there is no earlier change of n3's log at index 3")
}

func TestRunBack(t *testing.T) {
	c := lostWrites(t)
	run := c.run()
	var stops []int
	for range 2 { // it holds at first, so this goes to where it became true
		c.command("run back until leader")
		c.shows("PAST", `"leader" became true here`)
		stops = append(stops, c.at().Events())
		c.command("expect leader ; goto -1ns ; expect not leader")
		c.shows("expect not leader: yes")
		c.jump(stops[len(stops)-1])
	}
	if a, b := run.At(stops[0]).Leader(), run.At(stops[1]).Leader(); a != "n3" || b != "n1" {
		t.Errorf("it stopped at the leaders %q and %q", a, b)
	}
	for line, text := range map[string]string{
		"run back until term n1 > 9 ; quit":                    "never true before this moment (n1 has term 3)",
		"run back until state n1 CRASHED ; expect term n1 = 3": "expect term n1 = 3: yes",
		"run back until not term n1 > 9":                       "was true from the beginning",
		"run back until kind:truncate state:DONE":              "deleting > DONE",
		"run back until kind:snapshot":                         "no earlier event matches",
		"help run back":                                        "run back until CONDITION",
	} {
		c.keys("esc", "end").command(line)
		c.shows(text)
	}
}

// If time has passed since the last event, that event is in the past too.
func TestRunBackToTheLastEvent(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "run until idle", "cut n1 | n2 n3", "advance 1us")
	c.command("run back until type:command")
	if c.shows("PAST"); c.at().Events() != c.run().Events() {
		t.Errorf("it went to %d of %d events", c.at().Events(), c.run().Events())
	}
}

func TestRunBackCompletes(t *testing.T) {
	for text, want := range map[string]string{"run ": "back", "run back ": "until", "run back until lea": "leader", "changed n1 ": "vote"} {
		got := prompt.Complete(text, len(text), prompt.CompletionScope{Parser: promptParser()})
		if !slices.ContainsFunc(got.Candidates, func(c prompt.Candidate) bool { return c.Text == want }) ||
			strings.HasPrefix(text, "run back") != strings.HasPrefix(got.Usage, "run back") {
			t.Errorf("%q: %+v, expected %s", text, got, want)
		}
	}
}

// longRun shows the end of a recording with a number of events.
func longRun(tb testing.TB, events int) *cockpit {
	tb.Helper()
	run := timelinetest.Of(tb, recordertest.Workload(events))
	return newCockpit(tb, runSource(run), 120, 36).keys("end")
}

func TestEscStopsRunBack(t *testing.T) {
	const line = `run back until text:"no such text"`
	c := longRun(t, 2000)
	search := c.submitWithoutWork(line)
	c.elapse(time.Second).shows("searching at", "esc stops")
	c.press("esc")
	c.resume(search).hides("no earlier event", "searching")
	c.command(line)
	c.shows("no earlier event matches")
}

// BenchmarkBackMillion goes back from the end of a million events, as far as possible.
func BenchmarkBackMillion(b *testing.B) {
	c := longRun(b, 1_000_000)
	for _, line := range []string{"changed n1 role", "changed n1 vote", "changed n1 commit", "run back until term n1 > 99"} {
		b.Run(line, func(b *testing.B) {
			for b.Loop() {
				c.keys("end")
				c.command(line)
			}
		})
	}
}

func TestWatchAField(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader n1", "advance 300ms", "write n1 set x 1")
	before := c.at().Now()
	if c.command("watch n2 commit"); c.at().Now() != before || len(c.scene().Breaks) != 1 {
		t.Errorf("watch runs until %v, and sets %v", c.at().Now(), c.scene().Breaks)
	}
	c.command("continue")
	c.shows("paused")
	c.says("n2's commit index went from 2 to 3, because of n1's AppendEntries")
	changed := c.at().Now()
	c.command("advance 1s")

	c.command("goto 1.5s ; run")
	if c.shows("PAST", "went from 2 to 3"); c.at().Now() != changed {
		t.Errorf("in the past, it stops at %v instead of %v", c.at().Now(), changed)
	}

	c.command("goto end ; run back until changed n2 commitIndex")
	c.shows("PAST", "went from 2 to 3, because of")
	c.command("delete all ; goto 1.5s ; watch n3 commit ; run")
	c.shows("PAST", "(changed n3 commit): n3's commit index went from 2 to 3")
}
