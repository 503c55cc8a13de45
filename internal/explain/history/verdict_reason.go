package history

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay/rules"
)

// namedMax is how many calls a sentence names.
const namedMax = 4

// explain fills in the reason and the concurrent calls. first is false if an earlier answer may
// already be wrong.
func (g *keyCheck) explain(k *KeyVerdict, first bool) {
	for _, c := range g.calls {
		if c.from < k.Offending.to && (c.to > k.Offending.from || c.Effect == MayTake) && c != k.Offending && !slices.Contains(k.Against, c) {
			k.Concurrent = append(k.Concurrent, c)
		}
	}
	k.Reason = g.sentence(k, first)
}

func (g *keyCheck) sentence(k *KeyVerdict, first bool) string {
	off := k.Offending
	s := off.String() + " was told " + off.answer() + " at " + human.Instant(off.End)
	if k.AgainstUnknown {
		s += ", and no order explains all responses up to this one"
		if !first {
			s += " (perhaps not even those before it)"
		}
		return s + ": there are too many calls to find out which of them contradict it"
	}
	if len(k.Against) == 0 {
		return s + ", but " + g.impossible(off) + ": no order explains this response"
	}
	last := k.Against[len(k.Against)-1]
	if !g.mayUndo(k, last) {
		return fmt.Sprintf("%s, but %s had been told %s at %s and nothing set it back since: no single order explains these responses",
			s, last.String(), last.answer(), human.Instant(last.End))
	}
	var parts []string
	for i, c := range k.Against {
		if i == namedMax {
			parts = append(parts, fmt.Sprintf("%d more", len(k.Against)-i))
			break
		}
		parts = append(parts, c.String()+" was told "+c.answer()+" at "+human.Instant(c.End))
	}
	return s + ", but " + human.JoinAnd(parts) + ": no single order explains these responses"
}

// mayUndo reports whether another call may have restored the value that the offending one saw,
// after the last answer against it. Calls that overlap count as well.
func (g *keyCheck) mayUndo(k *KeyVerdict, last *Call) bool {
	if last.to > k.Offending.from {
		return true
	}
	for _, c := range k.Against {
		if c != last && c.to > last.from {
			return true
		}
	}
	for _, c := range g.calls {
		late := c.to > last.from || c.Effect == MayTake
		if c != last && c != k.Offending && late && c.from < k.Offending.to && c.mayLeave(k.Offending) {
			return true
		}
	}
	return false
}

// mayLeave reports whether the key may have the value that off saw after the call.
func (c *Call) mayLeave(off *Call) bool {
	switch {
	case c.op == opGet:
		return false
	case off.op != opGet || c.op == opIncr || c.op == opAppend:
		return true
	case c.op == opDel:
		return off.saw.none
	}
	return off.saw.mayContain(c.text)
}

// impossible says why an answer is impossible, no matter what other clients were told.
func (g *keyCheck) impossible(off *Call) string {
	var writes []string
	n := 0
	for _, c := range g.calls {
		if c != off && c.op != opGet && c.from < off.to {
			if n++; n <= namedMax {
				writes = append(writes, c.String())
			}
		}
	}
	switch {
	case n == 0:
		return "nothing had been written to " + off.Key
	case n > namedMax:
		writes = append(writes, fmt.Sprintf("%d more", n-namedMax))
	}
	return "all that was written to " + off.Key + " by then is " + human.JoinAnd(writes)
}

// String names the call: read#57 (n3: get x).
func (c *Call) String() string { return c.Name + " (" + c.Node + ": " + c.Command + ")" }

// answer says what the client was told.
func (c *Call) answer() string {
	if c.Result != "" && (c.op == opGet || c.op == opIncr || c.op == opAppend) {
		return c.Result
	}
	return cmp.Or(c.Told, "nothing")
}

// lostInRecovery names the first acknowledged write that a recovery has lost, or returns "".
func (h *runSetting) lostInRecovery(calls []*Call) string {
	for _, c := range calls {
		if c.Effect != Took || c.index == 0 || h.view.Timeline() == nil {
			continue
		}
		if nodes := h.view.LostInRecovery(h.view.Outcome(h.view.Machine(c.ID).Machine).Entry); nodes != nil {
			return ". The recovery of " + human.JoinAnd(nodes) + " lost " + c.Name
		}
	}
	return ""
}

// tamperingBefore returns what a user had broken when a call got its answer. For nil, it covers the whole history.
func (h *runSetting) tamperingBefore(c *Call) rules.Tampering {
	switch {
	case h.view.Timeline() == nil:
		return rules.Tampering{}
	case c == nil:
		return facts.TamperingAt(h.view)
	}
	return facts.TamperingAt(h.view.Timeline().At(c.to))
}

// outagesBehind returns the power cuts and wipes that explain why a key is not linearizable.
func (h *runSetting) outagesBehind(k *KeyVerdict) rules.Outages {
	switch {
	case h.view.Timeline() == nil:
		return nil
	case k.Offending == nil:
		return facts.SplittingOutages(h.view)
	}

	since := k.Offending.Start
	for _, c := range k.Against {
		since = min(since, c.Start)
	}
	return facts.OutagesBehindAnswer(h.view.Timeline().At(k.Offending.to), k.Offending.Node, since)
}

// blameDivergence names the first diverged state machine that gave an answer up to the offending one.
func (h *runSetting) blameDivergence(k *KeyVerdict, calls []*Call) {
	if k.Offending == nil || h.view.Timeline() == nil {
		return
	}
	for _, c := range calls {
		if c.Effect != Took || c.to > k.Offending.to {
			continue
		}
		if d, ok := h.view.Timeline().At(c.to).Diverged(c.Node); ok {
			k.Reason, k.Diverged = k.Reason+". "+d.String(), true
			return
		}
	}
}
