package messages

import (
	"fmt"
	"testing"

	"raftscope/internal/testing/scenariotest"
)

// TestPart: the part begins with the first row on the screen, and ends at the moment shown.
func TestPart(t *testing.T) {
	s := sceneAt(scenariotest.Run(t, "truncation").AtTime(3480e6))
	for _, test := range []struct {
		w, h int
		want string
	}{
		{0, 0, "2180.81 to 3479.42 ms []"},
		{120, 24, "3451.66 to 3479.42 ms []"},
		{50, 8, "3474.33 to 3479.42 ms [n1 n2]"},
	} {
		p := &Pane{}
		if test.h > 0 {
			drawn(p, s, test.w, test.h)
		}
		from, to, nodes := p.Part(s)
		if got := fmt.Sprintf("%.2f to %.2f ms %v", float64(from)/1e6, float64(to)/1e6, nodes); got != test.want {
			t.Errorf("%dx%d: %s, expected %s", test.w, test.h, got, test.want)
		}
	}
}
