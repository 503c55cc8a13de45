package engine

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync/atomic"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/internal/base/progress"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/replay/save"
	"raftscope/sm"
)

// Variation runs the commands of a journal on a cluster with other options.
//
// Each command runs at its old time. A command that waited for something waits for it again, and if that takes longer, all later
// ones are late by as much. If it takes less, the cluster idles for the rest, unless the user injected a fault at that very
// moment. So a load and a fault last as long as they did.
//
// What the user has typed is resolved again, so "kill leader" crashes the leader of the new run. Breakpoints are left out.
type Variation struct {
	Misfits []Misfit     // in the order of their commands
	Refused []int        // the commands that the new cluster has refused, as positions of their events
	Typed   []save.Typed // the user's words, with positions in the new run
	Ended   error        // why the new cluster could not run to the end, or nil

	journal *Journal
	cluster grammar.Cluster
	typed   map[int]save.Typed // in the old run, by From
	nodes   NodeMapping
	isTrial bool // see Fits
	session atomic.Pointer[Session]
	late    atomic.Int64 // how far the new run is behind the old one, in virtual time; negative if it is ahead
}

// With returns a variation of the journal. It runs nothing. It ignores typed words that do not give the journal's commands.
func (j *Journal) With(c grammar.Cluster, typed ...save.Typed) *Variation {
	// The commands of an old share token keep their meaning.
	c.Compat, c.SendReads = c.Compat || j.Cluster.Compat, c.SendReads && j.Cluster.SendReads
	v := &Variation{journal: j, cluster: c, typed: map[int]save.Typed{}, nodes: NodeMapping{}}
	for _, t := range typed {
		v.typed[t.From] = t
	}
	return v
}

// Progress returns how far Run has come, from 0 to 1. It may be called from any goroutine.
func (v *Variation) Progress() float64 {
	s := v.session.Load()
	if s == nil {
		return 0
	}
	return max(0, min(1, float64(s.Now()-sm.Time(v.late.Load()))/float64(max(1, v.journal.end.At))))
}

// Run returns a session at the end of the new run. It fails with ErrDiverged if the journal does not even give the old run, because
// then more than the options would differ.
func (v *Variation) Run(ctx context.Context, opt SessionOptions) (*Session, error) {
	defer progress.Show(ctx, repeating, v.Progress)()
	opt.Reads = v.journal.Files()
	s, err := Start(v.cluster, opt)
	if err != nil {
		return nil, err
	}
	v.session.Store(s)
	return s.drive(ctx, func() error { return v.runLines(ctx, opt) })
}

// Fits reports whether all commands fit, in place of Run. It keeps no session, and runs no further than it must.
func (v *Variation) Fits(ctx context.Context, opt SessionOptions) bool {
	v.isTrial, opt.Out, opt.Checkpoints = true, nil, nil
	s, err := v.Run(ctx, opt)
	return err == nil && s.Close() == nil && v.Ended == nil && len(v.Misfits) == 0
}

func (v *Variation) runLines(ctx context.Context, opt SessionOptions) error {
	results := v.journal.streamResults(ctx, opt, isRepeated)
	defer results.close()
	for rest := v.journal.Lines; len(rest) > 0 && v.Ended == nil; {
		if !isRepeated(rest[0]) {
			rest = rest[1:]
			continue
		}
		r, err := requestAt(ctx, v.journal.past, rest, v.typed[rest[0].Start.Events])
		if err != nil {
			return err
		}
		for range r.commands {
			if r.result, err = results.next(); err != nil {
				return err
			}
		}
		rest = rest[len(r.commands):]
		v.repeat(r, faultAt(r.end.At, rest))
		if v.isTrial && len(v.Misfits) > 0 {
			break
		}
	}
	if !v.isTrial {
		v.advanceTo(v.journal.end.At)
	}
	return nil
}

