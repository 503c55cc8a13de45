package experiments

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

// noticeable is the shortest average wait that the experiment judges. A healthy write takes a quarter of it, and no factor
// is behind that time.
const noticeable = sm.Time(40 * time.Millisecond)

// TestCauses removes what each claim blames, and expects half the wait. It also expects that the claims name nine of ten
// faults and limits that matter, or else saying nothing would pass.
func TestCauses(t *testing.T) {
	var claims, refuted, matter, named int
	eachCluster(t, func(t *testing.T, c cluster) {
		e := newTrial(t, c)
		e.checkLongest()
		for _, x := range e.claims {
			claims++
			if !e.confirms(x) {
				refuted++
				t.Error(e.describe(x))
			}
		}
		for _, fault := range grouped(e.suspects()) {
			if !e.matters(fault) {
				continue
			}
			matter++
			if e.names(fault) {
				named++
			} else {
				t.Logf("nothing names %v", fault)
			}
		}
	})
	t.Logf("%d of %d claims hold. They name %d of %d causes that matter", claims-refuted, claims, named, matter)
	if named < matter*9/10 {
		t.Error("expected that nine of ten causes are named")
	}
}

// confirms reports whether the wait of a claim halves without what it blames. If another cause suffices too, both must go.
// Then the blamed one must still cause half of the wait when the other is gone.
func (e *trial) confirms(x claim) bool {
	blamed, actual := e.blamedBy(x), e.wait(x)
	if e.blamesBystander(x) {
		return false
	}
	for _, rivals := range e.rivals(x, blamed) {
		if neither := e.wait(x, slices.Concat(blamed, rivals)...); !isHalved(actual, neither) {
			continue
		}
		for _, y := range []claim{x, e.exposed(x, blamed, rivals)} {
			alone := e.wait(y, rivals...)
			if !isHalved(actual, alone) && isHalved(alone, e.wait(y, slices.Concat(blamed, rivals)...)) {
				return true
			}
		}
	}
	// A run that never had the cause has another past, with other backlogs and backoffs. This one has the same.
	began := time.Duration(max(x.since, x.writes[0].born))
	return isHalved(actual, e.waitIn(e.lifting(blamed, began), x))
}

// exposed moves the writes of a claim to the start of the blamed fault, if they were still waiting then. Without an earlier
// rival they would be done before it, so only a later write can show that it suffices.
func (e *trial) exposed(x claim, blamed, rivals []factor) claim {
	if len(blamed) == 0 {
		return x
	}
	if blamed[0].kind == slowCapture && len(x.writes) == 1 {
		return e.exposedToCapture(x, e.outcomeOf(e.without(rivals...)))
	}
	start, all := sm.Time(blamed[0].from), e.writesWithout(rivals...)
	next := slices.IndexFunc(all, func(w clientWrite) bool { return w.born >= start })
	if blamed[0].kind == lossyLink { // which write it hits first is chance
		next = slices.IndexFunc(all, func(w clientWrite) bool { return w.born >= start && w.served-w.born > overdue })
	}
	x.writes = slices.Clone(x.writes)
	for i, w := range x.writes {
		if next >= 0 && w.born < all[next].born && start < w.answered {
			x.writes[i].born = all[next].born
		}
	}
	return x
}

// exposedToCapture moves a wait in which the leader began a snapshot to the first snapshot of another run. A random timer starts those.
func (e *trial) exposedToCapture(x claim, other outcome) claim {
	w := x.writes[0]
	from, to := max(w.born, x.since), min(w.answered, x.until)
	wasHit := slices.ContainsFunc(e.outcomeOf(e.cluster).captures, func(at sm.Time) bool { return w.born <= at && at < (from+to)/2 })
	if !wasHit || len(other.captures) == 0 {
		return x
	}
	if next := slices.IndexFunc(other.writes, func(w clientWrite) bool { return w.born >= other.captures[0] }); next >= 0 {
		w.born = other.writes[next].born
		x.writes, x.since, x.until = []clientWrite{w}, w.born, w.born+to-from
	}
	return x
}

// isHalved leaves out the time of a healthy write, which no experiment can remove.
func isHalved(before, after sm.Time) bool {
	const healthy = noticeable / 4
	return after-healthy <= (before-healthy)/2
}

// rivals returns the sets of other factors that may suffice too: none, and then one or two faults, on one node or on all of theirs.
// The blamed fault on another node is no rival, because the claim should have named it too.
func (e *trial) rivals(x claim, blamed []factor) [][]factor {
	others := slices.DeleteFunc(e.suspects(), func(f factor) bool {
		if x.namesOneNode {
			return slices.Contains(blamed, f)
		}
		return slices.ContainsFunc(blamed, f.isSameFault)
	})
	faults := slices.AppendSeq(grouped(others), slices.Chunk(others, 1))
	all := append([][]factor{nil}, faults...)
	for i, a := range faults {
		for _, b := range faults[:i] {
			all = append(all, slices.Concat(a, b))
		}
	}
	return all
}

