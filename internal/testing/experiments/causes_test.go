package experiments

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

const (
	// healthy is how long a write takes without any factor.
	healthy = sm.Time(10 * time.Millisecond)
	// noticeable is the shortest average wait that the experiment judges.
	noticeable = 4 * healthy
)

// excusedClaims says how many claims of a seed the judge may reject. It removes one rival at a time, so it cannot tell three
// causes apart that each suffice.
var excusedClaims = map[int]int{
	67:  1, // full disks and a frozen follower, on top of a backlog from small batches and a slow network
	74:  1, // a cut, on top of full disks and a slow network
	152: 1, // a slow FSM.Snapshot, on top of dropped requests and of snapshot writes that fill a slow disk
}

// TestCauses removes what each claim blames, and expects half the wait. The claims must also name nine of ten faults and limits
// that matter, or else saying nothing would pass. The judge must reject nine of ten wrong blames, or else saying anything would.
func TestCauses(t *testing.T) {
	tier.Slow(t)
	var matter, named int
	claims := tally{}
	controls := tally{}
	eachCluster(t, func(t *testing.T, c cluster) {
		e := newTrial(t, c)
		rejections := 0
		for _, x := range e.claims {
			v := e.check(x)
			claims[v]++
			if v == rejected {
				rejections++
				t.Logf("rejected: %s", e.describe(x))
			}
			e.judgeWrongBlames(x, controls)
		}
		if rejections > excusedClaims[c.seed] {
			t.Errorf("%d claims are rejected, and %d are excused", rejections, excusedClaims[c.seed])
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

	t.Logf("%d claims: %v. They name %d of %d causes that matter", claims.total(), claims, named, matter)
	if named*10 < matter*9 {
		t.Error("expected that nine of ten causes are named")
	}
	t.Logf("%d wrong blames: %v", controls.total(), controls)
	if controls[rejected]*10 < controls.total()*9 {
		t.Error("expected that nine of ten wrong blames are rejected")
	}
}

// verdict says whether a blame holds, and which allowance it needs for that.
type verdict string

const (
	holds     verdict = "holds"
	withRival verdict = "holds without a rival"
	ifExposed verdict = "holds for later writes"
	ifLifted  verdict = "holds if lifted late"
	rejected  verdict = "rejected"
)

type tally map[verdict]int

func (t tally) total() (sum int) {
	for _, n := range t {
		sum += n
	}
	return sum
}

// check judges what a claim blames.
func (e *trial) check(x claim) verdict {
	blamed := e.blamedBy(x)
	if len(blamed) == 0 || e.blamesBystander(x) {
		return rejected
	}
	return e.judge(x, blamed)
}

// judge finds out whether the wait of a claim halves without some factors. If another cause suffices too, both must go.
// Then the blamed one must still cause half of the wait when the other is gone.
func (e *trial) judge(x claim, blamed []factor) verdict {
	actual := e.wait(x)
	if x.isHalved(actual, e.wait(x, blamed...)) {
		return holds
	}

	for _, rival := range e.rivals(x, blamed) {
		both := slices.Concat(blamed, rival)
		if !x.isHalved(actual, e.wait(x, both...)) {
			continue
		}
		suffices := func(y claim) bool {
			alone := e.wait(y, rival...)
			return !x.isHalved(actual, alone) && x.isHalved(alone, e.wait(y, both...))
		}
		if suffices(x) {
			return withRival
		}
		if suffices(e.exposed(x, blamed, rival)) {
			return ifExposed
		}
	}

	// A run that never had the cause has another past, with other backlogs and backoffs. This one has the same.
	if x.isHalved(actual, e.waitIn(e.lifting(blamed, time.Duration(x.span().From)), x)) {
		return ifLifted
	}
	return rejected
}

// exposed moves the writes of a claim to the start of the blamed fault, if they were still waiting then. Without an earlier
// rival they would be done before it, so only a later write can show that it suffices.
func (e *trial) exposed(x claim, blamed, rival []factor) claim {
	other := e.outcomeOf(e.without(rival...))
	if blamed[0].kind == slowCapture {
		return e.exposedToCapture(x, other)
	}

	start := sm.Time(blamed[0].from)
	next := slices.IndexFunc(other.writes, func(w clientWrite) bool { return w.born >= start })
	x.writes = slices.Clone(x.writes)
	for i, w := range x.writes {
		if next >= 0 && w.born < other.writes[next].born && start < w.answered {
			x.writes[i].born = other.writes[next].born
		}
	}
	return x
}

// exposedToCapture moves a claim from the snapshot that it has met to the first one of another run. A random timer starts those.
func (e *trial) exposedToCapture(x claim, other outcome) claim {
	waiting := x.span()
	captures := e.outcomeOf(e.cluster).captures
	begun := count(captures, func(at sm.Time) bool { return at < (waiting.From+waiting.To)/2 })
	if begun == 0 || len(other.captures) == 0 {
		return x
	}

	shift := other.captures[0] - captures[begun-1]
	x.since = waiting.From + shift
	x.until = waiting.To + shift
	x.writes = slices.Clone(x.writes)
	for i, w := range x.writes {
		x.writes[i].born = max(w.born+shift, other.captures[0])
	}
	return x
}

// isHalved reports whether half of the blamed share of a wait is gone. It leaves out the time of a healthy write, which no
// experiment can remove.
func (x claim) isHalved(before, after sm.Time) bool {
	return before-after >= (before-healthy)*sm.Time(x.percent)/100/2
}

// rivals returns the other factors that may suffice too: each fault, on one node or on all of its nodes.
// The blamed fault on another node is no rival, because the claim should have named it too.
func (e *trial) rivals(x claim, blamed []factor) [][]factor {
	others := slices.DeleteFunc(e.suspects(), func(f factor) bool {
		if x.namesOneNode {
			return slices.Contains(blamed, f)
		}
		return slices.ContainsFunc(blamed, f.isSameFault)
	})
	return slices.AppendSeq(grouped(others), slices.Chunk(others, 1))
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
	all := claim{percent: 100, writes: e.writesWithout(), until: forever}
	return e.wait(all) >= noticeable && all.isHalved(e.wait(all), e.wait(all, fault...))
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
	tier.SlowSweep(t)
	for i, seed := range []int{6041, 5030, 5074, 6155, 6161, 7027, 7089, 7187, 8068, 9141, 9146, 9183, 10188, 11092, 12026, 13075, 14125, 14175, 15039} {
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
		if e.check(x) == rejected {
			e.t.Error(e.describe(x))
		}
	}
}

// TestMisleadingClusters has waits that overlap something slow, which is not their cause.
func TestMisleadingClusters(t *testing.T) {
	tier.Slow(t)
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
