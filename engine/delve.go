package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftscope/engine/internal/protocol"
	"raftscope/internal/base/crash"
	"raftscope/internal/base/human"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// Delve opens the user's debugger at an event. A new process repeats the run, and waits where the event is recorded.
// Only then does Delve attach, so it cannot change what leads there. A checkpoint will not do: it lacks threads
// that Go's runtime lists.
type Delve struct {
	program delveProgram
	target  delveTarget
	journal *Journal // continues after the event, so that the user can too
	opt     SessionOptions
}

// Delve returns the debugger for an event, which is a position in the run. It fails like Stack, or if Delve
// cannot be used here.
func (l *StackReader) Delve(ctx context.Context, run *replay.Timeline, event int) (*Delve, error) {
	all := run.View()
	if Resumable(all) != nil { // the damage may come after the event
		all = run.At(event + 1)
	}
	j, err := journalAfter(ctx, nil, all)
	if err != nil {
		return nil, err
	}
	site, err := l.site(ctx, all, event)
	if errors.Is(err, source.ErrNoFrame) {
		return nil, l.suggestNear(ctx, all, event, err)
	} else if err != nil {
		return nil, err
	}
	d := &Delve{journal: j, opt: SessionOptions{Base: l.opt.Base, Reads: j.Files(), trap: protocol.FormatTrap(site.point)}}
	if d.program, err = findDelve(); err != nil {
		return nil, err
	}
	if all, err = window.LoadBetween(ctx, all, event, event+1); err != nil {
		return nil, err
	}
	run = all.Timeline()
	e := run.Event(event)
	d.target.Frame = site.stack[slices.IndexFunc(site.stack, func(f source.Frame) bool { return !f.Entry })]
	d.target.Title = fmt.Sprintf("Event %d, at %s: %s", e.Seq, human.Instant(e.At), human.Clean(human.Clip(run.Describe(event, false), 200)))
	if d.target.Frame.Nearby {
		d.target.Title += "\nraft makes no call for this event, so this is a call near it."
	}
	return d, nil
}

// suggestNear adds the nearest event with a frame in raft to the error about one without.
func (l *StackReader) suggestNear(ctx context.Context, in replay.View, event int, err error) error {
	const distanceMax = 100
	run := in.Timeline()
	for distance := 1; distance <= distanceMax; distance++ {
		for _, near := range []int{event + distance, event - distance} {
			if near < run.FirstEvent() || near >= in.Events() {
				continue
			}
			if stack, failed := l.Stack(ctx, in, near); failed == nil {
				return fmt.Errorf("%w. Try event %d, in %s", err, run.Event(near).Seq, stack[0])
			} else if !errors.Is(failed, source.ErrNoFrame) {
				return cmp.Or(ctx.Err(), err)
			}
		}
	}
	return err
}

var delves atomic.Int32 // that run

// InDelve reports whether a Delve runs. Ctrl-C is then meant for it, and the program should ignore SIGINT.
func InDelve() bool { return delves.Load() > 0 }

// Run gives Delve the terminal until the user quits it, or ctx ends. It fails like Resume, with an
// *exec.ExitError that Delve has explained, or with context.Canceled after Ctrl-C on the way to the event.
func (d *Delve) Run(ctx context.Context, in io.Reader, out io.Writer) error {
	untilCtrlC, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	delves.Add(1)
	defer delves.Add(-1)
	var s *Session
	var rest []JournalLine
	err := retryDiverged(func() (err error) {
		s, rest, err = d.reach(untilCtrlC)
		return err
	})
	if err != nil {
		return err
	}
	var feeding sync.WaitGroup
	feeding.Go(crash.Guard(func() { s.feed(rest) }))
	target := d.target
	target.Pid, target.Dir = s.process.Pid, s.dir
	if err = d.program.Attach(ctx, target, in, out); err != nil {
		err = cmp.Or(untilCtrlC.Err(), err) // Ctrl-C ends a Delve that is still starting
	}
	s.Kill()
	feeding.Wait()
	return errors.Join(err, s.Close())
}

// reach returns a session whose debuggee waits for Delve, and the lines that it has not begun.
func (d *Delve) reach(ctx context.Context) (s *Session, rest []JournalLine, err error) {
	if s, err = launch(d.journal.Cluster, d.opt, &repeatChecker{journal: d.journal}); err != nil {
		return nil, nil, err
	}
	s, err = s.drive(ctx, func() error {
		for rest = d.journal.Lines; !s.trapped; rest = rest[1:] {
			if len(rest) == 0 {
				return s.again.diverged()
			}
			if err := runLines(s, rest[:1], nil); err != nil {
				return err
			}
		}
		return nil
	})
	return s, rest, err
}

// overtime is how long a cluster runs under Delve after its journal. A step from the last event needs time to pass.
const overtime = 10 * time.Second

// feed sends the debuggee each line when it is ready for it, and returns when it has exited. Unlike Do, it has no
// timeout and ignores the events, because the user may stop the process and set its variables.
func (s *Session) feed(lines []JournalLine) {
	end, extended := s.again.journal.end.At, false
	for r := range s.frames {
		st, err := protocol.DecodeReport(r.status)
		if err != nil || st.Phase != protocol.Done {
			continue
		}
		// If a write fails, the frames end too.
		switch left := overtime - time.Duration(st.At-end); {
		case len(lines) > 0:
			s.send(protocol.Limited(lines[0].Command, lines[0].End))
			lines = lines[1:]
		case left > 0 && (!extended || st.Stop != nil):
			s.send(grammar.Advance{Duration: left}.String())
			extended = true
		default:
			s.in.Close()
		}
	}
}
