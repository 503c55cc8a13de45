package random

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// trialRunner is the life of one cluster. Only one goroutine may use it.
type trialRunner struct {
	ctx     context.Context
	opt     *Options
	rnd     *rand.Rand
	actions []*faultAction       // the few that this trial uses
	chores  []func(*trialRunner) // none in half of the trials, and with an app
	finales []func(*trialRunner)
	cluster grammar.Cluster
	nodes   []string
	session *engine.Session

	script   []grammar.Command // repeats the trial so far
	undo     []func()          // see addRepair
	upgraded []string          // nodes that run App.New instead of App.Old
	target   string            // the last victim
	aimed    bool              // the next victim must be target
	looping  bool              // see loopBreak
	lingers  bool              // it looks for leaks at its end
	drawn    string            // the app's last command
	writes   int               // so far, without those of background clients
	down     time.Duration     // spent in long outages, or in linger
	err      error             // why the trial has ended: errDamaged, or an error of the session
}

// errDamaged ends a trial after a violation. Whatever breaks next would only be its consequence.
var errDamaged = errors.New("an invariant is broken")

// loopBreak stops a command when a node installs snapshots or refuses entries in a loop. That makes thousands of
// events per virtual second, so the trial then heals at once. A breakpoint does not change the run, and the
// script does not need it.
const loopBreak = "break count install DONE >= 15 or count append-follower REJECTED >= 200 once"

func newTrial(ctx context.Context, opt *Options, families []Family, rnd *rand.Rand) *trialRunner {
	t := &trialRunner{ctx: ctx, opt: opt, rnd: rnd, actions: swarm(rnd, actionsOf(families)), finales: finalesOf(families)}
	if opt.app == nil && t.oneIn(2) {
		t.chores = choresOf(families)
	}
	t.cluster = clusterOf(rnd, opt, t.actions)
	t.cluster.Start = t.startAction() == nil && len(opt.first) == 0
	t.nodes = t.cluster.NodeNames()
	return t
}

// startAction returns the action that starts the nodes, or nil if they start by themselves.
func (t *trialRunner) startAction() *faultAction {
	if i := slices.IndexFunc(t.actions, func(a *faultAction) bool { return a.start != nil }); i >= 0 {
		return t.actions[i]
	}
	return nil
}

// run plays the trial. It fails if ctx ends, or if this computer cannot run the cluster.
func (t *trialRunner) run() (Trial, error) {
	session, err := engine.Start(t.cluster, engine.SessionOptions{Reads: t.opt.From, Whole: true})
	if err != nil {
		return Trial{}, err
	}
	defer context.AfterFunc(t.ctx, session.Kill)() // an app that hangs would delay a stop for seconds
	t.session, t.script = session, []grammar.Command{t.cluster}
	t.err = session.Do(grammar.Recorded(loopBreak))
	t.play()
	closed := session.Close()
	switch {
	case t.ctx.Err() != nil:
		return Trial{}, t.ctx.Err()
	case errors.Is(t.err, engine.ErrHost), errors.Is(t.err, errCommand):
		return Trial{}, t.err
	}
	return t.result(), closed
}

func (t *trialRunner) result() Trial {
	v := t.view()
	r := Trial{Virtual: t.now() - t.down, Events: v.Events(), Coverage: coverageOf(v), Found: knownbugs.Diagnose(v)}
	if t.opt.Runs {
		r.Run = v.Timeline()
	}
	follows := t.opt.app != nil && slices.ContainsFunc(r.Found, func(d knownbugs.Diagnosis) bool { return IsDamage(d.Class.Rule) })
	if t.err != nil && !errors.Is(t.err, errDamaged) && !follows {
		r.Found = append(r.Found, scenario.Death(t.session, t.err))
	}
	if len(r.Found) > 0 || t.opt.Scenarios {
		r.Scenario = t.scenario()
	}
	return r
}

// scenario returns the script as text. It expects its violations.
func (t *trialRunner) scenario() string {
	afterCluster := slices.Concat(t.script[1:], scenario.Expectations(t.view()))
	return scenario.ClusterLine(t.cluster) + "\n" + grammar.TypedLines(afterCluster)
}

// now returns the virtual time.
func (t *trialRunner) now() time.Duration { return time.Duration(t.session.Status().At) }

func (t *trialRunner) view() replay.View { return t.session.Timeline().View() }

