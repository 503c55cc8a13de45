package tree

import (
	"raftscope/internal/explain/latency"
	"raftscope/replay"

	"raftscope/tui/internal/pane"
)

// preparedTree is everything about a tree that does not depend on its width.
type preparedTree struct {
	of preparedTreeKey

	axis      timeAxis
	captions  []lineCaption // by line, without the table
	guides    guideLines
	need      captionWidths
	foldSigns []columnSpan                              // by line, as they were drawn
	paths     map[*replay.Machine][]latency.PathStretch // of the other writes that have ended
	linePaths [][]latency.PathStretch                   // see pathAt
}

// preparedTreeKey is what a preparedTree depends on.
type preparedTreeKey struct {
	scene   pane.SceneKey
	version uint64 // of the pane
	height  int
}

// prepare makes the rows and the preparedTree for a scene, unless it has them.
func (t *Tree) prepare(s *pane.Scene) {
	if t.of == (preparedTreeKey{s.Key(), t.Version(), t.size.H}) {
		return
	}
	t.sync(s)
	t.of = preparedTreeKey{s.Key(), t.Version(), t.size.H} // sync can find another Request
	t.need = captionWidths{}
	t.captions = t.captions[:0]
	if len(t.rows) == 0 {
		return
	}

	t.linePaths = append(t.linePaths[:0], make([][]latency.PathStretch, len(t.body))...)
	if t.showsNode() {
		t.axis = workAxis(t.v, t.rows)
	} else {
		t.axis = t.storyAxis(s)
		t.axis.zero = min(t.axis.from, s.Zero(t.rows[0].MachineView).Born())
	}
	t.lost.setHeading(s)

	t.need.isRequest = t.request.exists()
	for i := range t.body {
		t.captions = append(t.captions, t.lineCaption(s, &t.body[i]))
		t.addInside(&t.body[i], &t.captions[i])
		if t.beginsStory(i) {
			t.captions[i].name = storyHeading + ": " + t.captions[i].name
		}
		t.need.add(&t.captions[i])
	}
	for i := range t.disk.lines {
		if l := &t.disk.lines[i]; l.machine != nil {
			c := t.diskCaption(s, l)
			t.need.add(&c)
		}
	}
	t.guides = t.guides.of(t.captions)
	t.foldSigns = append(t.foldSigns[:0], make([]columnSpan, len(t.body))...)
}
