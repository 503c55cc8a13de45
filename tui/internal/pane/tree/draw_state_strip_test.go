package tree_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
)

// statusOf returns what a tree puts into the status line.
func statusOf(s *pane.Scene, part func(*tree.Tree, grid.Canvas, *pane.Scene) bool) string {
	shown := tree.New()
	draw(shown, s, 100, 40)
	line := grid.New(400, 1)
	part(shown, line.All(), s)
	return line.Plain()
}

// stripOf returns the states that the strip of a scene says were visited.
func stripOf(s *pane.Scene) (visited []string) {
	strip := strings.TrimSpace(statusOf(s, (*tree.Tree).DrawStates))
	strip = strip[strings.LastIndex(strip, "  ")+1:]
	strip, _, _ = strings.Cut(strip, "─▷")
	for part := range strings.SplitSeq(strip, "─▶") {
		visited = append(visited, stateWord.FindString(part))
	}
	return visited
}

func checkStrip(t *testing.T, s *pane.Scene) {
	t.Helper()
	m := s.Machine()
	var want []string
	for _, move := range m.Moves() {
		want = append(want, strings.ToLower(m.Kind().StateName(move.State)))
	}

	got := stripOf(s)
	if got[0] == "…" {
		got = got[1:]
		want = want[len(want)-len(got):]
	}
	if !slices.Equal(got, want) {
		t.Fatalf("the strip of %s has %q, want %q", m.Name(), got, want)
	}
}

// randomWalk returns a machine that has made a few random, allowed moves. Some of them take no time.
func randomWalk(t *testing.T, kind sm.KindSpec, random *rand.Rand) (replay.View, *replay.Machine) {
	events := []sm.Event{{Seq: 1, Type: sm.Born, Machine: 1, Kind: kind.Name, Node: "n1", Life: 1}}
	for range 1 + random.IntN(6) {
		e := events[len(events)-1]
		allowed := kind.States[e.State].Next
		if len(allowed) == 0 {
			break
		}

		next := allowed[random.IntN(len(allowed))]
		e.Seq++
		e.At += sm.Time(random.IntN(3) * 1_111_111)
		e.Type = sm.Moved
		e.From = e.State
		e.State = sm.State(slices.IndexFunc(kind.States, func(s sm.StateSpec) bool { return s.Name == next }))
		events = append(events, e)
	}

	tl := replay.NewTimeline()
	if err := errors.Join(tl.AddKinds([]sm.KindSpec{kind}), tl.Append(events)); err != nil {
		t.Fatal(err)
	}
	return tl.View(), tl.Machine(1)
}

func TestEveryKindShowsOnlyItsMoves(t *testing.T) {
	kinds := catalog.Specs()
	for _, kind := range catalog.Dqlite() {
		kinds = append(kinds, kind.Spec())
	}

	random, named := rand.New(rand.NewPCG(1, 105)), 0
	for _, kind := range kinds {
		own := kind
		own.Name = "users-" + kind.Name
		for i := range 12 {
			v, m := randomWalk(t, []sm.KindSpec{kind, own}[i%2], random)
			if _, hasMilestones := facts.ProgressOf(v, v.Of(m)); hasMilestones {
				continue
			}

			checkStrip(t, scene(v, m))
			d := drawingOf(scene(v, m), 80+10*i, 10)
			for y, row := range d.Rows {
				named += len(stateWord.FindAllString(d.text(y, d.X, d.X+d.W), -1))
				if wrong := d.checkWords(y, row); wrong != "" {
					t.Fatalf("%s: %s:\n%s", kind.Name, wrong, d.cells.Plain())
				}
			}
		}
	}
	if named < 3*len(kinds) {
		t.Errorf("the bars have only named %d states", named)
	}
}

func TestStripHasTheMovesOfTheSelectedRow(t *testing.T) {
	tier.Slow(t)
	eachStep(t, func(t *testing.T, s *pane.Scene, step int) {
		if step%8 != 7 {
			return
		}
		for _, m := range drawingOf(s, 120, 30).Rows {
			if s.Selected = m.ID(); !pane.IsWrite(m) {
				checkStrip(t, s)
			}
		}
	})
}
