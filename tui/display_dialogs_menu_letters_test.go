//go:build slow

package tui

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// On a random walk, x names the node of the selected row in its title, and its letters hit that node.
func TestLettersHitTheNodeInTheTitle(t *testing.T) {
	tier.Slow(t)
	for _, walk := range []struct {
		name, first string
		kind        runtest.Kind
		inWindows   bool
	}{
		{"live", "write leader set x 1 ; advance 4ms", runtest.Live, false},
		{"under load", "client rate=200 set=1 ; advance 300ms ; write leader set x 1 ; advance 4ms", runtest.Live, false},
		{"in a recording", "root exec@3", runtest.Resumed, false},
		{"in windows", "client rate=50 set=1 ; advance 1s ; write leader set x 1 ; advance 4ms", runtest.Live, true},
		{"in the windows of a recording", "root exec@3", runtest.Resumed, true},
	} {
		t.Run(walk.name, func(t *testing.T) {
			runtest.Sized(t, walk.inWindows, func(t *testing.T) {
				rows := map[string]int{}
				for seed := 1; seed <= 2; seed++ {
					c := newCockpit(t, sourceOf(t, walk.kind, nil, seed), 120, 36)
					c.command(walk.first)
					c.walkThroughMenus(rand.New(rand.NewPCG(uint64(seed), 0)), walk.kind == runtest.Live, rows)
				}

				for _, sort := range []string{"write", "message", "disk", "node"} {
					if rows[sort] == 0 {
						t.Errorf("x was never pressed on a %s: %v", sort, rows)
					}
				}
			})
		})
	}
}

// walkThroughMenus checks the menu after each random input, and counts the sorts of rows.
func (c *cockpit) walkThroughMenus(r *rand.Rand, acts bool, rows map[string]int) {
	keys := strings.Fields("s s s [ [ ] f j j j k k k k G g l h enter backspace tab 1 1 1 2 3 d end { }")
	commands := []string{"write leader set y 2 ; advance 5ms", "crash leader", "start all", "cut leader", "heal", "advance 2s", "hold append n3", "clear all"}
	for i := range 100 {
		switch write := c.at().LastExec(); {
		case i%10 == 0 && write.Known(): // most rows are in the tree of a write
			c.command("root " + write.Name())
			c.keys(slices.Repeat([]string{"j"}, r.IntN(8))...)
		case acts && r.IntN(12) == 0:
			c.keys("end").command(commands[r.IntN(len(commands))])
		default:
			c.keys(keys[r.IntN(len(keys))])
		}
		c.frame()
		if c.dialog() != nil {
			c.keys("esc")
		}

		c.keys("x")
		menu, ok := c.dialog().(*dialog.Menu)
		if !ok {
			c.t.Fatalf("x has opened no menu:\n%s", c.screen())
		}
		sort, node := c.rowOfMenu()
		rows[sort]++
		c.checkMenu(*menu, sort, node)
		c.keys("esc")
	}
}

// rowOfMenu returns the sort of the selected row, and its node. That is empty if nothing is selected.
func (c *cockpit) rowOfMenu() (sort, node string) {
	switch m := c.selected(); {
	case c.scene().Node != "" || !m.Known():
		return "node", c.scene().Node
	case facts.IsMessage(m):
		_, to, _ := m.Ends()
		return "message", to
	case facts.IsDisk(m):
		return "disk", m.Node()
	case facts.IsKind(m, catalog.Exec):
		return "write", m.Node()
	default:
		return "other", m.Node()
	}
}

var (
	menuTitle     = regexp.MustCompile(`── (faults on .*?)(  | ─)`)
	nodeFault     = regexp.MustCompile(`\b(crash|stop|freeze|restart|start|disk|timeout|elect) (n\d)\b`)
	nodeInCommand = regexp.MustCompile(`\bn\d\b`)
)

func (c *cockpit) checkMenu(menu dialog.Menu, sort, want string) {
	c.t.Helper()
	title := menuTitle.FindStringSubmatch(c.dialogText())[1]
	named := nodeInCommand.FindAllString(title, -1)
	isOfNode := title == "faults on "+want
	if len(named) != 1 || want != "" && named[0] != want || sort == "write" && !isOfNode || (sort == "message" || sort == "disk") && isOfNode {
		c.t.Fatalf("the title is %q on a %s of %q:\n%s", title, sort, want, c.screen())
	}

	for _, letter := range "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" {
		pressed := menu
		command, runs := pressed.Key(string(letter), string(letter)).Action.(pane.RunCommand)
		if addsNode := letter == 'I'; !runs || addsNode {
			continue
		}

		hit := nodeInCommand.FindAllString(command.Line, -1)
		hitsRow := c.selected().Known() && slices.Contains(strings.Fields(command.Line), c.selected().Name())
		isOther := func(match []string) bool { return match[2] != named[0] }
		harmsOther := slices.ContainsFunc(nodeFault.FindAllStringSubmatch(command.Line, -1), isOther)
		if harmsOther || !hitsRow && !slices.Contains(hit, named[0]) || letter == 'p' && hit[0] != named[0] {
			c.t.Fatalf("%c runs %q in %q:\n%s", letter, command.Line, title, c.screen())
		}
	}
}
