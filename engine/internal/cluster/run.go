package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// Errors of commands.
var (
	// ErrTimeout: the command waited too long, in virtual time.
	ErrTimeout = errors.New("timed out")
	// ErrRefused: the command does not make sense now.
	ErrRefused     = errors.New("refused")
	ErrInterrupted = errors.New("interrupted")
)

// refusalError is an ErrRefused whose message is only the reason.
type refusalError struct{ error }

func (refusalError) Is(target error) bool { return target == ErrRefused }

func (r refusalError) Unwrap() error { return r.error }

// refuse returns an ErrRefused with a reason.
func refuse(format string, args ...any) error { return refusalError{fmt.Errorf(format, args...)} }

// quietMax is how long a step waits for something visible.
const quietMax = 2 * time.Second

// advanceUntil runs the cluster until done returns true or a breakpoint matches. It checks done before it
// advances the clock. After limit, it returns ErrTimeout.
func (w *World) advanceUntil(limit time.Duration, done func() bool) error {
	return w.untilDone(limit, func() bool {
		if w.breakWatcher.stop == nil && w.breakWatcher.active() && w.breaksInSilence() {
			w.breakWatcher.checkSilence(w.Timeline().View())
		}
		return w.breakWatcher.stop != nil || done()
	})
}

// breaksInSilence reports whether a liveness rule has broken since the last event.
func (w *World) breaksInSilence() bool {
	w.Timeline()
	return w.timeline.reach(w.Now())
}

// untilDone is World.advanceUntil without breakpoints, for operations that must not stop halfway.
//
// It checks for interrupts only between two instants. So DoUntil can repeat an interrupted command
// exactly.
func (w *World) untilDone(limit time.Duration, done func() bool) error {
	end := time.Now().Add(limit)
	for first := true; ; first = false {
		if w.err != nil {
			return w.err
		}
		if done() {
			return nil
		}
		if !time.Now().Before(end) {
			return w.timedOut(limit)
		}
		if !first {
			if err := w.checkCanContinue(); err != nil {
				return err
			}
		}
		to, err := w.withinLimit(end)
		if err != nil {
			return err
		}
		w.nextInstant(w.nextExpiry(to))
		w.expire()
	}
}

// withinLimit returns how far the clock may advance toward end. At the limit, the command ends, or pauses until that has moved.
// Its caller must not notice such a pause: a step would count it as an instant.
func (w *World) withinLimit(end time.Time) (time.Time, error) {
	for w.limit != nil && w.timeline.events >= w.limit.Events { // only time is left to pass
		if left := time.Duration(w.limit.At - w.Now()); left > 0 {
			return time.Now().Add(min(left, time.Until(end))), nil
		}
		if err := w.atLimit(); err != nil {
			return end, err
		}
	}
	return end, nil
}

func (w *World) timedOut(after time.Duration) error {
	if w.cfg.Wall {
		return fmt.Errorf("%w after %s", ErrTimeout, after)
	}
	return fmt.Errorf("%w after %s of virtual time", ErrTimeout, after)
}

// checkCanContinue returns why the cluster cannot continue, or ErrInterrupted.
func (w *World) checkCanContinue() error {
	if w.err != nil || w.opt.Poll == nil {
		return w.err
	}
	return w.poll()
}

func (w *World) runUntil(cmd grammar.RunUntil) error {
	if w.Timeline().View().Holds(cmd.Cond) {
		return nil
	}
	w.breakWatcher.skipTo(w.Timeline())
	w.breakWatcher.goal = cmd.Cond // so that it also stops for a condition that only holds within an instant
	err := w.advanceUntil(cmd.Timeout, func() bool { return false })
	if errors.Is(err, ErrTimeout) {
		t := w.Timeline()
		return fmt.Errorf("%w: expected %q, but %s%s", err, cmd.Cond, t.View().DescribeActual(cmd.Cond), window.WaitLimit(t, cmd.Cond))
	}
	return err
}

// run runs until a breakpoint matches.
func (w *World) run(cmd grammar.Run) error {
	if !w.breakWatcher.breaks.Active() {
		return human.Advise(refuse("no breakpoint is enabled, so nothing would stop the run"), "Set one, like: break kind:append")
	}
	err := w.advanceUntil(cmd.Timeout, func() bool { return false })
	if !errors.Is(err, ErrTimeout) {
		return err
	}

	limit := ""
	for _, b := range w.breakWatcher.breaks.List() {
		if !b.Disabled {
			limit = cmp.Or(limit, window.WaitLimit(w.Timeline(), b.Cond))
		}
	}
	return fmt.Errorf("%w: no breakpoint matched%s", err, limit)
}

// advance runs for exactly the given virtual time.
func (w *World) advance(d time.Duration) error {
	err := w.advanceUntil(d, func() bool { return false })
	if errors.Is(err, ErrTimeout) {
		return nil
	}
	return err
}

// step runs n instants with visible events. It stops early at a breakpoint, or if nothing visible
// happens for quietMax.
func (w *World) step(n int) error {
	for i := 0; i < n && w.breakWatcher.stop == nil; i++ {
		looks := 0
		err := w.advanceUntil(quietMax, func() bool {
			looks++
			return looks > 1 && w.visible
		})
		if errors.Is(err, ErrTimeout) {
			return fmt.Errorf("%w: nothing visible happened for %s of virtual time", ErrTimeout, quietMax)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// stepMachine runs until a machine changes its state.
func (w *World) stepMachine(cmd grammar.Step) error {
	m := w.Timeline().View().Find(cmd.Machine)
	if !m.Known() {
		return refuse("there is no %s", cmd.Machine)
	}
	if m.Abandoned() || !m.Open() && len(m.Kind().States()[m.State()].Next) == 0 {
		return refuse("%s is %s, which is its last state", m.Name(), m.StateName())
	}
	moved, open, now := lastMove(m), m.Open(), w.follow(m.Machine)
	err := w.advanceUntil(w.answerMax(), func() bool { return lastMove(now()) != moved || now().Open() != open })
	return stillOpen(err, now())
}

// lastMove returns the position of the event of a machine's newest move.
func lastMove(m replay.MachineView) int {
	moves := m.Moves()
	return moves[len(moves)-1].Event
}

// follow returns a function for the state of a machine during this command. The timeline may be another one by then.
func (w *World) follow(m *replay.Machine) func() replay.MachineView {
	id, had := m.ID(), w.Timeline()
	w.timeline.requireMachines(append(w.watchedMachines(), cond.Ref{Form: cond.ByID, Kind: m.Kind().Name(), ID: uint64(id)}))
	return func() replay.MachineView {
		if now := w.Timeline().View().Machine(id); now.Known() {
			return now
		}
		return had.View().Machine(id) // the disk has failed, which ends the command
	}
}

// finish runs until a machine is in a final state.
func (w *World) finish(cmd grammar.Finish) error {
	m := w.Timeline().View().Find(cmd.Machine)
	if !m.Known() {
		return refuse("there is no %s", cmd.Machine)
	}
	now := w.follow(m.Machine)
	err := w.awaitAnswer(now, func() bool { return !now().Open() })
	return stillOpen(err, now())
}

// stillOpen adds the state of the awaited machine to a timeout.
func stillOpen(err error, m replay.MachineView) error {
	if errors.Is(err, ErrTimeout) && m.Known() {
		return fmt.Errorf("%w: %s is still %s", err, m.Name(), m.StateName())
	}
	return err
}
