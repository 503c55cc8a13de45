package shrink

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// adaptMode says how much a run adapts its script.
type adaptMode int

const (
	strict   adaptMode = iota // it runs the commands as they are, and no more
	adaptive                  // see the package's documentation
)

// scriptRunner runs one script, and notes what it really did.
type scriptRunner struct {
	tester  *scriptTester
	session *engine.Session
	plan    editableScript
	mode    adaptMode
	nodes   []string
	mapping nodeMapping

	done      []scriptStep
	begun     []int       // for each command of the plan, the position of its first event
	rules     map[int]int // the number of each rule, by its number in the plan
	clients   map[int]int // the same for clients
	rewritten bool
	failure   string // of the first command that failed
	broken    int    // violations that have been diagnosed
	err       error  // why the cluster has ended

	diagnosis knownbugs.Diagnosis
	found     bool
}

func (r *scriptRunner) now() time.Duration { return time.Duration(r.session.Status().At) }

func (r *scriptRunner) view() replay.View { return r.session.Timeline().View() }

// over reports whether the run has a result, or has become much more expensive than the plan's own run.
func (r *scriptRunner) over() bool {
	const eventsMin = 5000
	return r.found || r.err != nil || r.mode == adaptive && r.view().Events() > 2*r.plan.events+eventsMin
}

// run returns nil if the class does not show.
func (r *scriptRunner) run() *reproduction {
	for _, st := range r.plan.steps {
		if r.over() {
			break
		}
		r.begun = append(r.begun, r.view().Events())
		if r.mode == strict {
			r.doAsTyped(st)
		} else if cmd, ok := r.adapt(st); ok && !r.over() {
			r.do(st, cmd)
		}
	}
	if r.mode == adaptive && !r.over() {
		r.awaitViolation()
	}
	if !r.found && (r.broken > 0 || !rules.Known(r.tester.class.Rule)) {
		r.diagnosis, r.found = r.tester.diagnose(r.view())
	}
	if !r.found && (r.session.Death() != nil || r.err != nil) {
		r.diagnosis = scenario.Death(r.session, r.err)
		r.found = r.tester.wantsDeath(r.diagnosis.Violation.Sentence)
	}
	if !r.found {
		return nil
	}
	return r.reproduction()
}

// doAsTyped runs a step as a scenario does. Later runs get its standard form.
func (r *scriptRunner) doAsTyped(st scriptStep) {
	all, err := resolve.Command(r.view(), st.cmd)
	r.noteFailure(st.cmd, err)
	for _, cmd := range all {
		if !r.over() {
			r.do(st, cmd)
		}
	}
}

func (r *scriptRunner) noteFailure(cmd grammar.Command, err error) {
	if err != nil && r.failure == "" {
		r.failure = fmt.Sprintf("Line %d failed: %v", cmd.Position().Line, err)
	}
}

// adapt returns the command that does in this run what a step did in its own. ok is false if there is none.
func (r *scriptRunner) adapt(st scriptStep) (cmd grammar.Command, ok bool) {
	if st.before.leader() >= 0 && !st.waits() {
		r.awaitLeader()
	}
	r.mapping.fit(st.before, r.clusterState())
	cmd, _ = renamed(st.cmd, r.mapping.names(r.nodes))
	switch c := cmd.(type) {
	case grammar.Advance:
		return r.adaptAdvance(c), true
	case grammar.Clear:
		c.Rule = r.rules[c.Rule]
		return c, c.All || c.Rule > 0
	case grammar.ClientStop:
		all := c.N == 0
		c.N = r.clients[c.N]
		return c, all || c.N > 0
	}
	return cmd, true
}

func (r *scriptRunner) clusterState() clusterState {
	var faults []grammar.Command
	for _, rule := range r.session.Status().Rules {
		if cmd := grammar.Recorded(rule.Text); cmd != nil && !rule.Spent {
			faults = append(faults, cmd)
		}
	}
	return clusterStateOf(r.view(), r.nodes, faults)
}

// awaitLeader makes the last advance longer, until there is a leader.
func (r *scriptRunner) awaitLeader() {
	const triesMax = 8 // four election timeouts are enough for a split vote
	for range triesMax {
		v := r.view()
		possible := slices.ContainsFunc(r.nodes, func(node string) bool { return reachesMajority(v, node) })
		if r.over() || len(r.done) == 0 || !is[grammar.Advance](r.done[len(r.done)-1]) || !possible || r.clusterState().leader() >= 0 {
			return
		}
		r.do(scriptStep{}, grammar.Advance{Duration: r.plan.cluster.ElectionTimeout / 2})
		r.rewritten = true
	}
}

