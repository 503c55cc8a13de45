package random

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"time"

	"raftscope/engine/grammar"
)

// Stats are statistics of the processes. They show leaks. Processor time and memory differ from
// run to run.
type Stats struct {
	Processor  time.Duration // of the cluster's process; 0 if the system does not report it
	Own        int           // goroutines of this process; 0 while other epochs run
	OwnHeap    uint64        // bytes in this process; 0 while other epochs run
	Goroutines [2]int        // of the cluster's process, at the first and the last rest
	Files      [2]int        // open files, at the first and the last rest
	Heap       uint64        // bytes in the cluster's process, at the last rest
}

// Found is a violation with the scenario that reproduces it.
type Found struct {
	Violation
	Epoch    int
	Scenario string // file name
	Again    bool   // the scenario reproduced it
}

// Result is the result of a run.
type Result struct {
	Counts
	Found       []Found
	Interrupted bool // the counts only cover the time until then
}

// OK reports whether no rule was broken.
func (r *Result) OK() bool { return len(r.Found) == 0 }

// foundMax is the maximum number of violations of a run with GoOn. Each takes an epoch and a file.
const foundMax = 100

// Run runs epochs until the time is over or a rule is broken. It writes a line per epoch and the
// statistics to out. The same options give the same text.
//
// When ctx ends, Run returns the counts so far and ctx's error. It also fails if the options are
// invalid, an epoch cannot start, or a file cannot be written.
func Run(ctx context.Context, out io.Writer, opt Options) (Result, error) {
	families, err := opt.check()
	if err != nil {
		return Result{}, err
	}
	r := &runner{ctx: ctx, opt: &opt, families: families, w: &printer{w: out}}
	r.ahead = &ahead{ctx: ctx, run: r.epoch}
	defer r.ahead.drop()
	r.w.begin(&opt, families)
	err = r.run()
	if errors.Is(err, context.Canceled) || err == nil {
		r.w.end(&r.result)
	}
	if err == nil {
		err = r.w.err
	}
	return r.result, err
}

type runner struct {
	ctx      context.Context
	opt      *Options
	families []*family
	w        *printer
	result   Result
	ahead    *ahead
}

func (r *runner) run() error {
	for number := 1; r.opt.Length-r.result.Virtual >= grammar.DurationMin; number++ { // the shortest time that a command can wait
		left := r.opt.Length - r.result.Virtual
		s := r.ahead.take(number, min(r.opt.Epoch, left), left, r.parallel(number))
		e, err := s.epoch, s.err
		if e != nil {
			r.result.add(&e.tally.Counts)
			r.w.epoch(number, e)
		}
		if r.ctx.Err() != nil {
			r.result.Interrupted = true
			return r.ctx.Err()
		}
		if err != nil {
			return fmt.Errorf("epoch %d: %w", number, err)
		}
		if e.found != nil {
			if err := r.keep(number, e); err != nil {
				return err
			}
			if !r.opt.GoOn || len(r.result.Found) == foundMax {
				return nil
			}
		}
		if r.w.err != nil {
			return r.w.err
		}
		r.progress(s)
	}
	return nil
}

// parallel returns the number of epochs to run at once.
func (r *runner) parallel(number int) int {
	if r.opt.Record != nil { // an epoch that is discarded must not leave a recording
		return 1
	}
	if r.opt.Progress != nil && number == 1 { // the later epochs are compared with this one
		return 1
	}
	return max(r.opt.AtOnce, 1)
}

// epoch runs one epoch. It returns the epoch even if it failed. Epochs run at the same time, so it
// must not use the results of others.
func (r *runner) epoch(ctx context.Context, number int, length time.Duration) (*epoch, error) {
	e := newEpoch(ctx, r.opt, r.families, number)
	if r.opt.Record == nil {
		return e, e.run(nil, length)
	}
	rec, err := r.opt.Record(number, e.cluster.Seed)
	if err != nil {
		return nil, err
	}
	err = e.run(rec, length)
	if closed := rec.Close(); err == nil {
		err = closed
	}
	return e, err
}

// progress reports how far the run is, and how much memory it uses.
func (r *runner) progress(s *started) {
	if r.opt.Progress == nil {
		return
	}
	e := s.epoch
	st := Stats{Processor: e.session.ProcessorTime()}
	if r.ahead.alone() {
		var m runtime.MemStats
		runtime.GC() // so that only live memory counts
		runtime.ReadMemStats(&m)
		st.Own, st.OwnHeap = runtime.NumGoroutine(), m.HeapAlloc
	}
	if n := len(e.rests); n > 0 {
		first, last := e.rests[0], e.rests[n-1]
		st.Goroutines, st.Files, st.Heap = [2]int{first.Goroutines, last.Goroutines}, [2]int{first.Files, last.Files}, last.Heap
	}
	r.opt.Progress(Progress{Epoch: s.number, Stats: st})
}
