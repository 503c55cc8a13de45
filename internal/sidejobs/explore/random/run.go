package random

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"raftscope/internal/explain/knownbugs"
	"raftscope/replay"
)

// SeedLength is the virtual time that one seed stands for.
const SeedLength = 30 * time.Minute

// Trial is the result of one cluster.
type Trial struct {
	Number   int           // within its seed, from 1
	Virtual  time.Duration // without long outages
	Events   int
	Coverage Coverage
	Found    []knownbugs.Diagnosis // the first violation of each class
	Scenario string                // runs on its own and gives the same violations; see Options.Scenarios

	Run *replay.Timeline // only with Options.Runs
}

// Run runs the trials of a seed until they have taken length of virtual time, and calls each after
// every one. The last trial runs to its end, so all of them take a little longer.
//
// The trials depend only on the seed and the options. A shorter length gives the first of them.
// A violation is no error. Run fails if the options are invalid, ctx ends, or this computer cannot
// run a cluster. With an app, it also fails if no command changes the state that raftscope sees.
//
// With Options.Jobs, each gets the same trials in the same order, on the caller's goroutine. If ctx ends, it also gets
// those that have finished ahead of their turn, so no violation is lost. No cluster outlives Run.
func Run(ctx context.Context, seed uint64, length time.Duration, opt Options, each func(Trial)) error {
	if length <= 0 || length > SeedLength {
		return fmt.Errorf("got %s for one seed, expected at most %s", length, SeedLength)
	}
	opt, err := opt.prepare(ctx)
	if err != nil {
		return err
	}
	return newPool(ctx, opt.Jobs, player(seed, &opt)).spend(length, &opt, each)
}

// Repeat runs one trial of a seed on its own. It fails like Run.
func Repeat(ctx context.Context, seed uint64, number int, opt Options) (Trial, error) {
	opt, err := opt.prepare(ctx)
	if err != nil {
		return Trial{}, err
	}
	result := player(seed, &opt)(ctx, number)
	return result.Trial, result.err
}

// player returns the function that runs the trials of a seed. The options must be prepared.
func player(seed uint64, opt *Options) func(ctx context.Context, number int) finishedTrial {
	families, _ := familiesNamed(opt.Families) // prepare has looked at them
	if opt.app != nil {
		families = forApp(families)
	}
	if opt.serves() {
		families = append(families, callsFamily)
	}

	return func(ctx context.Context, number int) finishedTrial {
		t := newTrial(ctx, opt, families, rand.New(rand.NewPCG(seed, uint64(number))))
		t.lingers = opt.serves() && number%lingerEvery == 1
		result, err := t.run()
		result.Number = number
		return finishedTrial{Trial: result, err: err, proves: err == nil && opt.app != nil && t.provesVisible(result)}
	}
}

// spend takes trials in their order until they have used up length, and then closes the pool.
func (p *trialPool) spend(length time.Duration, opt *Options, each func(Trial)) (err error) {
	defer func() {
		interrupted := err != nil && p.ctx.Err() != nil
		p.close()
		if interrupted {
			for _, t := range p.complete() {
				each(t)
			}
		}
	}()

	unproven := opt.app != nil // no trial has shown that the app's state is visible
	for number := 1; length > 0 || unproven; number++ {
		if err := p.ctx.Err(); err != nil {
			return err
		}
		if unproven && number > unchangedMax {
			return fmt.Errorf("%w. Return your data from %s, and check that Apply accepts your commands", errUnchanged, opt.app.StateFunc())
		}

		result := p.take(number, length)
		if result.err != nil {
			return result.err
		}
		unproven = unproven && !result.proves
		each(result.Trial)
		length -= result.cost()
	}
	return nil
}

// cost returns how much of its seed's length a trial uses up.
func (t Trial) cost() time.Duration {
	return max(t.Virtual, time.Second) // a cluster may die at once
}
