package replay_test

import (
	"encoding/json"
	"fmt"
	"io"
	"testing"

	"raftscope/internal/testing/heaptest"
	"raftscope/sm"
)

// TestManyNodes: a recording that claims thousands of nodes does not cost
// thousands times thousands. All have applied the same entry, and none the same.
func TestManyNodes(t *testing.T) {
	const nodes = 4096
	h := newHistory(t)
	h.Add(sm.Event{Type: sm.Command, Text: fmt.Sprint("cluster nodes=", nodes)})
	for i := range nodes {
		name := fmt.Sprint("n", i+1)
		h.Born("node", name, 1, "leader", name, "")
		entry := h.Born("entry", name, 1, "stored", "1/1", "")
		h.Move(entry, "committed", "applying", "APPLIED")
		h.AttrText(entry, "hash", name)
	}
	all := heaptest.Allocated(func() {
		v := build(t, [][]sm.Event{h.Events}).View()
		for _, print := range []func(io.Writer) error{
			v.ViewsText, v.NodesText,
			func(w io.Writer) error { return v.LogsText(w, 120) },
			func(w io.Writer) error { return json.NewEncoder(w).Encode(v.NodesJSON(v.Roster(), true)) },
		} {
			if err := print(io.Discard); err != nil {
				t.Fatal(err)
			}
		}
	})
	if all > 100<<20 {
		t.Errorf("%d MB allocated", all>>20)
	} else {
		t.Logf("%d MB allocated", all>>20)
	}
}
