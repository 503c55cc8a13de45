package pane_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/cluster"
	"raftscope/tui/internal/pane/logs"
	"raftscope/tui/internal/theme"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// runs caches the timelines of scenarios.
var runs = map[string]*replay.Timeline{}

// run returns the timeline of a scenario: lines, or the name of a file.
func run(t testing.TB, text string) *replay.Timeline {
	t.Helper()
	if runs[text] == nil {
		load := scenariotest.Run
		if strings.Contains(text, "\n") {
			load = scenariotest.Lines
		}
		runs[text] = load(t, text)
	}
	return runs[text]
}

// sceneAt returns the scene after the instant at which a condition is first true, or at the end.
func sceneAt(t testing.TB, tl *replay.Timeline, when string) *pane.Scene {
	t.Helper()
	s := &pane.Scene{View: tl.View(), Last: tl.View(), Theme: theme.New(theme.Dark), Alias: pane.NewAliases(tl.View().Roster())}
	if when == "" {
		return s
	}
	c, err := cond.Parse(1, when, tl.Scope())
	if err != nil {
		t.Fatal(err)
	}
	for n := range tl.Events() {
		if tl.At(n).Holds(c) {
			s.View = tl.At(tl.EndOfInstant(max(0, n-1)))
			return s
		}
	}
	t.Fatalf("never: %s", when)
	return nil
}

// drawnCluster returns the cluster region, in as many rows as it asks for.
func drawnCluster(s *pane.Scene, w int) *grid.Grid {
	p := new(cluster.Pane)
	g := grid.New(w, 1+len(s.View.Roster())+p.ExtraRows(s, w))
	p.Draw(g.All(), s, true)
	return g
}

// drawn returns the cluster region, and the logs view in h rows.
func drawn(s *pane.Scene, w, h int) string {
	above, below, view := drawnCluster(s, w), grid.New(w, h), logs.New()
	view.Draw(below.All(), s, true)
	is := view.Headline(s)
	return fmt.Sprintf("%s\n%s  %s\n%s\n", above.Plain(), is.Text, is.More, below.Plain())
}

// script returns the events of nodes that all have the same entries. The first node is the leader.
func script(names []string, term, first uint64, labels ...string) *recordertest.Script {
	h := recordertest.New()
	nodes := make([]sm.ID, len(names))
	for i, name := range names {
		nodes[i] = h.Born("node", name, 1, "", name, "")
		h.Attr(nodes[i], "term", int64(term))
		h.AttrText(nodes[i], "leader", names[0])
	}
	h.Move(nodes[0], "candidate", "leader")
	for k, label := range labels {
		for i, name := range names {
			e := h.Born("entry", name, 1, "", fmt.Sprintf("%d/%d", term, first+uint64(k)), label)
			h.Wait(time.Millisecond)
			if i < 2 {
				h.Move(e, "stored")
			}
			if i == 0 {
				h.Move(e, "committed")
			}
		}
	}
	return h
}
