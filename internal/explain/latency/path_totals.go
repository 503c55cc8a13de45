package latency

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// CauseTotal is all the time that one write spent on one cause, in whichever stages and attempts.
type CauseTotal struct {
	Cause Cause
	Name  string // that of its stretches if they agree, or else that of the cause
	Class ResourceClass
	Took  sm.Time

	stretches []PathStretch
}

// Totals adds up the path of one write by cause, in the order in which the causes first occur.
func Totals(path []PathStretch) []CauseTotal {
	all := totalsBy(path, func(a, b PathStretch) bool { return a.Cause.IsSame(b.Cause) && (!a.onlyStage || a.Stage == b.Stage) })
	return withAlternativesWhole(all)
}

// withAlternativesWhole adds the time on "n3's disk" to that on "the offline node n2 or n3's disk". Else the larger one would
// seem to be all the time on that disk. The sum has the cause of the larger one, which is true of both.
func withAlternativesWhole(all []CauseTotal) []CauseTotal {
	for i := 0; i < len(all); i++ {
		if all[i].Cause.among == "" {
			continue
		}

		choices := all[i].Cause.Alternatives()
		k := slices.IndexFunc(all, func(t CauseTotal) bool { return slices.Contains(choices, t.Cause) })
		if k < 0 {
			continue
		}

		first, second := min(i, k), max(i, k)
		all[first] = all[i].plus(all[k])
		all = slices.Delete(all, second, second+1)
		i = first - 1
	}
	return all
}

// plus returns the sum of two totals, with the cause of the larger one.
func (t CauseTotal) plus(other CauseTotal) CauseTotal {
	if other.Took > t.Took {
		t, other = other, t
	}

	t.Took += other.Took
	t.stretches = slices.Concat(t.stretches, other.stretches)
	slices.SortStableFunc(t.stretches, func(a, b PathStretch) int { return cmp.Compare(a.From, b.From) })
	t.label()
	return t
}

// Steps is Totals for the path of an average write. It keeps the stages apart, because the nodes of its causes can vary.
func Steps(path []PathStretch) []CauseTotal {
	return totalsBy(path, func(a, b PathStretch) bool { return a.Name() == b.Name() })
}

// MainCause returns the longest of the Totals, or the zero [CauseTotal] if the write took no time.
func MainCause(path []PathStretch) (most CauseTotal) {
	for _, t := range Totals(path) {
		if t.Took > most.Took {
			most = t
		}
	}
	return most
}

func totalsBy(path []PathStretch, same func(a, b PathStretch) bool) []CauseTotal {
	all := make([]CauseTotal, 0, len(path))
	for k, s := range path {
		i := slices.IndexFunc(all, func(t CauseTotal) bool { return same(t.stretches[0], s) })
		if i < 0 {
			all = append(all, CauseTotal{Cause: s.Cause, Took: s.Took, stretches: slices.Clip(path[k : k+1])})
			continue
		}
		all[i].Took += s.Took
		all[i].stretches = append(all[i].stretches, s)
	}

	for i := range all {
		all[i].label()
	}
	return all
}

// label sets the Name and the Class.
func (t *CauseTotal) label() {
	first := t.stretches[0]
	first.Held = false
	t.Name = first.Name()
	t.Class = first.Class()

	isMixed := slices.ContainsFunc(t.stretches[1:], func(s PathStretch) bool { return s.Took > 0 && s.plainName() != t.Name })
	if isMixed {
		t.Name = t.Cause.Name()
		t.Class = t.Cause.Class()
	}

	isHeld := func(s PathStretch) bool { return s.Held }
	switch held := t.Time(isHeld); {
	case t.Cause.among != "": // a hold may only be true of one follower
	case slices.ContainsFunc(t.stretches, isHeld) && t.isNearlyWhole(held):
		t.Name += ", held"
		t.Class = Waiting
	case held > 0:
		t.Name += ", partly held"
	case isMixed && t.Time(func(s PathStretch) bool { return s.Name() == t.Name }) > 0:
		t.Name += " (total)" // a picture or a table of stages shows one part under that name, with less time
	}
}

func (s PathStretch) plainName() string {
	s.Held = false
	return s.Name()
}

// Time adds up the stretches that keep accepts.
func (t CauseTotal) Time(keep func(PathStretch) bool) (sum sm.Time) {
	for _, s := range t.stretches {
		if keep(s) {
			sum += s.Took
		}
	}
	return sum
}

