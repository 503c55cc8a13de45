package outcome

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// linkedTo returns the events that are linked to an item, in order.
func (r *RunInput) linkedTo(x *Item) []periods.Event {
	known := &r.Calls.examples
	found := []blame.Causes{x.Causes}
	slowing := r.slowingBefore(x)
	for _, e := range known.all {
		switch {
		case !r.isExampleOf(x, e):
		case e.kind == Stall && x.AwaitsLeader: // it has its own causes for the voters that are still away
			for _, h := range e.hurdles {
				found = append(found, h.By)
			}
		case (e.kind == Failed || e.isCutOff) && e.From <= x.onset: // the delay has only kept it in flight until the onset
			found = append(found, where(e.causes, func(position int) bool { return !slowing.Has(position) }))
		default:
			found = append(found, e.causes)
		}
	}
	for _, e := range r.Table.Events {
		if x.includes(e) {
			found = append(found, blame.Causes{e.Position})
		}
	}

	// The error of a request says what became of its command.
	linked := known.withRoots(blame.Join(found...))
	for _, e := range r.Table.Events {
		if e.Kind == periods.Failure && slices.ContainsFunc(known.requests[e.Position], linked.Has) {
			found = append(found, blame.Causes{e.Position})
		}
	}
	if x.Kind == Stall || x.Kind == Failed {
		found = append(found, r.crashesWithLeader(linked))
	}
	return r.eventsOf(blame.Join(found...))
}

// crashesWithLeader returns all crashes in the instants in which one of some causes is the crash of a leader.
func (r *RunInput) crashesWithLeader(causes blame.Causes) (all blame.Causes) {
	crashes := where(r.Table.Events, func(e periods.Event) bool { return e.Kind == periods.Crash })
	ofLeaders := where(crashes, func(e periods.Event) bool { return e.Led && causes.Has(e.Position) })
	for _, e := range crashes {
		if slices.ContainsFunc(ofLeaders, func(leader periods.Event) bool { return leader.At == e.At }) {
			all = append(all, e.Position)
		}
	}
	return all
}

// eventsOf returns the events of the table for some causes and their roots.
func (r *RunInput) eventsOf(causes blame.Causes) (all []periods.Event) {
	causes = r.Calls.examples.withRoots(causes)
	for _, e := range slices.Concat(r.Table.Earlier, r.Table.Events) {
		isCause := causes.Has(e.Position) || e.CutBy > 0 && causes.Has(e.CutBy)
		if isCause && (e.Disturbs() || e.Effect == periods.Loads || beginsShutdown(e)) {
			all = append(all, e)
		}
	}
	return all
}

// beginsShutdown reports whether an event is a command whose shutdown ends later.
func beginsShutdown(e periods.Event) bool { return e.Kind == periods.Command && e.Until > e.At }

// isQuickShutdown reports whether such a shutdown ends too soon to do any harm of its own.
func isQuickShutdown(e periods.Event) bool { return beginsShutdown(e) && !e.Disturbs() }

// isExampleOf reports whether an example has suffered the harm of an item.
func (r *RunInput) isExampleOf(x *Item, e harmExample) bool {
	took := e.To - e.From
	isSlow := e.kind == Slow && r.Table.IsSlow(took)
	if len(x.Writes) > 0 && (x.Kind == Failed || x.Kind == Slow) {
		return (isSlow || e.kind == Failed) && slices.ContainsFunc(x.Writes, func(w NamedWrite) bool { return w.first == e.call })
	}

	if len(x.Stalls) > 1 {
		return slices.ContainsFunc(x.Stalls, func(s latency.TimeSpan) bool { return r.isExampleOf(&Item{Kind: Stall, TimeSpan: s}, e) })
	}

	endsIn := x.From <= e.To && e.To <= x.To
	waitsIn := x.Overlap(e.TimeSpan) > min(took, x.To-x.From)/2
	if e.kind == Stall {
		return endsIn && (x.Kind == Stall || x.AwaitsLeader)
	}

	switch x.Kind {
	case Stall:
		if e.kind == Failed {
			beginsIn := x.From-periods.Noticeable <= e.From && e.From < x.To // the first to fail is often in flight already
			return beginsIn && endsIn || waitsIn && x.Overlap(e.TimeSpan) >= stallWait
		}
		return isSlow && waitsIn && (took >= stallWait || e.isCutOff)
	case Slow:
		if e.kind == Failed {
			fillsIt := x.Overlap(e.TimeSpan) > (x.To-x.From)/2
			waitsOn := e.isRetried && endsIn && e.To < x.To
			return fillsIt || waitsOn
		}
		return isSlow && waitsIn
	case Failed:
		return e.kind == Failed && !e.isRetried && endsIn
	case Lag:
		isItsNode := func(lag periods.FollowerLag) bool { return lag.Node == e.node }
		// The followers are only looked at every StallMin, so a short lag can fall between two examples.
		isNear := x.From-periods.StallMin <= e.To && e.To <= x.To
		return e.kind == Lag && isNear && slices.ContainsFunc(x.Period.Lagging(), isItsNode)
	}
	return e.kind == x.Kind
}

