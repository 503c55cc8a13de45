package history

import (
	"cmp"
	"slices"
	"sort"
)

// blame finds the first answer that no order explains, and earlier ones that contradict it. It
// reports false if it finds none. linearizable reports whether an order is known.
//
// If no order explains a few answers, none explains all. So blame leaves out most answers. This
// makes a search fast, even if there were many calls at once.
func (g *keyCheck) blame(k *KeyVerdict, linearizable func([]checkedCall) bool) bool {
	answers := g.answers()
	if len(answers) == 0 {
		return false
	}
	n := sort.Search(len(answers)-1, func(i int) bool { return !linearizable(g.operations(answers[i].to, nil)) })
	against, ok := g.contradicting(answers[:n], answers[n])
	if !ok {
		return false
	}
	k.Result, k.Offending = NotLinearizable, answers[n]
	k.Against, ok = g.fewest(against, k.Offending)
	k.AgainstUnknown = !ok
	g.explain(k, true)
	return true
}

// blameLast blames the last answer, because the check ran out of steps before it found the first.
func (g *keyCheck) blameLast(k *KeyVerdict) {
	answers := g.answers()
	k.Offending, k.AgainstUnknown = answers[len(answers)-1], true
	g.explain(k, false)
}

// contradicting returns some earlier answers that contradict the offending one. It reports false
// if it finds none.
func (g *keyCheck) contradicting(before []*Call, offending *Call) (against []*Call, ok bool) {
	var same, others []*Call // same left the value that the offending call saw
	for _, c := range before {
		if c.sameValue(offending) {
			same = append(same, c)
		} else {
			others = append(others, c)
		}
	}
	// A contradiction needs a newer value. So try calls that ended before the offending one, and
	// those that started last come first.
	rank := func(c *Call) int {
		if c.to > offending.from {
			return 0
		}
		return c.from
	}
	slices.SortStableFunc(others, func(a, b *Call) int { return cmp.Compare(rank(b), rank(a)) })
	writes := onlyWrites(others) // try them first, because they are easier to understand
	for n := 0; ; n = 2*n + 1 {
		against = slices.Concat(same, writes[:min(n, len(writes))])
		if g.checkOnly(against, offending) == NotLinearizable {
			return against, true
		}
		against = slices.Concat(same, others[:min(n, len(others))])
		if result := g.checkOnly(against, offending); result != Linearizable || n >= len(others) {
			return against, result == NotLinearizable
		}
	}
}

func onlyWrites(calls []*Call) []*Call {
	return slices.DeleteFunc(slices.Clone(calls), func(c *Call) bool { return c.op == opGet })
}

// checkOnly checks the offending answer and those against it. It leaves out all others.
func (g *keyCheck) checkOnly(against []*Call, offending *Call) CheckResult {
	only := map[*Call]bool{offending: true}
	for _, c := range against {
		only[c] = true
	}
	return g.explained(g.operations(offending.to, only))
}

// fewest drops each answer that the contradiction does not need. It reports false if the check
// runs out of steps.
func (g *keyCheck) fewest(against []*Call, offending *Call) ([]*Call, bool) {
	against = byStart(against)
	if writes := onlyWrites(against); g.checkOnly(writes, offending) == NotLinearizable {
		against = writes
	}
	for size := (len(against) + 1) / 2; size >= 1; size /= 2 {
		for i := 0; i < len(against); {
			rest := slices.Concat(against[:i], against[min(i+size, len(against)):])
			switch g.checkOnly(rest, offending) {
			case NotLinearizable:
				against = rest
			case Linearizable:
				i += size
			case NotDecided:
				return nil, false
			}
		}
	}
	return against, true
}

// sameValue reports whether c left the value that the other call saw.
func (c *Call) sameValue(other *Call) bool {
	found, ok := other.saw.value()
	switch {
	case other.op == opCAS:
		found = other.expects
	case other.op != opGet || !other.saw.known:
		return false
	case !ok: // a long value
		return other.saw.matches(c.leaves) || c.saw == other.saw
	}
	if c.op == opSet || c.op == opCAS || c.op == opDel {
		return c.leaves == found
	}
	left, ok := c.saw.value()
	return ok && left == found
}
