package debugger

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"raftscope/engine/app"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// CommandRequest is a command, with the words that the user has typed for it.
type CommandRequest struct {
	Command   grammar.Command // required
	Typed     string          // like "kill leader"; empty if the user has typed none
	Continues bool            // Typed stands for several commands, and the previous request was one of them
	Picked    bool            // see save.Typed
	By        CommandAuthor
	More      CommandScript // what follows Command; may be nil
	KeyWait                 // zero unless a key asks for the command
}

// CommandScript chooses the next command that lets time pass, from the end of the run. It returns nil when it has reached its goal. It
// is called in the background.
type CommandScript func(replay.View) grammar.Command

// run continues after a command, also after a timeout. A breakpoint or an error ends it.
func (next CommandScript) run(ctx context.Context, p Process, whole *window.Run, last ClusterReport) ClusterReport {
	for next != nil && ctx.Err() == nil && !last.endsWait() {
		c := next(whole.Newest().View().Later(last.At))
		if c == nil {
			break
		}
		last = p.Do(ctx, c)
	}
	return last
}

// Resolve returns the standard commands that a request means at a moment, at least one. A cluster accepts no others.
func (r CommandRequest) Resolve(at replay.View) (all []CommandRequest, err error) {
	standard, err := resolve.Command(at, r.Command)
	for i, c := range standard {
		all = append(all, CommandRequest{Command: c, Typed: cmp.Or(r.Typed, r.Command.String()), Continues: r.Continues || i > 0, Picked: r.Picked, By: r.By})
	}
	return all, err
}

// hasOwnWords reports whether Undo or With needs more of a request than the run records.
func (r CommandRequest) hasOwnWords() bool {
	_, canNameRoles := r.Command.(grammar.RunUntil)
	reworded := r.Typed != "" && r.Typed != r.Command.String()
	return (reworded || r.Picked) && (canNameRoles || grammar.Acts(r.Command))
}

// CommandResult is what came of a command.
type CommandResult struct {
	ClusterReport
	From int         // the position of its first event
	Hit  *Stop       // nil unless it has succeeded, and met a breakpoint
	Miss *MissedWait // nil unless the request has a KeyWait that has missed
}

// Command runs a standard command at the end of the current branch, whatever the moment is. Its commit fills in the result, and
// does not fail.
func (d *Debugger) Command(r CommandRequest, result *CommandResult) (Task, error) {
	b := d.current
	switch {
	case b.IsRecording():
		return nil, fmt.Errorf("%s: this is a recording, which cannot change", r.Command)
	case b.report.Dead != nil:
		return nil, ErrDead
	}
	eventsBefore, listBefore := b.Whole().Newest().Events(), d.breakpoints.clone()
	commands, said, err := d.commandsFor(r)
	p, whole, report := b.process, b.Whole(), b.report
	report.Err, report.Stop, report.Interrupted, report.Refused, report.TimedOut = nil, nil, false, false, false
	if miss, ok := d.knownMiss(r); ok {
		return func(context.Context) TaskCommit {
			return func(bool) (string, error) {
				*result = CommandResult{ClusterReport: report, From: eventsBefore, Miss: &miss}
				b.endMissedWait(r)
				return "", nil
			}
		}, nil
	}

	unreported := b.unreported
	var first firstCommand
	if unreported && len(commands) > 0 {
		first = d.firstCommand(r)
	}

	return func(ctx context.Context) TaskCommit {
		if first != nil {
			commands, report = first(ctx)
			unreported = commands == nil
		}

		from, copies := whole.Newest().Events(), report.Breaks
		var miss *MissedWait
		if r.Late != "" && len(commands) > 0 {
			end := r.KeyWait.run(ctx, p, whole, commands, r.More)
			report, copies, miss = end.ClusterReport, end.copies, end.miss
		} else {
			for _, c := range commands {
				from, copies = whole.Newest().Events(), report.Breaks
				if report = p.Do(ctx, c); report.Err != nil || report.Interrupted {
					break
				}
			}
			report = r.More.run(ctx, p, whole, report)
		}

		return func(bool) (string, error) {
			b.ran(r, report, from)
			*result = CommandResult{ClusterReport: report, From: from, Miss: miss}
			if miss != nil && miss.Stays {
				b.misses.all[missKeyOf(r)] = *miss
				b.endMissedWait(r)
			}
			result.Err = d.withOtherVerb(r.Command, report.Err)
			if !grammar.AboutBreakpoints(r.Command) {
				result.Hit = d.countHits(b, copies, r.By)
				d.breakpoints.countStop(result.Hit)
			}
			b.unreported = unreported
			b.takeFirstReport()
			d.surviveAccident(b, eventsBefore)
			d.endTrial(b, from)

			if isAccident(report.Err) && grammar.AboutBreakpoints(r.Command) { // it has failed, so the user will repeat it
				d.breakpoints = listBefore
				return "", nil
			}
			return said, nil
		}
	}, d.withOtherVerb(r.Command, err)
}

