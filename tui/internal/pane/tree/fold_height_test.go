package tree_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
)

// afterCommands returns the scene of the first write, in a cluster that n1 leads at first.
func afterCommands(t *testing.T, options, commands string) *pane.Scene {
	v := scenariotest.Lines(t, "cluster leader=n1 retransmit=off "+options+"\nrun until leader ; advance 200ms ; run until idle\n"+commands).View()
	return scene(v, v.Exec(1).Machine)
}

// wordsOf returns the words of the lines of a pane with room for so many.
func wordsOf(s *pane.Scene, lines int) (words []string) {
	d := drawingOf(s, 120, lines+1)
	for y := range lines {
		text := strings.NewReplacer("├", "", "└", "", "│", "", "→", "").Replace(d.text(d.AxisRow+1+y, 1, d.X-1))
		words = append(words, strings.Join(strings.Fields(text), " "))
	}
	return words
}

const lostOnTwo = "cut n1 n2 | n3 n4 n5 until=commit-term > 2\nwrite n1 set x 1 ; advance 9s"

func TestLinesGiveWayInOrder(t *testing.T) {
	s := afterCommands(t, "nodes=5", lostOnTwo)
	for _, c := range []struct {
		text string
		from int // lines
	}{
		{"n2 … removes entry 3", 3},
		{"n1 … removes entry 3", 3},
		{"entry 3 x=1", 4},
		{"AppendEntries to n2", 5},
		{"meanwhile: n1 and n2 cut off", 6},
		{"meanwhile\nn1 and n2 cut off healed", 7},
		{"election", 8},
		{"AppendEntries to n3, n4, n5", 9},
		{"disk write", 10},
		{"proposal", 11},
		{"no-op", 12},
		{"\n\nmeanwhile", 13},
		{"stores entry 3", 17},
	} {
		before := strings.Join(wordsOf(s, c.from-1), "\n")
		after := strings.Join(wordsOf(s, c.from), "\n")
		if !strings.Contains(after, c.text) || c.from > 3 && strings.Contains(before, c.text) {
			t.Errorf("%q should appear with %d lines:\n%s\n\nWith one less:\n%s", c.text, c.from, after, before)
		}
	}
}

func TestPinnedRowsInALowPane(t *testing.T) {
	tier.Slow(t)
	const write = " ; write n1 set x 1 ; advance "
	for _, c := range []struct {
		commands string
		rows     []string // each is a name, "/" and a state
	}{
		{"cut n1 n2 n3 | n4 n5 n6 n7 for=4s ; write n1 set y 2" + write + "15s", []string{"n1 … removes entries 3–4/done", "n2 … removes/done", "n3 … removes/done"}},
		{"cut n1 for=4s ; fail truncate n1 count=1" + write + "15s", []string{"removes entry 3/failed", "removes entry 3 to match/done"}},
		{"cut n1 for=4s ; fail truncate n1 count=3" + write + "40s", []string{"removes entry 3/failed 3x", "removes entry 3/done"}},
		{"cut n1 for=4s ; crash truncate n1 before count=1" + write + "15s ; restart n1 ; advance 15s", []string{"removes/abandoned", "removes/done"}},
		{"cut n1 n2 | n3 n4 n5 n6 n7 for=4s ; hold truncate n2" + write + "15s", []string{"n2 … removes/held", "removes/done"}},
		{"hold append n7 ; hold fsm n6 ; hold append-rpc n1>n5" + write + "200ms", []string{"n7 … disk write/held", "n6 … entry 3/held", "to n5/held"}},
	} {
		words := wordsOf(afterCommands(t, "nodes=7", c.commands), 4)
		for _, row := range c.rows {
			name, state, _ := strings.Cut(row, "/")
			if !slices.ContainsFunc(words, func(line string) bool { return strings.Contains(line, name) && strings.HasSuffix(line, state) }) {
				t.Errorf("%s: no row is %q:\n%s", c.commands, row, strings.Join(words, "\n"))
			}
		}
	}
}

func TestAnyPartOfTheStoryCanBeSelected(t *testing.T) {
	tier.Slow(t)
	s := afterCommands(t, "nodes=5", "fail truncate n2 count=2 ; "+lostOnTwo)
	walk := replay.TreeWalk{Place: func(int, replay.MachineView, int) replay.Placement { return replay.PlaceRow }}
	walk.Walk(s.Machine())
	all := slices.Clone(s.View.ByKind(catalog.Truncate))
	for _, r := range walk.Rows {
		all = append(all, r.Machine)
	}

	for _, height := range []int{3, 6, 12, 30} {
		for _, m := range all {
			s.Selected = m.ID()
			p := tree.New()
			screen := draw(p, s, 80, height)
			if p.Cursor(s) != s.Selection() || !strings.Contains(screen, "›") {
				t.Fatalf("the cursor is not on %s:\n%s", m.Name(), screen)
			}
		}
	}
}

func TestNoHeadingIsTheLastLine(t *testing.T) {
	write := afterCommands(t, "nodes=5", lostOnTwo)
	removal := scene(write.View, write.View.Nth(catalog.Truncate, 1).Machine)
	for height := 2; height < 16; height++ {
		for _, s := range []*pane.Scene{write, removal} {
			screen := strings.TrimSpace(draw(tree.New(), s, 80, height))
			for _, heading := range []string{"meanwhile", "its client was told", "waited for it"} {
				if strings.HasSuffix(screen, heading) {
					t.Errorf("%q stands alone:\n%s", heading, screen)
				}
			}
		}
	}
}

func TestLikeFaultsShareALine(t *testing.T) {
	tier.Slow(t)
	for commands, want := range map[string]string{
		"crash n2 ; crash n3":                 "n2 and n3 crash active",
		"disk n2 full ; disk n3 full":         "disks of n2 and n3 are full active",
		"hold append n2 ; hold append n3":     "disk writes on n2 and n3 held active",
		"freeze n2 ; advance 1ms ; freeze n3": "n3 frozen active",
		"crash n2 ; stop n3":                  "n3 shuts down active",
	} {
		if words := wordsOf(afterCommands(t, "", commands+" ; write n1 set x 1 ; advance 100ms"), 20); !slices.Contains(words, want) {
			t.Errorf("%s: no line is %q:\n%s", commands, want, strings.Join(words, "\n"))
		}
	}
}

func TestTreeWithoutAHeadingKeepsItsUnit(t *testing.T) {
	s := afterCommands(t, "disk=10ms", "write n1 set x 1 ; advance 5ms")
	for height, want := range map[int]string{1: "5.00 ms", 2: "5.00 ms", 3: "5.00"} {
		lines := strings.Split(draw(tree.New(), s, 80, height), "\n")
		if write := lines[height/3]; !strings.HasSuffix(write, want) {
			t.Errorf("in %d rows, the write has no %q: %s", height, want, write)
		}
	}
}
