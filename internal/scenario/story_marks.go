package scenario

import (
	"cmp"
	"context"
	"slices"
	"sort"

	"raftscope/engine"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Mark is an expectation at a moment.
type Mark = grammar.ExpectAt

// placedMark is a mark at a moment at which a scenario can stop.
type placedMark struct {
	engine.Moment
	cond   cond.Cond
	index  int  // among the marks
	line   int  // it comes during or after this line of the journal; -1 is the cluster
	splits bool // the line is still running
}

// placeMarks moves marks to the end of their instants, and sorts them. It leaves out those that are outside the
// journal, or that do not hold. It fails like window.LoadBetween.
func placeMarks(ctx context.Context, j *engine.Journal, marks []Mark) (all []placedMark, err error) {
	past := j.Past()
	for i, m := range marks {
		if m.Cond == nil || m.Events < 0 || m.Events > past.Events() || m.At > past.Now() {
			continue
		}
		n := max(1, m.Events)
		around, err := window.LoadBetween(ctx, past, n-1, n+1)
		if err != nil {
			return nil, err
		}
		t := around.Timeline()
		at := max(m.At, t.Event(n-1).At)
		for n < around.Events() && t.Event(n).At <= at && !t.IsGiven(n) {
			n++
		}
		if n < around.Events() {
			at = min(at, t.Event(n).At)
		}
		v, err := window.ForCondition(ctx, t.At(n).Later(at), window.NamedIn(m.Cond)...)
		if err != nil {
			return nil, err
		}
		parser := grammar.Parser{Nodes: t.At(n).Roster(), Kinds: grammar.Kinds(), Recorded: true}
		if _, err := parser.Line(1, grammar.Expect{Cond: m.Cond}.String()); err != nil || !v.Holds(m.Cond) {
			continue
		}
		line := sort.Search(len(j.Lines), func(k int) bool { return j.Lines[k].Start.Events >= n }) - 1
		end := engine.Moment{At: at}
		if line >= 0 {
			end = j.Lines[line].End
		}
		if n == end.Events && end.At-at < sm.Time(grammar.DurationMin) { // no command could wait for the rest
			at = end.At
		}
		all = append(all, placedMark{At: at, Events: n, cond: m.Cond, index: i, line: line, splits: at < end.At})
	}
	slices.SortStableFunc(all, func(a, b placedMark) int { return cmp.Or(cmp.Compare(a.Events, b.Events), cmp.Compare(a.At, b.At)) })
	return all, nil
}

// leftOf returns the marks that were not kept.
func leftOf(marks []Mark, kept []placedMark) (left []Mark) {
	for i, m := range marks {
		if !hasMark(kept, i) {
			left = append(left, m)
		}
	}
	return left
}

func hasMark(all []placedMark, index int) bool {
	return slices.ContainsFunc(all, func(p placedMark) bool { return p.index == index })
}
