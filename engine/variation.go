package engine

import (
	"context"
	"errors"
	"math"
	"sync/atomic"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/internal/grammar"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// Variation runs the commands of a journal on a cluster with other options.
//
// Each command runs at its old time. A command that waited for something waits for it again, and if that takes longer, all later
// ones are late by as much. If it takes less, the cluster idles for the rest, unless the user injected a fault at that very
// moment. So a load and a fault last as long as they did.
type Variation struct {
	Misfits []Misfit // in the order of their commands
	Refused []int    // the commands that the new cluster has refused, as positions of their events
	Ended   error    // why the new cluster could not run to the end, or nil

	journal *Journal
	cluster grammar.Cluster
	session atomic.Pointer[Session]
	late    atomic.Int64 // how far the new run is behind the old one, in virtual time; negative if it is ahead
}

// With returns a variation of the journal. It runs nothing.
func (j *Journal) With(c grammar.Cluster) *Variation {
	// The commands of an earlier release keep their meaning.
	c.Compat, c.SendReads = c.Compat || j.Cluster.Compat, c.SendReads && j.Cluster.SendReads
	return &Variation{journal: j, cluster: c}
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
	opt.Reads = v.journal.Files()
	s, err := Start(v.cluster, opt)
	if err != nil {
		return nil, err
	}
	v.session.Store(s)
	stop := context.AfterFunc(ctx, s.Kill)
	if err = v.runLines(ctx, opt); !stop() {
		err = ctx.Err()
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (v *Variation) runLines(ctx context.Context, opt SessionOptions) error {
	endings, stop := v.journal.endings(ctx, opt)
	defer stop()
	var breakpoints []Line // they come last, because they would stop the commands that wait
	for i, line := range v.journal.Lines {
		switch {
		case v.Ended != nil:
			return nil
		case isAboutBreakpoint(line):
			breakpoints = append(breakpoints, line)
		case !onlyPassesTime(line):
			old := <-endings
			if old.err != nil {
				return old.err
			}
			if err := v.repeat(ctx, i, old); err != nil {
				return err
			}
		}
	}
	v.reach(v.journal.end.At)
	for _, line := range breakpoints {
		if err := v.do(line.Command, endless); isRefusal(err) {
			v.misfit(line, "is refused: "+err.Error())
		}
	}
	return nil
}

// repeat runs line i, which ended like old the first time.
func (v *Variation) repeat(ctx context.Context, i int, old ending) error {
	line, s := v.journal.Lines[i], v.session.Load()
	if old.refused && line.End.Events == line.Start.Events+1 { // it did nothing, and here it might
		return nil
	}
	if v.reach(line.Start.At); v.Ended != nil {
		return nil
	}
	remark, runs, err := fit(ctx, line, v.journal.past, s.Timeline().View())
	if remark != "" {
		v.misfit(line, remark)
	}
	if err != nil || !runs {
		return err
	}
	limit := endless
	if old.cutShort {
		limit.At = v.timeOf(line.End.At)
	}
	switch err := v.do(line.Command, limit); {
	case isRefusal(err) && !old.refused:
		v.misfit(line, "is refused: "+err.Error())
		return nil
	case old.cutShort:
		return nil
	case errors.As(err, new(*CommandError)):
		v.misfit(line, err.Error())
	}
	if now := s.Now(); now > v.timeOf(line.End.At) || now < v.timeOf(line.End.At) && faultFollows(v.journal.Lines[i:]) {
		v.late.Store(int64(now - line.End.At))
	}
	return nil
}

// timeOf returns the time in the new run for one of the old run.
func (v *Variation) timeOf(old sm.Time) sm.Time { return old + sm.Time(v.late.Load()) }

// reach lets time pass up to a time of the old run.
func (v *Variation) reach(old sm.Time) {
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
	v.Ended = unexpected(err)
	return err
}

func (v *Variation) misfit(line Line, what string) {
	v.Misfits = append(v.Misfits, Misfit{line.Command, v.timeOf(line.Start.At), what})
}

// endless is the limit of a command that runs to its end.
var endless = cluster.Moment{At: math.MaxInt64}

func isRefusal(err error) bool {
	failed, ok := errors.AsType[*CommandError](err)
	return ok && !failed.TimedOut()
}

func isAboutBreakpoint(line Line) bool {
	switch line.Command.(type) {
	case grammar.Break, grammar.Enable, grammar.Disable, grammar.Delete:
		return true
	}
	return false
}

// onlyPassesTime reports whether all that matters about a line is when it ended. Steps differ from run to run, and so do the
// numbers of the operations that a user watches finish.
func onlyPassesTime(line Line) bool {
	switch c := line.Command.(type) {
	case grammar.Advance, grammar.Step, grammar.Run:
		return true
	case grammar.Finish:
		return c.Machine.Form == cond.ByID
	}
	return false
}

// faultFollows reports whether a fault began or ended at the time at which the first line ended.
func faultFollows(lines []Line) bool {
	for _, line := range lines[1:] {
		if line.Start.At > lines[0].End.At {
			break
		}
		if class := grammar.ClassOf(line.Command.String()); class == grammar.FaultClass || class == grammar.RepairClass {
			return true
		}
	}
	return false
}
