package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/internal/sidejobs/explore/shrink"
)

// knownBudget is the work for the scenario of a known bug: a handful of runs. raftscope already ships a short scenario
// for it, and shrinking in full would take most of a short search.
const knownBudget = shrink.DefaultBudget / 128

// shrinkJob is a specimen that a worker has taken.
type shrinkJob struct {
	bug      *foundBug
	specimen *bugScenario
	result   bugScenario // so far; the search's lock protects it
}

// takeNew takes the next specimen of a new bug, or returns nil. The caller has the lock.
func (w *searchWorker) takeNew() *shrinkJob {
	return w.takeJob(func(b *foundBug, _ *bugScenario) bool { return b.isNew() })
}

// takeKnown is takeNew for known findings. Until the last seed has ended, a specimen waits for all
// seeds up to its own, because those may still replace it.
func (w *searchWorker) takeKnown(ended bool) *shrinkJob {
	return w.takeJob(func(_ *foundBug, sp *bugScenario) bool {
		return !w.opt.SkipKnown && (ended || w.state.counted(sp.Seed))
	})
}

// takeJob takes a pending specimen that is ready. Each bug gets its first attempt before any gets
// its second.
func (w *searchWorker) takeJob(ready func(*foundBug, *bugScenario) bool) (job *shrinkJob) {
	for _, b := range w.state.Bugs {
		if sp := b.pending(); sp != nil && b.shrinking == nil && ready(b, sp) && (job == nil || len(b.tried()) < len(job.bug.tried())) {
			job = &shrinkJob{bug: b, specimen: sp, result: *sp}
		}
	}
	if job != nil {
		job.bug.shrinking = &job.result
		w.workers[w.number] = searchstate.Shrinking
	}
	return job
}

// shrink shrinks a specimen and saves it. If ctx ends, the specimen keeps its best version so far, and
// the next process continues from there.
func (w *searchWorker) shrink(ctx context.Context, job *shrinkJob) error {
	b, given := job.bug, job.result
	if !b.isNew() {
		defer w.spend(&w.shrinkingKnown, time.Now())
	}
	result, err := w.attempt(ctx, job, given)
	if isLost(err) && ctx.Err() == nil { // a busy computer may have killed a cluster
		result, err = w.attempt(ctx, job, given)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	b.shrinking = nil
	switch {
	case !slices.Contains(b.Specimens, job.specimen): // earlier ones have replaced it
		return ctx.Err()
	case ctx.Err() != nil && (result.Scenario == "" || result.After >= given.Commands):
		return ctx.Err()
	case isLost(err):
		given.Stage = searchstate.Failed
	case err != nil && ctx.Err() == nil:
		return fmt.Errorf("shrink %s: %w", b.Name, err)
	default:
		given.text, given.Commands = result.Scenario, result.After
		given.Sentence = human.Clean(result.Diagnosis.Violation.Sentence)
		if err == nil {
			given.Stage = searchstate.Shrunk
			given.Partly = !b.isNew()
		}
		if given.Partly {
			given.text = shrink.MarkPartly(given.text, b.Name)
		}
		if err := w.folder.write(b.workFile(&given, given.Stage), given.text); err != nil {
			return err
		}
	}
	*job.specimen = given
	return cmp.Or(w.save(), ctx.Err())
}

// attempt shrinks a specimen once: in full for a new bug, and briefly for a known one.
func (w *searchWorker) attempt(ctx context.Context, job *shrinkJob, given bugScenario) (shrink.Result, error) {
	opt := shrink.Options{Name: job.bug.Name}
	if !job.bug.isNew() {
		opt.Budget = knownBudget
	}

	opt.Progress = func(step shrink.Intermediate) {
		w.locked(func() {
			job.result.text, job.result.Commands = step.Scenario, step.Commands
			w.folder.publish(job.bug) // if that fails, the next save tries again and reports it
		})
	}
	return w.tools.shrink(ctx, given.text, given.Class, opt)
}

// isLost reports whether an error means that a scenario did not get to its violation.
func isLost(err error) bool { return errors.Is(err, shrink.ErrNotBroken) || isDeath(err) }
