package shrink

import (
	"slices"
	"time"

	"raftscope/replay/grammar"
)

// editableScript is a scenario as the shrinker edits it. Edits return a copy.
type editableScript struct {
	cluster grammar.Cluster
	steps   []scriptStep
	ending  grammar.Command // waits for the violation; nil if it shows during the last step
	end     time.Duration   // when the violation showed; 0 before the first run
	uptime  time.Duration   // of its run, see scriptRunner.uptime
	events  int             // up to then
}

// scriptStep is a command, with what happened around it in its last run.
type scriptStep struct {
	cmd      grammar.Command
	before   clusterState // without nodes if the command has not run yet
	at, took time.Duration
	from, to int  // positions of its events
	number   int  // of the rule or client that it started, as clear and client stop know it
	fired    bool // its rule has matched
}

// scriptOf returns the commands that count.
func scriptOf(c grammar.Cluster, commands []grammar.Command) editableScript {
	s := editableScript{cluster: c}
	for _, cmd := range commands {
		switch grammar.VerbOf(cmd).Class {
		case grammar.SetupClass, grammar.QueryClass, grammar.NoteClass:
		default:
			s.steps = append(s.steps, scriptStep{cmd: cmd})
		}
	}
	return s
}

// commands returns all commands, from cluster to the ending.
func (s editableScript) commands() []grammar.Command {
	all := []grammar.Command{s.cluster}
	for _, st := range s.steps {
		all = append(all, st.cmd)
	}
	if s.ending != nil {
		all = append(all, s.ending)
	}
	return all
}

func (s editableScript) size() int { return len(s.commands()) }

// String returns one command per line.
func (s editableScript) String() string { return grammar.TypedLines(s.commands()) }

// replace puts other steps in the place of those from i up to j, which is excluded.
func (s editableScript) replace(i, j int, others ...scriptStep) editableScript {
	s.steps = slices.Concat(s.steps[:i], others, s.steps[j:])
	return s
}

// set gives step i another command.
func (s editableScript) set(i int, cmd grammar.Command) editableScript {
	return s.replace(i, i+1, s.steps[i].with(cmd))
}

// without leaves out the commands for which drop is true. The time that they took still passes.
func (s editableScript) without(drop func(scriptStep) bool) editableScript {
	var kept []scriptStep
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

func (st scriptStep) with(cmd grammar.Command) scriptStep {
	st.cmd = cmd
	return st
}

// advance returns a step that only lets time pass, in the place of st.
func (st scriptStep) advance(d time.Duration) scriptStep {
	st.took, st.number = min(max(d, grammar.DurationMin), grammar.DurationMax), 0
	return st.with(grammar.Advance{Duration: st.took})
}

func (st scriptStep) waits() bool { return grammar.Waits(st.cmd) }

// undoes reports whether the step ends a fault or a client. Without them, its run leaves it out.
func (st scriptStep) undoes() bool { return grammar.Undoes(st.cmd) }

// isRule reports whether a command sets a rule for faults.
func isRule(cmd grammar.Command) bool {
	f, ok := grammar.Plain(cmd).(grammar.Fault)
	return ok && f.Machine.Form == 0
}

func is[T grammar.Command](st scriptStep) bool {
	_, ok := st.cmd.(T)
	return ok
}
