package facts

import (
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// StandingRules returns the fault rules that are not cleared, also spent ones.
func StandingRules(v replay.View) []grammar.RuleState {
	return RuleStates(v, v.Injected().StandingRules())
}

// RulesSince returns the numbers of the fault rules that nobody had cleared by a time, including newer ones.
func RulesSince(v replay.View, from sm.Time) (numbers []int) {
	faults := v.Injected()
	for _, rule := range faults.Rules() {
		if faults.Status(rule).To > from {
			numbers = append(numbers, rule.Rule)
		}
	}
	return numbers
}

// RuleActsUntil returns when the rule that hit an operation was cleared, or Forever. It returns 0 if there is no such rule, or
// if that may spare the next operation.
func RuleActsUntil(v replay.View, op replay.MachineView) sm.Time {
	faults := v.Injected()
	rule := faults.Rule(FaultOn(op).By.Rule)
	if rule == nil {
		return 0
	}
	if c := rule.Command.(grammar.Fault); c.Count > 0 || c.Chance < 1 {
		return 0
	}
	return faults.Status(rule).To
}

// OpsOf returns what a rule selects, or what a rule would have to select to hit the operation of a single fault. The view ends
// before the command.
func OpsOf(before replay.View, c grammar.Fault) grammar.OpSelector {
	event := before.Events()
	if f := before.Timeline().At(event + 1).Injected().BegunAt(event); f != nil {
		return f.Ops
	}
	return c.Ops
}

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

// A rule's match is an attribute of an operation. Two sorts of messages have no operation that could get it: a request that a
// handler forwards, and a response to a sender that has gone down. The receiver's events often prove such a response:
//
//	1.444 s  drop append-rpc n1>n2 answers count=1
//	1.444 s  n1 crashes, and abandons append-rpc#45
//	1.480 s  n2 gets that request as append-follower#49
//	1.483 s  append-follower#49 is done, so n2 responds, and the rule matches
//
// They say nothing about a quiet heartbeat, or about how p= has decided.

// orphansMax is how many of a life's last requests of a kind can still get a response. A pipeline has at most 130 in flight.
const orphansMax = 256

// unseenCount adds up the matches of a rule for responses that have no event.
type unseenCount struct {
	faultlist.Unseen
	v     replay.View
	rule  *faultlist.Fault
	until sm.Time // when the rule was cleared, or Forever
}

// impliedMatches returns what the events say about the matches of a rule that have no event of their own.
func impliedMatches(v replay.View, rule *faultlist.Fault) faultlist.Unseen {
	c := unseenCount{v: v, rule: rule, until: v.Injected().Status(rule).To}
	if mayHitForwards(v, rule) {
		c.doubt()
	}

	for _, node := range v.Roster() {
		if rule.Ops.Answers && isNamedBy(rule.Ops.From, node) {
			c.addSender(node)
		}
	}
	return c.Unseen
}

// mayHitForwards reports whether a rule selects forwarded requests, in a run that can have them. An app's own goroutines can
// forward without any event. Only a write shows that an app has no handlers.
func mayHitForwards(v replay.View, rule *faultlist.Fault) bool {
	verb := rule.Command.(grammar.Fault).Verb
	if rule.Ops.Kind != grammar.AnyMessage || verb == grammar.Hold || verb == grammar.Reorder || OptionsOf(v).App == "" {
		return false
	}

	write := v.LastExec()
	return !write.Known() || IsServed(write)
}

func isNamedBy(word, node string) bool { return word == node || word == cond.AllNodes }

func selectsKind(rule *faultlist.Fault, kind *sm.Kind) bool {
	return rule.Ops.Kind == grammar.AnyMessage || rule.Ops.Kind == kind.Name()
}

// doubt notes that there can be any number of other matches.
func (c *unseenCount) doubt() { c.Most = faultlist.Unbounded }

// addSender adds the lives of a node that have ended during the rule, and the last one that had ended before it.
func (c *unseenCount) addSender(node string) {
	lives := c.v.ByKindOn(catalog.Node, node)
	for _, life := range slices.Backward(lives) {
		ended := EndOf(c.v, life)
		if ended == Forever || ended > c.until {
			continue
		}

		c.addLife(c.v.Of(life), ended)
		if ended < c.rule.From {
			return
		}
	}

	if hasForgottenLives := len(lives) > 0 && !c.v.NthOn(catalog.Node, node, 1).Known(); hasForgottenLives && c.isNear(lives[0].Born()) {
		c.doubt()
	}
}

// isNear reports whether the rule stood while the ordinary messages of a life that ended at a time were still in flight.
func (c *unseenCount) isNear(ended sm.Time) bool {
	return c.rule.From <= ended+sm.Time(OptionsOf(c.v).RPCTimeout)
}

func (c *unseenCount) addLife(life replay.MachineView, ended sm.Time) {
	selectsQuiet := selectsKind(c.rule, catalog.Heartbeat) || selectsKind(c.rule, catalog.AppendRPC)
	mayBeQuiet := selectsQuiet && OptionsOf(c.v).Quiet && FirstEntered(c.v, life.Machine, catalog.Leader) != Forever
	mayBeForgotten := !c.v.Timeline().IsLoaded(LastMove(life))
	if (mayBeQuiet || mayBeForgotten) && c.isNear(ended) {
		c.doubt()
	}

	for _, kind := range catalog.MessageKinds() {
		if !selectsKind(c.rule, kind) {
			continue
		}

		all := c.v.ByKindOn(kind, life.Node())
		n := sort.Search(len(all), func(i int) bool { return all[i].Life() > life.Life() })
		for _, m := range all[max(0, n-orphansMax):n] {
			if request := c.v.Of(m); m.Life() == life.Life() && c.isOrphan(request) {
				c.addOrphan(request, ended)
			}
		}
	}
}

// isOrphan reports whether the rule selects the response to a request of a life that has ended, and no event would show it.
func (c *unseenCount) isOrphan(request replay.MachineView) bool {
	if hasAnswer(request) || request.Number(catalog.AttrOutlives) > 0 {
		return false
	}

	_, to, _ := request.Ends()
	return isNamedBy(c.rule.Ops.To, to) && FirstEntered(c.v, request.Machine, catalog.Answered) == Forever
}

// addOrphan adds the response to a request whose sender went down at a time.
func (c *unseenCount) addOrphan(request replay.MachineView, ended sm.Time) {
	isInTime := func(at sm.Time) bool { return at != Forever && max(ended, c.rule.From) <= at && at <= c.until }

	if handler := HandlerOf(c.v, request); handler.Known() {
		switch at := EndOf(c.v, handler.Machine); {
		case !isInTime(at):
		case at > max(ended, c.rule.From) && at < c.until && c.mustMatch(request, handler):
			c.addMatch(at)
		default:
			c.doubt()
		}
		return
	}

	switch leg := requestLeg(c.v, request); leg.Fate {
	case LegInFlight, LegHeld, LegDropped:
	case ReceiverDown: // the refusal is a response too
		if isInTime(leg.To) {
			c.doubt()
		}
	default:
		if c.isNear(ended) || request.Text(catalog.AttrFault) != "" {
			c.doubt()
		}
	}
}

func (c *unseenCount) addMatch(at sm.Time) {
	c.Least++
	c.Most = max(c.Most, c.Least)
	c.By = max(c.By, at)
}

// mustMatch reports whether the response of a handler that has ended has met the rule, and the rule cannot have spared it.
func (c *unseenCount) mustMatch(request, handler replay.MachineView) bool {
	then := AtEnd(c.v, handler)
	mayNotLeave := handler.Abandoned() || handler.Interrupted() || then.IsCut(handler.Node(), request.Node())
	command := c.rule.Command.(grammar.Fault)
	if mayNotLeave || command.Skip > 0 || command.Chance < 1 {
		return false
	}

	// No further rule applies to a lost message.
	faults := then.Injected()
	return !slices.ContainsFunc(faults.StandingRules(), func(other *faultlist.Fault) bool {
		verb := other.Command.(grammar.Fault).Verb
		isSelected := other.Ops.Answers && selectsKind(other, request.Kind().Model()) &&
			isNamedBy(other.Ops.From, request.Node()) && isNamedBy(other.Ops.To, handler.Node())
		return other.Rule < c.rule.Rule && isSelected && !faults.IsSpent(other) && (verb == grammar.Drop || verb == grammar.Fail)
	})
}
