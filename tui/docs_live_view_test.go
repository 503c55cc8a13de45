//go:build unix

package tui

import (
	"fmt"
	"path/filepath"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/theme"
)

var livePicture = picture{
	name: "live", title: "raftscope shows a cluster under load, with a slow disk and a failover", rows: 36, part: allRows,
	run: []string{
		"cluster seed=1 leader=n2", "run until leader", "client rate=60 set=1", "advance 7s", "delay disk n3 by=35ms", "advance 7s",
		"crash n2", "advance 8s", "restart n2", "advance 8600ms",
	},
}

// TestLiveDocs compares the pictures of the live view and its screens at all sizes with one run.
func TestLiveDocs(t *testing.T) {
	tier.FullOnly(t)
	src := livePicture.source(t)
	for _, name := range []string{theme.Dark, theme.Light} {
		golden.Same(t, filepath.Join(picturesFolder, livePicture.name+"-"+name+".svg"), livePicture.draw(t, src, name))
	}
	c := newCockpit(t, src, 100, 28)
	for _, size := range [][2]int{{60, 16}, {80, 24}, {120, 36}, {200, 60}} {
		c.tell(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		golden.Same(t, fmt.Sprintf("testdata/screens/live-%dx%d.txt", size[0], size[1]), c.screen())
		c.wholeFrame()
	}
	golden.Same(t, "testdata/screens/live-ascii-80x24.txt", newCockpit(t, src, 80, 24, inASCII).screen())
}
