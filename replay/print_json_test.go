package replay_test

import (
	"encoding/json"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
)

// TestJSON checks the JSON that other programs read. Only additions to its golden file are
// compatible.
func TestJSON(t *testing.T) {
	tl := eventful(t).timeline()
	var b strings.Builder
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	put := func(v any) {
		t.Helper()
		if err := enc.Encode(v); err != nil {
			t.Fatal(err)
		}
	}
	seen := make(map[string]bool)
	for i := range tl.Events() {
		e := tl.EventJSON(i, false)
		if key := e.Type + e.Kind + e.Key + e.Level; !seen[key] { // one of each type
			seen[key] = true
			put(e)
		}
	}
	v := tl.View()
	put(v.NodesJSON([]string{"n1", "n9"}, true))
	put(v.NodesJSON([]string{"n3"}, false))
	golden.Same(t, "testdata/json.txt", b.String())
}
