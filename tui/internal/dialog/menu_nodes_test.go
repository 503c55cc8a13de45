package dialog

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

func TestKeysChooseNodes(t *testing.T) {
	tier.Slow(t)
	s := startCluster(t, "cluster nodes=5 leader=n1")
	carryOut(t, s, settled, "freeze n5")
	scene := pane.Scene{View: s.Timeline().View()}

	for keys, want := range map[string]string{
		"c":                          "crash n1",
		"tab c":                      "crash n2",
		"tab tab c":                  "crash n3",
		"shift+tab c":                "crash all",
		"space tab space tab c":      "crash n1 n2",
		"space space tab space c":    "crash n2",
		"tab tab space c":            "crash n3",
		"tab tab space tab space p":  "cut n3 n4 | n1 n2 n5",
		"tab space tab c":            "crash n2",
		"space tab c":                "crash n1",
		"space tab space p":          "cut n1 n2 | n3 n4 n5",
		"down space tab space enter": "cut n1 n2 > n3 n4 n5",
		"* c":                        "crash all",
		"shift+tab space c":          "crash all",
		"* space c":                  "crash n2 n3 n4 n5",
		"space tab space * * c":      "crash n1",
		"space tab space M x":        "corrupt fsm n1 n2 count=1",
		"space tab space M esc c":    "crash n1 n2",
		"space tab space 1":          "thaw n5",
		"space space 1":              "thaw n5",
		"space c":                    "crash n1",
		"space space c":              "crash n1",
		"space space tab c":          "crash n2",
		"space space shift+tab c":    "crash all",
		"tab tab tab tab tab tab c":  "crash n1",
	} {
		got, _ := press(t, FaultMenu(&scene), strings.Fields(keys)...).Action.(pane.RunCommand)
		if got.Line != want {
			t.Errorf("%s runs %q, want %q", keys, got.Line, want)
		}
	}
}

func TestOperationLeadsToTheNodes(t *testing.T) {
	s := startCluster(t, "cluster leader=n1")
	carryOut(t, s, settled, "write n1 set x 1 ; run until kind:append state:writing")
	v := s.Timeline().View()

	for keys, want := range map[string]string{"N * c": "crash all", "N * esc c": "crash n1", "N * esc N c": "crash n1"} {
		menu := FaultMenu(&pane.Scene{View: v, Selected: v.Newest(catalog.Append, "n1").ID()})
		if got, _ := press(t, menu, strings.Fields(keys)...).Action.(pane.RunCommand); got.Line != want {
			t.Errorf("%s runs %q, want %q", keys, got.Line, want)
		}
	}
}

// clickOn clicks on a text of a dialog that is drawn in ASCII, and reports whether it is there.
func clickOn(d Dialog, size [2]int, text string) bool {
	g := grid.New(size[0], size[1])
	g.ASCII = theme.ASCII
	d.Draw(g.All())

	for y, line := range strings.Split(g.Plain(), "\n") {
		if x := strings.Index(line, text); x >= 0 {
			d.Click(x, y)
			return true
		}
	}
	return false
}

func TestMouseReachesEveryBox(t *testing.T) {
	pageFor := func([]bool) MenuPage { return someMenu().pages[0] }
	for _, format := range []string{"n%d", "consul-server-%d"} {
		var names []string
		for len(names) < 9 {
			names = append(names, fmt.Sprintf(format, len(names)+1))
			for _, size := range sizes {
				menu := newNodeMenu(names, 0, pageFor)
				for _, name := range names[1:] {
					if !clickOn(menu, size, uncheckedBox+name) {
						t.Fatalf("%d nodes at %v: %s has no box", len(names), size, name)
					}
				}
				if !clickOn(menu, size, checkedBox+allBox) {
					t.Errorf("%d nodes at %v: not all are checked", len(names), size)
				}
				if screen := shownAt(menu, size[0], size[1], nil); !strings.Contains(screen, "partition it") {
					t.Errorf("the boxes hide the marked choice:\n%s", screen)
				}
			}
		}
	}
}
