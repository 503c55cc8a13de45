package pane_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// reign is a script in which n2 leads, and n1 follows.
type reign struct {
	*recordertest.Script
	n1, n2 sm.ID
}

func newReign() reign {
	s := recordertest.New()
	r := reign{s, s.Born("node", "n1", 1, "", "n1", ""), s.Born("node", "n2", 1, "", "n2", "")}
	r.pass()
	r.elect(r.n2, 2)
	return r
}

func (r reign) pass() {
	for range 10 {
		r.Wait(time.Second)
		r.Add(sm.Event{Type: sm.Note, Text: "time passes"})
	}
}

func (r reign) elect(node sm.ID, term int64) {
	r.Move(node, "candidate")
	r.Attr(node, "term", term)
	r.Move(node, "leader")
}

var repeated = regexp.MustCompile(`(━)━+|(·)·+`)

// line returns the timeline without its times, and with one sign for each stretch.
func (r reign) line(t *testing.T, p *pane.TimelineBar) string {
	r.pass()
	end := timelinetest.Of(t, r.Events).View()
	g := grid.New(80, 1)
	p.Draw(g.All(), scene(end, end))

	line, _, _ := strings.Cut(strings.TrimPrefix(g.Plain(), " 0 s "), "●")
	return repeated.ReplaceAllString(line, "$1$2")
}

func TestMarkOnTheLineOfAnotherNodeHasItsName(t *testing.T) {
	for want, happen := range map[string]func(r reign){
		"·n2 ━n1✗━": func(r reign) { r.Move(r.n1, "CRASHED") },
		"·n2 ━n1×━": func(r reign) { r.Move(r.Born("truncate", "n1", 1, "", "4..6", ""), "deleting", "DONE") },
		"·n2 ━✗·":   func(r reign) { r.Move(r.n1, "CRASHED"); r.Move(r.n2, "CRASHED") },
		"·n2 ━n1✗·": func(r reign) { r.Move(r.n1, "CRASHED"); r.Move(r.n2, "STOPPED") },
		"·n2 ━↓·✗·": func(r reign) { r.Move(r.n2, "follower"); r.pass(); r.Move(r.n1, "CRASHED") },
		"·n2 ━n1 ━n2↓━": func(r reign) {
			r.elect(r.n1, 3)
			r.pass()
			r.Move(r.n2, "follower")
		},
		"·n2 ━↓·": func(r reign) { // what a step-down fails does not hide it
			change := r.Born("config-change", "n2", 1, "", "1", "add voter n3")
			r.Move(r.n2, "follower")
			r.Fail(change, "FAILED", 0, "leadership lost")
		},
	} {
		r := newReign()
		r.pass()
		happen(r)
		if got := r.line(t, new(pane.TimelineBar)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestLeaderMakesRoomForANamedMark(t *testing.T) {
	r := newReign()
	r.Move(r.n1, "CRASHED")
	if got, want := r.line(t, new(pane.TimelineBar)), "·n2 n1✗━"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestMarkOfAnOutcomeHasItsName(t *testing.T) {
	r := newReign()
	r.pass()
	marks := &pane.TimelineMarks{Until: 100e9, All: []pane.TimelineMark{{From: 20e9, To: 20e9, Sign: theme.Failed, Node: "n1"}}}
	if got, want := r.line(t, &pane.TimelineBar{Outcome: marks}), "·n2 ━n1✗━"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestMarkLeavesOutWhatTheNamesShare(t *testing.T) {
	for other, want := range map[string]string{"db-12": "·db-1 ━…12✗━", "web-2": "·db-1 ━web-2✗━"} {
		s := recordertest.New()
		r := reign{s, s.Born("node", other, 1, "", other, ""), s.Born("node", "db-1", 1, "", "db-1", "")}
		r.pass()
		r.elect(r.n2, 2)
		r.pass()
		r.Move(r.n1, "CRASHED")
		if got := r.line(t, new(pane.TimelineBar)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
