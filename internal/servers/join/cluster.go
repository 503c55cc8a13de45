package join

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
)

// comparedMax is how many lives checkHistories compares with all others: the newest.
const comparedMax = 64

// checkCluster fails if the files are of different clusters. But if a new cluster has appended to the files of an old one, it
// leaves out the old one. Lives that messages tie together are of one cluster, whatever they say: the rules of raft judge those.
func (r *Run) checkCluster() error {
	if err := r.checkMembers(); err != nil {
		return err
	}
	if err := r.checkHistories(); err != nil {
		return err
	}
	return r.checkLives()
}

func mixed(a, b *life, why string) error {
	return fmt.Errorf("%s and %s are of different clusters: %s. Open the files of one cluster", a.path(), b.path(), why)
}

// checkMembers fails unless common members connect all lives. A server that has not joined a cluster yet fits any.
func (r *Run) checkMembers() error {
	rest := slices.DeleteFunc(slices.Clone(r.lives), func(l *life) bool { return len(l.members) == 0 })
	if len(rest) == 0 {
		return nil
	}
	first := rest[0]
	known := map[*server]bool{first.server: true}
	for before := 0; len(rest) != before; {
		before = len(rest)
		rest = slices.DeleteFunc(rest, func(l *life) bool {
			all := slices.AppendSeq(slices.AppendSeq([]*server{l.server}, maps.Keys(l.members)), maps.Keys(l.peers))
			if !slices.ContainsFunc(all, func(s *server) bool { return known[s] }) {
				return false
			}
			for _, s := range all {
				known[s] = true
			}
			return true
		})
	}
	if len(rest) > 0 {
		return mixed(first, rest[0], "they have no member in common")
	}
	return nil
}

// lineages says which groups are known to be of one cluster. It maps a group to another one of them, up to a last one.
type lineages map[*group]*group

// lineages connects the groups of a server that has restarted with its disk, even if the disk has lost entries.
func (r *Run) lineages() lineages {
	all := lineages{}
	for _, s := range r.roster.all() {
		for i := 1; i < len(s.lives); i++ {
			before, l := s.lives[i-1], s.lives[i]
			nearby := filepath.Dir(before.last().file.path) == filepath.Dir(l.first().file.path)
			if a, b := all.of(before), all.of(l); a != b && nearby && l.terms.stored >= max(2, before.terms.begin.term) {
				all[b] = a
			}
		}
	}
	return all
}

func (all lineages) of(l *life) *group {
	g := l.group
	for all[g] != nil {
		g = all[g]
	}
	return g
}

func (r *Run) checkHistories() error {
	newest := slices.SortedStableFunc(slices.Values(r.lives), func(a, b *life) int { return cmp.Compare(b.end(), a.end()) })
	known, old := r.lineages(), map[*group]bool{}
	current := known.of(newest[0])
	for i, l := range newest[:min(len(newest), comparedMax)] {
		for _, earlier := range newest[i+1:] {
			a, b := known.of(earlier), known.of(l)
			if a == b || old[a] || old[b] {
				continue
			}
			switch why := contradiction(l, earlier); {
			case why == "":
			case a != current && l.group.sharesFile(earlier.group):
				old[a] = true
			default:
				return mixed(earlier, l, why)
			}
		}
	}
	if i := slices.IndexFunc(newest, func(l *life) bool { return old[known.of(l)] }); i >= 0 {
		// Whatever ended before the end of an old cluster is old too.
		r.replaced = newest[i].end()
		r.forget(func(l *life) bool { return known.of(l) != current && (old[known.of(l)] || l.end() <= r.replaced) })
	}
	return nil
}

// contradiction says why two lives that no message ties together are of different clusters, or returns "".
func contradiction(a, b *life) string {
	switch {
	case a.terms.contradicts(&b.terms):
		return "their leaders or logs contradict each other"
	case a.shouldTie(b) || b.shouldTie(a):
		return "one has sent the entries that the other has received, but in other requests"
	}
	return ""
}

// sharedMin is how many requests two lives must have in common before the lack of a tie proves anything.
const sharedMin = 32

// shouldTie reports whether l has sent so many of the entries that a follower has received from it, that they must share anchors.
// A gap can hide that requests were repeated, and those are no anchors.
func (l *life) shouldTie(follower *life) bool {
	to, from := l.peers[follower.server], follower.peers[l.server]
	if to == nil || from == nil || l.stretches > 1 || follower.stretches > 1 {
		return false
	}
	x, y := to.sent.longest, from.received.longest
	first, last := max(x.first, y.first), min(x.last, y.last)
	covers := func(e entries) bool {
		part := float64(last-first) / float64(e.last-e.first)
		return part >= 1.0/16 && part*float64(e.requests) >= sharedMin
	}
	return x.term == y.term && first < last && covers(x) && covers(y)
}

// sharesFile reports whether a life of g begins in the file in which one of an earlier group ends.
func (g *group) sharesFile(earlier *group) bool {
	return slices.ContainsFunc(earlier.lives, func(before *life) bool {
		return slices.ContainsFunc(before.server.lives, func(l *life) bool {
			return l.first().file == before.last().file && l.begin() >= before.end() && slices.ContainsFunc(g.lives, func(m *life) bool { return m.server == l.server })
		})
	})
}
