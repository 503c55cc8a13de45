package scenario

import (
	"context"
	"errors"
	"fmt"
	"io"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
)

// check is an expectation, or a command that stopped a run. A run that stopped earlier is in
// neither of its lists.
type check struct {
	cmd    grammar.Command
	held   []uint64 // schedules in which it held
	failed []uint64 // schedules in which it failed
	why    error    // the error of a command that stopped a run, otherwise nil
}

// often returns how many times the check held, in the runs that reached it.
func (c *check) often() string {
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

// Schedules runs a scenario with n schedules: the same seed, and so the same network, disks
// and timeouts, but other interleavings of raft's goroutines. It prints which expectations
// always hold, and which only sometimes. For those, it prints where a run in which they
// hold and one in which they fail begin to differ. It returns whether all always held.
func Schedules(ctx context.Context, f *grammar.File, n int, out io.Writer, opt Options) (always bool, err error) {
	checks := expectations(f)
	first := f.Cluster.Schedule
	for i := range uint64(n) {
		v, stopped, err := runSchedule(ctx, f, first+i, opt)
		if err != nil {
			return false, err
		}
		checks = note(checks, f, first+i, v, stopped)
	}
	fmt.Fprintf(out, "%d schedules of seed %d\n", n, f.Cluster.Seed)
	always = true
	for _, c := range checks {
		fmt.Fprintf(out, "  %-11s %s\n", c.often(), c.text())
		always = always && len(c.held) == n
		if len(c.held) > 0 && len(c.failed) > 0 {
			if err := c.explain(ctx, f, out, opt); err != nil {
				return false, err
			}
		}
	}
	return always, nil
}

// runSchedule runs the scenario with a schedule. stopped is the error of the command that
// stopped the run, nil if it went to its end.
func runSchedule(ctx context.Context, f *grammar.File, schedule uint64, opt Options) (v Verdict, stopped *PlaceError, err error) {
	other := *f
	other.Cluster.Schedule = schedule
	v, err = Run(ctx, &other, io.Discard, opt)
	if ctx.Err() != nil {
		return v, nil, ctx.Err()
	}
	if !errors.Is(err, engine.ErrBroken) && errors.As(err, &stopped) {
		err = nil
	}
	return v, stopped, err
}

// expectations returns the expectations of a scenario, in order.
func expectations(f *grammar.File) (all []check) {
	for _, line := range f.Lines {
		for _, cmd := range line.Commands {
			if _, ok := grammar.Plain(cmd).(grammar.Expect); ok {
				all = append(all, check{cmd: cmd})
			}
		}
	}
	return all
}

// note adds the result of a run. A command that stops a run becomes a check. It held in all earlier
// runs.
func note(checks []check, f *grammar.File, schedule uint64, v Verdict, stopped *PlaceError) []check {
	after := func(a, b grammar.Pos) bool { return a.Line > b.Line || a.Line == b.Line && a.Column > b.Column }
	if stopped != nil && !containsCheck(checks, stopped.Pos) {
		at := 0
		for at < len(checks) && after(stopped.Pos, checks[at].cmd.Position()) {
			at++
		}
		c := check{cmd: commandAt(f, stopped.Pos)}
		for s := f.Cluster.Schedule; s < schedule; s++ {
			c.held = append(c.held, s)
		}
		checks = append(checks[:at], append([]check{c}, checks[at:]...)...)
	}
	missed := map[grammar.Pos]bool{}
	for _, pos := range v.Missed {
		missed[pos] = true
	}
	for i := range checks {
		c, pos := &checks[i], checks[i].cmd.Position()
		switch {
		case stopped != nil && after(pos, stopped.Pos):
		case stopped != nil && pos == stopped.Pos:
			c.why = stopped.Err
			c.failed = append(c.failed, schedule)
		case missed[pos]:
			c.failed = append(c.failed, schedule)
		default:
			c.held = append(c.held, schedule)
		}
	}
	return checks
}

func containsCheck(checks []check, pos grammar.Pos) bool {
	for _, c := range checks {
		if c.cmd.Position() == pos {
			return true
		}
	}
	return false
}

func commandAt(f *grammar.File, pos grammar.Pos) grammar.Command {
	for _, line := range f.Lines {
		for _, cmd := range line.Commands {
			if cmd.Position() == pos {
				return cmd
			}
		}
	}
	return f.Cluster
}

// text returns the check with its line.
func (c *check) text() string {
	text := fmt.Sprintf("line %d: %s", c.cmd.Position().Line, c.cmd)
	if c.why != nil {
		text += " (" + human.Clean(c.why.Error()) + ")"
	}
	return text
}

// explain prints where a run in which the check holds and one in which it fails begin to
// differ. Runs are reproducible, so the two are simply run again.
func (c *check) explain(ctx context.Context, f *grammar.File, out io.Writer, opt Options) error {
	held, _, err := runSchedule(ctx, f, c.held[0], opt)
	if err != nil {
		return err
	}
	failed, _, err := runSchedule(ctx, f, c.failed[0], opt)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "              holds with schedule=%d, fails with schedule=%d; the latter first differs at %s\n",
		c.held[0], c.failed[0], difference(ctx, held.Kept, failed.Kept))
	return err
}
