package truncation

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// This file words the loss of an acknowledged write.

// forgettingSteps is steps for such a plan.
func (p Plan) forgettingSteps() (steps []string) {
	f := p.forgetting
	forgetters := human.JoinAnd(f.forgetters)
	if len(f.writes) == 0 {
		steps = append(steps, "waits until the cluster has settled")
		forgetters = "the fewest followers"
	}
	if p.endsHolds {
		steps = append(steps, endsHolds)
	}

	steps = append(steps, "lets the smallest majority acknowledge the write")
	if f.way == grammar.ByPower {
		steps = append(steps, "cuts the power of "+forgetters+" before a sync")
	} else {
		steps = append(steps, "wipes "+forgetters)
	}
	return append(steps, "lets a node without the entry win")
}

// wordsOfForgetting is Words for the stages up to the faults that follow the ok.
func (in Injection) wordsOfForgetting(s Stage) string {
	cut := func(nodes []string) string { return "cut " + strings.Join(nodes, ", ") + " off" }
	forgetters := strings.Join(in.Forgetters, ", ")
	switch {
	case s == Cutting:
		return cut(in.bypassed())
	case s == Acknowledging:
		return "client's ok"
	case in.Way == grammar.ByPower:
		return forgetters + human.Pick(len(in.Forgetters), " loses", " lose") + " power, " + cut(in.CutOff)
	}
	return "wipe " + forgetters + ", " + cut(in.CutOff)
}

// nextMilestone is NextStep for such a truncation.
func (p Progress) nextMilestone(v replay.View) string {
	m := p.milestones(v)
	forgetters := human.JoinAnd(p.Forgetters)
	switch {
	case p.Stage == Acknowledging && !m.onLeader:
		return p.Node + " stores the entry"
	case p.Stage == Acknowledging && !m.onForgetters:
		return fmt.Sprintf("%s %s entry %d", forgetters, human.Pick(len(p.Forgetters), "stores", "store"), p.Index)
	case p.Stage == Acknowledging:
		return "the client is told ok"
	case p.Stage == Forgetting:
		return fmt.Sprintf("%s %s entry %d", forgetters, human.Pick(len(p.Forgetters), "forgets", "forget"), p.Index)
	case p.Stage == Ended, p.Stage == Electing && p.Healer != NotHealed:
		return ""
	case p.Stage == Electing && !m.deposed:
		return p.Node + " steps down, or another node starts an election"
	case p.Stage == Electing && !m.campaigns:
		return "a node that hears from no leader starts an election"
	case p.Stage == Electing:
		return fmt.Sprintf("a candidate without entry %d gets a vote of %s, or wins", p.Index, strings.Join(p.Forgetters, " or "))
	case p.Stage == Committing:
		return fmt.Sprintf("%s commits an entry of term %d", m.leader, v.Node(m.leader).Term)
	case m.onLeader:
		return fmt.Sprintf("%s hears from the new leader, and begins to remove entry %d", p.Node, p.Index)
	}
	return fmt.Sprintf("the last node removes entry %d", p.Index)
}
