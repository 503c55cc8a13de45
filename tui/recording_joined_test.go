package tui

import (
	"fmt"
	"path/filepath"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
)

// joinedCockpit opens some of the recordings that package servertest keeps.
func joinedCockpit(t *testing.T, numbers string) *cockpit {
	paths, err := filepath.Glob("../testdata/recordings/servers/consul-server-[" + numbers + "].rsc")
	if err != nil {
		t.Fatal(err)
	}
	return newCockpit(t, namedSource(servertest.Join(t, paths...), "servers"), 120, 36)
}

func TestJoinedScreens(t *testing.T) {
	tier.Slow(t)
	for name, screen := range map[string]struct {
		files string
		keys  []string
	}{
		"opening":     {"123", nil},
		"time":        {"123", []string{"4"}},
		"catching-up": {"123", []string{"e", "e", "e", "[", "[", "[", "2"}},
		"no-file":     {"13", []string{"3"}},
	} {
		c := joinedCockpit(t, screen.files)
		if screen.keys != nil {
			c.openRow("the slowest write").keys(screen.keys...)
		}
		for _, size := range [][2]int{{80, 24}, {120, 36}} {
			c.tell(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
			golden.Same(t, fmt.Sprintf("testdata/screens/joined-%s-%dx%d.txt", name, size[0], size[1]), c.screen())
			c.wholeFrame()
		}
	}
}

func TestJoinedKeys(t *testing.T) {
	c := joinedCockpit(t, "123")
	c.openRow("the slowest write").shows("write 89 is committed", "It took", "consul-server-1's disk")
	c.keys("home", "}").shows("write 1 is committed", "It took")
	c.keys("}", "}", "{").shows("write 2 is committed", "It took")
	c.keys("e", "e").shows("consul-server-2 starts again")
	c.keys("e").shows("consul-server-2 has caught up")
	c.keys("e").shows("the recorder was switched off", "last seen as follower")
	c.keys("end", "{").shows("recording ended before it was answered")
	c.hides("✓")
	c.keys("?", "tab", "tab", "tab", "tab").shows("one call of Raft.Apply")
	c.hides("simulated")
}
