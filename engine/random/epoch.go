package random

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/engine/grammar"
	"raftscope/replay"
	"raftscope/replay/history"
	"raftscope/sm"
)

// epoch is the life of one cluster. It alternates between faults and rest until its time is over or
// a rule is broken. Only one goroutine may use it.
type epoch struct {
	ctx      context.Context
	opt      *Options
	families []*family
	cluster  grammar.Cluster
	nodes    []string
	rnd      *rand.Rand
	session  *engine.Session
	watchers []watcher
	agenda   []task        // by time
	rateMax  int           // the highest rate of a background client, in calls per second
	pause    time.Duration // the longest pause between two faults
	writes   int           // so far, without background clients
	unfit    map[int]bool  // failed commands, by their position in the timeline
	tally    tally
	found    *Violation
	rests    []engine.Stats // at each rest
	err      error          // why the epoch ended: errOver, or an error of the session
}

// errOver ends an epoch after a violation.
var errOver = errors.New("a rule is broken")

// newEpoch prepares an epoch. It depends only on the run's seed and on the epoch's number.
func newEpoch(ctx context.Context, opt *Options, families []*family, number int) *epoch {
	rnd := rand.New(rand.NewPCG(opt.Seed, uint64(number)))
	e := &epoch{ctx: ctx, opt: opt, families: families, rnd: rnd, unfit: map[int]bool{}}
	e.cluster = clusterOf(rnd, uint64(rnd.Uint32()), opt, families)
	e.nodes = e.cluster.NodeNames()
	e.rateMax = []int{1, 2, 5}[rnd.IntN(3)]
	e.pause = []time.Duration{2 * time.Second, 4 * time.Second, 8 * time.Second}[rnd.IntN(3)]
	e.watchers = newWatchers(opt, families)
	return e
}

// run runs the epoch. It fails if ctx ends or if the cluster cannot start. A violation is no error:
// see found.
func (e *epoch) run(out sm.Sink, length time.Duration) error {
	session, err := engine.Start(e.cluster, engine.SessionOptions{Out: out})
	if err != nil {
		return err
	}
	e.session = session
	defer session.Close()
	if e.opt.begun != nil {
		e.opt.begun(e)
	}
	e.await("leader", patience, "no leader was elected")
	end := sm.Time(length)
	for e.err == nil && end-e.now() > dur(time.Second) {
		left := time.Duration(end - e.now())
		e.trouble(min(left, e.between(15*time.Second, 60*time.Second)))
		e.rest()
		e.wait(max(0, min(time.Duration(end-e.now()), e.between(20*time.Second, 160*time.Second))))
	}
	e.wait(max(0, time.Duration(end-e.now())))
	e.close()
	if e.err != nil && !errors.Is(e.err, errOver) {
		return e.err
	}
	return nil
}

// close checks the history of the clients and counts what happened.
func (e *epoch) close() {
	if e.err != nil && e.ctx.Err() == nil && e.found == nil && !errors.Is(e.err, engine.ErrHost) {
		e.died()
	}
	h := history.Of(e.view())
	v := h.Check()
	if !v.OK() && e.found == nil {
		e.found = ofHistory(v)
	}
	e.tally.close(e, &h, v)
}

// now returns virtual time.
func (e *epoch) now() sm.Time { return e.session.Status().At }

func (e *epoch) view() replay.View { return e.session.Timeline().View() }

// do runs a command. It returns an error if the command fails or the epoch is over.
func (e *epoch) do(format string, args ...any) error {
	line := fmt.Sprintf(format, args...)
	cmds, err := grammar.ParseRecorded(line)
	if err != nil || len(cmds) != 1 {
		panic(fmt.Sprintf("random: %q is no command: %v", line, err))
	}
	return e.doCommand(cmds[0])
}

func (e *epoch) doCommand(cmd grammar.Command) error {
	if e.err != nil {
		return e.err
	}
	err := e.session.DoContext(e.ctx, cmd)
	var refused *engine.CommandError
	switch {
	case err == nil:
	case errors.As(err, &refused):
		e.markUnfit()
		e.tally.Refused++
	case e.ctx.Err() != nil:
		e.err = e.ctx.Err()
	default:
		e.err = err
	}
	e.look()
	return err
}

// markUnfit marks the newest command in the journal as failed. A scenario must not contain it.
func (e *epoch) markUnfit() {
	t := e.session.Timeline()
	for i := t.Events() - 1; i >= 0; i-- {
		if t.Event(i).Type == sm.Command {
			e.unfit[i] = true
			return
		}
	}
}

// look checks for violations since the last command.
func (e *epoch) look() {
	for _, w := range e.watchers {
		if e.found != nil {
			return
		}
		if v := w.look(e.session.Timeline()); v != nil {
			e.found = v
			e.err = errOver
		}
	}
}

// await waits until a condition holds. If it does not, that is a violation with the given text.
func (e *epoch) await(cond string, patience time.Duration, text string) {
	if e.do("run until %s timeout=%s", cond, patience) == nil || e.err != nil {
		return
	}
	e.found = &Violation{Rule: ruleRecovery, Text: fmt.Sprintf("%s within %s", text, patience), At: e.now(), Expect: cond}
	e.err = errOver
}

// died records the end of the cluster's process as a violation.
func (e *epoch) died() {
	text := e.err.Error()
	if d := e.session.Death(); d != nil {
		text = d.Reason
	}
	e.found = &Violation{Rule: ruleDied, Text: text, At: e.session.Timeline().Now()}
	e.err = errOver
}

// chance returns true once in n times.
func (e *epoch) chance(n int) bool { return e.rnd.IntN(n) == 0 }

func (e *epoch) one(of []string) string { return of[e.rnd.IntN(len(of))] }

func (e *epoch) pickOf(of ...string) string { return e.one(of) }

// without returns the elements of all that are not in some.
func without(all, some []string) (rest []string) {
	for _, s := range all {
		if !slices.Contains(some, s) {
			rest = append(rest, s)
		}
	}
	return rest
}

func dur(d time.Duration) sm.Time { return sm.Time(d) }
