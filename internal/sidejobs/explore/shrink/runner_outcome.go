package shrink

import (
	"slices"
	"sort"
	"time"

	"raftscope/internal/explain/knownbugs"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// reproduction is a run that shows the class. Its script has the commands that really ran.
type reproduction struct {
	editableScript
	diagnosis knownbugs.Diagnosis
	view      replay.View // at the end of the script
	given     int         // commands of the candidate up to the violation, see Result.After
	rewritten bool        // a command timed out, or waited longer than the candidate said
}

// reproduction returns what was done up to the violation. The waits at the end become one.
func (r *scriptRunner) reproduction() *reproduction {
	o := &reproduction{diagnosis: r.diagnosis, view: r.view(), rewritten: r.rewritten}
	t, v := r.session.Timeline(), r.diagnosis.Violation
	events, until := shown(t, v)
	early := t.At(t.EndOfInstant(events - 1)).Later(v.At)
	if _, ok := r.tester.diagnose(early); ok && v.Rule != knownbugs.ProcessRule {
		o.view = early
	} else { // the cause only became clear later
		events, until = t.Events(), nil
	}
	begun, _ := slices.BinarySearch(r.begun, events)
	o.given = 1 + begun
	o.cluster, o.end, o.events = r.plan.cluster, time.Duration(o.view.Now()), events
	o.uptime = r.uptime()
	o.steps = slices.DeleteFunc(slices.Clone(r.done), func(st scriptStep) bool { return st.from >= events })
	if v.Rule == knownbugs.ProcessRule {
		return o // nobody knows when the process died, so the last command stays as it is
	}
	for n := len(o.steps); n > 0 && o.steps[n-1].waits(); n-- {
		left := o.end - o.steps[n-1].at
		o.steps, o.ending = o.steps[:n-1], grammar.RunUntil{Cond: until, Timeout: timeoutFor(left)}
		if until == nil {
			o.ending = scriptStep{}.advance(left.Truncate(time.Millisecond) + time.Millisecond).cmd
		}
	}
	return o
}

// shown returns how many events it takes until a violation is known, and a condition that waits for that.
// The condition is nil if the language has none.
func shown(t *replay.Timeline, v rules.Violation) (events int, until cond.Cond) {
	n := 0
	for _, other := range t.BrokenRules() {
		if other.Rule != v.Rule {
			continue
		}
		if n++; other.Seq == v.Seq && other.At == v.At && slices.Equal(other.Nodes, v.Nodes) && slices.Equal(other.Machines, v.Machines) {
			broken := func(i int) bool { return t.At(i).Later(v.At).CountBroken(v.Rule) >= n } // liveness rules break between events
			return sort.Search(t.Events(), broken), violationCondition(v.Rule, n)
		}
	}
	if v.Rule == knownbugs.PanicRule && len(v.Nodes) > 0 {
		until = cond.NodeState{Node: v.Nodes[0], Role: catalog.Crashed}
	}
	return t.AtTime(v.At).Events(), until
}

// violationCondition returns the condition that a rule has been broken n times.
func violationCondition(rule string, n int) cond.Cond {
	if n == 1 {
		return cond.Violation{Rule: rule}
	}
	return cond.Violations{Rule: rule, Op: cond.GreaterEqual, N: uint64(n)}
}

// timeoutFor returns a round timeout for a wait that takes d.
func timeoutFor(d time.Duration) time.Duration {
	if d < grammar.DefaultTimeout {
		return grammar.DefaultTimeout
	}
	return min(d.Truncate(time.Minute)+time.Minute, grammar.DurationMax)
}
