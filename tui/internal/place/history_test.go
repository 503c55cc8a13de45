package place_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
	"raftscope/tui/internal/place"
)

// user has a history, and a screen that shows every wish.
type user struct {
	place.History
	at place.Waypoint
}

func onWrite() *user {
	u := &user{}
	u.at.Moment = debugger.Moment{Events: 100}
	open(44)(&u.at)
	return u
}

type change = func(*place.Waypoint)

func (u *user) moves(to change) {
	u.Leave(u.at)
	to(&u.at)
	u.Arrive(u.at)
}

func (u *user) back() (ok bool) {
	to, ok := u.Back(u.at)
	if ok {
		u.at = to
	}
	return ok
}

func open(id sm.ID) change {
	return func(s *place.Waypoint) {
		s.Place = s.Opening(id, 0)
		s.Shown = place.ShownPage{Subject: id}
	}
}

func list(s *place.Waypoint) {
	const lists = 2
	s.Place = s.Overview(lists, tree.DiskList("n1"))
	s.Shown = place.ShownPage{Page: lists}
}

func look(view int, at sm.ID) change {
	return func(s *place.Waypoint) { s.Place = s.Showing(view, pane.Select{Machine: at}) }
}

func jump(events int) change { return func(s *place.Waypoint) { s.Moment.Events = events } }

func aside(to place.CursorDepth) change { return func(s *place.Waypoint) { s.Cursor.Depth = to } }

func selects(id sm.ID) change { return func(s *place.Waypoint) { s.Cursor.Selected.Machine = id } }

// visible is what a user sees of a waypoint.
type visible struct {
	view     int
	wish     place.ViewRequest
	list     tree.ListChoice
	within   pane.TimeRange
	selected pane.Select
	depth    place.CursorDepth
	moment   debugger.Moment
}

func visibleOf(s place.Waypoint) visible {
	return visible{s.View, s.Wish, s.List, s.Range, s.Cursor.Selected, s.Cursor.Depth, s.Moment}
}

var moves = []struct {
	name string
	to   change
	way  place.MoveKind
}{
	{"a row", selects(45), place.Stay},
	{"the same subject", open(44), place.Stay},
	{"a subject that time has brought", func(s *place.Waypoint) { s.Shown.Subject = 60 }, place.Stay},
	{"the nodes", aside(place.InOtherPane), place.Aside},
	{"the inspector", aside(place.InInspector), place.Aside},
	{"a view", look(3, 50), place.Look},
	{"a subject", open(46), place.Open},
	{"a list", list, place.Open},
	{"the outcome", func(s *place.Waypoint) { s.Place = s.Outcome() }, place.Open},
	{"a range", func(s *place.Waypoint) { s.Place = s.Within(pane.TimeRange{From: 1, To: 2}) }, place.Open},
	{"a moment", jump(7), place.Jump},
}

func TestWays(t *testing.T) {
	for _, move := range moves {
		u := onWrite()
		u.moves(move.to)
		if last, _ := u.Last(); last.Way != move.way {
			t.Errorf("%s: got way %d, want %d", move.name, last.Way, move.way)
		}
	}
}

func TestBackRetracesAnyWalk(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		u := onWrite()
		var left []visible
		for range 30 {
			from := visibleOf(u.at)
			u.moves(moves[5+random.IntN(len(moves)-5)].to)
			if u.Len() > len(left) {
				left = append(left, from)
			}
		}

		for i, l := range slices.Backward(left) {
			if !u.back() || visibleOf(u.at) != l {
				t.Fatalf("seed %d, waypoint %d: got %+v, want %+v", seed, i, visibleOf(u.at), l)
			}
		}
		if u.back() {
			t.Fatalf("seed %d: there is a waypoint before the first", seed)
		}
	}
}

func TestOnlyAJumpRestoresTheMoment(t *testing.T) {
	u := onWrite()
	u.moves(jump(7))
	u.moves(open(46))
	jump(9)(&u.at) // steps

	if u.back(); u.at.Moment.Events != 9 || u.at.Wish.Chosen != 44 {
		t.Errorf("back from a row: %+v", visibleOf(u.at))
	}
	if u.back(); u.at.Moment.Events != 100 {
		t.Errorf("back from a jump: %+v", visibleOf(u.at))
	}
}

func TestBackFromAViewKeepsANewWrite(t *testing.T) {
	u := onWrite()
	u.moves(look(3, 50))
	u.at.Wish.Chosen = 70
	u.at.Shown.Subject = 70

	if u.back(); u.at.View != 1 || u.at.Wish.Chosen != 70 || u.at.Cursor.Selected.Machine != 70 {
		t.Errorf("got %+v", visibleOf(u.at))
	}
}

func TestLookingChoosesNothing(t *testing.T) {
	u := onWrite()
	u.moves(look(2, 50))
	u.moves(look(3, 51))
	if got := u.Chosen(u.at.Cursor.Selected).Machine; got != 44 {
		t.Errorf("after two views, %d is chosen", got)
	}

	u.moves(selects(52))
	if got := u.Chosen(u.at.Cursor.Selected).Machine; got != 52 {
		t.Errorf("after a move of the cursor, %d is chosen", got)
	}
}

func TestReturningByHandLeavesNoWaypoint(t *testing.T) {
	u := onWrite()
	u.moves(aside(place.InOtherPane))
	u.moves(selects(2))
	u.moves(aside(place.InInspector))
	if was, ok := u.Beside(place.InOtherPane); !ok || was.Selected.Machine != 2 {
		t.Errorf("before the inspector: %+v", was)
	}
	if was, ok := u.Beside(place.InView); !ok || was.Selected.Machine != 44 {
		t.Errorf("in the view: %+v", was)
	}

	if u.moves(aside(place.InView)); u.Len() != 0 {
		t.Errorf("%d waypoints are left", u.Len())
	}
}

func TestHistoryIsBounded(t *testing.T) {
	u := onWrite()
	for i := range 1000 {
		u.moves(jump(i))
	}
	if last, _ := u.Last(); u.Len() != 100 || last.Moment.Events != 998 {
		t.Errorf("%d waypoints, the last at %d", u.Len(), last.Moment.Events)
	}
}
