package join

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"raftscope/internal/explain/unjoined"
)

// AmbiguousError is the error of Open if the files have several clusters, and none has replaced all others. Choose one of Clusters.
type AmbiguousError struct{ error }

// separate finds the clusters in the files, unless the caller has chosen one.
func (r *Run) separate(ctx context.Context) error {
	if chosen := r.options.Cluster; chosen != nil {
		r.unjoined = chosen.Unjoined
		return nil
	}

	all, err := r.partition(ctx)
	if err != nil || len(all) <= 1 {
		return err
	}
	r.pin = axisPin{}
	return r.align() // equal requests may have tied lives of different clusters
}

// areApart reports whether two lives are known to be of different clusters.
func areApart(a, b *serverLife) bool {
	return a.cluster != nil && b.cluster != nil && a.cluster != b.cluster
}

// checkCluster fails if the files are of different clusters. But it leaves out those that a newer one has replaced.
func (r *Run) checkCluster() error {
	if r.options.Cluster == nil {
		if err := r.keepNewest(); err != nil {
			return err
		}
	}
	return cmp.Or(r.checkTies(), r.checkLives())
}

func (r *Run) keepNewest() error {
	all := clustersOf(r.lives)
	for _, c := range all {
		c.lives = slices.DeleteFunc(c.lives, func(l *serverLife) bool { return !l.listed }) // a cut has left them out
	}

	replaced := replacedOf(all)
	current := slices.DeleteFunc(slices.Clone(all), func(c *lifeCluster) bool { return replaced[c] })
	if len(current) == 0 { // the wall clocks contradict each other
		current = all
	}
	if len(current) > 1 {
		return AmbiguousError{current[0].differsFrom(current[1])}
	}

	r.unjoined = current[0].unjoined(all)
	isOld := func(l *serverLife) bool { return l.cluster != current[0] }
	for _, l := range r.lives {
		if isOld(l) {
			r.replaced = max(r.replaced, l.end())
		}
	}
	r.forget(isOld)
	return nil
}

// Unjoined returns the nodes that never joined. While the files are followed, they still can.
func (r *Run) Unjoined() unjoined.Nodes {
	if r.options.Follow {
		return unjoined.Nodes{}
	}
	return r.unjoined
}

// differsFrom returns the error that says why two clusters are not one.
func (c *lifeCluster) differsFrom(other *lifeCluster) error {
	if a, b := c.find(other, contradict); a != nil {
		return mixed(a, b, "their leaders or logs contradict each other")
	}
	if a, b := c.find(other, (*serverLife).isTwinOf); a != nil {
		return ranAtOnce(a, b)
	}
	if a, b := c.find(other, areKin); a != nil {
		return mixed(a, b, "they have no store or message in common")
	}
	return mixed(c.lives[0], other.lives[0], "they have no member in common")
}

func mixed(a, b *serverLife, why string) error {
	return fmt.Errorf("%s and %s are of different clusters: %s. Open the files of one cluster", a.path(), b.path(), why)
}

func ranAtOnce(a, b *serverLife) error {
	return fmt.Errorf("%s and %s have two servers with the ID %q that ran at the same time, expected the files of one cluster", a.path(), b.path(), a.server.ID)
}

// lineageSet says which groups are known to be of one cluster. It maps a group to another one of them, up to a last one.
type lineageSet map[*lifeGroup]*lifeGroup

// lineages connects the groups of a server that has restarted with its disk, even if the disk has lost entries.
func (r *Run) lineages() lineageSet {
	all := lineageSet{}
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

func (all lineageSet) of(l *serverLife) *lifeGroup {
	g := l.group
	for all[g] != nil {
		g = all[g]
	}
	return g
}

// checkTies fails if a follower's true leader has no file, and that of another run has taken its place.
func (r *Run) checkTies() error {
	known := r.lineages()
	for _, l := range r.lives[max(0, len(r.lives)-comparedMax):] {
		for _, follower := range r.lives {
			if known.of(l) != known.of(follower) && l.shouldTie(follower) {
				return mixed(l, follower, "one has sent the entries that the other has received, but in other requests")
			}
		}
	}
	return nil
}

// sharedMin is how many requests two lives must have in common before the lack of a tie proves anything.
const sharedMin = 32

// shouldTie reports whether l has sent so many of the entries that a follower has received from it, that they must share anchors.
// A gap can hide that requests were repeated, and those are no anchors.
func (l *serverLife) shouldTie(follower *serverLife) bool {
	to, from := l.peers[follower.server], follower.peers[l.server]
	if to == nil || from == nil || l.stretches > 1 || follower.stretches > 1 {
		return false
	}
	x, y := to.sent.longest, from.received.longest
	first, last := max(x.first, y.first), min(x.last, y.last)
	covers := func(e sentEntries) bool {
		part := float64(last-first) / float64(e.last-e.first)
		return part >= 1.0/16 && part*float64(e.requests) >= sharedMin
	}
	return x.term == y.term && first < last && covers(x) && covers(y)
}
