package debugger

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
)

// A scenario must give the same events as a run of its file, and a command that has stopped halfway cannot continue. So only the
// scenario's own breakpoints stop its commands. The user's breakpoints stop the playback of what these commands have done.

// CommandAuthor says who has given a command.
type CommandAuthor int

// The authors.
const (
	ByUser     CommandAuthor = iota
	ByReader                 // the user, while a scenario has more to run
	ByScenario               // a page of a scenario or a lesson
)

// scenarioBreakpoint is a breakpoint that a scenario has set.
type scenarioBreakpoint struct {
	command grammar.Break
	n       int // its number in the list, which may no longer have it
}

// numberInScenario returns what the scenario calls breakpoint n, or 0 if that is the user's.
func (k *Breakpoints) numberInScenario(n int) int {
	return 1 + slices.IndexFunc(k.script, func(s scenarioBreakpoint) bool { return s.n == n })
}

// byOwner returns the numbers of the user's breakpoints, and of the scenario's.
func (k *Breakpoints) byOwner() (users, scenarios []int) {
	for _, b := range k.List() {
		if k.numberInScenario(b.N) == 0 {
			users = append(users, b.N)
		} else {
			scenarios = append(scenarios, b.N)
		}
	}
	return users, scenarios
}

// mutedFor returns the numbers of the breakpoints that must not stop an author's commands.
func (k *Breakpoints) mutedFor(by CommandAuthor) []int {
	if by != ByScenario {
		return nil
	}
	users, _ := k.byOwner()
	return users
}

// seenBy returns the breakpoints that an author knows, with that author's numbers.
func (k *Breakpoints) seenBy(by CommandAuthor) []breaks.State {
	all := k.States()
	if by != ByScenario {
		return all
	}

	for i := range all {
		all[i].N = k.numberInScenario(all[i].N)
	}
	return slices.DeleteFunc(all, func(b breaks.State) bool { return b.N == 0 })
}

// amendScripted is amend for a scenario, which numbers its breakpoints as if the user had none.
func (k *Breakpoints) amendScripted(r CommandRequest, at replay.View) (said string, err error) {
	inList := func(n int) int {
		if n > len(k.script) {
			return n
		}
		return k.script[n-1].n
	}

	switch c := r.Command.(type) {
	case grammar.Break:
		said, err = k.amend(r, at)
		if err == nil {
			k.claimNewest(c)
		}
		return said, err
	case grammar.Enable:
		r.Command = grammar.Enable{N: inList(c.N)}
	case grammar.Disable:
		r.Command = grammar.Disable{N: inList(c.N)}
	case grammar.Delete:
		if c.N == 0 {
			_, scenarios := k.byOwner()
			k.Replace(k.without(scenarios))
			return "", nil
		}
		r.Command = grammar.Delete{N: inList(c.N)}
	}
	return k.amend(r, at)
}

// claimNewest notes that a scenario's command has set the newest breakpoint. If the command has already run on another branch, that
// breakpoint replaces its older one.
func (k *Breakpoints) claimNewest(c grammar.Break) {
	all := k.List()
	newest := scenarioBreakpoint{c, all[len(all)-1].N}

	i := slices.IndexFunc(k.script, func(s scenarioBreakpoint) bool { return s.command.Pos == c.Pos && s.command.String() == c.String() })
	if i < 0 {
		k.script = append(k.script, newest)
		return
	}
	k.Delete(k.script[i].n) // it may be gone already
	k.script[i] = newest
}

// reclaim finds a scenario's breakpoints again, in a list that is rebuilt from the copies in a process.
func (k *Breakpoints) reclaim(script []scenarioBreakpoint) {
	const gone = -1

	all := k.List()
	for _, s := range script {
		s.n = gone
		i := slices.IndexFunc(all, func(b breaks.Break) bool { return b.Cond.String() == s.command.Cond.String() })
		if i >= 0 {
			s.n = all[i].N
			all = slices.Delete(all, i, i+1)
		}
		k.script = append(k.script, s)
	}
}

// PlayScripted is [Debugger.Play] for what a scenario has just run. Its own breakpoints have had their hits.
func (d *Debugger) PlayScripted(to Moment) Seek {
	return d.Cursor().play(d.breakpoints.usersPass(), to)
}

// SkipScripted is [Debugger.PlayScripted] up to the present, which need not be loaded.
func (d *Debugger) SkipScripted() Seek {
	pass := d.breakpoints.usersPass()
	if !pass.copies.Active() {
		return SeekTo(Moment{End: true})
	}

	c := d.Cursor()
	return c.searchForward(pass, tailSearch{checked: c.At.Events()})
}

func (k *Breakpoints) usersPass() *breakpointPass {
	_, scenarios := k.byOwner()
	return k.passWithout(scenarios)
}
