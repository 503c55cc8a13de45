package tui

import "testing"

func TestFilterNarrowsOnlyLists(t *testing.T) {
	t.Parallel()
	c := seven(t, 80, 24).keys("w", "enter", "f")
	tree := c.openedRows()
	c.command("filter slow>1h")
	if got := c.openedRows(); got != tree {
		t.Errorf("the tree is\n%s\nwant\n%s", got, tree)
	}

	c.keys("d", "left", "left", "left")
	for range 9 { // all but the failed writes, which no filter narrows
		c.says("filtered by slow>1h")
		c.keys("right")
	}
	c.hides("slow>1h")
	c.keys("5").says("No event matches slow>1h")
}
