package tui

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

// The first hit is on the screen while you type. esc goes back, and enter stays there.
func TestSearch(t *testing.T) {
	tier.Slow(t)
	c := replayCockpit(t, "internal/pane/testdata/truncation.rsc", 120, 36)
	c.command("goto event 300")
	before, selected := c.at().Events(), c.scene().Selected
	c.keys("/")
	for _, test := range []struct{ typed, shown string }{
		{"set", "/ set"},
		{" b", "1 of 2  set a 1, set b 2 and set c 3 failed"},
		{"x", `No hit for "set bx" in the events or the outcome.`},
		{"backspace", "1 of 2  set a 1, set b 2 and set c 3 failed"},
		{"ctrl+u", "── search"},
		{`"set b`, "1 of 6  command: write n3 set b 2"},
		{"ctrl+u", "── search"},
		{"nodes:n2", `unknown word "nodes:n2". Did you mean "node:n2"?`},
		{"ctrl+u", "── search"},
		{`"disk write"`, "17 of 30  n3 disk write"}, // as the tree calls it
		{"ctrl+u", "── search"},
		{"stores entries 4-6", "n2 stores entries 4–6"},
		{"ctrl+u", "── search"},
		{"completes a majority", "response completes a majority"}, // only a sentence has these words
		{"ctrl+u", "an event like truncation"},
		{"initial configuration", "1 of 3  n3 log INFO: initial configuration"}, // all are earlier
	} {
		c.keys(test.typed)
		c.shows(test.shown)
	}
	c.keys("esc")
	if s := c.scene(); s.View.Events() != before || s.Selected != selected || !s.Found.Empty() {
		t.Errorf("esc leads to event %d, want %d", s.View.Events(), before)
	}
}

// n and N visit every hit, also those of the same instant, and continue at the other end.
func TestNextHit(t *testing.T) {
	tier.Slow(t)
	for _, view := range []string{"1", "5"} {
		c := replayCockpit(t, "internal/pane/testdata/truncation.rsc", 120, 36)
		c.keys(view, "home", "/", `"set b"`, "enter")
		for _, test := range []struct{ key, shown string }{
			{"n", "2 of 6"}, {"n", "3 of 6"}, {"n", "4 of 6"}, {"n", "5 of 6"}, {"n", "6 of 6"}, {"n", "from the beginning again: 1 of 6"},
			{"N", "from the end again: 6 of 6"}, {"N", "5 of 6"}, {"N", "4 of 6"}, {"N", "3 of 6"}, {"N", "2 of 6"}, {"N", "1 of 6"},
		} {
			c.keys(test.key)
			c.shows(test.shown)
		}
	}
}

// In a long run, the hit is on the screen before all are counted.
func TestSearchCounts(t *testing.T) {
	tier.Slow(t)
	c := longRun(t, 20_000).keys("home", "/")
	c.update(tea.PasteMsg{Content: `"key7"`})
	c.until(func() bool { return strings.Contains(c.screen(), "1 of ") })
	c.matches(`1 of \d+\+ `)
	c.settle()
	c.matches(`1 of \d+ `)
}

func TestSearchPrefersKeys(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).types(`put answers 1 wait ; put answer 42 wait ; put term 1 wait ; put "a b" 2 wait ; put a 3 wait ; del answer wait`)
	for typed, want := range map[string]string{
		"answer":             `1 of 2  n2 set answer 42`,
		"key:answer":         `1 of 2  n2 set answer 42`,
		"term":               `1 of 1  n2 set term 1`,
		"a":                  `1 of 1  n2 set a 3`,
		"a b":                `1 of 1  n2 set "a b" 2`,
		"node:n2 key:answer": `1 of 2 `,
		"key:answe":          `No write has the key "answe"`,
		`"answer"`:           `answered`,
	} {
		c.keys("home", "/", typed).shows(want)
		c.keys("esc")
	}
	c.keys("home").types("find term").says("n2 set term 1")
	c.keys("home").types("find text:term").hides("n2 set term 1")
}

// findsEachRow pastes the words of each row of the outcome, and expects a hit where enter on that row leads.
func (c *cockpit) findsEachRow() {
	c.t.Helper()
	for down, text := 0, ""; text != "the end of the run"; down++ {
		c.keys("O", "g").keys(slices.Repeat([]string{"j"}, down)...)
		text = c.outcomeRows()[down].Text
		want := c.keys("enter").at().Now()

		c.keys("O", "/").tell(tea.PasteMsg{Content: text})
		for c.keys("enter"); c.at().Now() != want || !strings.Contains(c.message(), " of "); c.keys("n") {
			namesScope := strings.Contains(c.message(), "For more than") || strings.Contains(c.message(), "covers only")
			if !namesScope || strings.Contains(c.message(), "again: ") {
				c.t.Errorf("%q does not lead to its row: %s", text, c.message())
				break
			}
		}
	}
}

