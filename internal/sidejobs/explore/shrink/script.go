package shrink

import (
	"slices"
	"time"

	"raftscope/replay/grammar"
)

// script is a scenario as the shrinker edits it. Edits return a copy.
type script struct {
	cluster grammar.Cluster
	steps   []step
	ending  grammar.Command // waits for the violation; nil if it shows during the last step
	end     time.Duration   // when the violation showed; 0 before the first run
	uptime  time.Duration   // of its run, see runner.uptime
	events  int             // up to then
}

// step is a command, with what happened around it in its last run.
type step struct {
	cmd      grammar.Command
	before   scene // without nodes if the command has not run yet
	at, took time.Duration
	from, to int  // positions of its events
	number   int  // of the rule or client that it started, as clear and client stop know it
	fired    bool // its rule has matched
}

// scriptOf returns the commands that count.
func scriptOf(c grammar.Cluster, commands []grammar.Command) script {
	s := script{cluster: c}
	for _, cmd := range commands {
		switch grammar.VerbOf(cmd).Class {
		case grammar.SetupClass, grammar.QueryClass, grammar.NoteClass:
		default:
			s.steps = append(s.steps, step{cmd: cmd})
		}
	}
	return s
}

// commands returns all commands, from cluster to the ending.
func (s script) commands() []grammar.Command {
	all := []grammar.Command{s.cluster}
	for _, st := range s.steps {
		all = append(all, st.cmd)
	}
	if s.ending != nil {
		all = append(all, s.ending)
	}
	return all
}

func (s script) size() int { return len(s.commands()) }

// String returns one command per line.
func (s script) String() string { return grammar.TypedLines(s.commands()) }

// replace puts other steps in the place of those from i up to j, which is excluded.
func (s script) replace(i, j int, others ...step) script {
	s.steps = slices.Concat(s.steps[:i], others, s.steps[j:])
	return s
}

// set gives step i another command.
func (s script) set(i int, cmd grammar.Command) script {
	return s.replace(i, i+1, s.steps[i].with(cmd))
}

// without leaves out the commands for which drop is true. The time that they took still passes.
func (s script) without(drop func(step) bool) script {
	var kept []step
	for _, st := range s.steps {
		switch {
		case !drop(st):
			kept = append(kept, st)
		case st.took > 0:
			kept = append(kept, st.advance(st.took))
		}
	}
	s.steps = kept
	return s
}

func (st step) with(cmd grammar.Command) step {
	st.cmd = cmd
	return st
}

// advance returns a step that only lets time pass, in the place of st.
func (st step) advance(d time.Duration) step {
	st.took, st.number = min(max(d, grammar.DurationMin), grammar.DurationMax), 0
	return st.with(grammar.Advance{Duration: st.took})
}

func (st step) waits() bool { return grammar.Waits(st.cmd) }

// undoes reports whether the step ends a fault or a client. Without them, its run leaves it out.
func (st step) undoes() bool { return grammar.Undoes(st.cmd) }

// isRule reports whether a command sets a rule for faults.
func isRule(cmd grammar.Command) bool {
	f, ok := grammar.Plain(cmd).(grammar.Fault)
	return ok && f.Machine.Form == 0
}

func is[T grammar.Command](st step) bool {
	_, ok := st.cmd.(T)
	return ok
}
