//go:build slow

package inspector_test

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/tui/internal/pane/inspector"
)

// withoutSpaces makes a text independent of where its lines break.
func withoutSpaces(text string) string { return strings.Join(strings.Fields(text), "") }

func TestEachStateIsExplained(t *testing.T) {
	tier.Slow(t)
	for _, kind := range timelinetest.AllKinds() {
		if kind.Name == timelinetest.OwnKind.Name { // a program's own kind need not explain its states
			continue
		}
		s := scene(timelinetest.Walked(t, kind, timelinetest.RandomWalk(kind, 0)).View())
		s.Selected = timelinetest.Walker

		for _, w := range []int{80, 120} {
			page := draw(new(inspector.Explain), s, w, 300)
			shown := withoutSpaces(columnFrom(page, "what the states mean"))
			for _, state := range kind.States {
				if state.Doc == "" || !strings.Contains(shown, withoutSpaces(strings.ToLower(state.Name)+state.Doc)) {
					t.Fatalf("at %d columns, nothing explains the state %s of %s:\n%s", w, state.Name, kind.Name, strings.TrimSpace(page))
				}
			}
		}
	}
}

// columnFrom returns the part of a page below a heading, without the text to its left.
func columnFrom(page, heading string) (column string) {
	before, rest, _ := strings.Cut(page, heading)
	x := len([]rune(before[strings.LastIndex(before, "\n")+1:]))
	for line := range strings.Lines(rest) {
		cells := []rune(line)
		column += string(cells[min(x, len(cells)):])
	}
	return column
}
