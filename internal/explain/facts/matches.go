package facts

import (
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// RuleMatches is how often a fault rule has matched.
type RuleMatches struct {
	Least   uint64
	IsExact bool // otherwise it may have had more matches, which no event shows

	IsSpent    bool
	MayBeSpent bool    // it is not known to be spent, but those matches can have reached its count
	LastUnseen sm.Time // the known matches without an event had happened by then
}

// MatchesOf counts the matches of a rule. To those with an event, it adds what other events imply, and what the cluster has reported.
func MatchesOf(v replay.View, rule *faultlist.Fault) RuleMatches {
	faults := v.Injected()
	seen := faults.Hits(rule)
	if faults.IsSpent(rule) {
		return RuleMatches{Least: seen, IsExact: true, IsSpent: true}
	}

	unseen := window.RunOf(v.Timeline()).Reports().Unseen(faults, v.Now(), rule)
	if unseen.Least < unseen.Most {
		implied := impliedMatches(v, rule)
		if implied.Least >= unseen.Least {
			unseen.Least, unseen.By = implied.Least, implied.By
		}
		unseen.Most = min(unseen.Most, implied.Most)
	}

	m := RuleMatches{Least: seen + unseen.Least, IsExact: unseen.Most <= unseen.Least, LastUnseen: unseen.By}
	switch count := rule.Command.(grammar.Fault).Count; {
	case count == 0:
	case m.Least >= count:
		m.Least = count
		m.IsExact = true
		m.IsSpent = true
	default:
		m.MayBeSpent = unseen.Most >= count-seen
	}
	return m
}

// RuleStates returns some rules in the form in which a cluster reports them.
func RuleStates(v replay.View, rules []*faultlist.Fault) (all []grammar.RuleState) {
	faults := v.Injected()
	for _, rule := range rules {
		m := MatchesOf(v, rule)
		all = append(all, grammar.RuleState{
			N: rule.Rule, Text: rule.Command.String(), Fired: m.Least, Spent: m.IsSpent,
			Cleared: faults.Status(rule).State == faultlist.Cleared, MayLack: !m.IsExact, MayBeSpent: m.MayBeSpent,
		})
	}
	return all
}
