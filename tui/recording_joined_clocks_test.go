package tui

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/golden"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// markedRun returns a joined run in which n1 leads. n2 has a bad clock and gaps, and n3 has no file.
func markedRun(t *testing.T) *replay.Timeline {
	run := replay.NewTimeline()
	if err := run.AddKinds(catalog.JoinedSpecs()); err != nil {
		t.Fatal(err)
	}
	var events []sm.Event
	var now time.Duration
	var machine sm.ID
	add := func(e sm.Event) {
		e.Seq, e.At = uint64(len(events)+1), sm.Time(now)
		events = append(events, e)
	}
	born := func(k *sm.Kind, state sm.State, subject string, attributes ...any) {
		machine++
		add(sm.Event{Type: sm.Born, Machine: machine, Kind: k.Name(), State: state, Key: subject})
		for i := 0; i < len(attributes); i += 2 {
			e := sm.Event{Type: sm.Attributed, Machine: machine, Key: attributes[i].(string)}
			if e.Text, e.IsText = attributes[i+1].(string); !e.IsText {
				e.Num = int64(attributes[i+1].(int))
			}
			add(e)
		}
	}
	born(catalog.Join, 0, "", catalog.AttrStart, "2026-03-01T16:39:50Z", catalog.AttrWarning, "n2.rsc is damaged in 1 place, first at byte 4096.")
	born(catalog.JoinedServer, catalog.ServerRecorded, "n1", catalog.AttrID, "n1", catalog.AttrAddress, "10.0.0.1:8300", catalog.AttrFile, "n1.rsc", catalog.AttrClockOf, "n1")
	born(catalog.JoinedServer, catalog.ServerRecorded, "n2", catalog.AttrID, "n2", catalog.AttrAddress, "10.0.0.2:8300", catalog.AttrFile, "n2.rsc", catalog.AttrClockOf, "n1",
		catalog.AttrAhead, -1_250_012_000, catalog.AttrDrift, 99_800, catalog.AttrMargin, 40_000, catalog.AttrReceived, 607, catalog.AttrUnlinked, 3, catalog.AttrLost, 12)
	born(catalog.JoinedServer, catalog.ServerMentioned, "n3", catalog.AttrID, "n3", catalog.AttrAddress, "10.0.0.3:8300")
	for _, text := range []string{"deploy", "a write took 2.1 s"} {
		now += 2 * time.Second
		add(sm.Event{Type: sm.Note, Node: "n1", Life: 1, Key: catalog.NoteMark, Text: text})
	}
	now += time.Second
	add(sm.Event{Type: sm.Note, Text: "the end"})
	if err := run.Append(events); err != nil || run.Damage().Events > 0 {
		t.Fatal(err, run.Damage())
	}
	return run
}

func TestClocksScreens(t *testing.T) {
	c := newCockpit(t, namedSource(markedRun(t), "n1.rsc +1"), 120, 36).keys("enter")
	var all strings.Builder
	for _, width := range []int{60, 80, 100, 120, 200} {
		c.tell(tea.WindowSizeMsg{Width: width, Height: 24})
		fmt.Fprintln(&all, c.line(0))
		c.wholeFrame()
	}
	c.tell(tea.WindowSizeMsg{Width: 80, Height: 24})
	golden.Same(t, "testdata/screens/clocks.txt", all.String()+"\n"+c.keys("c").screen())
}

func TestClocksKeys(t *testing.T) {
	c := newCockpit(t, runSource(markedRun(t)), 120, 36)
	c.matches(`›.*mark from n1: a write took 2.1 s`)
	c.keys("enter").shows("4.000000 s  2026-03-01 16:39:54.000 UTC", "c clocks")
	c.keys("t", "16:39:52.5", "enter").shows("16:39:52.500 UTC")
	c.keys("t", "18:00", "enter").shows("the run goes from 2026-03-01 16:39:50.000 to 2026-03-01 16:39:55.000")
	c.keys("?").shows("the servers' files and clocks")
}

// An error in the files is easier to read in the shell than in an empty cockpit.
func TestQuitIfEmpty(t *testing.T) {
	src := loadingSource(replay.NewTimeline(), errors.New("different clusters"))
	src.QuitIfEmpty = true
	if c := newCockpit(t, src, 80, 24); !c.quit {
		t.Error("the cockpit stays open")
	}
}
