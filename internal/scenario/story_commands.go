package scenario

import (
	"context"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/engine/app"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
)

// Expectations returns a command for each rule that a run breaks. A scenario that ends with them expects its violations.
func Expectations(run replay.View) (all []grammar.Command) {
	var seen []string
	for _, v := range run.Timeline().BrokenRules() {
		if !slices.Contains(seen, v.Rule) {
			seen, all = append(seen, v.Rule), append(all, grammar.Expect{Cond: cond.Violation{Rule: v.Rule}})
		}
	}
	if holds, _, _ := history.Expect(context.Background(), run, cond.NotLinearizable()); holds {
		all = append(all, grammar.Expect{Cond: cond.NotLinearizable()})
	}
	return all
}

// Death describes the end of a cluster's process, which leaves no trace in the events. err is that of the last command. It may
// only be nil if the session knows of a death.
func Death(s *engine.Session, err error) knownbugs.Diagnosis {
	death, v := s.Death(), s.Timeline().View()
	if death == nil {
		death = &engine.Death{Reason: err.Error()}
	}
	broken := rules.Violation{Rule: knownbugs.ProcessRule, Sentence: death.Reason, At: v.Now(), Seq: v.Seq()}
	return knownbugs.Diagnosis{Class: knownbugs.DeathClass(death.Blame), Violation: broken}
}

// Unfinished returns what a scenario needs instead of a command that timed out or was interrupted: what
// the command did before it waited, and the time that it took. The command itself would end the scenario
// with an error, or wait for too long. The last command is always an advance.
func Unfinished(cmd grammar.Command, took time.Duration) (all []grammar.Command) {
	if did := grammar.WithoutWait(cmd); did != nil {
		all = append(all, did)
	}
	return append(all, advances(took)...)
}

// advances returns the commands that let some time pass. It rounds up to the shortest duration.
func advances(d time.Duration) (all []grammar.Command) {
	for ; d > grammar.DurationMax; d -= grammar.DurationMax / 2 {
		all = append(all, grammar.Advance{Duration: grammar.DurationMax / 2})
	}
	return append(all, grammar.Advance{Duration: max(d, grammar.DurationMin)})
}

// ClusterLine returns the command that gives a scenario this cluster. In a program with an app, the built-in state machine is not
// the default, so the command asks for it.
func ClusterLine(c grammar.Cluster) string {
	line := c.WithoutSwitches().String()
	if c.App == "" && app.Default() != nil {
		line += " " + grammar.AppOption + "=none"
	}
	return line
}
