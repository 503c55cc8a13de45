package stops_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/debugger/stops"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
)

// runOf has one event for each item. Items are "note", "log" or a command, and a slash lets time pass.
func runOf(t *testing.T, text string) *replay.Timeline {
	c := recordertest.New()
	for instant := range strings.SplitSeq(text, " / ") {
		c.Wait(time.Second)
		for item := range strings.SplitSeq(instant, ", ") {
			e := sm.Event{Type: sm.Command, Text: item}
			switch item {
			case "note":
				e.Type = sm.Note
			case "log":
				e.Type = sm.Log
			}
			c.Add(e)
		}
	}
	return timelinetest.Of(t, c.Events)
}

func TestStopsInBothDirections(t *testing.T) {
	for text, want := range map[string][]int{
		"note, step / note, log, step / log / note":         {1, 4, 7},
		"note, cut n1 | n2, heal, step / note":              {1, 3, 5},
		"note, break idle, step / note":                     {1, 4},
		"note, step / heal # time is up, step / note":       {1, 3, 5},
		"note, step / step / note":                          {1, 2, 4},
		"note, advance 1s / step / note":                    {1, 2, 4},
		"note, advance 1s / advance 1s / heal, step / note": {1, 4, 6},
		"note, advance 100us / advance 2ms / step / note":   {1, 5},
	} {
		run := runOf(t, text)
		var finder stops.Finder
		var forward, back []int
		for s, ok := finder.Next(run.At(0)); ok; s, ok = finder.Next(s.In(run)) {
			forward = append(forward, s.To)
		}
		for s, ok := finder.Previous(run.View().Later(run.Now() + 1)); ok; s, ok = finder.Previous(s.In(run)) {
			back = slices.Insert(back, 0, s.To)
		}

		if !slices.Equal(forward, want) || !slices.Equal(back, want) {
			t.Errorf("%s: forward %v, back %v, want %v", text, forward, back, want)
		}
	}
}
