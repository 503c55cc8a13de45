package join

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// comparedMax is how many lives of a cluster or a server a costly comparison looks at.
const comparedMax = 64

// lifeCluster is lives that the evidence connects.
type lifeCluster struct{ lives []*serverLife }

// partition gives each life its cluster, and returns the clusters in the order of their starts. Each life begins alone, and the
// strongest evidence merges first. Weaker evidence gives way to more objections.
func (r *Run) partition(ctx context.Context) ([]*lifeCluster, error) {
	lives := slices.SortedStableFunc(slices.Values(r.lives), byBirth)
	for _, l := range lives {
		l.cluster = &lifeCluster{[]*serverLife{l}}
		l.home = r.homeOf(l)
	}

	if err := r.mergeByMessages(ctx, lives); err != nil {
		return nil, err
	}
	mergeByStores(lives)
	mergeByMembers(ctx, lives)
	mergeStrays(ctx, lives)

	all := clustersOf(lives)
	for _, c := range all {
		slices.SortStableFunc(c.lives, byBirth)
	}
	return all, ctx.Err()
}

func byBirth(a, b *serverLife) int { return cmp.Compare(a.born(), b.born()) }

func clustersOf(lives []*serverLife) (all []*lifeCluster) {
	seen := map[*lifeCluster]bool{}
	for _, l := range lives {
		if !seen[l.cluster] {
			seen[l.cluster] = true
			all = append(all, l.cluster)
		}
	}
	return all
}

// lifeRelation is something that can hold between two lives.
type lifeRelation func(a, b *serverLife) bool

// find returns a life of each cluster between which a relation holds, or nil.
func (c *lifeCluster) find(other *lifeCluster, holds lifeRelation) (_, _ *serverLife) {
	for _, a := range c.lives[max(0, len(c.lives)-comparedMax):] {
		for _, b := range other.lives[:min(len(other.lives), comparedMax)] {
			if holds(a, b) {
				return a, b
			}
		}
	}
	return nil, nil
}

func (c *lifeCluster) has(other *lifeCluster, holds lifeRelation) bool {
	a, _ := c.find(other, holds)
	return a != nil
}

// merge moves the lives of another cluster into c, unless there is an objection. Twins always are one.
func (c *lifeCluster) merge(other *lifeCluster, objections ...lifeRelation) {
	objects := func(holds lifeRelation) bool { return c.has(other, holds) }
	if c == other || objects((*serverLife).isTwinOf) || slices.ContainsFunc(objections, objects) {
		return
	}

	for _, l := range other.lives {
		l.cluster = c
	}
	c.lives = append(c.lives, other.lives...)
	other.lives = nil
}

func areKin(a, b *serverLife) bool        { return a.evidence.sharesSeat(&b.evidence) }
func areNeighbors(a, b *serverLife) bool  { return a.home == b.home }
func areConcurrent(a, b *serverLife) bool { return a.overlap(b) > 0 }
func ranTogether(a, b *serverLife) bool   { return areNeighbors(a, b) && areConcurrent(a, b) }
func contradict(a, b *serverLife) bool    { return a.terms.contradicts(&b.terms) }

func repeatCommits(a, b *serverLife) bool {
	return a.server == b.server && a.evidence.hearsSameCommits(&b.evidence)
}

// beginAnew reports whether an ID starts again with other, blank stores.
func beginAnew(a, b *serverLife) bool {
	if a.born() > b.born() {
		a, b = b, a
	}
	if a.server != b.server || !b.startsBlank() || a.succeeds(b) || b.succeeds(a) {
		return false
	}
	return !a.evidence.to.isBlank() || !areNeighbors(a, b)
}

