package dialog

import (
	"testing"

	"raftscope/tui/internal/pane"
)

// A letter of another menu opens that menu and marks the item. Only the next press does it.
func TestLetterOfAnotherMenu(t *testing.T) {
	cut := pane.Command{Line: "cut n1 | n2 n3"}
	page := func(items ...Item) Page { return Page{Columns: []Column{{Items: items}}} }
	behind := NewMenu(page(Item{Key: "c", Label: "crash"}, Item{Key: "p", Label: "partition it", Action: cut}))
	d := NewMenu(page(Item{Key: "h", Label: "hold"}, Item{Key: "N", Label: "faults on n1…", Menu: behind}))
	if r := d.Key("p", "p"); r.Close || r.Action != nil || d.items()[d.at].Key != "p" {
		t.Fatalf("p: %+v at %+v", r, d.items()[d.at])
	}
	if r := d.Key("p", "p"); !r.Close || r.Action != cut {
		t.Errorf("p again: %+v", r)
	}
}
