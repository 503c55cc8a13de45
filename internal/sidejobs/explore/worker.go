package explore

import (
	"context"
	"fmt"
	"runtime/debug"
	"time"

	"raftscope/internal/sidejobs/explore/searchstate"
)

// aheadMax limits the seeds of a shard that have started, but are not counted yet.
const aheadMax = 4 * JobsMax

// searchWorker does one thing at a time, so it has at most one cluster.
type searchWorker struct {
	*Search
	number int
}

// work explores and shrinks until nothing is left.
func (w *searchWorker) work(ctx context.Context) (err error) {
	defer func() { // a crash would lose finished seeds, and leave the terminal unusable
		if reason := recover(); reason != nil {
			err = fmt.Errorf("please report this bug in raftscope: panic: %v\n%s", reason, debug.Stack())
		}
	}()
	for {
		switch run, job := w.next(ctx); {
		case run != nil:
			err = w.explore(ctx, run)
		case job != nil:
			err = w.shrink(ctx, job)
		default:
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// next waits for a seed to explore, or for a scenario to shrink. It returns neither at the end.
func (w *searchWorker) next(ctx context.Context) (*seedRun, *shrinkJob) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.workers[w.number] = searchstate.Idle
	w.changed.Broadcast()
	for ; ctx.Err() == nil; w.changed.Wait() {
		if job := w.takeNew(); job != nil {
			return nil, job
		}
		p := w.nextPart()
		if p == nil || w.hasTimeForKnown() {
			if job := w.takeKnown(p == nil && searchstate.Exploring.Count(w.workers) == 0); job != nil {
				return nil, job
			}
		}
		if p != nil {
			run := &seedRun{part: p, seed: w.state.seed(p, p.Seeds+len(p.ahead))}
			p.ahead = append(p.ahead, run)
			w.workers[w.number] = searchstate.Exploring
			return run, nil
		}
		if searchstate.Idle.Count(w.workers) == len(w.workers) {
			break
		}
	}
	return nil, nil
}

// nextPart returns the part with the lowest seed that can start, or nil.
func (s *Search) nextPart() (next *shardProgress) {
	var lowest uint64
	for _, p := range s.state.Parts {
		n := p.Seeds + len(p.ahead)
		if seed := s.state.seed(p, n); n < s.state.planned(p) && len(p.ahead) < aheadMax && (next == nil || seed < lowest) {
			next, lowest = p, seed
		}
	}
	return next
}

// hasTimeForKnown reports whether a known finding may be shrunk although seeds wait. Those get at most
// half of the workers, and about half of the time.
func (s *Search) hasTimeForKnown() bool {
	return s.shrinkingKnown <= s.exploring && searchstate.Shrinking.Count(s.workers) < max(1, len(s.workers)/2)
}

// spend adds the real time since began to an account.
func (s *Search) spend(account *time.Duration, began time.Time) {
	s.locked(func() { *account += time.Since(began) })
}
