package html

import (
	"cmp"
	"context"
	"iter"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/outcome"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// treeRoot is a machine that may get a tree. A long run has millions, so it is small, and holds no timeline.
type treeRoot struct {
	kind   string
	id     sm.ID
	born   uint32 // a position
	traits rootTraits
}

func rootOf(m *replay.Machine) treeRoot {
	return treeRoot{kind: m.Kind().Name(), id: m.ID(), born: uint32(m.BornEvent())}
}

func (r treeRoot) ref() cond.Ref { return cond.Ref{Form: cond.ByID, Kind: r.kind, ID: uint64(r.id)} }

// rootTraits say which groups a machine belongs in.
type rootTraits uint16

const (
	isWrite rootTraits = 1 << iota // also an attempt that was retried
	isLost
	wasAcknowledged // and is lost
	gotError
	isUnanswered
	isRead
	isLastRead // the last attempt of a read
	isStale
	isElection
	isRemoval
	isRequest
	isInstalled
	isSnapshot
)

// plainKinds has the traits that only depend on the kind of a machine.
var plainKinds = map[rootTraits][]*sm.Kind{
	isRead:     {catalog.Read},
	isElection: {catalog.Election, catalog.LoggedElection},
	isRemoval:  catalog.WithAliases(catalog.Truncate),
	isRequest:  catalog.AdminRequestKinds(),
	isSnapshot: {catalog.Snapshot, catalog.Restore, catalog.InstallRPC},
}

func traitsOfKind(k *replay.Kind) (all rootTraits) {
	for trait, kinds := range plainKinds {
		if slices.Contains(kinds, k.Model()) {
			all |= trait
		}
	}
	if k.Name() == catalog.Exec.Name() {
		all |= isWrite
	}
	return all
}

// traitsOfCourse returns the traits that depend on what has become of a machine.
func traitsOfCourse(v replay.View, machine *replay.Machine) (all rootTraits) {
	m := v.Of(machine)
	add := func(trait rootTraits, has bool) {
		if has {
			all |= trait
		}
	}
	isLastAttempt := func() bool { return !facts.IsRetried(m) || !v.RetriedAs(machine).Known() }

	switch m.Kind().Name() {
	case catalog.Exec.Name():
		if isLastAttempt() && !facts.ProposesNothing(v, m) {
			status := v.Status(machine)
			add(isLost, v.Outcome(machine).IsGone() && facts.ExtentOf(v, m) == facts.WriteLost)
			add(wasAcknowledged, isLostAfterOK(v, m))
			add(gotError, status == replay.CallFailed)
			add(isUnanswered, status != replay.CallOK && status != replay.CallFailed)
		}
	case catalog.Read.Name():
		add(isLastRead, isLastAttempt())
		add(isStale, facts.IsStale(v, m))
	case catalog.Install.Name():
		add(isInstalled, m.StateName() == catalog.Done)
	}
	return all
}

// isLostAfterOK reports whether a machine is a write that is gone, although its client was told that it has succeeded.
func isLostAfterOK(v replay.View, m replay.MachineView) bool {
	return facts.IsKind(m, catalog.Exec) && v.Status(m.Machine) == replay.CallOK && v.Outcome(m.Machine).IsGone()
}

// mayChange reports whether later events can change the result of traitsOfCourse, unless something undoes acknowledged writes.
func mayChange(v replay.View, m *replay.Machine) bool {
	switch m.Kind().Name() {
	case catalog.Exec.Name(), catalog.Read.Name():
		return !facts.IsSettled(v, m)
	case catalog.Install.Name():
		return v.Of(m).Open()
	}
	return false
}

// rootCensus lists the machines that people ask about, part by part.
type rootCensus struct {
	from      int        // see Source
	roots     []treeRoot // in order of birth
	unsettled []cond.Ref
}

func (c *rootCensus) read(p window.Part) {
	c.settle(p)

	old := len(c.roots)
	for _, k := range p.Timeline().Kinds() {
		ofKind := traitsOfKind(k)
		if ofKind == 0 && k.Name() != catalog.Install.Name() && k.Name() != catalog.Read.Name() {
			continue
		}
		for m := range c.shown(p, p.ByKind(k)) {
			r := rootOf(m)
			r.traits = ofKind | traitsOfCourse(p.View, m)
			c.roots = append(c.roots, r)
			if !p.Last && mayChange(p.View, m) {
				c.unsettled = append(c.unsettled, r.ref())
			}
		}
	}
	slices.SortFunc(c.roots[old:], func(x, y treeRoot) int { return cmp.Compare(x.born, y.born) })
}

// settle asks a part about the machines that were unsettled after the one before. It only knows enough of those that were still open.
func (c *rootCensus) settle(p window.Part) {
	t := p.Timeline()
	c.unsettled = slices.DeleteFunc(c.unsettled, func(ref cond.Ref) bool {
		m := p.Find(ref)
		if !m.Known() || hadEnded(t, m.Machine, t.FirstEvent()) || !p.Last && mayChange(p.View, m.Machine) {
			return false
		}
		c.update(p.View, m.Machine)
		return true
	})
}

// shown yields those of some machines that a part adds to the page. The first part also adds those that are open when it begins.
func (c *rootCensus) shown(p window.Part, all []*replay.Machine) iter.Seq[*replay.Machine] {
	if p.From > c.from {
		return slices.Values(p.Born(all))
	}
	return func(yield func(*replay.Machine) bool) {
		for _, m := range all {
			if !hadEnded(p.Timeline(), m, c.from) && !yield(m) {
				return
			}
		}
	}
}

// hadEnded reports whether a machine was over before a position.
func hadEnded(t *replay.Timeline, m *replay.Machine, position int) bool {
	return m.BornEvent() < position && !t.At(position).Of(m).Open()
}

// finish asks again about the machines on which their parts did not have the last word. It fails like window.Scan.
func (c *rootCensus) finish(ctx context.Context, end replay.View, o *outcome.Outcome) error {
	if o.Has(outcome.Lost) { // the loss can come any time after the write was settled
		writes := func(p window.Part) []*replay.Machine { return slices.Collect(c.shown(p, p.ByKind(catalog.Exec))) }
		if err := facts.EachFinal(ctx, end, c.from, writes, c.update); err != nil {
			return err
		}
	}
	return window.VisitMachines(ctx, end, c.unsettled, c.update)
}

func (c *rootCensus) update(v replay.View, m *replay.Machine) {
	i, found := slices.BinarySearchFunc(c.roots, m.BornEvent(), func(r treeRoot, born int) int { return cmp.Compare(int(r.born), born) })
	if found {
		c.roots[i].traits = traitsOfKind(m.Kind()) | traitsOfCourse(v, m)
	}
}

// with yields the roots that have a trait.
func (c *rootCensus) with(trait rootTraits) iter.Seq[treeRoot] {
	return func(yield func(treeRoot) bool) {
		for _, r := range c.roots {
			if r.traits&trait != 0 && !yield(r) {
				return
			}
		}
	}
}

func (c *rootCensus) count(trait rootTraits) (n int) {
	for range c.with(trait) {
		n++
	}
	return n
}
