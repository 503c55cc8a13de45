package strip

import (
	"testing"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Where two runs part, any event can meet any other.
func TestAlikeTakesAnyPair(t *testing.T) {
	events := []sm.Event{
		text(1, catalog.AttrResult, "hunter2"),
		number(1, "unknown", 7),
		{Type: sm.Failed, Machine: 1, Text: "hunter2"},
		{Type: sm.Log, Text: "hunter2"},
		{Type: sm.Linked, Machine: 1},
		{Type: sm.Violation, Text: "hunter2"},
		{Type: sm.Command, Text: "heal"},
		{Type: sm.Note, Text: "hunter2"},
		born(1, "unknown", "", ""),
	}
	for name := range kinds() {
		events = append(events, born(1, name, "", ""))
	}
	for i, a := range events {
		for j, b := range stripped(0, events...) {
			want := i == j && (a.Type == sm.Attributed || a.Type == sm.Failed || a.Type == sm.Log)
			if Alike(a, b) != want || Alike(b, a) != want {
				t.Errorf("%+v and %+v: want %v in both directions", a, b, want)
			}
		}
	}
}
