package window

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A tree says what an operation has caused, but not why it took its course. That can be anything: another write on the disk, a
// follower's backoff, an election, a line of raft's log. No link leads to these, so no list of them would be complete.
//
// Instead, an old operation comes with its lifetime: all events of its time, and the keyframe before them. Say that a write began at
// 3 s, that it was lost at 5 s, and that the user looks at it after an hour:
//
//	         3 s        5 s                                      59 min             60 min
//	. . . . . |- lifetime -| . . its tree, and the ends of the lifetime's machines . . |- loaded -|
//	       keyframe                                                           keyframe

// Limits of a lifetime, in events. What lies beyond them is not loaded, and explanations say so.
const (
	lifetimeLead  = 1 << 11 // before the operation, for the writes that stand next to it
	lifetimeMax   = 1 << 19 // until it is decided
	lifetimeTrail = 1 << 17 // after that, for late copies
)

// lifetimeExcerpt is an excerpt, with what the keyframe must carry for it.
type lifetimeExcerpt struct {
	keyframe.Excerpt
	start, end keyframe.Point
	asked      positionRange
}

// positionRange is a range of positions.
type positionRange struct{ from, to int }

// lifetimeSpans returns those of the roots, up to a keyframe that has the pins.
func (p *pinFinder) lifetimeSpans(k keyframe.Keyframe) (all []positionRange, err error) {
	s := p.run.currentState()
	t, err := timelineFrom(s.kinds, p.withoutBacklog(k), s.findings())
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrStale, err)
	}

	v := t.View()
	for _, id := range slices.Compact(slices.Clone(p.roots)) {
		root := v.Machine(id)
		if !root.Known() { // its lifetime can still begin before the keyframe
			root = p.view.Machine(id)
		}
		if !root.Known() {
			continue
		}

		from, to := p.spanOf(v, root)
		isOnlyItsStart := catalog.IsLongLived(root.Kind().Model()) && to-from >= lifetimeMax // the start of a node's life explains little of it
		if from < k.Events && !isOnlyItsStart {
			all = append(all, positionRange{from, to})
		}
	}
	return joined(all), nil
}

// joined returns some spans in order. It joins those that overlap or nearly do, because each one costs a load of its own.
func joined(spans []positionRange) (all []positionRange) {
	slices.SortFunc(spans, func(a, b positionRange) int { return cmp.Compare(a.from, b.from) })
	for _, s := range spans {
		if last := len(all) - 1; last >= 0 && s.from <= all[last].to+lifetimeTrail {
			all[last].to = max(all[last].to, s.to)
		} else {
			all = append(all, s)
		}
	}
	return all
}

// AreNear reports whether the lifetimes of machines that are born at two positions are cheaper to load together, and fit into memory then.
func (r *Run) AreNear(a, b int) bool {
	stretch := max(1, int(r.size)/2)
	return !r.Long() || a/stretch == b/stretch
}

// withoutBacklog returns a keyframe without the entries that are not pinned. It only serves to ask about the pins.
func (p *pinFinder) withoutBacklog(k keyframe.Keyframe) keyframe.Keyframe {
	all := k.Carried
	dropped := map[sm.ID]bool{}
	hasEntry := map[string]bool{} // a node's tally of entries needs one of them

	k.Carried = nil
	for i := range all {
		c := &all[i]
		if _, isEntry := entryOf(&c.Event); isEntry {
			_, isPinned := p.links[c.Machine]
			dropped[c.Machine] = !isPinned && hasEntry[c.Node]
			hasEntry[c.Node] = true
		}
		if isLast := i == len(all)-1; isLast || !dropped[c.Machine] && !dropped[c.Other] {
			k.Carried = append(k.Carried, *c)
		}
	}
	return k
}

// firstAttempt returns the oldest attempt of a call. For other machines, it returns the same one.
func firstAttempt(v replay.View, id sm.ID) sm.ID {
	for m := v.Machine(id); m.Known(); m = v.RetryOf(m.Machine) {
		id = m.ID()
	}
	return id
}

// spanOf returns the positions of a root's lifetime, up to a view with its tree.
func (p *pinFinder) spanOf(v replay.View, root replay.MachineView) (from, to int) {
	if root.BornEvent() >= v.Events() {
		from = min(p.view.Machine(firstAttempt(p.view, root.ID())).BornEvent(), oldestRemoved(p.view, root))
		return from, min(from+lifetimeMax, v.Events())
	}

	first := v.Machine(firstAttempt(v, root.ID()))
	from = first.BornEvent()
	decided := from
	for attempt := first; attempt.Known(); attempt = v.RetriedAs(attempt.Machine) {
		decided = max(decided, decisionOf(v, attempt))
	}
	decided = min(decided, from+lifetimeMax)
	if removed := oldestRemoved(v, root); decided-removed <= lifetimeMax {
		from = min(from, removed)
	}
	limit := min(decided+lifetimeTrail, v.Events())

	to = decided
	then := v.Timeline().At(limit)
	for id := range p.links {
		if m := then.Machine(id); m.Known() && !catalog.IsLongLived(m.Kind().Model()) {
			synced := then.CachedCopy(m.Machine).Event // a cached copy has no event for that
			to = max(to, afterLastEvent(m), synced)
		}
	}
	return from, min(to+lifetimeLead, limit)
}

