package tui

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// TestScreens compares screens of real runs with the goldens, at all sizes that the layout
// supports. Each run is shown only once, on a terminal that changes its size, because
// starting a cluster is slow.
func TestScreens(t *testing.T) {
	const w, h = 120, 36
	for _, c := range []struct {
		name string
		make func(t *testing.T) *cockpit
	}{
		{"first", func(t *testing.T) *cockpit { return seven(t, w, h) }},
		{"write", func(t *testing.T) *cockpit {
			c := seven(t, w, h)
			c.keys("w", "x 1", "enter", "s", "s", "s", "s")
			return c
		}},
		{"history", func(t *testing.T) *cockpit {
			c := seven(t, w, h)
			c.keys("w", "x 1", "enter", "f", "w", "y 2", "enter", "s", "{", "{", "]", "]", "]")
			return c
		}},
		{"messages", func(t *testing.T) *cockpit { return openAt(t, "truncation", 4, w, h, "3") }},
		{"time", func(t *testing.T) *cockpit {
			return liveCockpit(t, "cluster seed=7", w, h, "run until leader", "client rate=100 calls=50", "advance 1s").keys("4")
		}},
		{"logs", func(t *testing.T) *cockpit { return openAt(t, "truncation", 4, w, h, "2") }},
		{"events", func(t *testing.T) *cockpit {
			c := seven(t, w, h)
			c.keys("w", "x 1", "enter", "f", "5", "/", "kind:append", "enter")
			return c
		}},
		{"faults", func(t *testing.T) *cockpit {
			c := seven(t, w, h)
			c.keys("w", "x 1", "enter", "s", "s", "s", "s", "G", "x")
			return c
		}},
		{"losing", func(t *testing.T) *cockpit {
			c := seven(t, w, h)
			c.keys("w", "enter", "s", "s", "X", "enter", "ssssss")
			return c
		}},
		{"prompt", func(t *testing.T) *cockpit {
			c := seven(t, w, h)
			c.keys(":", "run until sta")
			return c
		}},
		{"scenario", func(t *testing.T) *cockpit { return openAt(t, "truncation", 2, w, h) }},
		{"replay", func(t *testing.T) *cockpit {
			return replayCockpit(t, recordedTruncation(t), w, h).keys("home", "e", "e", "e", "e", "e", "}")
		}},
		{"trace", func(t *testing.T) *cockpit { // of dqlite
			return replayCockpit(t, "../testdata/traces/dqlite.trace", w, h).keys("end", "p", "down", "enter", "left")
		}},
		{"trace-logs", func(t *testing.T) *cockpit {
			return replayCockpit(t, "../testdata/traces/dqlite.trace", w, h).keys("end", "2", ":", "draw", "enter")
		}},
		{"members", func(t *testing.T) *cockpit { return newCockpit(t, memberSource(t), w, h) }},
		{"members-logs", func(t *testing.T) *cockpit {
			return newCockpit(t, memberSource(t), w, h, inASCII).keys("2")
		}},
		{"unstarted", func(t *testing.T) *cockpit {
			return newCockpit(t, liveSource(t, "cluster nodes=5 voters=4 seed=7 start=off"), w, h)
		}},
		{"ascii", func(t *testing.T) *cockpit {
			c := newCockpit(t, sevenSource(t), w, h, inASCII)
			c.keys("w", "x 1", "enter", "s", "s", "s", "s")
			return c
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			cockpit := c.make(t).lookIntoRaft()
			for _, size := range []struct {
				name string
				w, h int
			}{{"60x16", 60, 16}, {"80x24", 80, 24}, {"120x36", 120, 36}, {"200x60", 200, 60}} {
				cockpit.tell(tea.WindowSizeMsg{Width: size.w, Height: size.h})
				golden.Same(t, "testdata/screens/"+c.name+"-"+size.name+".txt", cockpit.screen())
				cockpit.wholeFrame()
			}
		})
	}
}

// TestColors compares the output to the terminal, including its colors.
func TestColors(t *testing.T) {
	tier.Slow(t)
	for _, theme := range []string{"dark", "light"} {
		c := newCockpit(t, sevenSource(t), 120, 36, withTheme(theme))
		c.keys("w", "x 1", "enter", "s", "s", "s", "s", "G", "x")
		golden.Same(t, "testdata/screens/colors-"+theme+".txt", c.frame().Content+"\n")
		c.wholeFrame()
	}
}

// sevenSource returns a cluster of seed 7 with a leader.
func sevenSource(t testing.TB) Source {
	t.Helper()
	return liveSource(t, "cluster seed=7", "run until leader")
}

// memberSource returns a cluster with a voter, a nonvoter and other nodes, while one is
// being added as a voter.
func memberSource(t testing.TB) Source {
	t.Helper()
	return liveSource(t, "cluster nodes=6 voters=3 nonvoters=1 seed=7 start=off", "start n1 n2 n3 n4 n5", "run until leader",
		"write leader set x 1 wait", "run until idle", "add voter n5", "run until config-change@last appended")
}

func seven(t testing.TB, w, h int) *cockpit {
	t.Helper()
	return newCockpit(t, sevenSource(t), w, h)
}

// scenarioSource returns a shipped scenario before its first command.
func scenarioSource(t testing.TB, name string) Source {
	t.Helper()
	text, err := scenario.Shipped.Open(name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	defer text.Close()
	file, err := grammar.ParseFile(name, text)
	if err != nil {
		t.Fatal(err)
	}
	src := liveSource(t, file.Cluster.String())
	src.Name, src.Lesson = name, lesson.Of(file)
	return src
}

// openAt runs the first pages of a scenario, and then presses keys.
func openAt(t testing.TB, name string, pages int, w, h int, keys ...string) *cockpit {
	t.Helper()
	c := newCockpit(t, scenarioSource(t, name), w, h)
	for range pages {
		c.page()
	}
	return c.keys(keys...)
}
