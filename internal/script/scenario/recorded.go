package scenario

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/window"
	"raftscope/internal/window/parts"
	"raftscope/replay"
)

// Recorded returns the commands of a run as the lines of a scenario that gives the same run. It has no lines if
// the run did not come from commands. It fails if the commands are not enough: some are missing or cannot be read,
// or they need files.
func Recorded(v replay.View) (lines []string, err error) {
	ctx := context.Background()
	all := slices.DeleteFunc(window.Commands(v, 0), func(c window.Command) bool { return grammar.IsExpiry(c.Text) })
	if len(all) == 0 {
		return nil, nil
	}
	if v.Missing() > 0 {
		return nil, errors.New("events are missing")
	}
	var s script
	var last *given
	err = parts.Scan(ctx, v, func(p parts.Part) error {
		t := p.Timeline()
		for ; len(all) > 0 && all[0].Event < p.Events(); all = all[1:] {
			cmd, err := standalone(ctx, v.Timeline(), all[0])
			if err != nil {
				return err
			}
			if err := s.end(ctx, last, t.At(all[0].Event).Later(all[0].At)); err != nil {
				return err
			}
			last = newGiven(cmd, t, all[0].Event)
		}
		if p.Last {
			return s.end(ctx, last, p.View)
		}
		s.follow(last, p.View)
		return nil
	})
	if err != nil {
		return nil, err
	}
	for _, cmd := range s.commands {
		lines = append(lines, grammar.Typed(cmd))
	}
	return lines, nil
}

// standalone returns the command of an event. It fails if that is unknown, or needs a file.
func standalone(ctx context.Context, t *replay.Timeline, e window.Command) (grammar.Command, error) {
	cmd, err := engine.CommandOf(ctx, t, e)
	if cmd == nil {
		return nil, fmt.Errorf("it has an unknown command, %q", e.Text)
	}
	if forge, ok := cmd.(grammar.Forge); ok && forge.From != "" {
		return nil, fmt.Errorf("it starts from the file %s", forge.From)
	}
	return cmd, err
}

// given is a command, and what has happened since. In a long run, it can last for several timelines.
type given struct {
	cmd     grammar.Command
	start   engine.Moment // after its own event
	refused bool
	canStop bool // it is a stop, and its node was running

	seen     engine.Moment // up to this event; the time is that of the last step
	steps    int
	hitBreak bool
}

func newGiven(cmd grammar.Command, t *replay.Timeline, event int) *given {
	before := t.At(event + 1)
	start := engine.Moment{At: before.Now(), Events: before.Events()}
	g := &given{cmd: cmd, start: start, seen: start, refused: recorded.At(t, event).Refused}
	if c, ok := cmd.(grammar.Stop); ok {
		g.canStop = before.Node(c.Node).Up && !before.Node(c.Node).Stopping
	}
	return g
}

// script collects the commands of a run. It adds up steps, and advances.
type script struct {
	commands []grammar.Command
	breaks   breaks.Set // all that the run has had
	closed   int        // how many commands cannot grow, because a breakpoint would stop them
}

// follow reads what a command has caused up to a view. It accepts nil.
func (s *script) follow(g *given, to replay.View) {
	if g == nil {
		return
	}
	_, hit := s.breaks.Check(to.Timeline(), g.seen.Events, to.Events())
	if _, isStep := g.cmd.(grammar.Step); isStep {
		n, last := steps(to.Timeline().Event, g.seen, engine.Moment{Events: to.Events()})
		g.steps, g.seen.At = g.steps+n, last
	}
	g.seen.Events, g.hitBreak = to.Events(), g.hitBreak || hit
}

// end follows a command to its end, and adds it. It accepts nil, and fails like window.With.
func (s *script) end(ctx context.Context, g *given, after replay.View) (err error) {
	if g == nil || g.refused && after.Now() == g.start.At {
		return nil
	}
	s.follow(g, after)
	if until, ok := g.cmd.(grammar.RunUntil); ok {
		after, err = window.ForCondition(ctx, after, window.NamedIn(until.Cond)...)
	}
	if err == nil {
		s.add(g, after)
	}
	return err
}

// add adds a command that ran up to a view. A scenario ends at its first error. So add leaves out
// commands that were refused: nothing happened. If a run was interrupted or timed out, only the time that it took remains.
func (s *script) add(g *given, after replay.View) {
	cmd, stopped := g.cmd, g.hitBreak
	took, nothing := time.Duration(after.Now()-g.start.At), g.start.Events == after.Events()
	finished := true
	switch c := cmd.(type) {
	case grammar.Note: // it changes nothing
		return
	case grammar.Break:
		s.breaks.Add(breaks.Break{Cond: c.Cond}, after) // if it fails, so did the command
	case grammar.Write, grammar.Read, grammar.Crash, grammar.Restart, grammar.Finish, grammar.Run:
		finished = !nothing
	case grammar.Stop: // it takes effect later
		finished = g.canStop
	case grammar.RunUntil:
		finished = after.Holds(c.Cond)
	case grammar.Advance:
		finished, stopped = false, s.breaks.Active() && took < c.Duration
	case grammar.Step:
		finished = !nothing && (took == 0 || g.steps >= c.N && g.seen.At == after.Now())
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
