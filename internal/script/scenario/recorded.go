package scenario

import (
	"errors"
	"fmt"
	"time"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/replay"
)

// Recorded returns the commands of a run as the lines of a scenario that gives the same run. It has no lines if
// the run did not come from commands. It fails if the commands are not enough: some are missing or cannot be read,
// or they need files.
func Recorded(v replay.View) (lines []string, err error) {
	t, at := v.Timeline(), v.Commands()
	if len(at) > 0 && v.Missing() > 0 {
		return nil, errors.New("events are missing")
	}
	var all []grammar.Command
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
		all = add(all, cmd, t.At(int(i)+1), after, time.Duration(end-e.At))
	}
	for _, cmd := range all {
		lines = append(lines, cmd.String())
	}
	return lines, nil
}

// add adds a command that took a time, between two views. A scenario ends at its first error. So add leaves out
// commands that were refused: nothing happened. If a run was interrupted, only the time that it took remains.
// Steps are added up.
func add(all []grammar.Command, cmd grammar.Command, before, after replay.View, took time.Duration) []grammar.Command {
	switch c := cmd.(type) {
	case grammar.Note: // it changes nothing
		return all
	case grammar.Write, grammar.Read, grammar.Crash, grammar.Restart, grammar.Finish, grammar.Run:
		if before.Events() == after.Events() {
			return all
		}
	case grammar.Stop: // it takes effect later
		if n := before.Node(c.Node); !n.Up || n.Stopping {
			return all
		}
	case grammar.RunUntil:
		if !after.Holds(c.Cond) {
			return addTime(all, took)
		}
	case grammar.Advance:
		return addTime(all, took)
	case grammar.Step:
		if before.Events() == after.Events() {
			return all
		}
		if n := len(all); n > 0 && c.N > 0 {
			if last, ok := all[n-1].(grammar.Step); ok && last.N > 0 {
				c.N += last.N
				all, cmd = all[:n-1], c
			}
		}
	}
	return append(all, cmd)
}

func addTime(all []grammar.Command, took time.Duration) []grammar.Command {
	if took < grammar.DurationMin {
		return all
	}
	return append(all, grammar.Advance{Duration: took})
}
