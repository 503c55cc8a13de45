package random

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"raftscope/internal/explain/knownbugs"
)

// finishedTrial is a trial that has ended.
type finishedTrial struct {
	Trial
	proves bool // see provesVisible
	err    error
}

// aheadPerJob limits the trials that have started, but are not taken yet. Each keeps its timeline in memory.
const aheadPerJob = 4

// errGoexit is the result of a trial in which the app has called runtime.Goexit.
var errGoexit = errors.New("a function of the app has ended its goroutine, as t.Fatal does")

// trialPool runs trials ahead of their turn, and hands them out in order. Only one goroutine may use it.
type trialPool struct {
	ctx  context.Context
	stop context.CancelFunc
	jobs func() int // see Options.Jobs
	play func(ctx context.Context, number int) finishedTrial

	started  int // the number of the last trial that has started
	running  int
	ended    chan finishedTrial
	finished map[int]finishedTrial // by number, until they are taken
}

func newPool(ctx context.Context, jobs func() int, play func(context.Context, int) finishedTrial) *trialPool {
	ctx, stop := context.WithCancel(ctx)
	return &trialPool{ctx: ctx, stop: stop, jobs: jobs, play: play, ended: make(chan finishedTrial), finished: map[int]finishedTrial{}}
}

// take waits for the next trial, which has this number. length is what the seed has left before that trial.
func (p *trialPool) take(number int, length time.Duration) finishedTrial {
	if p.jobs == nil {
		return p.play(p.ctx, number)
	}

	if p.started < number {
		p.start()
	}
	for {
		for p.hasRoom() && p.mayNeedMore(length) {
			p.start()
		}
		if result, ok := p.finished[number]; ok {
			delete(p.finished, number)
			return result
		}
		p.await()
	}
}

// hasRoom reports whether the limits allow another trial.
func (p *trialPool) hasRoom() bool {
	jobs := p.jobs()
	return p.running < jobs && p.running+len(p.finished) < aheadPerJob*jobs
}

// mayNeedMore reports whether the caller may get past the trials that have started. An error ends the seed, and a new
// violation usually does. A wrong guess only costs time, because take always starts the trial that it waits for.
func (p *trialPool) mayNeedMore(length time.Duration) bool {
	length -= time.Duration(p.running) * Trial{}.cost()
	for _, result := range p.finished {
		foundNew := slices.ContainsFunc(result.Found, func(d knownbugs.Diagnosis) bool { return d.Class.New() })
		if result.err != nil || foundNew {
			return false
		}
		length -= result.cost()
	}
	return length > 0 && p.ctx.Err() == nil
}

// start starts the next trial.
func (p *trialPool) start() {
	p.started++
	p.running++

	number := p.started
	go func() {
		result := finishedTrial{Number: number, err: errGoexit}
		defer func() { p.ended <- result }()
		result = p.play(p.ctx, number)
	}()
}

// await waits until any trial ends.
func (p *trialPool) await() {
	result := <-p.ended
	p.running--
	p.finished[result.Number] = result
}

// close stops the running trials, and waits until their clusters are gone.
func (p *trialPool) close() {
	p.stop()
	for p.running > 0 {
		p.await()
	}
}

// complete returns the trials that have run to their end, but were not taken, in order.
func (p *trialPool) complete() []Trial {
	var complete []Trial
	for _, number := range slices.Sorted(maps.Keys(p.finished)) {
		if result := p.finished[number]; result.err == nil {
			complete = append(complete, result.Trial)
		}
	}
	return complete
}
