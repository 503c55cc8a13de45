package window

import (
	"cmp"
	"context"
	"slices"
	"sort"
	"strconv"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// PinnedMax is how many machines With adds to a timeline.
const PinnedMax = 100_000

// With returns the same moment in a timeline that also has some machines, however old they are. Each comes with all that it has
// caused so far, with its causes, and with the other copies of its entries. A truncated entry comes with its removal, the message
// behind that, its rival and the new leader's election. whole is false if these are more than PinnedMax.
// With ignores a ref without a machine, and returns v if nothing is missing. It fails like Run.Load, and the view may then be zero.
func With(ctx context.Context, v replay.View, refs ...cond.Ref) (_ replay.View, whole bool, err error) {
	return with(ctx, v, false, refs)
}

// WithLifetime is With, but each machine also comes with all that happened in its time. Explanations need that: see pin_lifetime.go.
func WithLifetime(ctx context.Context, v replay.View, refs ...cond.Ref) (_ replay.View, whole bool, err error) {
	refs = withLostRequests(v, refs)
	v, whole, err = with(ctx, v, true, refs)
	if err != nil || !whole {
		return v, whole, err
	}

	// If a removal itself was not loaded, only now is it known which request it has cost.
	if all := withLostRequests(v, refs); len(all) > len(refs) {
		return with(ctx, v, true, all)
	}
	return v, true, nil
}

func with(ctx context.Context, v replay.View, withLifetimes bool, refs []cond.Ref) (_ replay.View, whole bool, err error) {
	first := v.Timeline().FirstEvent()
	mayLack := func(ref cond.Ref) bool { // all that a call causes is younger
		m := v.Find(ref)
		return !m.Known() || !isCall(m.Kind().Name()) || v.Machine(firstAttempt(v, m.ID())).BornEvent() < first
	}
	if first == 0 || !slices.ContainsFunc(refs, mayLack) {
		return v, true, nil
	}
	p := newPins(ctx, v)
	p.withLifetimes = withLifetimes
	for _, ref := range refs { // also those that v has, because the new timeline can begin later
		id, err := p.find(ref)
		if err != nil {
			return v, false, err
		}
		p.addRoot(id)
	}
	if err := p.follow(); err != nil {
		return v, false, err
	}
	if err := p.explainRemovals(); err != nil {
		return v, false, err
	}
	v, err = p.load()
	whole = len(p.order) < p.limit()
	if err != nil {
		return v, whole, err
	}

	if whole {
		p.setHasTrees(v)
	} else {
		place := v.Timeline().Place()
		place.HasCutTrees = true
		v.Timeline().SetPlace(place)
	}
	return v, whole, nil
}

// HasCutTrees reports whether With has loaded a timeline, and has reached PinnedMax.
func HasCutTrees(t *replay.Timeline) bool { return t.Place().HasCutTrees }

// linkDirection says which links of a machine lead to more pins.
type linkDirection uint8

const (
	causes linkDirection = 1 << iota
	effects
	delivery // only the effects by which a snapshot arrives, and not the entries that it replaces
	removal  // only between a truncation and its request
	conflict // only the causes of a truncation, up to the entries that the leader has sent
)

// pinFinder finds the events of old machines.
type pinFinder struct {
	ctx     context.Context
	run     *Run
	view    replay.View
	windows []Summary

	withLifetimes bool

	roots  []sm.ID
	links  map[sm.ID]linkDirection
	order  []sm.ID            // each time that one was added, or got a direction
	bare   bool               // only births and moves are needed
	graphs map[int]*linkGraph // by window
	read   []pinProgress      // by window

	families map[contentKey]*contentFamily
	changes  int            // how often a family was added, or got a direction
	dropped  map[sm.ID]bool // the pins in linkGraph.dropped
	wipes    []logWipe      // those that addDeliveries has passed, the oldest first

	copies    map[sm.ID]contentHolder // the pinned entries
	removals  map[entryRemoval]bool   // of the entries whose effects are needed
	truncated map[sm.ID]machineOnNode // when those entries were truncated
	contested map[uint64]bool         // the indexes at which those entries have a rival
	unlinked  []unlinkedRemoval
}

func newPins(ctx context.Context, v replay.View) *pinFinder {
	r := RunOf(v.Timeline())
	return &pinFinder{
		ctx: ctx, run: r, view: v, windows: r.currentState().upTo(v),
		links: map[sm.ID]linkDirection{}, graphs: map[int]*linkGraph{},
		families: map[contentKey]*contentFamily{}, dropped: map[sm.ID]bool{},
		copies: map[sm.ID]contentHolder{}, removals: map[entryRemoval]bool{}, truncated: map[sm.ID]machineOnNode{}, contested: map[uint64]bool{},
		unlinked: unlinkedRemovals(v),
	}
}

// limit returns how many pins there can be. Lifetimes take much memory of their own.
func (p *pinFinder) limit() int {
	if p.run.frugal && p.withLifetimes {
		return PinnedMax / 5
	}
	return PinnedMax
}

// each calls do with the events that a timeline of a window has, one for each position.
func (p *pinFinder) each(window int, do func(*sm.Event)) error {
	w := &p.windows[window]
	if w.hasGaps() {
		return p.eachIntact(window, do)
	}
	return p.run.each(p.ctx, w.From.Seq, func(events []sm.Event) error {
		for i := range events {
			if events[i].Seq > w.To.Seq {
				return ErrEnough
			}
			do(&events[i])
		}
		return nil
	})
}

// eachIntact is each for a window with missing events. The file also has those that contradict others, such as a link to a machine
// whose birth is lost. Only a timeline can tell which these are.
func (p *pinFinder) eachIntact(window int, do func(*sm.Event)) error {
	k, err := p.run.currentState().keyframeBefore(window)
	if err != nil {
		return err
	}
	w := &p.windows[window]
	t, err := p.run.loadFrom(p.ctx, k, k.Events, w.To.Events)
	if err != nil {
		return err
	}
	for _, e := range Loaded(t.At(w.To.Events), w.From.Events) {
		do(&e)
	}
	return nil
}

// carried calls do with the wanted events of a window, as a keyframe would carry them.
func (p *pinFinder) carried(window int, wanted func(*sm.Event) bool, do func(keyframe.Carried)) error {
	type group struct{ kind, node string }
	var before Summary
	if window > 0 {
		before = p.windows[window-1]
	}
	born, bornOn := map[string]int{}, map[group]int{}
	position := before.To.Events - 1
	return p.each(window, func(e *sm.Event) {
		position++
		if e.Type == sm.Born {
			born[e.Kind]++
			bornOn[group{e.Kind, e.Node}]++
		}
		if !wanted(e) {
			return
		}
		c := keyframe.Carried{Event: *e, Position: position}
		if e.Type == sm.Born {
			if c.Nth = before.Born[e.Kind][""] + born[e.Kind]; e.Node != "" {
				c.NthOn = before.Born[e.Kind][e.Node] + bornOn[group{e.Kind, e.Node}]
			}
		}
		do(c)
	})
}

// isCall goes by the name of a kind. So unlike catalog.IsCall, it includes the statements of dqlite.
func isCall(kind string) bool { return kind == catalog.Exec.Name() || kind == catalog.Read.Name() }

func entryOf(e *sm.Event) (at catalog.Position, ok bool) {
	if e.Type != sm.Born || e.Kind != catalog.Entry.Name() {
		return at, false
	}
	return catalog.ParsePosition(e.Key)
}

// find returns the machine that a ref names, or 0.
func (p *pinFinder) find(ref cond.Ref) (id sm.ID, err error) {
	var likely []int // windows, in the order of the search
	var is func(keyframe.Carried) bool
	known := p.view.Find(ref)
	switch {
	case ref.Form == cond.ByID:
		return sm.ID(ref.ID), nil
	case known.Known() && (ref.Form != cond.EntryAt || known.BornEvent() >= p.view.Timeline().FirstEvent()):
		return known.ID(), nil
	case ref.Form == cond.EntryAt:
		ref.Kind = catalog.Entry.Name()
		for n, w := range slices.Backward(p.windows) {
			if w.Entries.Has(ref.Index) {
				likely = append(likely, n)
			}
		}
		is = func(c keyframe.Carried) bool {
			at, ok := entryOf(&c.Event)
			return ok && at == catalog.Position{Term: ref.Term, Index: ref.Index} && (ref.Node == "" || c.Node == ref.Node)
		}
	case ref.Form == cond.Nth && isCall(ref.Kind):
		return p.findCall(ref)
	case ref.Form == cond.Nth:
		likely = p.firstWith(func(s *Summary) bool { return uint64(s.Born[ref.Kind][""]) >= ref.N })
		is = func(c keyframe.Carried) bool { return uint64(c.Nth) == ref.N }
	case ref.Form == cond.NthOn:
		likely = p.firstWith(func(s *Summary) bool { return uint64(s.Born[ref.Kind][ref.Node]) >= ref.N })
		is = func(c keyframe.Carried) bool { return c.Node == ref.Node && uint64(c.NthOn) == ref.N }
	}
	isOfKind := func(e *sm.Event) bool { return e.Type == sm.Born && e.Kind == ref.Kind }
	for _, n := range likely {
		if id != 0 || err != nil {
			break
		}
		err = p.carried(n, isOfKind, func(c keyframe.Carried) {
			if is(c) {
				id = c.Machine
			}
		})
	}
	return id, err
}

// findCall is find for a call by its ordinal. It needs no pass of its own, because follow reads the same graph.
func (p *pinFinder) findCall(ref cond.Ref) (sm.ID, error) {
	for _, n := range p.firstWith(func(s *Summary) bool { return s.Calls >= ref.N }) {
		g, err := p.graphOf(n)
		if id := g.calls[strconv.FormatUint(ref.N, 10)]; id != 0 || err != nil {
			return id, err
		}
	}
	return 0, nil
}

// firstWith returns the first window that has something, and the one after it: calls can begin out of order.
func (p *pinFinder) firstWith(has func(*Summary) bool) []int {
	n := sort.Search(len(p.windows), func(i int) bool { return has(&p.windows[i]) })
	return []int{n, n + 1}[:min(2, len(p.windows)-n)]
}

// addRoot pins a machine with its trees.
func (p *pinFinder) addRoot(id sm.ID) {
	p.roots = append(p.roots, id)
	p.add(id, causes|effects)
}

// setHasTrees tells the timeline that carries the pins which trees are complete.
func (p *pinFinder) setHasTrees(v replay.View) {
	for _, id := range p.roots {
		for m := v.Machine(firstAttempt(v, id)); m.Known(); m = v.RetriedAs(m.Machine) {
			v.Timeline().SetHasTree(m.ID())
			if entry := v.Outcome(m.Machine).Entry; entry != nil {
				v.Timeline().SetHasTree(entry.ID())
			}
		}
	}
}

// add pins a machine, and reports whether that is news.
func (p *pinFinder) add(id sm.ID, d linkDirection) bool {
	had, pinned := p.links[id]
	if id == 0 || pinned && had&d == d || len(p.order) >= p.limit() {
		return false
	}
	if m := p.view.Machine(id); d == causes && m.Known() && m.Kind().Model() == catalog.Node {
		return false // the timeline has it, and every window is about it
	}
	p.links[id], p.order = had|d, append(p.order, id)
	return true
}

// follow pins all that the pins lead to.
func (p *pinFinder) follow() error {
	p.read = make([]pinProgress, len(p.windows))
	if err := p.followLinks(); err != nil {
		return err
	}
	if err := p.addInherited(); err != nil {
		return err
	}
	if err := p.addCompactions(); err != nil {
		return err
	}
	if err := p.addDeliveries(); err != nil {
		return err
	}
	return p.followLinks()
}

// pinProgress says for how many pins and changes of families a window has been read.
type pinProgress struct{ pins, changes int }

// followLinks pins what links and families lead to. It reads a window again if a later one has led back to it.
func (p *pinFinder) followLinks() error {
	for more := true; more; {
		more = false
		for n := range p.windows {
			mayCopy := p.read[n].changes < p.changes && p.mayHaveFamily(n)
			if mayCopy || slices.ContainsFunc(p.order[p.read[n].pins:], p.windows[n].IsAbout) {
				if err := p.followIn(n); err != nil {
					return err
				}
				more = true
			}
			p.read[n] = pinProgress{len(p.order), p.changes}
		}
	}
	return nil
}

func (p *pinFinder) followIn(window int) error {
	g, err := p.graphOf(window)
	if err != nil {
		return err
	}

	for more := true; more; {
		p.addLinked(g)
		more = p.addFamilies(g)
		more = p.addRemovals(g) || more
	}
	p.noteRivals(g)
	for _, id := range g.dropped {
		if _, pinned := p.links[id]; pinned {
			p.dropped[id] = true
		}
	}
	return nil
}

// addLinked pins what the recorded links of a window lead to.
func (p *pinFinder) addLinked(g *linkGraph) {
	for before := -1; before < len(p.order); {
		before = len(p.order)
		for _, l := range g.links {
			if d := p.links[l.cause] & l.forth; d != 0 {
				p.add(l.effect, d)
			}
		}
		for _, l := range slices.Backward(g.links) {
			has := p.links[l.effect]
			if has&causes != 0 {
				p.add(l.cause, l.back)
			}
			if d := has & l.shared; d != 0 {
				p.add(l.cause, d)
			}
		}
	}
}

// load returns the view in a timeline whose keyframe also carries the pins.
func (p *pinFinder) load() (replay.View, error) {
	v, t := p.view, p.view.Timeline()
	if len(p.order) == 0 || slices.Min(p.order) > t.View().Point().Machine { // none is born yet
		return v, nil
	}

	k, own, err := p.run.keyframeFor(max(ExactFrom(t), v.Events()-p.run.slack()))
	newest := max(k.Machine, t.At(t.FirstEvent()).Point().Machine)
	if err != nil || slices.Min(p.order) > newest {
		return v, err
	}
	var lifetimes []positionRange
	err = p.addTo(&k)
	if err == nil && p.withLifetimes {
		lifetimes, err = p.lifetimeSpans(k)
	}
	if err != nil {
		return v, err
	}

	// With a backlog, each timeline takes hundreds of megabytes. So the old one goes first, unless the caller holds it.
	events := v.Events()
	now := v.Now()
	end := min(t.Events(), events+p.run.eventsAhead())
	p.view = replay.View{}
	p.graphs = nil
	for _, of := range lifetimes {
		if err := p.addLifetime(&k, of); err != nil {
			return replay.View{}, err
		}
	}

	p.run.noteGrowth(len(k.Carried), true)
	with, err := p.run.loadFrom(p.ctx, k, own, end)
	if err != nil {
		return replay.View{}, err
	}
	return with.At(events).Later(now), nil
}

// addTo makes a keyframe carry the pins.
func (p *pinFinder) addTo(k *keyframe.Keyframe) error {
	has := bornIn(k.Carried)
	for _, id := range p.order {
		has[id] = true
	}
	needed := func(e *sm.Event) bool { return p.needs(e, has) }
	for n := range p.windows {
		if w := &p.windows[n]; w.To.Events > k.Events || !slices.ContainsFunc(p.order, w.IsAbout) {
			continue
		}
		if err := p.carried(n, needed, func(c keyframe.Carried) { k.Carried = append(k.Carried, c) }); err != nil {
			return err
		}
	}
	k.Carried = inOrder(k.Carried)
	return nil
}

// needs reports whether an event belongs to a pin. A link needs both of its ends.
func (p *pinFinder) needs(e *sm.Event, has map[sm.ID]bool) bool {
	_, pinned := p.links[e.Machine]
	if e.Type != sm.Linked {
		return pinned && (!p.bare || e.Type != sm.Attributed)
	}
	_, causes := p.links[e.Other]
	return !p.bare && (pinned || causes) && has[e.Machine] && has[e.Other]
}

// inOrder sorts events, and drops the repeated ones.
func inOrder(all []keyframe.Carried) []keyframe.Carried {
	slices.SortStableFunc(all, func(a, b keyframe.Carried) int { return cmp.Compare(a.Seq, b.Seq) })
	return slices.CompactFunc(all, func(a, b keyframe.Carried) bool { return a.Seq == b.Seq })
}
