package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"raftscope/engine"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/grammar"
)

// Schedules runs a scenario with n schedules: the same seed, and so the same network, disks and timeouts, but other
// interleavings of raft's goroutines. It prints how often each expectation holds, and what else fails a run. If that
// depends on the schedule, it prints where two such runs begin to differ. It returns whether every run was OK.
// If all were, but one is not decided, it returns that as an error.
func Schedules(ctx context.Context, f *grammar.File, n int, out io.Writer, opt Options) (passed bool, err error) {
	var runs []scheduleRun
	var undecided error
	passed = true
	for i := range uint64(n) {
		t := runSchedule(ctx, f, f.Cluster.Schedule+i, opt)
		if t.err != nil {
			return false, t.err
		}
		passed = passed && t.OK()
		if err := t.Undecided(); err != nil && undecided == nil {
			undecided = fmt.Errorf("with schedule=%d, %w", t.cluster.Schedule, err)
		}
		runs = append(runs, scheduleRun{t.cluster.Schedule, t.Stopped, t.Missed, t.result().Broke})
	}
	w := transcript{w: out}
	w.printf("%d schedules of seed %d\n", n, f.Cluster.Seed)
	for _, c := range checksOf(f, runs) {
		w.say("%-11s %s", c.often(), c.text())
		if len(c.held) == 0 || len(c.failed) == 0 {
			continue
		}
		where, err := c.explain(ctx, f, opt)
		if err != nil {
			return false, err
		}
		w.say("%-11s %s", "", where)
	}
	if passed && undecided != nil {
		w.say("%-11s %s", "not decided", "whether the clients' responses are linearizable")
		return false, cmp.Or(w.err, undecided)
	}
	return passed, w.err
}

// runSchedule tries the scenario with a schedule. A cluster that cannot continue is an error, as in a single run.
func runSchedule(ctx context.Context, f *grammar.File, schedule uint64, opt Options) trialRun {
	c := f.Cluster
	c.Schedule = schedule
	t := runTrial(ctx, *f, c, opt)
	if t.err == nil && t.Stopped != nil && errors.Is(t.Stopped, engine.ErrBroken) {
		t.err = t.Stopped
	}
	return t
}

// scheduleRun is the part of a Verdict that the report needs. There can be a million.
type scheduleRun struct {
	schedule uint64
	stopped  *PlaceError
	missed   []grammar.Pos
	broke    string // the first unexpected violation
}

// scheduleCheck is a row of the report. A run that stopped before the check was decided is in neither of its lists.
type scheduleCheck struct {
	what   string
	held   []uint64 // schedules in which it held
	failed []uint64 // schedules in which it failed
	why    string   // the first error or violation, if there was one
}

// checksOf returns a check for each expectation, and for anything else that has failed in a run.
func checksOf(f *grammar.File, runs []scheduleRun) (all []scheduleCheck) {
	for _, cmd := range f.Commands() {
		_, isExpectation := grammar.Plain(cmd).(grammar.Expect)
		if c := commandCheck(cmd, runs); isExpectation || len(c.failed) > 0 {
			all = append(all, c)
		}
	}
	if c := violationCheck(runs); len(c.failed) > 0 {
		all = append(all, c)
	}
	return all
}

// commandCheck says in which runs a command or an expectation has succeeded.
func commandCheck(cmd grammar.Command, runs []scheduleRun) scheduleCheck {
	pos := cmd.Position()
	c := scheduleCheck{what: fmt.Sprintf("line %d: %s", pos.Line, cmd)}
	for _, r := range runs {
		switch {
		case r.stopped != nil && r.stopped.Pos == pos:
			c.failed = append(c.failed, r.schedule)
			c.why = cmp.Or(c.why, r.stopped.Err.Error())
		case slices.Contains(r.missed, pos):
			c.failed = append(c.failed, r.schedule)
		case r.stopped == nil || comparePos(pos, r.stopped.Pos) < 0:
			c.held = append(c.held, r.schedule)
		}
	}
	return c
}

// violationCheck says which runs have reached their end without an unexpected violation.
func violationCheck(runs []scheduleRun) scheduleCheck {
	c := scheduleCheck{what: "free of unexpected violations"}
	for _, r := range runs {
		switch {
		case r.broke != "":
			c.failed = append(c.failed, r.schedule)
			c.why = cmp.Or(c.why, fmt.Sprintf("with schedule=%d, %s", r.schedule, r.broke))
		case r.stopped == nil:
			c.held = append(c.held, r.schedule)
		}
	}
	return c
}

// often returns how many times the check held, in the runs that reached it.
func (c *scheduleCheck) often() string {
	switch {
	case len(c.held)+len(c.failed) == 0:
		return "not reached"
	case len(c.failed) == 0:
		return "always"
	case len(c.held) == 0:
		return "never"
	}
	return fmt.Sprintf("%d of %d", len(c.held), len(c.held)+len(c.failed))
}

// text returns what was checked, and why it failed.
func (c *scheduleCheck) text() string {
	return c.what + narrate.Around(" (", c.why, ")")
}

// explain says where a run in which the check holds and one in which it fails begin to
// differ. Runs are reproducible, so the two are simply run again.
func (c *scheduleCheck) explain(ctx context.Context, f *grammar.File, opt Options) (string, error) {
	held := runSchedule(ctx, f, c.held[0], opt)
	failed := runSchedule(ctx, f, c.failed[0], opt)
	if err := cmp.Or(held.err, failed.err); err != nil {
		return "", err
	}
	return fmt.Sprintf("holds with schedule=%d, fails with schedule=%d; the latter first differs at %s",
		c.held[0], c.failed[0], difference(ctx, held.Kept, failed.Kept)), nil
}
