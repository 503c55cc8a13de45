package replay_test

import (
	"reflect"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestForgedLog reads the logs of nodes that have never started from notes.
func TestForgedLog(t *testing.T) {
	for note, want := range map[string]catalog.ForgedLog{
		"forged n1: entries 1..5 of terms 1,1,2,2,4, term 7, vote for n2 in term 5": {First: 1, Terms: []uint64{1, 1, 2, 2, 4}, Term: 7},
		"forged n1: entries 3..9 of terms 1,2x5,3, a snapshot up to 2, term 3":      {First: 3, Terms: []uint64{1, 2, 2, 2, 2, 2, 3}, Term: 3},
		"forged n1: no entries, term 2":                                             {Term: 2},
		"forged n2: entries 1..2 of terms 1,1, term 1":                              {},
		"forged n1: entries 1..3 of terms 1,1, term 1":                              {Term: 1},
		"forged n1: entries 1..3 of terms 1x99999999999, term 1":                    {Term: 1},
		"forged n1: entries 1..18446744073709551615 of terms 1, term x":             {},
		"forged n1": {},
	} {
		h := recordertest.New()
		h.Add(sm.Event{Type: sm.Note, Text: note})
		h.Born("node", "n3", 1, "", "n3", "")
		if got := build(t, [][]sm.Event{h.Events}).View().ForgedLog("n1"); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %v, want %v", note, got, want)
		}
		h.Attr(h.Born("node", "n1", 1, "", "n1", ""), "term", 7)
		if got := build(t, [][]sm.Event{h.Events}).View().ForgedLog("n1"); got.First != 0 {
			t.Errorf("%s: got %v after the start", note, got)
		}
	}
}
