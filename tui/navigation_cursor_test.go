package tui

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// cursorRow returns the line of the view that has the cursor, and the node of that line.
func (c *cockpit) cursorRow() (row, node string) {
	lines := strings.Split(c.screen(), "\n")
	at := c.layout().subject
	for _, line := range lines[at.Y : at.Y+at.H] {
		rest, hasCursor := strings.CutPrefix(line, "›")
		if words := strings.Fields(rest); len(words) > 0 && c.at().Node(words[0]).Term > 0 {
			node = words[0]
		}
		if hasCursor {
			return rest, node
		}
	}
	return "", ""
}

// cursorFault reads the screen of a tree, and says how its cursor differs from the selection.
func (c *cockpit) cursorFault() error {
	row, node := c.cursorRow()
	selected := c.selected()
	switch {
	case row == "":
		return fmt.Errorf("no row has the cursor")
	case !selected.Known():
		return fmt.Errorf("machine %d is selected, but has not begun", c.scene().Selected)
	case strings.Contains(row, "waits for"), strings.Contains(row, " more"), strings.Contains(row, "attempt"): // these name no machine
		return nil
	}

	name, peer, _ := strings.Cut(narrate.LabelOf(c.at(), selected.Machine).What, " to ")
	hasPeer := strings.Contains(row, peer) || strings.Contains(row, " nodes")
	hasNode := node == selected.Node() || facts.IsKind(selected, catalog.Exec) // a table of lost writes has none
	if !strings.Contains(row, name) || !hasPeer || !hasNode {
		return fmt.Errorf("%s on %s is selected", selected.Name(), selected.Node())
	}
	return nil
}

// A user loses a write, and then presses random keys. Every third one does so in the recording of that run.
func TestCursorIsOnTheSelectionAfterEveryKey(t *testing.T) {
	t.Parallel()
	starts := []string{"X down enter enter f", "w enter s s X enter", "w enter w enter w enter f X enter f", "w enter s s s s s s s X enter"}
	moves := strings.Split("s,s,s s s s,[,[,[ [ [ [ [ [,],j,j,j j j,k,G,g,h,l,l j,enter,backspace,f,end,resize,resize,u,H,w enter,X enter,5 k k 1,3 k 1", ",")
	sizes := []tea.WindowSizeMsg{{Width: 80, Height: 24}, {Width: 120, Height: 36}, {Width: 100, Height: 20}, {Width: 200, Height: 50}}

	for seed := range 24 {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.SlowIf(t, seed >= 3)
			tier.SlowAfterFirst(t)
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			c := liveCockpit(t, fmt.Sprint("cluster nodes=", 7-2*(seed/4%3)), 80, 24, "run until leader", "advance 200ms")
			if seed%5 == 4 {
				c.command("client rate=100 set=1 for=1s ; advance 100ms")
			}

			pressed := strings.Fields(starts[seed%len(starts)])
			c.keys(pressed...)
			if seed%3 == 2 && c.dialog() == nil {
				file := filepath.Join(t.TempDir(), "lost.rsc")
				c.command("save " + strconv.Quote(file))
				c = replayCockpit(t, file, 80, 24).types("goto end").types("root exec@last")
			}

			for range 80 {
				for key := range strings.FieldsSeq(moves[random.IntN(len(moves))]) {
					pressed = append(pressed, key)
					if key == "resize" {
						c.update(sizes[random.IntN(len(sizes))])
					} else {
						c.key(key)
					}

					if err := c.cursorFault(); err != nil && c.isInTree() {
						t.Fatalf("%v, after %s\n%s", err, strings.Join(pressed, " "), c.screen())
					}
				}
				if c.dialog() != nil {
					c.key("esc")
				}
			}
		})
	}
}
