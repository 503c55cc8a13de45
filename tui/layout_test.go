package tui

import (
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/grid"
)

// At every size and in every view, no region lies over another one, and each has room.
func TestLayout(t *testing.T) {
	tier.Slow(t)
	for w := widthMin; w <= 220; w += 11 {
		for h := heightMin; h <= 80; h++ {
			for view := viewTree; view < viewsEnd; view++ {
				for _, zoom := range []bool{false, true} {
					for _, page := range []int{0, 9, 30} {
						for _, nodes := range []int{1, 5, 9} {
							for headline := 1; headline <= headlineRows; headline++ {
								isTree := view == viewTree && headline == 1 // its frame ignores the headline
								checkLayout(t, layoutInputs{w: w, h: h, view: view, isTree: isTree, nodes: nodes, headline: headline, page: page, zoom: zoom})
							}
						}
					}
				}
			}
		}
	}
}

func checkLayout(t *testing.T, s layoutInputs) {
	l := arrange(s)
	type part struct {
		name string
		grid.Rect
	}
	all := []part{
		{"header", l.header}, {"timeline", l.timeline}, {"cluster", l.cluster}, {"headline", l.headline}, {"subject", l.subject},
		{"explanation", l.explain}, {"page", l.page}, {"words", l.words}, {"keys", l.keys},
	}
	for _, y := range l.rules {
		all = append(all, part{"rule", grid.Rect{Y: y, W: s.w, H: 1}})
	}
	for i, r := range all {
		if r.X < 0 || r.Y < 0 || r.W < 0 || r.H < 0 || r.X+r.W > s.w || r.Y+r.H > s.h {
			t.Fatalf("%+v: outside: %+v", s, r)
		}
		for _, o := range all[:i] {
			if !r.Empty() && !o.Empty() && r.X < o.X+o.W && o.X < r.X+r.W && r.Y < o.Y+o.H && o.Y < r.Y+r.H {
				t.Fatalf("%+v: %+v lies over %+v", s, r, o)
			}
		}
	}
	subjectMin, clusterMin := 3, 2
	if s.page > 0 { // the text of a page comes first
		subjectMin, clusterMin = 1, 0
	}
	if l.subject.H < subjectMin || l.words.H+l.page.H < 2 && !s.zoom || s.hasCluster() && l.cluster.H < clusterMin {
		t.Fatalf("%+v: too little room: %+v", s, l)
	}
	if s.page == 9 && s.h >= 20 && !s.zoom && l.page.H < s.page {
		t.Fatalf("%+v: the text of the page is cut: %+v", s, l)
	}
}

func TestLessonUsesTheWidth(t *testing.T) {
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "two-facts")), 200, 36).played()
	c.hides("exec#")
	if w := c.layout().subject.W; w != 200 {
		t.Errorf("the tree has %d of 200 columns", w)
	}
	c.keys("down", "i").shows("apply#")
}

// A headline that fits into one row is not wrapped around the client's answer.
func TestHeadlineStaysInOneRow(t *testing.T) {
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "two-facts")), 80, 24).played("space", "1")
	c.matches(`It can still be lost, or take effect\. ─+ client  error: leadership lost`)
}

// The explanation only takes columns that the view cannot use, so no pane is narrower in a wider window.
func TestWiderWindowNarrowsNoPane(t *testing.T) {
	for _, view := range []viewNumber{viewTree, viewEvents} {
		for _, full := range []int{0, 100, 117, 150} {
			for _, quiet := range []bool{false, true} {
				var narrow screenLayout
				for w := widthMin; w <= 300; w++ {
					s := layoutInputs{w: w, h: 36, view: view, isTree: view == viewTree, nodes: 3, headline: 1, full: full, quiet: quiet}
					checkLayout(t, s)
					wide := arrange(s)
					if wide.subject.W < narrow.subject.W || wide.explain.W < narrow.explain.W {
						t.Fatalf("%+v: %+v after %+v", s, wide, narrow)
					}
					if wide.subject.W < min(w, full) {
						t.Fatalf("%+v: the view is cut: %+v", s, wide)
					}
					narrow = wide
				}
			}
		}
	}
}

func TestWideScreenBelongsToTheTree(t *testing.T) {
	for _, w := range []int{120, 140, 160, 200} {
		l := arrange(layoutInputs{w: w, h: 50, view: viewTree, isTree: true, nodes: 5})
		if l.subject.W != w || l.cluster.W != w {
			t.Errorf("of %d columns, the tree has %d and the board %d", w, l.subject.W, l.cluster.W)
		}
	}

	c := seven(t, 200, 50).keys("w", "enter", "f", "j", "j")
	c.shows("created ─▶", "i inspect")
	c.hides("states (ms)")
	c.keys("i").shows("states (ms)", "allowed moves", "└ proposal")
}
