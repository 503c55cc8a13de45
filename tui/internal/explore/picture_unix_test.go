//go:build unix

package explore

import (
	"io"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tuitest"
	"raftscope/tui/internal/theme"
)

// TestPicture compares the picture in docs/your-system/explore.md with what the screen shows.
func TestPicture(t *testing.T) {
	const w, h = 124, 34
	for _, name := range []string{theme.Dark, theme.Light} {
		terminal := tuitest.NewEmulator(w, h, tuitest.Features{}, io.Discard)
		io.WriteString(terminal, strings.ReplaceAll(watch(recorded(t), Options{Theme: name}, w, h).View().Content, "\n", "\r\n"))
		svg, err := terminal.Screen().SVG("raftscope explore lists what it has found, and shrinks a scenario", name == theme.Light)
		if err != nil {
			t.Fatal(err)
		}
		golden.Same(t, repo.Root+"/docs/pictures/explore-"+name+".svg", string(svg))
	}
}
