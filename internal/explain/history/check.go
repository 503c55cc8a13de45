package history

import (
	"cmp"
	"slices"
)

// CheckResult is the result for a key or a history, from good to bad.
type CheckResult uint8

const (
	// Linearizable: one order explains all answers.
	Linearizable CheckResult = iota
	// NotChecked: the events do not say enough.
	NotChecked
	// NotDecided: the search reached its limits, or the recording is damaged.
	NotDecided
	// NotLinearizable: no order explains all answers.
	NotLinearizable
)

var resultNames = [...]string{Linearizable: "linearizable", NotChecked: "not checked", NotDecided: "not decided", NotLinearizable: "not linearizable"}

// String returns the result's name.
func (r CheckResult) String() string { return resultNames[r] }

// CheckVerdict is the result of checking a history.
type CheckVerdict struct {
	Result CheckResult // the worst result of all keys
	Reason string      // why nothing was checked or decided, if so
	Calls  int
	Stale  int // stale reads, which were left out
	Keys   []KeyVerdict

	// Lacks says why the calls may not be all of the run. See Doubt.
	Lacks string
}

// Untraced is the verdict on any trace of dqlite, and on server logs.
var Untraced = CheckVerdict{Result: NotChecked, Reason: "traces and server logs do not show what clients asked and were told"}

// Doubt says that the calls may not be all of the run, and why. Only a violation is then still certain.
func (v *CheckVerdict) Doubt(why string) {
	v.Lacks = why
	v.Result = max(v.Result, NotDecided)
	for i := range v.Keys {
		if k := &v.Keys[i]; k.Result == Linearizable {
			k.Result, k.Reason = NotDecided, why
		}
	}
}

// Undecided says why the result is NotDecided. It returns "" for all others.
func (v CheckVerdict) Undecided() string {
	if v.Result != NotDecided {
		return ""
	}
	if i := slices.IndexFunc(v.Keys, func(k KeyVerdict) bool { return k.Result == NotDecided }); i >= 0 && v.Lacks == "" {
		return "key " + v.Keys[i].Key + ": " + v.Keys[i].Reason
	}
	return cmp.Or(v.Lacks, v.Reason)
}

// OK reports whether no violation was found. It is also true if nothing could be checked or
// decided.
func (v CheckVerdict) OK() bool { return v.Result != NotLinearizable }

// KeyVerdict is the result of checking one key.
type KeyVerdict struct {
	Key    string // see Call
	Calls  int    // without stale reads
	Result CheckResult
	Reason string // a sentence, if the key is not linearizable, not checked or not decided

	// Offending is the call with the first answer that no order explains, together with all
	// answers before. If AgainstUnknown, an earlier answer may already be wrong.
	Offending *Call
	// Against are the answers that contradict it, by the start of their calls. Without any one
	// of them, there would be an order. It is empty if the answer is impossible by itself.
	Against []*Call
	// AgainstUnknown means that the check ran out of steps before it found Against.
	AgainstUnknown bool
	// Concurrent are other calls that were in flight with the offending one.
	Concurrent []*Call
	// Diverged means that an answer came from a state machine that had diverged, see rules.DataDivergence.
	Diverged bool
	// ByPowerCut means that the Reason names a power cut or a wipe as the cause.
	ByPowerCut bool
}

// findCause adds to a key that is not linearizable what a user did to make it so. After a restore, the key is not checked.
func (h *runSetting) findCause(k *KeyVerdict, calls []*Call) {
	if by := h.setBack(k, calls); by != "" {
		k.Result, k.Reason = NotChecked, by+" set it back to a backup"
	} else if k.Result == NotLinearizable {
		k.Reason += h.lostInRecovery(calls)
		h.blameDivergence(k, calls)

		tampering := h.tamperingBefore(k.Offending)
		tampering.Outages = h.outagesBehind(k)
		k.ByPowerCut = len(tampering.Outages) > 0
		k.Reason += tampering.Postscript()
	}
}

func (c *orderChecker) checkKey(key string, calls []*Call) KeyVerdict {
	k := KeyVerdict{Key: key, Calls: len(calls)}
	if k.Reason = problemOf(calls); k.Reason != "" {
		k.Result = NotChecked
		return k
	}
	calls = slices.DeleteFunc(slices.Clone(calls), func(c *Call) bool { return c.Effect == None })
	g := &keyCheck{orderChecker: c, calls: calls}
	if all := g.operations(open-1, nil); !g.explainedByLog(all) {
		g.judge(&k, all)
	}
	return k
}

// problemOf says why the first call that matters cannot be checked, or returns "".
func problemOf(calls []*Call) string {
	for _, c := range calls {
		if c.Effect != None && c.problem != "" {
			return c.problem
		}
	}
	return ""
}

// keyCheck is the check of one key.
type keyCheck struct {
	*orderChecker
	calls []*Call // calls that may have an effect, by their start
}

// operations returns the calls as clients knew them at event now. If only is not nil, it
// leaves out the answers of all other calls.
func (g *keyCheck) operations(now int, only map[*Call]bool) []checkedCall {
	all := make([]checkedCall, 0, len(g.calls))
	for _, c := range g.calls {
		o := newOperation(c, now, only != nil && !only[c])
		if c.from <= now && (o.answered() || o.op != opGet) {
			all = append(all, o)
		}
	}
	g.left -= perCall * len(g.calls)
	return all
}

// judge decides about a key that the order of the log does not explain.
func (g *keyCheck) judge(k *KeyVerdict, all []checkedCall) {
	if g.blame(k, g.explainedByLog) {
		return
	}
	switch k.Result = g.search(all); k.Result {
	case NotDecided:
		k.Reason = "too many calls at once to try all orders"
	case NotLinearizable:
		if !g.blame(k, func(all []checkedCall) bool { return g.explained(all) == Linearizable }) {
			g.blameLast(k)
		}
	}
}

// explained says whether an order explains all answers.
func (c *orderChecker) explained(all []checkedCall) CheckResult {
	if c.explainedByLog(all) {
		return Linearizable
	}
	return c.search(all)
}

// answers returns the calls that were told ok, in the order of their answers.
func (g *keyCheck) answers() []*Call {
	out := slices.DeleteFunc(slices.Clone(g.calls), func(c *Call) bool { return c.Effect != Took })
	slices.SortFunc(out, func(a, b *Call) int { return cmp.Compare(a.to, b.to) })
	return out
}