func TestSearchFindsEachRowOfTheOutcome(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for seed := range tier.Size(12) {
		whole := scenariotest.Breaking(t, scenariotest.Troubled(uint64(seed)))
		newCockpit(t, runSource(whole), 120, 36).findsEachRow()
	}
	slowCockpit(t).findsEachRow()
	joinedCockpit(t, "0-9").findsEachRow()
	replayCockpit(t, dqliteTrace, 120, 36).findsEachRow()
}

func TestSearchFollowsTheRun(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader")
	c.keys("/", "pear", "enter").says(`No hit for "pear"`)
	c.types("put pear 1 wait").keys("n").says("1 of 1 n1 set pear 1")
	c.keys("end").types("put pear 2 wait").keys("N").says("2 of 2 n1 set pear 2")
	c.keys("end", "u", "N").says("1 of 1 n1 set pear 1")

	c.keys("end").types("truncate").types("advance 1s")
	for _, view := range []string{"5", "4", "3", "2", "1"} {
		c.keys(view, "home", "/", "truncation", "enter").says("1 of 1 ")
		c.keys("home", "/", "removed", "enter").says("1 of 1 n1 has removed")
	}
	c.keys("end").types("truncate").types("advance 1s").keys("N").says("2 of 2 ")
	c.keys("esc", "n").says("press / to search first")
	c.keys("/", "nodes:n2", "enter").says(`Did you mean "node:n2"?`)
}

func TestSearchKnowsTheTruncationOfDqlite(t *testing.T) {
	replayCockpit(t, dqliteTrace, 120, 36).types("find truncation").matches(`1 of \d+  \w+ removes entr`)
}

func TestKeysWaitForAQuickSearch(t *testing.T) {
	c := longRun(t, 2000).keys("home")
	work := c.submitWithoutWork("find kind:exec")
	c.press("n", "n")
	c.resume(work).says("3 of ")
}

func TestSkimmingClaimsNoAbsence(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	longRun(t, 101_000).types("find zebra").says(`No hit. To include all routine traffic, search "zebra" in quotes.`)
}

func TestSearchClaimsOnlyWhatItHasSearched(t *testing.T) {
	c := replayCockpit(t, "internal/pane/testdata/truncation.rsc", 120, 36)
	for typed, want := range map[string]string{
		"removed":     "This search covers only the outcome",
		`"removed"`:   `No hit for "removed" in the events. Other text on the screen is not searched.`,
		"truncation":  "This search covers only this event",
		"truncated":   `For more than this event, search "truncated" in quotes`,
		`"truncated"`: "1 of ",
		"key:b":       `For more than this key, search "b" in quotes`,
		"fdatasync":   `No hit for "fdatasync" in the events or the outcome. Other text on the screen is not searched.`,
	} {
		c.keys("home").types("find " + typed).says(want)
	}
}

func TestSearchFindsTheTruncationOfLostWrites(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, `cluster leader=n1
run until leader ; advance 200ms ; cut n1 | n2 n3 ; write n1 set a 1 ; write n1 set b 2 ; advance 3s
client rate=10 set=1 ; advance 5s ; heal ; advance 12s`)
	for _, run := range []*replay.Timeline{whole, inWindows(t, whole)} {
		newCockpit(t, runSource(run), 120, 36).types("find writes are lost").says("n1 has removed entries 3–4. 2 writes are lost")
	}
}

// A node of dqlite that is stopping ends a truncation at its barrier.
func TestSearchSkipsATruncationThatRemovedNothing(t *testing.T) {
	text, err := os.ReadFile(dqliteTrace)
	must(t, err)
	for i, state := range []string{"START", "BARRIER", "DONE"} {
		text = fmt.Appendf(text, "LIBDQLITE[007100] 2026-11-22T11:04:28.%09d 007102 DEBUG sm_obs src/lib/sm.c:25 trunc pid: 7100 sm_id: 99 %s |\n", i*1000, state)
	}
	path := filepath.Join(t.TempDir(), "stopping.trace")
	must(t, os.WriteFile(path, text, 0o600))

	c := replayCockpit(t, path, 120, 36)
	c.types("find truncation").says("1 of 1 t7102 removes entries")
	c.types("find kind:trunc state:DONE").says("2 of 2 t7102 removes nothing")
}

func TestReplayOffersTheSearch(t *testing.T) {
	replayCockpit(t, "internal/pane/testdata/truncation.rsc", 120, 36).keys("g", "enter").shows("R replay", "/ search")
}
