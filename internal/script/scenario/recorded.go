package scenario

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
)

// Recorded returns the commands of a run as the lines of a scenario that gives the same run. It has no lines if
// the run did not come from commands. It fails if the commands are not enough: some are missing or cannot be read,
// or they need files.
func Recorded(v replay.View) (lines []string, err error) {
	t := v.Timeline()
	at := slices.DeleteFunc(slices.Clone(v.Commands()), func(i uint32) bool { return !recorded.IsGiven(t, int(i)) })
	if len(at) > 0 && v.Missing() > 0 {
		return nil, errors.New("events are missing")
	}
	var s script
	for k, i := range at {
		e, after, end := t.Event(int(i)), v, v.Now()
		if k+1 < len(at) {
			after, end = t.At(int(at[k+1])), t.Event(int(at[k+1])).At
		}
		cmd := engine.CommandAt(t, int(i))
		if cmd == nil {
			return nil, fmt.Errorf("it has an unknown command, %q", e.Text)
		}
		if forge, ok := cmd.(grammar.Forge); ok && forge.From != "" {
			return nil, fmt.Errorf("it starts from the file %s", forge.From)
		}
		if recorded.At(t, int(i)).Refused && end == e.At {
			continue
		}
		s.add(cmd, t.At(int(i)+1), after.Later(end))
	}
	for _, cmd := range s.commands {
		lines = append(lines, grammar.Typed(cmd))
	}
	return lines, nil
}

// script collects the commands of a run. It adds up steps, and advances.
type script struct {
	commands []grammar.Command
	breaks   breaks.Set // all that the run has had
	closed   int        // how many commands cannot grow, because a breakpoint would stop them
}

// add adds a command that ran between two views. A scenario ends at its first error. So add leaves out
// commands that were refused: nothing happened. If a run was interrupted or timed out, only the time that it took remains.
func (s *script) add(cmd grammar.Command, before, after replay.View) {
	took, nothing := time.Duration(after.Now()-before.Now()), before.Events() == after.Events()
	_, stopped := s.breaks.Check(after.Timeline(), before.Events(), after.Events())
	finished := true
	switch c := cmd.(type) {
	case grammar.Note: // it changes nothing
		return
	case grammar.Break:
		s.breaks.Add(breaks.Break{Cond: c.Cond}, after) // if it fails, so did the command
	case grammar.Write, grammar.Read, grammar.Crash, grammar.Restart, grammar.Finish, grammar.Run:
		finished = !nothing
	case grammar.Stop: // it takes effect later
		n := before.Node(c.Node)
		finished = n.Up && !n.Stopping
	case grammar.RunUntil:
		finished = after.Holds(c.Cond)
	case grammar.Advance:
		finished, stopped = false, s.breaks.Active() && took < c.Duration
	case grammar.Step:
		n, last := steps(after.Timeline(), engine.Moment{At: before.Now(), Events: before.Events()}, engine.Moment{At: after.Now(), Events: after.Events()})
		finished = !nothing && (took == 0 || n >= c.N && last == after.Now())
	}
	if finished {
		s.append(cmd)
	} else if took >= grammar.DurationMin {
		s.append(grammar.Advance{Duration: took})
	}
	if stopped {
		s.closed = len(s.commands)
	}
}

func (s *script) append(cmd grammar.Command) {
	if n := len(s.commands); n > s.closed {
		if both, ok := sum(s.commands[n-1], cmd); ok {
			s.commands[n-1] = both
			return
		}
	}
	s.commands = append(s.commands, cmd)
}

// sum returns one command for two steps or two advances in a row. ok is false if there is none.
func sum(first, second grammar.Command) (both grammar.Command, ok bool) {
	switch a := first.(type) {
	case grammar.Step:
		b, ok := second.(grammar.Step)
		return grammar.Step{N: a.N + b.N}, ok && a.N > 0 && b.N > 0 && a.N+b.N <= grammar.StepsMax
	case grammar.Advance:
		b, ok := second.(grammar.Advance)
		return grammar.Advance{Duration: a.Duration + b.Duration}, ok && a.Duration+b.Duration <= grammar.DurationMax
	}
	return nil, false
}
