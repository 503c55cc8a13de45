package evidence

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// EntryRun is consecutive entries of one history, all with the same standing.
type EntryRun struct {
	catalog.Range
	Standing CommitStatus
	Counted  bool        // see RangeVersion
	Servers  ServerGroup // those that have all of them
	Commands int         // how many of them are commands, as far as logs still have them
	Partial  bool        // some are only in a snapshot, so there may be more commands
}

// stretches joins the versions that are wanted into stretches.
func (c *Cluster) stretches(wanted func(Range, RangeVersion) bool) (all []EntryRun) {
	var open []int // the stretches that reach the range, so that many stretches take no quadratic time
	for _, r := range c.Ranges {
		open = slices.DeleteFunc(open, func(i int) bool { return all[i].Last+1 < r.First })
		for _, v := range r.Versions {
			if !wanted(r, v) {
				continue
			}
			next := EntryRun{Range: r.Range, Standing: v.Standing, Counted: v.Counted, Servers: c.sorted(v.Servers)}
			next.Commands, next.Partial = commands(r.Range, v.Servers)
			if i := slices.IndexFunc(open, func(i int) bool { return all[i].leadsTo(next) }); i >= 0 {
				s := &all[open[i]]
				s.Last, s.Commands, s.Partial = next.Last, s.Commands+next.Commands, s.Partial || next.Partial
				s.Servers = s.Servers.where(v.Has)
			} else {
				open, all = append(open, len(all)), append(all, next)
			}
		}
	}
	return all
}

func (s EntryRun) leadsTo(next EntryRun) bool {
	return s.Last+1 == next.First && s.Standing == next.Standing && s.Counted == next.Counted &&
		slices.ContainsFunc(s.Servers, next.Servers.has)
}

// fullest returns the first server whose log has most of a range.
func (g ServerGroup) fullest(r catalog.Range) *Server {
	return slices.MaxFunc(g, func(a, b *Server) int { return len(a.Entries(r)) - len(b.Entries(r)) })
}

// commands counts the commands in a range, in the log that has most of it.
func commands(r catalog.Range, servers ServerGroup) (n int, partial bool) {
	most := servers.fullest(r).Entries(r)
	for _, e := range most {
		if e.Type == Command {
			n++
		}
	}
	return n, uint64(len(most)) <= r.Last-r.First
}

// lackedBy returns the entries that others have, and that are gone if a server leads.
func (c *Cluster) lackedBy(s *Server) []EntryRun {
	return c.stretches(func(r Range, v RangeVersion) bool { return r.loses(s, v) })
}

// removedBy returns the entries that other servers remove if one wins an election. Those of another history do not follow it.
func (c *Cluster) removedBy(s *Server) []EntryRun {
	lacked := c.stretches(func(r Range, v RangeVersion) bool { return r.loses(s, v) && !r.hasTwinOf(s, v) }) // raft leaves twins alone
	return slices.DeleteFunc(lacked, func(lost EntryRun) bool { return len(c.rivals(lost.Servers, ServerGroup{s})) == 0 })
}

// uncomparedWith returns the entries that a server may or may not have. A snapshot of its own history has all committed ones.
func (c *Cluster) uncomparedWith(s *Server) []EntryRun {
	return c.stretches(func(r Range, v RangeVersion) bool {
		ofOtherHistory := len(c.rivals(v.Servers, ServerGroup{s})) == 0
		return !v.Has(s) && !r.lacks(s, v) && (ofOtherHistory || r.hasUnmatched(s, v))
	})
}

// loses reports whether a version has writes that are gone if a server leads. Of disputed twins, the other one may be the right one.
func (r Range) loses(s *Server, v RangeVersion) bool {
	mayBeRight := v.support == disputed && r.hasTwinOf(s, v)
	return r.lacks(s, v) && (!v.isRepeat || mayBeRight)
}

// lacks reports whether a server is known not to have a version.
func (r Range) lacks(s *Server, v RangeVersion) bool {
	return !v.Has(s) && (!v.Unmatched || r.Last > s.snapshot.Index) && !r.hasUnmatched(s, v)
}

// hasUnmatched reports whether a server's entries may be those of a snapshot's version.
func (r Range) hasUnmatched(s *Server, snapshot RangeVersion) bool {
	return snapshot.Standing == Committed && slices.ContainsFunc(r.Versions, func(v RangeVersion) bool { return v.Unmatched && v.Has(s) })
}

// sorted returns servers in the order of Cluster.Servers.
func (c *Cluster) sorted(servers ServerGroup) ServerGroup {
	return c.Servers.where(servers.has)
}

// Text returns the stretch in words: "entries 4–9 of n1 and n2 (5 commands)".
func (s EntryRun) Text() string {
	return s.Entries() + " of " + list(s.Servers) + s.count()
}

func (s EntryRun) count() string {
	switch {
	case s.Partial && s.Commands == 0:
		return ""
	case s.Partial:
		return " (at least " + human.Plural(s.Commands, "command") + ")"
	case s.Commands == 0:
		return " (no commands)"
	}
	return " (" + human.Plural(s.Commands, "command") + ")"
}