// awaitViolation runs the cluster for a bit longer than the violation took after the plan's last step.
func (r *scriptRunner) awaitViolation() {
	const othersMax = 10 // other classes can break the same rule many times
	took := r.plan.end
	if n := len(r.plan.steps); n > 0 {
		took -= r.plan.steps[n-1].at
	}
	if rules.IsLiveness(r.tester.class.Rule) {
		took = max(took, min(r.view().LivenessDeadline(), r.plan.end)) // some show much sooner
	}
	took = r.limitWait(took)
	end := r.now() + took + took/4 + settleTime(r.plan.cluster)
	rewritten, others := r.rewritten, r.broken+othersMax
	for !r.over() && end-r.now() >= grammar.DurationMin {
		slice := min(end-r.now(), r.plan.cluster.ElectionTimeout) // so that a busy run can be given up
		if rule := r.tester.class.Rule; rules.Known(rule) && r.broken < others {
			r.do(scriptStep{took: slice}, grammar.RunUntil{Cond: violationCondition(rule, r.broken+1), Timeout: slice})
		} else {
			r.do(scriptStep{}, grammar.Advance{Duration: slice})
		}
	}
	r.rewritten = rewritten // these waits become the ending
}

// do runs a command for a step of the plan, and notes its effect.
func (r *scriptRunner) do(planned scriptStep, cmd grammar.Command) {
	st := scriptStep{cmd: cmd, before: r.clusterState(), at: r.now(), from: r.view().Events()}
	breaks := len(r.session.Breaks()) > 0
	err := r.send(planned, cmd)
	st.took, st.to = r.now()-st.at, r.view().Events()
	r.noteFailure(cmd, err)
	var refused *engine.CommandError
	switch {
	case err != nil && !errors.As(err, &refused) && !errors.Is(err, engine.ErrInterrupted):
		r.err = err
		r.done = append(r.done, st)
	case st.took > 0 && (err != nil || breaks && (st.waits() || grammar.WithoutWait(cmd) != nil)):
		r.unfinished(st)
	case err == nil && hadEffect(st):
		if until, ok := cmd.(grammar.RunUntil); ok {
			until.Timeout = timeoutFor(st.took)
			st.cmd = until
		}
		st.number = r.number(planned, cmd)
		r.note(st)
	}
	r.look()
}

// send runs a command. One that waits for something gives up when it has taken much longer than planned.
func (r *scriptRunner) send(planned scriptStep, cmd grammar.Command) error {
	if _, advance := cmd.(grammar.Advance); advance || r.mode == strict {
		return r.session.Do(cmd)
	}
	limit := r.now() + 2*r.limitWait(planned.took) + 5*r.plan.cluster.ElectionTimeout
	return r.session.DoUntil(cmd, engine.Moment{At: sm.Time(limit)})
}

// hadEffect reports whether a scenario needs a command that has succeeded.
func hadEffect(st scriptStep) bool {
	if grammar.AboutBreakpoints(st.cmd) {
		return false // the commands that they stop become advances
	}
	if c, ok := st.cmd.(grammar.Heal); ok {
		return len(c.Left) > 0 || slices.ContainsFunc(st.before, func(r nodeRole) bool { return slices.Contains(r.cut[:], true) })
	}
	return !st.waits() || st.took > 0 || st.to > st.from+1
}

// unfinished notes a command that timed out or was stopped.
func (r *scriptRunner) unfinished(st scriptStep) {
	r.rewritten = true
	for _, cmd := range scenario.Unfinished(st.cmd, st.took) {
		part := st.with(cmd)
		if advance, ok := cmd.(grammar.Advance); ok {
			part.took = advance.Duration
		} else {
			part.took, part.to = 0, st.from+1
		}
		r.note(part)
		st.at, st.from = part.at+part.took, part.to
	}
}

// note appends a step to those that are done. It adds up advances.
func (r *scriptRunner) note(st scriptStep) {
	if n := len(r.done); n > 0 && is[grammar.Advance](st) && is[grammar.Advance](r.done[n-1]) && r.done[n-1].took+st.took <= grammar.DurationMax {
		r.done[n-1] = r.done[n-1].advance(r.done[n-1].took + st.took)
		r.done[n-1].to = st.to
		return
	}
	r.done = append(r.done, st)
}

// number returns the number of the rule or the client that a command has started, or 0.
func (r *scriptRunner) number(planned scriptStep, cmd grammar.Command) (n int) {
	if all := r.session.Status().Rules; isRule(cmd) {
		n = all[len(all)-1].N
		r.rules[planned.number] = n
	} else if _, client := grammar.Plain(cmd).(grammar.Client); client {
		n = 1
		for _, st := range r.done {
			if _, client := grammar.Plain(st.cmd).(grammar.Client); client {
				n++
			}
		}
		r.clients[planned.number] = n
	}
	return n
}

// look notes which rules for faults have matched, and diagnoses new violations.
func (r *scriptRunner) look() {
	if active := r.session.Status().Rules; len(active) > 0 {
		for i, st := range r.done {
			fired := func(rule engine.RuleState) bool { return rule.N == st.number && rule.Fired > 0 }
			r.done[i].fired = st.fired || isRule(st.cmd) && slices.ContainsFunc(active, fired)
		}
	}
	if n := r.view().CountBroken(r.tester.class.Rule); n > r.broken {
		r.broken = n
		r.diagnosis, r.found = r.tester.diagnose(r.view())
	}
}