// firstCommand waits for a resuming cluster, because only that knows which breakpoints it has. It then returns what commandsFor
// would, and the cluster's report. If it fails, there are no commands, and the report says why.
type firstCommand func(context.Context) ([]grammar.Command, ClusterReport)

func (d *Debugger) firstCommand(r CommandRequest) firstCommand {
	p := d.current.process.(*unstartedProcess)
	muted := d.breakpoints.mutedFor(r.By)
	var list Breakpoints // the task's own copy
	list.Replace(d.breakpoints.List())

	return func(ctx context.Context) ([]grammar.Command, ClusterReport) {
		report, ok := p.await(ctx)
		if !ok {
			return nil, report
		}
		return append(list.insertions(report.Breaks, p.events.Timeline(), muted), r.Command), report
	}
}

// withOtherVerb adds a hint to an error of clear or delete if the number is in the other one's list. Delve clears breakpoints.
func (d *Debugger) withOtherVerb(c grammar.Command, err error) error {
	if err == nil {
		return nil
	}
	switch c := c.(type) {
	case grammar.Clear:
		if slices.ContainsFunc(d.breakpoints.List(), func(b breaks.Break) bool { return c.All || b.N == c.Rule }) {
			return fmt.Errorf("%w. For breakpoints, type: %s", err, grammar.Delete{N: c.Rule})
		}
	case grammar.Delete:
		if slices.ContainsFunc(d.current.report.Rules, func(r FaultRule) bool { return r.N == c.N }) {
			return fmt.Errorf("%w. For fault rules, type: %s", err, grammar.Clear{Rule: c.N})
		}
	}
	return err
}

// commandsFor returns what the current process must run for a request. The request's own command is the last one.
func (d *Debugger) commandsFor(r CommandRequest) (commands []grammar.Command, said string, err error) {
	b, list := d.current, &d.breakpoints
	if !grammar.AboutBreakpoints(r.Command) {
		return append(list.insertions(b.report.Breaks, b.run, list.mutedFor(r.By)), r.Command), "", nil
	}

	if r.By != ByReader && list.mirroredIn(b, r.By) { // the pages of a scenario must give the same events as a run of its file
		commands = append(commands, r.Command)
	}
	amend := list.amend
	if r.By == ByScenario {
		amend = list.amendScripted
	}
	said, err = amend(r, b.End())
	return commands, said, err
}

// ran takes the report of a command whose events begin at a position.
func (b *Branch) ran(r CommandRequest, report ClusterReport, from int) {
	b.followRun()
	b.report = report
	to := b.run.Events()
	// A command is recorded before it runs. If something happened after it, it was not refused, but failed later.
	if report.Refused && to > from && b.run.Event(to-1).Type == sm.Command {
		b.refusals = append(b.refusals, to-1)
	}
	switch last := len(b.typed) - 1; {
	case r.Continues && last >= 0 && b.typed[last].Text == r.Typed:
		b.typed[last].To = to
	case to > from && r.hasOwnWords():
		b.typed = append(b.typed, save.Typed{From: from, To: to, Text: r.Typed, Picked: r.Picked})
	}
}

// countHits takes over the hits of a branch's last command, and returns where they have stopped it, or nil. before has the
// breakpoints in the process at its start.
func (d *Debugger) countHits(b *Branch, before []breaks.State, by CommandAuthor) *Stop {
	if b.report.Dead != nil { // it has reported none
		return nil
	}
	originals, s := d.breakpoints.addHits(hitCounts{before, b.report.Breaks, d.breakpoints.mutedFor(by)}), b.report.Stop
	if s == nil || b.report.Err != nil || b.report.Interrupted {
		return nil
	}
	stop := &Stop{Event: b.run.AtSeq(s.Seq).Events() - 1, Selects: true, Why: s.Why}
	for _, n := range append([]int{s.Break}, s.Also...) {
		// If the command has reached its own goal first, only a breakpoint that is gone now is worth a word.
		if met, ok := originals[n]; ok && (s.Break > 0 || met.Once) {
			stop.Met = append(stop.Met, met)
		}
	}
	if len(stop.Met) == 0 {
		return nil
	}
	return stop
}

// endTrial takes a new branch back if its first command, at a position, was refused without any effect.
func (d *Debugger) endTrial(b *Branch, position int) {
	if isAccident(b.report.Err) && b.empty() { // the command has not run yet
		return
	}

	inVain := b.report.Refused && !b.report.TimedOut && b.run.Events() <= position+1
	if b.onTrial && inVain {
		d.Switch(b.parent)
	}
	b.onTrial = false
}

// AppCommand draws a command of a run's app. It stays the same until the next call of a client.
func AppCommand(at replay.View, seed uint64) ([]byte, error) {
	a, err := app.Lookup(at.Timeline().App())
	if err != nil {
		return nil, err
	}
	return a.Draw(rand.New(rand.NewPCG(seed, at.Calls())))
}
