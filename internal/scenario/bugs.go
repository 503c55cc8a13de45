package scenario

import (
	"context"
	"errors"
	"iter"
	"slices"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/replay/grammar"
)

// bugSeedMax is the highest seed that a bug's scenario gets after its own. Any change to raft can change who wins an
// election, so a single seed proves nothing.
const bugSeedMax = 100

// KnownBug is a known bug with the scenario that shows it.
type KnownBug struct {
	knownbugs.RaftBug
	File *grammar.File
}

// BugResult is the result of a bug's scenario with one seed after another.
type BugResult struct {
	KnownBug
	Seen  bool
	Seed  uint64 // the last one that was tried. If Seen is set, it is the first one that shows the bug
	Tried int
	New   []UnexplainedClass // each class once
}

// UnexplainedClass is a class of violations that no known bug explains, and the first seed that has it.
type UnexplainedClass struct {
	Class knownbugs.ViolationClass
	Seed  uint64
}

// Check looks for each bug, on all processors. The results come in the same order, and do not depend on the computer. An
// error is the last one. Any goroutine may call ran, after each run.
func Check(ctx context.Context, bugs []KnownBug, ran func()) iter.Seq2[BugResult, error] {
	return func(yield func(BugResult, error) bool) {
		// Most bugs need only their own seed, so those run side by side.
		own := slices.Collect(inParallel(ctx, len(bugs), func(ctx context.Context, i int) trialRun {
			defer ran()
			b := bugs[i]
			t := runTrial(ctx, *b.File, b.File.Cluster, b.options())
			t.Kept = nil
			return t
		}))
		for i, b := range bugs {
			s, err := b.search(ctx, own[i], ran)
			if !yield(s, err) || err != nil {
				return
			}
		}
	}
}

// options ends a run early only if nothing but its expectations can show the bug.
func (b KnownBug) options() Options { return Options{Whole: true, failFast: len(b.Rules) == 0} }

// search takes the trial with the scenario's own seed, and tries others until one shows the bug. It calls ran after each of those.
func (b KnownBug) search(ctx context.Context, own trialRun, ran func()) (BugResult, error) {
	s := BugResult{KnownBug: b}
	for t := range seedTrials(ctx, b.File, own, bugSeedMax, b.options()) {
		if s.Tried > 0 {
			ran()
		}
		if err := s.add(t); s.Seen || err != nil {
			return s, err
		}
	}
	return s, nil
}

// Stage looks for a seed with which the scenario runs as it is written up to the exhibit's damage, and shows the bug.
func (b KnownBug) Stage(ctx context.Context, e knownbugs.GalleryEntry) (s BugResult, step knownbugs.CockpitStep, err error) {
	s.KnownBug = b
	opt := Options{Whole: true, failFast: true}
	for t := range seedTrials(ctx, b.File, runTrial(ctx, *b.File, b.File.Cluster, opt), bugSeedMax, opt) {
		if t.err == nil && t.Kept == nil && b.ShownBy(t.Verdict) { // the step needs the timeline
			t = runTrial(ctx, *b.File, t.cluster, opt)
		}
		if err = s.add(t); s.Seen {
			step, s.Seen, err = e.StepIn(t.Kept.View())
		}
		if s.Seen || err != nil {
			break
		}
	}
	return s, step, err
}

// add counts a trial. A command that times out, or a process that dies or hangs, is no error.
func (s *BugResult) add(t trialRun) error {
	s.Seen, s.Seed = t.err == nil && s.ShownBy(t.Verdict), t.cluster.Seed
	s.Tried++
	for _, d := range t.Diagnoses {
		s.note(d.Class)
	}
	end := t.err
	if end == nil && t.Stopped != nil {
		end = t.Stopped
	}
	if errors.Is(end, engine.ErrDied) || errors.Is(end, engine.ErrStuck) {
		s.note(knownbugs.ViolationClass{Rule: knownbugs.ProcessRule})
		return nil
	}
	return t.err
}

// note keeps a class of the newest trial, unless a known bug or an earlier trial has it.
func (s *BugResult) note(c knownbugs.ViolationClass) {
	if c.New() && !slices.ContainsFunc(s.New, func(u UnexplainedClass) bool { return u.Class.Equal(c) }) {
		s.New = append(s.New, UnexplainedClass{c, s.Seed})
	}
}

// ShownBy reports whether a run of the scenario shows the bug. If the bug breaks no rule, only the scenario's expectations can tell.
func (b KnownBug) ShownBy(v Verdict) bool {
	if len(b.Rules) == 0 {
		return v.Stopped == nil && v.Failed == 0
	}
	return slices.Contains(knownbugs.Names(v.Diagnoses), b.Name)
}
