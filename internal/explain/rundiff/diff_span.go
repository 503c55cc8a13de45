package rundiff

import (
	"context"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/outcome"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Branches are compared over the time that both have:
//
//	branch 1  ──slow disk──┬──────────┊──truncation──┤
//	branch 2               └─set a 1──┤
//	                       └── span ──┘
//
// Both had the slow disk, and branch 2 has not reached the truncation. So neither says anything about the set. The longer branch reads
// as if it ended with the span. Writes that are in flight at the fork count in both.

// ForkPoint is the last moment that two branches have in common. It is zero if they differ from the start.
type ForkPoint struct {
	Events int
	At     sm.Time
}

// comparedSpan is the time that a diff is about. The zero value is all of each run.
type comparedSpan struct {
	isShared bool // the runs are branches
	fork     ForkPoint
	until    sm.Time
	isCut    [2]bool // the branch continues after the span
}

// sharedSpan returns the span of two branches. A file can name any moment as their fork.
func sharedSpan(runs [2]NamedRun, fork ForkPoint) comparedSpan {
	a, b := runs[0].View, runs[1].View
	until := min(a.Now(), b.Now())
	return comparedSpan{
		isShared: true,
		fork:     ForkPoint{min(fork.Events, a.Events(), b.Events()), min(fork.At, until)},
		until:    until,
		isCut:    [2]bool{a.Now() > until, b.Now() > until},
	}
}

// isEmpty reports whether a branch has no time after the fork.
func (x comparedSpan) isEmpty() bool { return x.isShared && x.until == x.fork.At }

// cut returns the runs at the end of the span. It fails like window.Scan.
func (x comparedSpan) cut(ctx context.Context, runs [2]NamedRun) (_ [2]NamedRun, err error) {
	if !x.isShared {
		return runs, nil
	}

	for s, r := range runs {
		runs[s].View, err = window.LoadUntil(ctx, r.View, x.fork.Events, x.until)
		if err != nil {
			return runs, err
		}
	}
	return runs, nil
}

// forkIn returns the moment of the fork in a run. It fails like window.Scan.
func (x comparedSpan) forkIn(ctx context.Context, end replay.View) (replay.View, error) {
	if x.fork.Events == 0 {
		return replay.NewTimeline().View(), nil
	}

	v, err := window.LoadBetween(ctx, end, x.fork.Events, x.fork.Events)
	return v.Timeline().At(x.fork.Events).Later(x.fork.At), err
}

// scan calls do with the parts of run s, which ends with the span. It fails like window.Scan.
func (x comparedSpan) scan(ctx context.Context, s int, end replay.View, do func(window.Part) error) error {
	return window.ScanBetween(ctx, end, x.fork.Events, end.Events(), func(p window.Part) error {
		p.Since = x.fork.At
		p.Cut = p.Last && x.isCut[s]
		p.AsThen = p.Cut
		return do(p)
	})
}

// clip lets no item begin before the fork. A write that is in flight there has waited before, but equally in both branches.
func (x comparedSpan) clip(items []outcome.Item) {
	for i := range items {
		items[i].From = max(items[i].From, x.fork.At)
		items[i].To = max(items[i].To, x.fork.At)
	}
}

// sentence names the span. For whole runs, it is empty unless their lengths differ.
func (x comparedSpan) sentence(runs [2]NamedRun) string {
	a, b := runs[0], runs[1]
	if !x.isShared {
		if seconds(a.View.Now()) == seconds(b.View.Now()) {
			return ""
		}
		return fmt.Sprintf("The runs differ in length: %s lasts %s, and %s lasts %s. Each is counted to its own end.",
			a.Name, seconds(a.View.Now()), b.Name, seconds(b.View.Now()))
	}

	begin := "the fork at " + seconds(x.fork.At)
	if x.fork.At == 0 {
		begin = "the start"
	}
	shorter := "both branches"
	if longer := slices.Index(x.isCut[:], true); longer >= 0 {
		shorter = runs[1-longer].Name
	}

	if x.isEmpty() {
		return fmt.Sprintf("There is nothing to compare, because no time has passed in %s since %s.", shorter, begin)
	}
	return fmt.Sprintf("From %s to the end of %s at %s:", begin, shorter, seconds(x.until))
}

// lostEarlier counts the writes that were acknowledged before the fork, and lost in the span. The outcome of the span only has the
// writes that were answered in it. lostEarlier fails like window.Scan.
func lostEarlier(ctx context.Context, atFork, end replay.View, inSpan *outcome.Outcome) (int, error) {
	all, err := outcome.CountLost(ctx, end)
	own, _ := inSpan.Worst(outcome.Lost)
	if err != nil || all <= own.Count {
		return 0, err
	}

	before, err := outcome.CountLost(ctx, atFork)
	return max(0, all-own.Count-before), err
}

func lostEarlierSentence(count int) string {
	return human.Count(count, "write") + human.Pick(count, " was", " were") + " acknowledged before the fork, and then lost."
}

// followCalls notes what has become of the differing writes that the end of the span leaves open in run s. Otherwise a write that
// takes long to get lost would never show its fate next to one that has succeeded. It fails like window.Scan.
func (d *Diff) followCalls(ctx context.Context, s int, end replay.View) error {
	var refs []cond.Ref
	open := map[cond.Ref]*ComparedItem{}
	for _, p := range d.calls.pairs {
		if it := p[s]; it != nil && it.Type == typeWrite && !it.isSettled && p.likeness() == different {
			refs = append(refs, it.ref)
			open[it.ref] = it
		}
	}

	return window.VisitMachines(ctx, end, refs, func(v replay.View, first *replay.Machine) {
		open[first.Ref()].later = new(callOf(v, first))
	})
}
