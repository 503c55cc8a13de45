package tui

import (
	"slices"
	"testing"

	"raftscope/internal/explain/narrate"
)

func TestHeadlineKeepsWholeSentences(t *testing.T) {
	const faults = "n2 crashed. n3 was cut off from n1."
	for _, c := range []struct {
		detail, brief string
		want          []string
	}{
		{"It took 2 s.", faults, []string{"It took 2 s. n2 crashed."}},
		{"It waits: n2 is writing an earlier entry.", faults, []string{"It waits. n2 crashed."}},
		{"It took 2 s; most of it was the network.", faults, []string{"It took 2 s. n2 crashed."}},
		{"It is waiting for n2, which is writing.", faults, []string{"n2 crashed."}},
		{"It is waiting for n2, which is writing.", "", []string{"It is waiting for n2, which i…"}},
	} {
		st := treeHeadlineText{detail: c.detail, reason: narrate.ReasonText{Brief: c.brief}}
		if got := st.body(30, 1, 1); !slices.Equal(got, c.want) {
			t.Errorf("%s %s: got %q, want %q", c.detail, c.brief, got, c.want)
		}
	}
}
