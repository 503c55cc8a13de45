//go:build slow

package tree_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane/tree"
)

// After restarts, new leaders and snapshots, the screen and the page have each copy that the text has. At no moment does the
// progress line have a check mark after an open step.
func TestTreesAcrossLives(t *testing.T) {
	tier.SlowSweep(t)
	disorder := regexp.MustCompile(`○.*✓`)
	for seed := range 14 {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.SampleFew(t, seed)
			run := scenariotest.Lines(t, scenariotest.Lives(uint64(seed)))
			v := run.View()
			page := pageOf(t, v)
			for _, write := range v.ByKind(catalog.Exec) {
				screen, rows := onScreen(v, write), onPage(page, write)
				for _, name := range inText(t, v, write, nil) {
					isCopy := strings.HasPrefix(name, "entry#") || strings.HasPrefix(name, "restore#")
					if isCopy && !(slices.Contains(screen, name) && slices.Contains(rows, name)) {
						t.Fatalf("%s is missing. The screen has\n%v, the page\n%v", name, screen, rows)
					}
				}

				for after := 1; write.BornEvent()+after < run.Events(); after += 8 + after/4 {
					then := run.At(run.EndOfInstant(write.BornEvent() + after))
					line := statusOf(scene(then, write), (*tree.Tree).DrawMarks)
					if !strings.Contains(line, "client") || disorder.MatchString(line) {
						t.Fatalf("%s after %d events: %s", write.Name(), then.Events(), line)
					}
				}
			}
		})
	}
}

// A new address still holds, and a compaction does not make a lost entry look like a committed one.
func TestStatesClaimNoMore(t *testing.T) {
	tier.Slow(t)
	const start = "cluster leader=n1 TrailingLogs=2\nrun until leader ; advance 200ms ; "
	const moved = "crash n3 ; crash n2 ; address n2 10.0.0.8 ; restart n2 ; write n1 set x 1 ; advance 3s"
	const replaced = "cut n1 ; write n1 set x 1 ; advance 4s ; write leader set a 1 x10 wait ; snapshot leader wait ; heal ; advance 12s"
	for commands, want := range map[string]string{
		moved:    `(?s)to n2: wrong address.*n2 gets a new address {12}`,
		replaced: `entry 3 x=1.* replaced`,
	} {
		v := scenariotest.Lines(t, start+commands).View()
		if screen := draw(tree.New(), scene(v, v.Exec(1).Machine), 140, 30); !regexp.MustCompile(want).MatchString(screen) {
			t.Errorf("the screen lacks %q:\n%s", want, screen)
		}
	}
}

// The write only reaches a follower in the leader's second life.
func TestSmallTreeKeepsTheLateMajority(t *testing.T) {
	tier.Slow(t)
	v := scenariotest.Lines(t, `cluster seed=1
run until leader n2
advance 200ms
write n2 set x 1
run until entry n2:2/3 stored
crash n2
restart n2
elect n2
advance 1s`).View()
	s := scene(v, v.Exec(1).Machine)
	screen := draw(tree.New(), s, 100, 10) + statusOf(s, (*tree.Tree).DrawMarks)
	for _, want := range []string{"✓ sent", "reloaded", "AppendEntries to n1 ◀ safe"} {
		if !strings.Contains(screen, want) {
			t.Errorf("the screen lacks %q:\n%s", want, screen)
		}
	}
}