// includes reports whether an event is a part of an item's harm.
func (x *Item) includes(e periods.Event) bool {
	switch x.Kind {
	case Lost, Violation:
		return e.Kind == periods.Violation && e.At == x.From
	case Stall:
		endsLeadership := e.Led && e.Kind != periods.Unrecorded
		return endsLeadership && slices.ContainsFunc(x.Stalls, func(s latency.TimeSpan) bool { return s.From <= e.At && e.At <= s.To })
	}
	return false
}

// beginAtItsFault moves the start of a stall or of slow writes to a linked fault that follows it closely. The first write that such
// a fault harms is often in flight already, and was not late until then.
func (x *Item) beginAtItsFault(linked []periods.Event) {
	if x.Kind != Stall && x.Kind != Slow || len(x.Writes) > 0 {
		return
	}

	i := slices.IndexFunc(linked, func(e periods.Event) bool { return e.At >= x.From && !isQuickShutdown(e) })
	if i < 0 || !isPlain(linked[i]) {
		return
	}
	const sameMoment = 1e6 // a node fails its writes while it shuts down
	at := linked[i].At
	hasFailed := x.Period.FirstFailed.Exists() && x.Period.FirstFailed.At < at-sameMoment
	if at-x.From > periods.Noticeable || at >= x.To || hasFailed {
		return
	}

	x.From = at
	if x.Kind == Stall {
		x.Stalls[0].From = at
	}
}

// findOnset notes when a fault has turned slow writes into a stall. Slow writes succeed in bursts, so the last success can be well
// before that fault. It can also be just after it, because the delay has kept that write in flight.
func (x *Item) findOnset(linked []periods.Event) {
	plain := slices.DeleteFunc(where(linked, isPlain), isQuickShutdown)
	i := slices.IndexFunc(plain, func(e periods.Event) bool { return !e.Slows() || e.At >= x.From })
	if len(x.Stalls) != 1 || i <= 0 || plain[i].Slows() {
		return
	}

	if before := plain[i].At - x.From; -periods.StallMin < before && before < min(periods.StallMin, x.To-plain[i].At) {
		x.onset = max(plain[i].At, x.From)
	}
}

// slowingBefore returns the delays under which writes still succeeded before the onset of a stall.
func (r *RunInput) slowingBefore(x *Item) (all blame.Causes) {
	if x.onset == 0 {
		return nil
	}
	for _, e := range slices.Concat(r.Table.Earlier, r.Table.Events) {
		if e.Slows() && e.At < x.From {
			all = append(all, e.Position)
		}
	}
	return blame.Join(all)
}

// quote sets After and During. An event that is later than the harm has not caused it, whatever links the two.
func (x *Item) quote(linked []periods.Event) {
	begins := x.From
	ends := x.To
	switch {
	case x.Kind == Lag:
		begins = x.Moment()
		ends = begins
	case x.Kind == Stuck, len(x.Writes) > 0: // the words are about the end
		begins = x.To
	}

	// The end of a quick shutdown stands for its command, unless a write has failed in between.
	isToldByItsEnd := func(e periods.Event) bool { return isQuickShutdown(e) && e.Until <= ends }
	linked = slices.DeleteFunc(slices.Clone(linked), isToldByItsEnd)

	x.After = where(linked, func(e periods.Event) bool { return e.At <= begins })
	x.During = where(linked, func(e periods.Event) bool { return begins < e.At && e.At <= ends })
}

// unquotedEventItems returns items for the crashes, step-downs and errors that no item quotes.
func (r *RunInput) unquotedEventItems(items []Item) (all []Item) {
	events := r.Table.Events
	rest := slices.DeleteFunc(unnamedIn(items, events), func(e periods.Event) bool {
		followsPanic := e.Kind == periods.Crash && slices.ContainsFunc(items, func(x Item) bool { return x.panickedBefore(e, events) })
		return followsPanic || !e.Disturbs() || e.Kind == periods.Command || e.Kind == periods.Stop
	})

	for _, alike := range r.groupedByFaults(rest) {
		first := alike[0]
		x := Item{Kind: Other, Count: len(alike), ViewTarget: ViewTarget{first.Position + 1, first.Operation}, During: alike,
			TimeSpan: latency.TimeSpan{From: first.At, To: alike[len(alike)-1].At}}
		if !isPlain(first) {
			x.weight = 1
		}
		x.After = r.faultsBehind(first)
		all = append(all, x)
	}
	return all
}

// unnamedIn returns those of some events that no item quotes.
func unnamedIn(items []Item, events []periods.Event) []periods.Event {
	quoted := map[int]bool{}
	for i := range items {
		for _, e := range slices.Concat(items[i].After, items[i].During) {
			quoted[e.Position] = true
		}
	}
	return where(events, func(e periods.Event) bool { return !quoted[e.Position] })
}