// oldestRemoved returns where the lifetime of a truncation begins: at the birth of the first entry that it removes. For other
// machines, that is their own birth.
func oldestRemoved(v replay.View, m replay.MachineView) int {
	oldest := m.BornEvent()
	if m.Kind().Model() != catalog.Truncate {
		return oldest
	}

	for _, entry := range v.RemovedEntries(m.Machine) {
		term, index, _ := entry.Position()
		for c := entry; c.Known(); c = v.Timeline().At(c.BornEvent()).Entry("", term, index) {
			oldest = min(oldest, c.BornEvent())
		}
	}
	return oldest
}

// decisionOf returns the number of events after which a machine had ended, and its entry had its fate. That may be all of them.
func decisionOf(v replay.View, m replay.MachineView) int {
	o := v.Outcome(m.Machine)
	if m.Kind().Model() == catalog.Entry { // it has events for as long as it is in the log
		o = replay.Outcome{Entry: m.Machine, Fate: v.Fate(m.Machine)}
	}
	event, isDecided := v.Decided(o)

	awaitsFate := o.Entry != nil && o.Fate != replay.FateNeverStored && !isDecided
	awaitsRetry := m.Number(catalog.AttrRetry) > 0 && !v.RetriedAs(m.Machine).Known()
	switch {
	case m.Open(), awaitsFate, awaitsRetry:
		return v.Events()
	case o.Entry == m.Machine:
		return event + 1
	}
	return max(event+1, afterLastEvent(m))
}

func afterLastEvent(m replay.MachineView) int {
	events := m.Events()
	return int(events[len(events)-1]) + 1
}

// readLifetime returns the lifetime of a span, with its lead. The run remembers the last one, because each step of a cluster needs it again.
func (p *pinFinder) readLifetime(asked positionRange) (*lifetimeExcerpt, error) {
	s := p.run.currentState()
	if s.lifetime != nil && s.lifetime.asked == asked {
		return s.lifetime, nil
	}

	t, err := p.loadUpTo(asked.from)
	if err != nil {
		return nil, err
	}
	found := &lifetimeExcerpt{start: t.View().Point(), asked: asked}
	found.Excerpt, err = t.Excerpt(func() error { return p.run.extend(p.ctx, t, asked.to) })
	if err != nil {
		return nil, err
	}

	found.end = t.View().Point()
	p.run.updateState(func(s *runState) { s.lifetime = found })
	return found, nil
}

// loadUpTo returns a timeline that ends about lifetimeLead events before a position, between two instants.
func (p *pinFinder) loadUpTo(position int) (*replay.Timeline, error) {
	s := p.run.currentState()
	for end := max(0, position-lifetimeLead); ; {
		k, err := s.keyframeBefore(s.windowAt(end))
		if err != nil {
			return nil, err
		}
		if end == 0 { // the lifetime has the run's first instant too, in which the nodes start
			return p.run.beginAt(k, 0)
		}

		p.run.noteGrowth(len(k.Carried), true)
		t, err := p.run.loadFrom(p.ctx, k, end, end)
		if err != nil || t.Events() <= position {
			return t, err
		}
		end = min(end-1, t.AtTime(t.Now()-1).Events()) // the instant of that position is longer than the lead
	}
}

// addLifetime makes a keyframe carry a lifetime. A machine that only the lifetime has also needs its later events, or it would never end.
func (p *pinFinder) addLifetime(k *keyframe.Keyframe, of positionRange) error {
	s, err := p.readLifetime(of)
	if err != nil {
		return err
	}

	hasEnd := bornIn(k.Carried)
	inLifetime := bornIn(s.Past)
	for id := s.start.Machine + 1; id <= s.end.Machine; id++ {
		inLifetime[id] = true
	}

	var unended []sm.ID
	for id := range inLifetime {
		if !hasEnd[id] {
			unended = append(unended, id)
		}
	}

	isKnown := func(id sm.ID) bool { return id == 0 || inLifetime[id] || hasEnd[id] }
	isWanted := func(e *sm.Event) bool {
		if e.Seq <= s.start.Seq {
			return false
		}
		if e.Seq <= s.end.Seq {
			return isKnown(e.Machine) && isKnown(e.Other)
		}
		return inLifetime[e.Machine] && !hasEnd[e.Machine] && isKnown(e.Other)
	}

	p.run.noteGrowth(len(k.Carried)+s.To-s.From, true) // the timeline of readLifetime is garbage
	k.Carried = slices.Grow(k.Carried, len(s.Past)+s.To-s.From+len(unended))
	k.Carried = append(k.Carried, s.Past...)
	for n := range p.windows {
		w := &p.windows[n]
		isBetween := s.From < w.To.Events && w.To.Events <= k.Events
		if !isBetween || w.From.Events >= s.To && !slices.ContainsFunc(unended, w.IsAbout) {
			continue
		}
		if err := p.carried(n, isWanted, func(c keyframe.Carried) { k.Carried = append(k.Carried, c) }); err != nil {
			return err
		}
	}

	k.Carried = inOrder(k.Carried)
	k.Refused = append(k.Refused, s.Refused...)
	k.Excerpts = append(k.Excerpts, s.Excerpt)
	return nil
}

// bornIn returns the machines that some carried events have.
func bornIn(events []keyframe.Carried) map[sm.ID]bool {
	born := map[sm.ID]bool{}
	for i := range events {
		if events[i].Type == sm.Born {
			born[events[i].Machine] = true
		}
	}
	return born
}
