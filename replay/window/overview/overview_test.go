package overview_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func timeline(t testing.TB, events []sm.Event) *replay.Timeline {
	t.Helper()
	tl := timelinetest.Of(t, events)
	if d := tl.Damage(); d.Events > 0 {
		t.Fatalf("damage: %v", d.Reasons)
	}
	return tl
}

// troubled is a run with a notable event of every class.
func troubled(n int) []sm.Event {
	rnd := rand.New(rand.NewPCG(3, 4))
	s := recordertest.New()
	var nodes [3]sm.ID
	for i := range nodes {
		name := []string{"n1", "n2", "n3"}[i]
		nodes[i] = s.Born("node", name, 1, "", name, "")
	}
	lives := [3]uint32{1, 1, 1}
	for len(s.Events) < n {
		s.Wait(time.Duration(rnd.IntN(1+rnd.IntN(4_000_000))) * time.Microsecond / 1000)
		i := rnd.IntN(3)
		node := []string{"n1", "n2", "n3"}[i]
		switch rnd.IntN(15) {
		case 14:
			s.Add(sm.Event{Type: sm.Command, Text: "crash n2"})
		case 0:
			s.Move(nodes[i], "candidate")
			s.Attr(nodes[i], "term", int64(len(s.Events)))
			s.Move(nodes[i], "leader")
		case 1:
			s.Move(nodes[i], "follower")
		case 2:
			s.Move(nodes[i], []string{"STOPPED", "CRASHED"}[rnd.IntN(2)])
			lives[i]++
			nodes[i] = s.Born("node", node, lives[i], "", node, "")
		case 3:
			s.Move(s.Born("truncate", node, lives[i], "", "4..6", ""), "deleting", "DONE")
		case 4:
			s.Move(s.Born("append-follower", node, lives[i], "", "n1>n2", ""), "REJECTED")
		case 5:
			s.Fail(s.Born("exec", node, lives[i], "", "1", "set x 1"), "FAILED", 0, "no")
		case 6:
			s.AttrText(nodes[i], "fault", "dropped by rule 1")
		case 7:
			s.Add(sm.Event{Type: sm.Violation, Machine: nodes[i], Node: node, Life: lives[i], Text: "no"})
		case 8:
			s.Add(sm.Event{Type: sm.Log, Node: node, Life: lives[i], Key: "PANIC", Text: "no"})
		default:
			s.Add(sm.Event{Type: sm.Log, Node: node, Life: lives[i], Key: "INFO", Text: "nothing"})
		}
	}
	return s.Events
}

// slowCells looks at every event.
func slowCells(s overview.Scale) []overview.Cell {
	cells := make([]overview.Cell, s.Width)
	t := s.Run.Timeline()
	for c := range cells {
		then := s.At(c)
		if cells[c].Leader = then.NewestLeader(); cells[c].Leader != "" {
			cells[c].Term = then.Node(cells[c].Leader).Term
		}
	}
	for i := range s.Run.Events() {
		mark := overview.Mark(0)
		e := t.Event(i)
		switch {
		case e.Type == sm.Command && e.Text == "crash n2":
			mark = overview.MarkFault
		case !t.IsNotable(i):
		case e.Type == sm.Violation, e.Type == sm.Log, len(t.BrokenAt(i)) > 0:
			mark = overview.MarkFailure
		case e.Type == sm.Attributed:
		case t.Machine(e.Machine).Kind().Model() == catalog.Truncate:
			mark = overview.MarkTruncation
		case t.Machine(e.Machine).Kind().Model() == catalog.AppendFollower:
		case t.Machine(e.Machine).Kind().Is(e.State, sm.Failure) && t.Machine(e.Machine).Kind().Model() == catalog.Exec:
			mark = overview.MarkError
		case t.Machine(e.Machine).Kind().Is(e.State, sm.Failure):
			mark = overview.MarkFailure
		case e.Type == sm.Moved && t.Machine(e.Machine).Kind().StateName(e.From) == catalog.Leader && !t.Machine(e.Machine).Kind().Is(e.State, sm.Final):
			mark = overview.MarkStepDown
		}
		c := s.Column(t.At(i + 1))
		cells[c].Mark = max(cells[c].Mark, mark)
	}
	return cells
}

func TestOverview(t *testing.T) {
	events := troubled(4000)
	tl := timeline(t, nil)
	o := new(overview.Outline)
	marks, leaders := map[overview.Mark]bool{}, map[string]bool{}
	for from := 0; from < len(events); from += 997 { // the run grows
		if err := tl.Append(events[from:min(len(events), from+997)]); err != nil {
			t.Fatal(err)
		}
		for _, run := range []replay.View{tl.View(), tl.View().Later(3 * tl.Now())} {
			for _, width := range []int{1, 7, 200, 1000} {
				s := overview.Scale{Run: run, Width: width}
				want := slowCells(s)
				for c, got := range o.Cells(s) {
					marks[got.Mark], leaders[got.Leader] = true, true
					if got != want[c] {
						t.Fatalf("%d events, column %d of %d: %+v, want %+v", run.Events(), c, width, got, want[c])
					}
				}
			}
		}
	}
	if len(marks) != 6 || len(leaders) != 4 {
		t.Errorf("saw only the marks %v and the leaders %v", marks, leaders)
	}
}

// Half of the line is for the second in which much happens, although ten quiet ones follow.
func TestScale(t *testing.T) {
	script := recordertest.New()
	id := script.Born("node", "n1", 1, "", "n1", "")
	for range 99 {
		script.Wait(10 * time.Millisecond)
		script.Attr(id, "x", 1)
	}
	script.Wait(10 * time.Second)
	script.Attr(id, "x", 1)
	tl := timeline(t, script.Events)
	s := overview.Scale{Run: tl.View(), Width: 101}
	for _, test := range []struct{ events, column int }{{0, 0}, {1, 1}, {51, 34}, {100, 68}, {101, 100}} {
		if got := s.Column(tl.At(test.events)); got != test.column {
			t.Errorf("%d events are in column %d, want %d", test.events, got, test.column)
		}
	}
	for _, test := range []struct{ column, events int }{{-5, 0}, {0, 0}, {34, 51}, {80, 100}, {100, 101}, {500, 101}} {
		if got := s.At(test.column).Events(); got != test.events {
			t.Errorf("column %d is after %d events, want %d", test.column, got, test.events)
		}
	}
}

func TestOverviewOfNothing(t *testing.T) {
	empty := replay.NewTimeline()
	for _, width := range []int{-1, 0, 1, 3} {
		for _, c := range new(overview.Outline).Cells(overview.Scale{Run: empty.View(), Width: width}) {
			if c != (overview.Cell{}) {
				t.Errorf("an empty run has %v", c)
			}
		}
	}
}