func (r *RunInput) faultsBehind(e periods.Event) []periods.Event {
	return where(r.eventsOf(r.Calls.examples.events[e.Position]), isPlain)
}

// groupedByFaults is grouped, but the events of a group also have the same faults behind them.
func (r *RunInput) groupedByFaults(events []periods.Event) (all [][]periods.Event) {
	for _, alike := range groupAlike(events) {
		first := len(all)
		var faults [][]int // of each group from the first on
		for _, e := range alike {
			own := faultsAmong(r.faultsBehind(e))
			i := slices.IndexFunc(faults, func(other []int) bool { return slices.Equal(own, other) })
			if i < 0 {
				i = len(faults)
				faults = append(faults, own)
				all = append(all, nil)
			}
			all[first+i] = append(all[first+i], e)
		}
	}
	return all
}

// looksLikeCause reports whether an item only has injected crashes or step-downs. Next to a harm, it would read as its cause.
func (x Item) looksLikeCause() bool {
	if x.Kind != Other {
		return false
	}
	e := x.During[0]
	isInjectedCrash := e.Kind == periods.Crash && isPlain(e) && !e.IsOfServer
	return isInjectedCrash || e.Kind == periods.StepDown
}

// panickedBefore reports whether an item is a panic in the life that a crash ends.
func (x *Item) panickedBefore(crash periods.Event, events []periods.Event) bool {
	isOnNode := x.Subject.Node == crash.Node || slices.Contains(x.Fault.Others, crash.Node)
	isRestart := func(e periods.Event) bool {
		return e.Kind == periods.Start && e.Node == crash.Node && e.At > x.To && e.Position < crash.Position
	}
	return x.Kind == Panic && isOnNode && x.From <= crash.At && !slices.ContainsFunc(events, isRestart)
}

// isPlain reports whether an event has no reason that a text should give.
func isPlain(e periods.Event) bool {
	return e.Kind == periods.Command || e.Kind == periods.Stop || e.Kind == periods.Crash && e.Text == ""
}

// groupAlike puts events that are alike together, in the order of their first ones.
func groupAlike(events []periods.Event) (all [][]periods.Event) {
	for _, e := range events {
		i := slices.IndexFunc(all, func(group []periods.Event) bool {
			other := group[0]
			if e.IsPlanned || other.IsPlanned {
				return e.IsPlanned == other.IsPlanned
			}
			if e.StopsSyncs() != "" && other.StopsSyncs() != "" {
				return true
			}
			isSameKind := e.Kind == other.Kind && e.IsPowerCut == other.IsPowerCut
			return isSameKind && e.Text == other.Text && e.Why.Cause == other.Why.Cause && e.Operation.Kind == other.Operation.Kind
		})
		if i < 0 {
			all = append(all, []periods.Event{e})
		} else {
			all[i] = append(all[i], e)
		}
	}
	return all
}

// The errors of writes lead to the fault that has ended a leadership. The elections show what has kept the cluster from the next one.

// addElections adds an example for each request that has not got its vote, if faults stood in the way of all voters then.
func (all *exampleTracker) addElections(p window.Part) {
	for _, kind := range [...]*sm.Kind{catalog.PreVoteRPC, catalog.VoteRPC} {
		for event, m := range p.Finished(kind, p.From) {
			request := p.Of(m)
			if request.StateName() == catalog.Done {
				continue
			}

			at := request.Since()
			x := harmExample{kind: Stall, TimeSpan: latency.TimeSpan{From: at, To: at}}
			x.causes, x.hurdles = blame.Elections(p.Timeline().At(event).Later(at))
			for i := range x.hurdles {
				x.hurdles[i].Node = strings.Clone(x.hurdles[i].Node)
			}
			all.add(x)
		}
	}
}

// hurdlesOf returns what has held up the elections in the time of an item.
func (r *RunInput) hurdlesOf(x *Item) (all []blame.VoterHurdle) {
	for _, e := range r.Calls.examples.all {
		if len(e.hurdles) > 0 && r.isExampleOf(x, e) {
			all = append(all, e.hurdles...)
		}
	}
	return all
}

// heldUp returns a sentence for some hurdles, or "" if there are none.
func heldUp(hurdles []blame.VoterHurdle) string {
	nodes := map[string][]string{}
	for _, h := range hurdles {
		nodes[hurdleNoun(h)] = append(nodes[hurdleNoun(h)], h.Node)
	}

	var all []string
	for noun, on := range nodes {
		slices.Sort(on)
		all = append(all, noun+" "+human.JoinAnd(slices.Compact(on)))
	}
	slices.Sort(all)
	return narrate.Around("Elections were held up by ", strings.Join(all, ", and by "), ".")
}

func hurdleNoun(h blame.VoterHurdle) string {
	switch h.Work {
	case nil:
		return "a wrong address for"
	case catalog.Meta:
		return "slow writes of terms and votes on"
	case catalog.Truncate:
		return "a slow truncation on"
	}
	return "slow disk work on"
}