// repeat runs a request at its time, and notes whether it fits.
func (v *Variation) repeat(r variationRequest, faultFollows bool) {
	if r.result.Refused && r.end.Events == r.start.Events+1 { // it did nothing, and here it might
		return
	}
	if v.advanceTo(r.start.At); v.Ended != nil {
		return
	}
	s := v.session.Load()
	before := s.Timeline().View().Later(s.Now())
	if r.typed.Picked {
		r.typed.Text = v.nodes.pickAgain(r, before)
	}
	ran, err := v.carryOut(r)
	if to := s.Timeline().Events(); r.typed.Text != "" && to > before.Events() {
		v.Typed = append(v.Typed, save.Typed{From: before.Events(), To: to, Text: r.typed.Text, Picked: r.typed.Picked})
	}
	what := v.nodes.Compare(ActAt(r.old, r.commands), ActAt(before, ran))
	if err != nil {
		what = err.Error()
	}
	if what != "" {
		v.Misfits = append(v.Misfits, Misfit{Command: r.String(), At: endOf(before), What: what})
	}
	if len(ran) == 0 || r.result.isCutShort() {
		return
	}
	now, due := s.Now(), v.timeOf(r.end.At)
	if now > due || faultFollows {
		v.late.Store(int64(now - r.end.At))
	}
}

// carryOut runs what a request means in the new run, and returns those commands. The error is a Misfit.What.
func (v *Variation) carryOut(r variationRequest) (ran []grammar.Command, _ error) {
	s, limit := v.session.Load(), endless
	if r.result.isCutShort() {
		limit.At = v.timeOf(r.end.At)
	}
	parsed, err := r.parse(s.Timeline().View())
	if err != nil {
		return nil, fmt.Errorf("is left out: %w", err)
	}
	for _, c := range parsed {
		standard := []grammar.Command{c}
		if r.typed.Text != "" { // a recorded command must not be resolved again
			if standard, err = resolve.Command(s.Timeline().View(), c); err != nil {
				return ran, fmt.Errorf("is left out: %w", withoutAdvice(err))
			}
		}
		for _, c := range standard {
			if err := r.allows(c, s.Timeline().View()); err != nil {
				return ran, fmt.Errorf("is left out: %w", err)
			}
			err := v.do(c, limit)
			if isRefusal(err) && !r.result.Refused {
				return ran, fmt.Errorf("is refused: %w", withoutAdvice(err))
			}
			if ran = append(ran, c); errors.As(err, new(*CommandError)) && !r.result.isCutShort() {
				return ran, err
			}
		}
	}
	return ran, nil
}

// timeOf returns the time in the new run for one of the old run.
func (v *Variation) timeOf(old sm.Time) sm.Time { return old + sm.Time(v.late.Load()) }

// advanceTo lets time pass up to a time of the old run.
func (v *Variation) advanceTo(old sm.Time) {
	for s, goal := v.session.Load(), v.timeOf(old); s.Now() < goal && v.Ended == nil; {
		left := min(max(time.Duration(goal-s.Now()), grammar.DurationMin), grammar.DurationMax)
		v.do(grammar.Advance{Duration: left}, cluster.Moment{At: goal})
	}
}

// do runs a command in the new cluster, at most up to the time of a limit.
func (v *Variation) do(c grammar.Command, limit cluster.Moment) error {
	if v.Ended != nil {
		return v.Ended
	}
	s := v.session.Load()
	before := s.Timeline().Events()
	err := s.DoUntil(c, limit)
	if isRefusal(err) && s.Timeline().Events() == before+1 {
		v.Refused = append(v.Refused, before)
	}
	v.Ended = fatalError(err)
	return err
}

// endless is the limit of a command that runs to its end.
var endless = cluster.Moment{At: math.MaxInt64}

func isRefusal(err error) bool {
	failed, ok := errors.AsType[*CommandError](err)
	return ok && !failed.TimedOut()
}

// isRepeated reports whether a variation runs a line again.
func isRepeated(line JournalLine) bool {
	return !onlyPassesTime(line) && !grammar.AboutBreakpoints(line.Command)
}

// onlyPassesTime reports whether all that matters about a line is when it ended. Steps differ from run to run, and so do the
// numbers of the operations that a user watches finish.
func onlyPassesTime(line JournalLine) bool {
	switch c := line.Command.(type) {
	case grammar.Advance, grammar.Step, grammar.Run:
		return true
	case grammar.Finish:
		return c.Machine.Form == cond.ByID
	}
	return false
}

// faultAt reports whether one of the next lines began or ended a fault at a time.
func faultAt(at sm.Time, next []JournalLine) bool {
	for _, line := range next {
		if line.Start.At > at {
			break
		}
		if class := grammar.ClassOf(line.Command.String()); class == grammar.FaultClass || class == grammar.RepairClass {
			return true
		}
	}
	return false
}
