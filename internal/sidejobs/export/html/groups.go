package html

import (
	"cmp"
	"context"
	"slices"

	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// group is a list of trees.
type group struct {
	Title   string
	Trees   []*tree
	noun    string            // of one root
	roots   []*replay.Machine // all, in the order of the list
	routine bool              // it only gets the room that the other groups leave
}

// Limits of a group.
const (
	groupOpen     = 12 // a longer one is folded at first
	groupFeatured = 3  // the first trees get pictures, and sentences at any cost
)

// Total counts the roots, Missing those without a tree.
func (g *group) Total() int   { return len(g.roots) }
func (g *group) Missing() int { return len(g.roots) - len(g.Trees) }

// Open reports whether the list is visible at first.
func (g *group) Open() bool { return len(g.Trees) <= groupOpen }

// groups sorts what people ask about into groups, the worst first. A machine is only in one of them.
func (b *builder) groups(n *run) (all []*group) {
	taken := make(map[*replay.Machine]bool)
	add := func(title, noun string, routine bool, machines []*replay.Machine) {
		g := &group{Title: title, noun: noun, routine: routine}
		for _, m := range machines {
			if !taken[m] && !b.isEarlier(m) {
				g.roots, taken[m] = append(g.roots, m), true
			}
		}
		if len(g.roots) > 0 {
			all = append(all, g)
		}
	}
	var involved []*replay.Machine
	for _, r := range n.broken {
		involved = append(involved, r.involved...)
	}
	add("Involved in a violation", "involved step", false, involved)
	add("Findings", "finding", false, b.v.Findings())
	add("Writes that were lost", "lost write", false, b.calls(catalog.Exec, b.isLost))
	add("Writes that got an error", "failed write", false, b.calls(catalog.Exec, b.gotError))
	add("Writes without a response", "unanswered write", false, b.calls(catalog.Exec, b.isUnanswered))
	if n.Writes.OK > groupOpen {
		var slowest []*replay.Machine
		for _, w := range n.Slowest {
			slowest = append(slowest, b.t.Machine(w.ID))
		}
		add("The slowest writes that succeeded", "slow write", false, slowest)
	}
	if writes := b.v.ByKind(catalog.Exec); periods.Join(n.table.Periods...).Retried > 0 {
		add("Attempts to write", "attempt", true, writes)
	} else if slices.ContainsFunc(writes, func(m *replay.Machine) bool { return taken[m] }) {
		add("Other writes", "other write", true, writes)
	} else {
		add("Writes", "write", true, writes)
	}
	add("Reads that returned old data", "stale read", false, b.staleReads())
	add("Reads", "read", true, b.ofKinds(catalog.Read))
	add("Elections", "election", false, b.ofKinds(catalog.Election, catalog.LoggedElection))
	add("Removals of entries", "removal", false, b.ofKinds(catalog.WithAliases(catalog.Truncate)...))
	add("Requests of administrators", "request", false, b.ofKinds(catalog.ConfigChange, catalog.Transfer, catalog.UserRestore))
	add("Installs of snapshots", "install", false, b.installs())
	add("Snapshots", "snapshot operation", false, b.ofKinds(catalog.Snapshot, catalog.Restore, catalog.InstallRPC))
	if !b.t.HasRoles() || len(all) == 0 {
		add("Other operations", "other operation", true, slices.DeleteFunc(slices.Clone(b.v.Machines()), func(m *replay.Machine) bool { return len(b.v.Of(m).Causes()) > 0 }))
	}
	return all
}

// ofKinds returns the machines of some kinds, in order of birth.
func (b *builder) ofKinds(kinds ...*sm.Kind) (all []*replay.Machine) {
	for _, k := range b.t.Kinds() {
		if slices.Contains(kinds, k.Model()) {
			all = append(all, b.v.ByKind(k)...)
		}
	}
	slices.SortFunc(all, func(x, y *replay.Machine) int { return cmp.Compare(x.BornEvent(), y.BornEvent()) })
	return all
}

// candidate is a root that may get a tree.
type candidate struct {
	group *group
	place int // in the group
	round int // lower ones come first
}

// candidates returns all roots in the order in which they get room. First come those that the top of the page links to. Then the groups
// take turns, so that a thousand failed writes do not crowd out the elections.
func candidates(groups []*group, linked map[*replay.Machine]bool) (all []candidate) {
	const last = 1 << 30
	for _, g := range groups {
		for i, m := range g.roots {
			switch {
			case linked[m]:
				all = append(all, candidate{g, i, -1})
			case g.routine && i >= groupOpen:
				all = append(all, candidate{g, i, last + i})
			default:
				all = append(all, candidate{g, i, i})
			}
		}
	}
	slices.SortStableFunc(all, func(x, y candidate) int { return cmp.Compare(x.round, y.round) })
	return all
}

// frameBytes is kept free for what the page has around the trees.
const frameBytes = 10_000

// readMax limits builder.read. A machine with a million moves can be in every tree.
const readMax = 1 << 23

// fill gives the groups trees, until room bytes are used.
func (b *builder) fill(ctx context.Context, groups []*group, room int, p *Page) error {
	room -= frameBytes
	for _, c := range candidates(groups, p.content.linked()) {
		if err := ctx.Err(); err != nil {
			return err
		}
		if b.read > readMax+b.v.Events() {
			break
		}
		t := b.tree(c.group.roots[c.place], c.round < 0 || c.place < groupFeatured && !c.group.routine)
		size, err := p.measure("tree", t)
		if err != nil {
			return err
		}
		if room -= size; room < 0 {
			break
		}
		t.place = c.place
		c.group.Trees = append(c.group.Trees, t)
	}
	for _, g := range groups {
		slices.SortFunc(g.Trees, func(x, y *tree) int { return cmp.Compare(x.place, y.place) })
	}
	return nil
}

// linked returns the machines that the top of the page links to.
func (c *content) linked() map[*replay.Machine]bool {
	all := make(map[*replay.Machine]bool)
	for _, f := range c.Findings {
		for _, l := range f.Links {
			all[l.m] = true
		}
	}
	if c.First != nil {
		all[c.First.Ref.m] = true
	}
	return all
}
