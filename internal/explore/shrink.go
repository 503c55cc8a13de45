package explore

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"raftscope"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explore/random"
	"raftscope/internal/explore/shrink"
	"raftscope/internal/grammar"
)

// shrinkJob is a specimen that a worker has taken.
type shrinkJob struct {
	bug      *bug
	specimen *specimen
	result   specimen // so far; the search's lock protects it
}

// takeNew takes the next specimen of a new bug, or returns nil. The caller has the lock.
func (w *worker) takeNew() *shrinkJob {
	return w.takeJob(func(b *bug, _ *specimen) bool { return b.isNew() })
}

// takeKnown is takeNew for known findings. Until the last seed has ended, a specimen waits for all
// seeds up to its own, because those may still replace it.
func (w *worker) takeKnown(ended bool) *shrinkJob {
	return w.takeJob(func(_ *bug, sp *specimen) bool { return !w.opt.SkipKnown && (ended || w.state.counted(sp.Seed)) })
}

// takeJob takes a pending specimen that is ready. Each bug gets its first attempt before any gets
// its second.
func (w *worker) takeJob(ready func(*bug, *specimen) bool) (job *shrinkJob) {
	if w.opt.Counted != nil {
		return nil
	}
	for _, b := range w.state.Bugs {
		if sp := b.pending(); sp != nil && b.shrinking == nil && ready(b, sp) && (job == nil || len(b.tried()) < len(job.bug.tried())) {
			job = &shrinkJob{bug: b, specimen: sp, result: *sp}
		}
	}
	if job != nil {
		job.bug.shrinking = &job.result
		w.workers[w.number] = random.Shrinking
	}
	return job
}

// shrink shrinks a specimen and saves it. If ctx ends, the specimen keeps its best version so far, and
// the next process continues from there.
func (w *worker) shrink(ctx context.Context, job *shrinkJob) error {
	b, given := job.bug, job.result
	if !b.isNew() {
		defer w.spend(&w.shrinkingKnown, time.Now())
	}
	result, long, err := w.attempt(ctx, job, given)
	if isLost(err) && ctx.Err() == nil { // a busy computer may have killed a cluster
		result, long, err = w.attempt(ctx, job, given)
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
		given.Stage = random.Failed
	case err != nil && ctx.Err() == nil:
		return fmt.Errorf("shrink %s: %w", b.Name, err)
	default:
		given.text, given.Commands = result.Scenario, result.After
		given.Sentence = human.Clean(result.Diagnosis.Violation.Sentence)
		if err == nil {
			given.Stage, given.Long = random.Shrunk, long
		}
		if err := w.folder.write(b.workFile(&given, given.Stage), given.text); err != nil {
			return err
		}
	}
	*job.specimen = given
	return cmp.Or(w.save(), ctx.Err())
}

// attempt shrinks a specimen once. long reports whether the shipped scenario is much shorter.
func (w *worker) attempt(ctx context.Context, job *shrinkJob, given specimen) (result shrink.Result, long bool, err error) {
	result, err = w.tools.shrink(ctx, given.text, given.Class, shrink.Options{Name: job.bug.Name, Progress: func(step shrink.Step) {
		w.locked(func() {
			job.result.text, job.result.Commands = step.Scenario, step.Commands
			w.folder.publish(job.bug) // if that fails, the next save tries again and reports it
		})
	}})
	if err != nil || given.Class.New() || given.mixed() {
		return result, false, err
	}
	n, err := w.tools.bundled(ctx, given.Class)
	return result, n > 0 && 2*result.After > 3*n, err
}

// isLost reports whether an error means that a scenario did not get to its violation.
func isLost(err error) bool { return errors.Is(err, shrink.ErrNotBroken) || isDeath(err) }

// bundledLength returns how many commands the scenario that ships with a class's finding needs, or 0 if that is unknown.
func bundledLength(ctx context.Context, class knownbugs.Class) (int, error) {
	name := class.Findings[0]
	text, err := fs.ReadFile(raftscope.Scenarios, name+".txt")
	if err != nil {
		return 0, nil
	}
	file, err := grammar.ParseFile(name, bytes.NewReader(text))
	if err != nil {
		return 0, err
	}
	n, err := shrink.Count(ctx, file, class)
	if errors.Is(err, shrink.ErrNotBroken) { // it breaks other rules, so take its first violation
		n, err = shrink.Count(ctx, file, knownbugs.Class{})
	}
	if errors.Is(err, shrink.ErrNotBroken) { // another release of raft may not have the bug in this form
		return 0, nil
	}
	return n, err
}