// do runs a command, and reports whether it succeeded. A command may be refused or time out: the
// script then gets only the effect that it had. After the trial has ended, do does nothing.
func (t *trialRunner) do(format string, args ...any) bool {
	if t.err != nil {
		return false
	}
	line := fmt.Sprintf(format, args...)
	cmd := grammar.Recorded(line)
	if cmd == nil {
		panic(fmt.Sprintf("random: %q is no command", line))
	}
	began := t.now()
	var err error
	if grammar.Waits(cmd) {
		err = t.session.DoContext(t.ctx, cmd)
	} else {
		err = t.session.DoUntil(cmd, engine.Moment{At: sm.Time(began + answer)})
	}
	if stop := t.session.Stop(); err == nil && stop != nil && stop.Break != 0 {
		t.looping, err = true, engine.ErrInterrupted
	}
	_, failed := errors.AsType[*engine.CommandError](err)
	if t.ctx.Err() != nil || !failed && !errors.Is(err, engine.ErrInterrupted) {
		t.script, t.err = append(t.script, cmd), cmp.Or(t.ctx.Err(), err)
	} else if took := t.now() - began; took > 0 {
		t.script = append(t.script, scenario.Unfinished(cmd, took)...)
	}
	if t.err == nil && slices.ContainsFunc(t.view().BrokenRules(), isDamage) {
		t.err = errDamaged
	}
	return err == nil
}

// doOnNode runs a command about a node, which is the first argument of the format. It does nothing if
// the node is "".
func (t *trialRunner) doOnNode(node, format string, args ...any) bool {
	return node != "" && t.do(format, append([]any{node}, args...)...)
}

// until waits for a condition, and reports whether it holds. If it holds already, the script gets
// no command.
func (t *trialRunner) until(timeout time.Duration, format string, args ...any) bool {
	line := fmt.Sprintf("run until %s timeout=%s", fmt.Sprintf(format, args...), grammar.FormatDuration(timeout))
	if run, ok := grammar.Recorded(line).(grammar.RunUntil); ok && t.view().Holds(run.Cond) {
		return t.err == nil
	}
	return t.do("%s", line)
}

// IsDamage reports whether breaking a rule ends a trial. Two rules only show that raft's memory and its
// disk disagree. What follows from that is the interesting part.
func IsDamage(rule string) bool {
	return rule != rules.CachedLastEntry && rule != rules.StoredConfiguration
}

func isDamage(v rules.Violation) bool { return IsDamage(v.Rule) }

// Virtual time that a trial waits for something that faults may prevent.
const (
	answer       = 3 * time.Second // for a command with wait; enough for a write or a transfer
	electionTime = 5 * time.Second // enough for most elections
)

// troubleEvents is after how many events a round injects no more faults. A long trial finds no more than a short one.
const troubleEvents = 5000

// play starts the cluster, and alternates between trouble and recovery. Most trials have one round.
func (t *trialRunner) play() {
	for _, cmd := range t.opt.first {
		t.do("%s", cmd)
	}
	if a := t.startAction(); a != nil && len(t.opt.first) == 0 {
		a.start(t)
	}
	t.do("run until leader")
	if t.opt.app != nil {
		t.fill()
	} else if t.oneIn(2) {
		t.write()
	}
	if t.opt.serves() {
		t.seekStaleReads()
	}
	for range pick(t.rnd, 1, 1, 1, 1, 1, 1, 1, 2) {
		if t.oneIn(10) {
			t.startClient()
		}
		t.trouble()
		t.settle()
	}
	t.checkUp()
	t.finishUpgrade()
	for _, finale := range t.finales {
		finale(t)
	}
	if t.lingers && !t.looping {
		t.linger()
	}
}

// trouble injects a few faults. They overlap, because only some are repaired in between.
func (t *trialRunner) trouble() {
	usable := slices.DeleteFunc(slices.Clone(t.actions), func(a *faultAction) bool { return a.do == nil })
	if len(usable) == 0 {
		return
	}
	eventsMax := t.view().Events() + troubleEvents
	for range pick(t.rnd, 2, 3, 3, 4, 6) {
		if t.looping || t.view().Events() > eventsMax {
			return
		}
		a := pick(t.rnd, usable...)
		if a.traps != 0 { // its occasions set it too
			a = pick(t.rnd, usable...)
		}
		t.act(a)
		t.continueUpgrade()
		t.interlude()
	}
}

// act runs an action. Sometimes it repeats it with the same choices, as an operator or a script would.
func (t *trialRunner) act(a *faultAction) {
	rnd, seed := t.rnd, t.rnd.Uint64()
	for range pick(rnd, 1, 1, 1, 1, 1, 1, 1, 2) {
		t.rnd = rand.New(rand.NewPCG(seed, 0))
		if a.do(t); a.traps != 0 || t.looping {
			break // the same rule again would add nothing
		}
	}
	t.rnd = rnd
}

// interlude lets the cluster work between two faults.
func (t *trialRunner) interlude() {
	if len(t.chores) > 0 && !t.looping && t.oneIn(3) {
		pick(t.rnd, t.chores...)(t)
	}
	for n := t.rnd.IntN(3); n > 0 && !t.looping; n-- {
		switch t.rnd.IntN(8) {
		case 0, 1, 2:
			t.write()
		case 3:
			t.until(electionTime, "leader")
		case 4:
			t.do("advance %s", t.pickWord("10ms", "100ms", "500ms", "1s", "3s"))
		case 5:
			t.read()
		default:
			if all := t.repairs(); len(all) > 0 {
				pick(t.rnd, all...)()
			}
		}
	}
}
