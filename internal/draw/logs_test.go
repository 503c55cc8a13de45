package draw_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/draw"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestLogs compares pictures with golden files. After a change, look at them.
func TestLogs(t *testing.T) {
	for _, test := range []struct {
		scenario string
		moments  func(*replay.Timeline) []sm.Time
	}{
		{"truncation", func(run *replay.Timeline) []sm.Time {
			return []sm.Time{run.View().Newest(catalog.Truncate, "n3").Born() - 1, run.View().Now()}
		}},
		{"figure7", func(run *replay.Timeline) []sm.Time {
			return []sm.Time{run.View().Newest(catalog.Election, "n1").Since()}
		}},
		{"snapshot-install", func(run *replay.Timeline) []sm.Time {
			install := run.View().Newest(catalog.Install, "n1")
			return []sm.Time{install.Born(), install.Since(), run.View().Now()}
		}},
	} {
		t.Run(test.scenario, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			run := scenariotest.Run(t, test.scenario)
			var moments []replay.View
			for _, at := range test.moments(run) {
				moments = append(moments, run.AtTime(at))
			}
			s := draw.Logs(moments, draw.Options{File: test.scenario + ".rsc"})
			golden.Same(t, "testdata/logs-"+test.scenario+".svg", string(s.SVG(draw.Auto)))
		})
	}
}

// TestLogsUnusual draws logs that are hard to fit into a picture: its texts must stay inside and apart, and
// it may not have more shapes than there is room for.
func TestLogsUnusual(t *testing.T) {
	tier.Slow(t)
	for _, test := range []struct {
		name           string
		nodes, entries int
		term, first    uint64
		node, label    string
	}{
		{"none", 0, 0, 1, 1, "", ""},
		{"empty", 3, 0, 1, 1, "n", ""},
		{"one", 1, 1, 1, 1, "n", "set x=1"},
		{"many nodes", replay.NodesMax, 30, 12, 1, "n", "set x=1"},
		{"long names", 5, 30, 2, 1, "etcd.eu-west-1.db.example.com-replica-", "set " + strings.Repeat("key", 1<<16) + "=1"},
		{"large numbers", 9, 50, 1_234_567, 48_210_370, "node-", "configuration of n1, n2"},
		{"largest numbers", 3, 2, math.MaxInt64, math.MaxUint64 - 1, "節点", "\x1b[31m\u202e鍵"},
		{"long logs", 3, 20_000, 2, 1, "n", "set x=1"},
	} {
		t.Run(test.name, func(t *testing.T) {
			v := sameLogs(t, test.nodes, test.entries, test.term, test.first, test.node, test.label)
			s := draw.Logs([]replay.View{v.Timeline().AtTime(v.Now() / 2), v}, draw.Options{})
			check(t, s, "--view logs")
			texts := len(slices.Collect(s.Texts()))
			if most := 100 + 120*test.nodes; texts > most {
				t.Errorf("the picture has %d texts, expected at most %d", texts, most)
			}
		})
	}
}

// sameLogs returns the end of a run in which all nodes get the same entries. The first one leads, and has
// committed all of them.
func sameLogs(t *testing.T, nodes, entries int, term, first uint64, node, label string) replay.View {
	s := recordertest.New()
	for i := range nodes {
		id := s.Born(catalog.Node.Name(), fmt.Sprint(node, i+1), 1, "", "", "")
		s.Attr(id, catalog.AttrTerm, int64(term))
		if i == 0 {
			s.Move(id, catalog.Candidate, catalog.Leader)
		}
	}
	for k := range entries {
		s.Wait(time.Millisecond)
		for i := range nodes {
			id := s.Born(catalog.Entry.Name(), fmt.Sprint(node, i+1), 1, "", fmt.Sprintf("%d/%d", term, first+uint64(k)), label)
			s.Move(id, catalog.Stored)
			if i == 0 {
				s.Move(id, catalog.Committed)
			}
		}
	}
	return timelinetest.Of(t, s.Take()).View()
}
