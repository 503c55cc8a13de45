package lesson

import (
	"testing"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

func TestOlderHomeworkHasUntidyNotes(t *testing.T) {
	for text, want := range map[string]bool{"note élu ?": true, "note e\u0301lu\u00a0?": true, "note elu ?": false} {
		if got := records(sm.Event{Text: text}, grammar.Note{Text: "élu ?"}); got != want {
			t.Errorf("%+q: got %t", text, got)
		}
	}
}