// isWhole reports whether a sentence may give a part as the total. The rest only shows in the last of three digits.
func (t CauseTotal) isWhole(part sm.Time) bool { return part >= t.Took-t.Took/100 }

// isNearlyWhole is isWhole for a label, which has no room for a share.
func (t CauseTotal) isNearlyWhole(part sm.Time) bool { return part >= t.Took-t.Took/20 }

// Detail returns the reason that explains most of the total, with its own time. It is the zero [PathStretch] if none has a reason.
func (t CauseTotal) Detail() PathStretch {
	exact := longestReason(t.stretches, func(s PathStretch) PathStretch { return s })
	if exact.Took >= t.Took/4*3 {
		return exact
	}

	// A write can wait for one operation in several queues, one after the other.
	if shared := longestReason(t.stretches, PathStretch.withoutQueues); shared.Took > exact.Took+exact.Took/10 {
		return shared
	}
	return exact
}

// longestReason joins the stretches that have the same chain after simplify, and returns the longest.
func longestReason(all []PathStretch, simplify func(PathStretch) PathStretch) PathStretch {
	var reasons []PathStretch
	var longest []sm.Time // of each reason's stretches
next:
	for _, s := range all {
		if !s.HasReason() {
			continue
		}
		s = simplify(s)
		for i := range reasons {
			isOtherWork := s.Own && (s.Stage != reasons[i].Stage || s.Node != reasons[i].Node)
			if isOtherWork || !reasons[i].join(s) {
				continue
			}

			// What kept the other followers can change under one reason, and a moment of it must not name the whole wait.
			if s.Took > longest[i] {
				longest[i] = s.Took
				reasons[i].Cause = s.Cause
				reasons[i].Others = s.Others
			}
			continue next
		}
		reasons = append(reasons, s)
		longest = append(longest, s.Took)
	}

	if len(reasons) == 0 {
		return PathStretch{}
	}
	return slices.MaxFunc(reasons, func(a, b PathStretch) int { return cmp.Compare(a.Took, b.Took) })
}

// withoutQueues begins the chain of a stretch at the goroutine or the request that is busy.
func (s PathStretch) withoutQueues() PathStretch {
	if _, isOver := s.Root().(RequestFailure); isOver { // the write waits for the timer, not for that request
		return s
	}
	start := slices.IndexFunc(s.Chain, func(b Blocker) bool {
		switch b.(type) {
		case MainGoroutine, StateMachine, SharedDisk, OperationBlocker:
			return true
		}
		return false
	})
	s.Chain = s.Chain[max(0, start):]
	return s
}

// Sentence is like that of a [PathStretch], and always has the whole time. It says so if its Detail only explains a part: "spent 65 ms
// on n2's disk, most of it waiting for n2's main goroutine, which was writing entry 7".
func (t CauseTotal) Sentence() string {
	detail := t.Detail()
	if len(t.stretches) == 1 {
		detail = t.stretches[0]
	}
	if t.isWhole(detail.Took) {
		detail.Took = t.Took
		return detail.Sentence()
	}

	switch fault, isFault := detail.Root().(InjectedFault); {
	case detail.Own && isFault: // it may have hit the operations ahead of the write too
		faulted := t.Time(func(s PathStretch) bool { return s.Root() == fault })
		return t.sum() + t.share(faulted) + fault.effect("was")
	case detail.Own, len(detail.Chain) == 0:
		return t.sum()
	}
	detail.Payload = nil // the sum has all bytes
	if t.hasOwnWork() {
		return t.sum() + t.share(detail.Took) + "waiting for " + detail.Reason()
	}
	return t.sum() + t.share(detail.Took) + "for " + detail.Reason()
}

func (t CauseTotal) hasOwnWork() bool {
	return slices.ContainsFunc(t.stretches, func(s PathStretch) bool { return s.Own })
}

// sum returns the start of a Sentence with several reasons.
func (t CauseTotal) sum() string {
	text := "waited " + human.Duration(t.Took) + " for " + t.Cause.Awaited()
	if t.hasOwnWork() {
		text = "spent " + human.Duration(t.Took) + " on " + t.Cause.Awaited()
	}
	text += inParentheses(bytesOf(t.stretches, PathStretch.HasReason))

	if Last(t.stretches).Open {
		return "has " + text
	}
	return text
}

// share returns the words between the sum and a clause about a part of it.
func (t CauseTotal) share(part sm.Time) string {
	if t.isWhole(part) {
		return ", "
	}
	return ", " + cmp.Or(Share(part, max(1, t.Took)), "part") + " of it "
}
