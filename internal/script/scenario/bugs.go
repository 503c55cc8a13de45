package scenario

import (
	"context"
	"errors"
	"iter"
	"slices"

	"raftscope/engine"
	"raftscope/internal/explain/finding"
	"raftscope/internal/grammar"
)

// bugSeedMax is the highest seed that a bug's scenario gets after its own. Any change to raft can change who wins an
// election, so a single seed proves nothing.
const bugSeedMax = 100

// Bug is a known bug with the scenario that shows it.
type Bug struct {
	finding.Finding
	File *grammar.File
}

// Sighting is the result of a bug's scenario with one seed after another.
type Sighting struct {
	Bug
	Seen  bool
	Seed  uint64 // the last one that was tried. If Seen is set, it is the first one that shows the bug
	Tried int
	New   []Unexplained // each class once
}

// Unexplained is a class of violations that no known bug explains, and the first seed that has it.
type Unexplained struct {
	Class finding.Class
	Seed  uint64
}

// Check looks for each bug, on all processors. The results come in the same order, and do not depend on the computer. An
// error is the last one. Any goroutine may call ran, after each run.
func Check(ctx context.Context, bugs []Bug, ran func()) iter.Seq2[Sighting, error] {
	return func(yield func(Sighting, error) bool) {
		run := func(ctx context.Context, b Bug, c grammar.Cluster) bugRun {
			defer ran()
			r, _ := b.run(ctx, c, len(b.Rules) == 0)
			return r
		}
		// Most bugs need only their own seed, so those run side by side.
		own := slices.Collect(inParallel(ctx, len(bugs), func(ctx context.Context, i int) bugRun { return run(ctx, bugs[i], bugs[i].File.Cluster) }))
		for i, b := range bugs {
			if s, last := b.search(ctx, own[i], run); !yield(s, last.err) || last.err != nil {
				return
			}
		}
	}
}

// Stage looks for a seed with which the scenario runs as it is written up to the exhibit's damage, and shows the bug.
func (b Bug) Stage(ctx context.Context, e finding.Exhibit) (Sighting, finding.Step, error) {
	run := func(ctx context.Context, b Bug, c grammar.Cluster) bugRun {
		r, v := b.run(ctx, c, true)
		if r.shows {
			r.step, r.shows, r.err = e.StepIn(v.Kept.View())
		}
		return r
	}
	s, last := b.search(ctx, run(ctx, b, b.File.Cluster), run)
	return s, last.step, last.err
}

// bugRun is the result of one seed.
type bugRun struct {
	seed    uint64
	shows   bool
	classes []finding.Class
	step    finding.Step // only for Stage
	err     error        // the run says nothing about raft, for example because the disk is full
}

// search takes the run with the scenario's own seed, and tries others until one shows the bug. It also returns the last run.
func (b Bug) search(ctx context.Context, last bugRun, run func(context.Context, Bug, grammar.Cluster) bugRun) (Sighting, bugRun) {
	s := Sighting{Bug: b}
	if s.add(last) {
		return s, last
	}
	others := otherSeeds(b.File.Cluster, bugSeedMax)
	for last = range inParallel(ctx, len(others), func(ctx context.Context, i int) bugRun { return run(ctx, b, others[i]) }) {
		if s.add(last) {
			break
		}
	}
	return s, last
}

// add counts a run, and reports whether the search is over.
func (s *Sighting) add(r bugRun) (over bool) {
	s.Seen, s.Seed = r.shows, r.seed
	s.Tried++
	for _, c := range r.classes {
		if c.New() && !slices.ContainsFunc(s.New, func(u Unexplained) bool { return u.Class.Equal(c) }) {
			s.New = append(s.New, Unexplained{c, r.seed})
		}
	}
	return r.shows || r.err != nil
}

// run runs the scenario with another cluster. A command that times out, or a process that hangs, only ends this run.
func (b Bug) run(ctx context.Context, c grammar.Cluster, failFast bool) (bugRun, Verdict) {
	v, err := try(ctx, *b.File, c, Options{Whole: true, failFast: failFast})
	r := bugRun{seed: c.Seed, err: err}
	for _, d := range v.Diagnoses {
		r.classes = append(r.classes, d.Class)
	}
	if err == nil && v.Stopped != nil {
		err = v.Stopped
	}
	if errors.Is(err, engine.ErrDied) || errors.Is(err, engine.ErrStuck) {
		r.classes = append(r.classes, finding.Class{Rule: finding.ProcessRule})
		r.err = nil
	}
	r.shows = r.err == nil && b.ShownBy(v, err)
	return r, v
}

// ShownBy reports whether a run of the scenario shows the bug. It takes what Run has returned. If the bug breaks no rule,
// only the scenario's expectations can tell.
func (b Bug) ShownBy(v Verdict, stopped error) bool {
	if len(b.Rules) == 0 {
		return stopped == nil && v.Failed == 0
	}
	return slices.Contains(finding.Names(v.Diagnoses), b.Name)
}