func (f factor) isSameFault(other factor) bool { return f.kind == other.kind && f.from == other.from }

// grouped joins the factors that are one fault on several nodes.
func grouped(factors []factor) (faults [][]factor) {
	for i, f := range factors {
		if i == 0 || !f.isSameFault(factors[i-1]) {
			faults = append(faults, nil)
		}
		faults[len(faults)-1] = append(faults[len(faults)-1], f)
	}
	return faults
}

// matters reports whether a fault or limit causes half of all the waiting in a run.
func (e *trial) matters(fault []factor) bool {
	all := claim{writes: e.writesWithout(), until: forever}
	return e.wait(all) >= noticeable && isHalved(e.wait(all), e.wait(all, fault...))
}

// names reports whether a claim blames a fault, or an incident tells the change of the leader that it has triggered.
func (e *trial) names(fault []factor) bool {
	named := e.triggers()
	for _, x := range e.claims {
		named = append(named, e.blamedBy(x)...)
	}
	return slices.ContainsFunc(fault, func(f factor) bool { return slices.Contains(named, f) })
}

// TestRareClusters has seeds with coincidences that the first 200 lack.
func TestRareClusters(t *testing.T) {
	for i, seed := range []int{9141, 5030, 5074, 6041, 6155, 6161, 7027, 7089, 7187, 8068, 9146, 9183, 10188, 11092, 12026, 13075, 14050, 14125, 14175, 15039} {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.SampleFew(t, i)
			newTrial(t, drawCluster(seed)).checkClaims()
		})
	}
}

func (e *trial) checkClaims() {
	if len(e.claims) == 0 {
		e.t.Error("no cause is named")
	}
	for _, x := range e.claims {
		if !e.confirms(x) {
			e.t.Error(e.describe(x))
		}
	}
}

// TestMisleadingClusters has waits that overlap something slow, which is not their cause.
func TestMisleadingClusters(t *testing.T) {
	joining := func(limits ...factor) cluster {
		return cluster{
			leader: "n1", options: "nodes=1 TrailingLogs=5 rpc-timeout=10s snapshot-size=100MB", client: "rate=5", length: 10 * time.Second,
			prelude: "write n1 set x 1 x20 wait; snapshot n1 wait",
			factors: append(limits, factor{node: "n2", text: "add voter n2", from: time.Second}),
		}
	}
	votes := func(node string) factor {
		return factor{slowVotes, node, "delay meta " + node + " by=400ms", time.Second, 8 * time.Second}
	}
	for name, c := range map[string]cluster{
		"a snapshot on a thin link": joining(factor{kind: bandwidth, text: "bandwidth=100Mbit"}, factor{kind: diskRate, text: "disk-rate=10GB/s"}),
		"a snapshot on slow disks":  joining(factor{kind: bandwidth, text: "bandwidth=10Gbit"}, factor{kind: diskRate, text: "disk-rate=50MB/s"}),
		"retries without a leader": {
			leader: "n1", options: "seed=2 ElectionTimeout=3s rpc-timeout=10s", client: "rate=20 retry=on", length: 15 * time.Second,
			factors: []factor{votes("n1"), votes("n2"), votes("n3"), {crashed, "n1", "crash n1", time.Second, time.Second / 2}},
		},
		"a backoff for a full disk": {
			leader: "n1", options: "rpc-timeout=10s", client: "rate=10", length: 9 * time.Second,
			factors: []factor{{fullDisk, "n3", "disk n3 full", time.Second, 0}, {crashed, "n2", "stop n2", 4 * time.Second, 2 * time.Second}},
		},
	} {
		t.Run(name, func(t *testing.T) { newTrial(t, c).checkClaims() })
	}
}

// checkLongest compares each phase's "up to" with its writes.
func (e *trial) checkLongest() {
	for _, p := range e.phases {
		var longest sm.Time
		for _, w := range e.succeededIn(p.Span) {
			longest = max(longest, w.answered-w.born)
		}
		if p.Longest != longest {
			e.t.Errorf("writes took up to %d in %v, expected %d", p.Longest, p.Span, longest)
		}
	}
}

// The phases come from a sample, which misses most writes of this run.
func TestLongestOfManyWrites(t *testing.T) {
	c := cluster{leader: "n1", options: "nodes=1", client: "rate=300", length: 6 * time.Second}
	for _, from := range []time.Duration{time.Second, 4 * time.Second} {
		c.factors = append(c.factors, factor{paused, "n1", "freeze n1 fully", from, 630 * time.Millisecond})
	}
	e := newTrial(t, c)
	if len(e.phases) != 5 {
		t.Errorf("got %d phases, expected 5", len(e.phases))
	}
	e.checkLongest()
}