// prefer sorts true before false.
func prefer(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

const (
	// missMax is the miss of a request that a life has not sent around that time.
	missMax = time.Second
	// missMin is how far the wall clocks of two lives on one machine can differ.
	missMin = 50 * time.Microsecond
)

// senderCandidate says that a life may have sent a talk that another one has received.
type senderCandidate struct {
	sender, receiver *serverLife
	echoes           bool
	miss             time.Duration // how far the receiver's times are outside of the sender's calls, on average
}

func (c senderCandidate) isAddressed() bool { return c.sender.evidence.seats[c.receiver.evidence.self] }

// compare sorts the better claim first. Wall clocks can be wrong, and an address can be translated, so none of this is required.
func (c senderCandidate) compare(d senderCandidate) int {
	return cmp.Or(
		prefer(c.miss <= missMin, d.miss <= missMin),
		prefer(c.isAddressed(), d.isAddressed()),
		prefer(c.echoes, d.echoes),
		cmp.Compare(c.miss, d.miss),
		prefer(areNeighbors(c.sender, c.receiver), areNeighbors(d.sender, d.receiver)),
		cmp.Compare(d.sender.overlap(d.receiver), c.sender.overlap(c.receiver)),
	)
}

// mergeByMessages merges each life with those whose requests it has received. Their histories may contradict each other: the rules
// of raft judge that.
func (r *Run) mergeByMessages(ctx context.Context, lives []*serverLife) error {
	var best []senderCandidate
	for _, l := range lives {
		for _, t := range l.evidence.talks {
			if t.sent {
				continue
			}
			claims, err := r.claimsOn(l, t)
			if err := cmp.Or(err, ctx.Err()); err != nil {
				return err
			}
			if len(claims) > 0 {
				best = append(best, slices.MinFunc(claims, senderCandidate.compare))
			}
		}
	}

	slices.SortStableFunc(best, senderCandidate.compare)
	for _, c := range best {
		if areConcurrent(c.sender, c.receiver) {
			c.sender.cluster.merge(c.receiver.cluster)
		}
	}
	for _, c := range best { // a wall clock is wrong, or the true sender is not recorded
		c.sender.cluster.merge(c.receiver.cluster, repeatCommits)
	}
	return nil
}

// claimsOn returns the lives that may have sent what l has received. Every run of a program has the same first requests.
func (r *Run) claimsOn(l *serverLife, received *requestSeries) (all []senderCandidate, err error) {
	for _, sender := range received.peer.lives {
		sent := sender.evidence.talkOn[requestSeriesKey{l.server, true, received.rpc, received.term}]
		isLeader := received.commitMax > 0 || len(received.pulse) > 0 // a vote at another time proves too little
		if sent != nil && (isLeader || areConcurrent(sender, l)) {
			all = append(all, senderCandidate{sender, l, received.matchesHeartbeats(sent), missMax})
		}
	}
	if len(all) < 2 {
		return all, nil
	}

	slices.SortStableFunc(all, senderCandidate.compare)
	for i, c := range all[:min(len(all), comparedMax)] {
		if areConcurrent(c.sender, l) && err == nil {
			all[i].miss, err = r.missOf(c, received.opening)
		}
	}
	return all, err
}

// missOf compares some received requests with what the sender of a claim was sending at that time.
func (r *Run) missOf(c senderCandidate, received []surveyedRequest) (time.Duration, error) {
	first := received[0].from
	own := c.receiver.wall(first) - c.sender.born() + c.sender.first().at
	var sent requestExcerpt
	if err := r.excerpt(&sent, c.sender, c.receiver.server, true, own); err != nil {
		return 0, err
	}

	var sum, count time.Duration
	for _, req := range received {
		at := req.from - first
		if at > confirmReach/2 {
			break
		}
		miss := missMax
		for _, x := range sent.requests[req.Request] {
			miss = min(miss, max(0, x.from-at, at-x.to))
		}
		sum += miss
		count++
	}
	return sum / count, nil
}

// mergeByStores merges each life that starts with used stores with the one that has left them, even if they have lost entries.
func mergeByStores(lives []*serverLife) {
	left := map[*knownServer][]*serverLife{} // the lives whose stores nobody has opened since
	restarted := map[*serverLife]bool{}
	for _, l := range lives {
		candidates := slices.DeleteFunc(slices.Clone(left[l.server]), func(before *serverLife) bool {
			// Two clusters can start from copies of one fixture.
			e := &before.evidence
			isCopy := !restarted[before] && e.started && e.from == l.evidence.from && e.from.term < e.to.term
			return isCopy || !l.canReopen(before)
		})

		if len(candidates) > 0 {
			before := slices.MinFunc(candidates, l.comparePredecessors)
			before.cluster.merge(l.cluster)
			restarted[l] = true
			left[l.server] = slices.DeleteFunc(left[l.server], func(other *serverLife) bool { return other == before })
		}
		left[l.server] = append(left[l.server], l)
	}
}

// canReopen reports whether l may have started with the stores of an earlier life.
func (l *serverLife) canReopen(before *serverLife) bool {
	switch {
	case !l.evidence.started || l.startsBlank() || l.isTwinOf(before):
		return false
	case areNeighbors(l, before):
		return areKin(l, before) || l.fits(before)
	}
	return areKin(l, before) && l.evidence.from.term == before.evidence.to.term
}

// fits reports whether l starts with the stores as another life has left them. The recording of a killed one ends too early.
func (l *serverLife) fits(before *serverLife) bool {
	found, left := l.evidence.from, before.evidence.to
	hasGrown := found.term >= left.term && found.index >= left.index
	return found.equals(left) || hasGrown && !before.shutDown
}

// comparePredecessors sorts the life first that has more likely left its stores to l.
func (l *serverLife) comparePredecessors(a, b *serverLife) int {
	return cmp.Or(
		prefer(a.cluster == l.cluster, b.cluster == l.cluster),
		prefer(areKin(l, a), areKin(l, b)),
		prefer(areNeighbors(l, a), areNeighbors(l, b)),
		prefer(l.overlap(a) <= quietMax, l.overlap(b) <= quietMax),
		prefer(l.fits(a), l.fits(b)),
		prefer(a.last().file == l.first().file, b.last().file == l.first().file),
		cmp.Compare(b.died(), a.died()),
	)
}

// mergeByMembers merges the clusters that have a member in common, but no recorded message. The nearest come first.
func mergeByMembers(ctx context.Context, lives []*serverLife) {
	kinThat := func(holds lifeRelation) func(c, d *lifeCluster) bool {
		return func(c, d *lifeCluster) bool {
			return c.has(d, func(a, b *serverLife) bool { return holds(a, b) && areKin(a, b) })
		}
	}
	mergeAll(ctx, lives, kinThat(ranTogether), contradict, repeatCommits)
	mergeAll(ctx, lives, kinThat(areNeighbors), beginAnew, contradict)
	mergeAll(ctx, lives, kinThat(areConcurrent), beginAnew, contradict)
	mergeAll(ctx, lives, func(c, d *lifeCluster) bool { return c.misses(d) || d.misses(c) }, contradict)
	mergeAll(ctx, lives, func(c, d *lifeCluster) bool { return c.has(d, areKin) }, beginAnew, contradict)
}

// misses reports whether another cluster is only a blank member of c that no message has reached, although c still ran.
func (c *lifeCluster) misses(other *lifeCluster) bool {
	if !other.isSilent() || c.soleMember() != nil || !c.has(other, areKin) {
		return false
	}

	// Wall clocks can be far apart. But c has also outlasted the member if it has elected a leader that the member never saw.
	member := other.lives[0]
	var newest, seen uint64
	for _, l := range c.lives {
		newest = max(newest, l.terms.now.term)
		if haveOneID(l, member) {
			seen = max(seen, l.terms.now.term)
		}
	}
	return member.born() < c.died() || seen < newest
}

// isSilent reports whether the cluster is one server that has never talked, or taken part in an election.
func (c *lifeCluster) isSilent() bool {
	speaks := func(l *serverLife) bool {
		return len(l.peers) > 0 || !l.evidence.to.isBlank() || !haveOneID(l, c.lives[0])
	}
	return len(c.lives) > 0 && !slices.ContainsFunc(c.lives, speaks)
}

// mergeStrays adds the lives without any configuration to the cluster next to them.
func mergeStrays(ctx context.Context, lives []*serverLife) {
	strayThat := func(holds lifeRelation) func(c, d *lifeCluster) bool {
		return func(c, d *lifeCluster) bool { return (c.isStray() || d.isStray()) && c.has(d, holds) }
	}
	mergeAll(ctx, lives, strayThat(ranTogether), beginAnew, contradict)
	mergeAll(ctx, lives, strayThat(areNeighbors), beginAnew, contradict)

	if configured := slices.DeleteFunc(clustersOf(lives), (*lifeCluster).isStray); len(configured) <= 1 {
		mergeAll(ctx, lives, strayThat(areConcurrent), contradict)
	}
}

func (c *lifeCluster) isStray() bool {
	return !slices.ContainsFunc(c.lives, func(l *serverLife) bool { return len(l.members) > 0 })
}

// mergeAll merges all pairs of clusters that belong together, unless there is an objection.
func mergeAll(ctx context.Context, lives []*serverLife, belong func(c, d *lifeCluster) bool, objections ...lifeRelation) {
	all := clustersOf(lives)
	for i := 1; i < len(all) && ctx.Err() == nil; i++ {
		later := all[i]
		for _, c := range slices.Backward(all[:i]) {
			if belong(c, later) {
				c.merge(later, objections...)
			}
			if len(later.lives) == 0 {
				later = c
			}
		}
	}
}
