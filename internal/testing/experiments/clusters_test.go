package experiments

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/replay/grammar"
)

// kind is a kind of fault or limit.
type kind string

// The faults, which hit one node or the link from the first leader to it.
const (
	slowDisk    kind = "slow disk"
	heldDisk    kind = "held disk"
	fullDisk    kind = "full disk"
	failingDisk kind = "failing disk"
	slowVotes   kind = "slow votes"
	slowFSM     kind = "slow FSM"
	heldFSM     kind = "held FSM"
	slowLink    kind = "slow link"
	cutLink     kind = "cut link"
	lossyLink   kind = "lossy link"
	thinLink    kind = "thin link"
	crashed     kind = "crashed"
	frozen      kind = "frozen"
	paused      kind = "paused"
)

// The limits, which are options of the cluster.
const (
	smallBatches kind = "MaxAppendEntries"
	farNetwork   kind = "net"
	bandwidth    kind = "bandwidth"
	diskRate     kind = "disk-rate"
	slowCapture  kind = "fsm-snapshot"
)

// The faults by what they hit. A node gets at most one of each family, because the end of one can end another.
var (
	diskFaults    = []kind{slowDisk, heldDisk, fullDisk, failingDisk, slowVotes}
	fsmFaults     = []kind{slowFSM, heldFSM}
	linkFaults    = []kind{slowLink, cutLink, lossyLink, thinLink}
	processFaults = []kind{crashed, frozen, paused}
)

// ruleFaults are those whose command adds a numbered rule.
var ruleFaults = []kind{slowDisk, heldDisk, failingDisk, slowVotes, slowFSM, heldFSM, slowLink, lossyLink}

// factor is a fault or a limit: something that can make writes wait, and that an experiment can take away.
type factor struct {
	kind  kind
	node  string        // empty for a limit
	text  string        // the command without for=, or the option
	from  time.Duration // since the client's start
	lasts time.Duration // 0 means until the end
}

func (f factor) isLimit() bool { return f.node == "" }

func (f factor) String() string {
	if f.lasts > 0 {
		return fmt.Sprintf("%s for=%s", f.text, f.lasts)
	}
	return f.text
}

// cluster is a scenario with one client, whose writes do not wait for each other.
type cluster struct {
	seed      int      // from which it was drawn
	leader    string   // the first one
	followers []string // the other voters
	nonvoter  string

	options string        // of the cluster, without the limits
	prelude string        // commands between the first election and the client's start
	client  string        // its options
	factors []factor      // in the order of their starts
	length  time.Duration // from the client's start to the end
}

// without returns the same cluster without some of its faults and limits.
func (c cluster) without(gone ...factor) cluster {
	hasLossyLink := slices.ContainsFunc(c.factors, func(f factor) bool { return f.kind == lossyLink })
	var kept []factor
	for _, f := range c.factors {
		switch {
		case !slices.Contains(gone, f):
			kept = append(kept, f)
		case hasLossyLink && slices.Contains(ruleFaults, f.kind): // a rule's number decides what it drops, so an idle rule keeps the numbers of the others
			kept = append(kept, factor{node: f.node, text: f.text + " skip=1000000", from: f.from, lasts: f.lasts})
		}
	}
	c.factors = kept
	return c
}

// lifting returns a cluster that runs the same until some time, when some factors end. It keeps the limits that no command ends.
func (c cluster) lifting(gone []factor, at time.Duration) cluster {
	hasBegun := func(f factor) bool { return f.isLimit() || f.from < at }
	c = c.without(slices.DeleteFunc(slices.Clone(gone), hasBegun)...)
	for i, f := range c.factors {
		switch {
		case !slices.Contains(gone, f):
		case f.kind == bandwidth:
			c.factors = append(c.factors, c.unlimitedLinks(at)...)
		case !f.isLimit() && (f.lasts == 0 || f.from+f.lasts > at):
			c.factors[i].lasts = at - f.from
		}
	}
	slices.SortStableFunc(c.factors, func(a, b factor) int { return cmp.Compare(a.from, b.from) })
	return c
}

// unlimitedLinks returns the commands that end the cluster's limit on bandwidth. They leave a link alone that has its own.
func (c cluster) unlimitedLinks(at time.Duration) (all []factor) {
	voters := append([]string{c.leader}, c.followers...)
	for _, to := range voters {
		isThin := slices.ContainsFunc(c.factors, func(f factor) bool { return f.kind == thinLink && f.node == to })
		for _, from := range voters {
			if from != to && (from != c.leader || !isThin) {
				all = append(all, factor{node: to, text: "bandwidth " + from + ">" + to + " none", from: at})
			}
		}
	}
	return all
}

// scenario returns the text that `raftscope run` takes.
func (c cluster) scenario() string {
	lines := []string{"cluster leader=" + c.leader + " " + c.options, "run until leader", c.prelude, "client set=1 " + c.client}
	var now time.Duration
	for _, f := range c.factors {
		if f.isLimit() {
			lines[0] += " " + f.text
			continue
		}
		if f.from > now {
			lines = append(lines, fmt.Sprint("advance ", f.from-now))
			now = f.from
		}
		lines = append(lines, f.String())
	}
	return strings.Join(lines, "\n") + fmt.Sprintf("\nadvance %s\n", c.length-now)
}

// generator draws a cluster.
type generator struct {
	cluster
	random *rand.Rand
}

// drawCluster returns a cluster with 3 to 5 voters, a nonvoter, and up to three faults. Each of these can hit several nodes.
func drawCluster(seed int) cluster {
	g := generator{random: rand.New(rand.NewPCG(uint64(seed), 0)),
		seed: seed}
	g.drawMembers(seed)
	g.drawLoad()
	g.drawLimits()
	for range pick(&g, 0, 1, 1, 2, 2, 2, 3, 3, 3, 3) {
		g.drawFault()
	}
	slices.SortStableFunc(g.factors, func(a, b factor) int { return cmp.Compare(a.from, b.from) })
	return g.cluster
}

func pick[T any](g *generator, choices ...T) T { return choices[g.random.IntN(len(choices))] }

func (g *generator) between(low, high int) int { return low + g.random.IntN(high-low+1) }

func (g *generator) milliseconds(low, high int) time.Duration {
	return time.Duration(g.between(low, high)) * time.Millisecond
}

func (g *generator) drawMembers(seed int) {
	var voters []string
	for _, i := range g.random.Perm(pick(g, 3, 3, 3, 4, 5)) {
		voters = append(voters, fmt.Sprint("n", i+1))
	}
	g.leader, g.followers = voters[0], voters[1:]
	g.nonvoter = fmt.Sprint("n", len(voters)+1)
	g.options = fmt.Sprintf("seed=%d nodes=%d nonvoters=1 disk-mode=%s inflight=%d rpc-timeout=%s",
		seed, len(voters)+1, pick(g, "sync", "pipelined"), pick(g, 1, 2, 2, 8), pick(g, "500ms", "10s"))
}

func (g *generator) drawLoad() {
	g.prelude = "advance 300ms"
	g.length = g.milliseconds(4500, 6000)
	g.client = fmt.Sprintf("rate=%d size=%dKB retry=%s", g.between(12, 20), g.between(20, 40), pick(g, "on", "off"))
	if takesSnapshots := pick(g, true, false, false); !takesSnapshots {
		return
	}
	g.options += fmt.Sprintf(" SnapshotThreshold=20 SnapshotInterval=300ms TrailingLogs=5 snapshot-size=%dKB snapshot-disk=%s",
		g.between(300, 1200), pick(g, "own", "shared"))
	if pick(g, true, false, false, false) {
		g.limit(slowCapture, g.milliseconds(200, 700).String())
	}
}

// drawLimits leaves half of the clusters without a limit.
func (g *generator) drawLimits() {
	switch g.random.IntN(8) {
	case 0:
		g.limit(smallBatches, "1")
		g.limit(farNetwork, g.milliseconds(40, 90).String())
	case 1:
		g.limit(smallBatches, pick(g, "1", "2"))
	case 2:
		g.limit(bandwidth, fmt.Sprint(g.between(5, 12), "Mbit"))
	case 3:
		g.limit(diskRate, fmt.Sprint(g.between(800, 2000), "KB/s"))
	}
}

func (g *generator) limit(k kind, value string) {
	g.factors = append(g.factors, factor{kind: k, text: string(k) + "=" + value})
}

func (g *generator) drawFault() {
	family := pick(g, diskFaults, diskFaults, diskFaults, linkFaults, linkFaults, linkFaults, processFaults, processFaults, fsmFaults)
	f := factor{kind: pick(g, family...), from: g.milliseconds(600, 3000)}
	if ends := pick(g, true, true, false); ends {
		f.lasts = g.milliseconds(300, 2000)
	}
	for _, f.node = range g.drawVictims(f.kind) {
		isRival := func(other factor) bool { return other.node == f.node && slices.Contains(family, other.kind) }
		if !slices.ContainsFunc(g.factors, isRival) {
			f.text = g.command(f.kind, f.node)
			g.factors = append(g.factors, f)
		}
	}
}

// drawVictims returns the nodes that a fault hits. Some groups only matter together, and the nonvoter never does.
func (g *generator) drawVictims(k kind) []string {
	needed := (len(g.followers) + 1) / 2
	tooMany := g.followers[needed-1:] // the others are no majority
	spare := g.followers[needed:]     // a commit needs all the others
	leader := []string{g.leader}
	if slices.Contains(linkFaults, k) {
		leader = g.followers
	}
	return pick(g, leader, leader, tooMany, tooMany, spare, spare, g.followers[:1], g.followers[:1], []string{g.nonvoter})
}

func (g *generator) command(k kind, node string) string {
	link, delay := g.leader+">"+node, g.milliseconds(40, 120)
	return map[kind]string{
		slowDisk:    fmt.Sprintf("delay disk %s by=%s", node, delay),
		heldDisk:    "hold append " + node,
		fullDisk:    "disk " + node + " full",
		failingDisk: "fail append " + node,
		slowVotes:   fmt.Sprintf("delay meta %s by=%s", node, 3*delay),
		slowFSM:     fmt.Sprintf("delay fsm %s by=%s", node, delay),
		heldFSM:     "hold fsm " + node,
		slowLink:    fmt.Sprintf("delay message %s by=%s", link, delay),
		cutLink:     "cut " + g.leader + " | " + node,
		lossyLink:   "drop append-rpc " + link + " p=0.2",
		thinLink:    fmt.Sprintf("bandwidth %s %dMbit", link, g.between(2, 4)),
		crashed:     "crash " + node,
		frozen:      "freeze " + node,
		paused:      "freeze " + node + " fully",
	}[k]
}

func TestClustersHaveEveryKind(t *testing.T) {
	drawn := map[kind]bool{}
	for seed := range 200 {
		c := drawCluster(seed)
		if _, err := grammar.ParseFile("cluster", strings.NewReader(c.scenario())); err != nil {
			t.Fatalf("%v in:\n%s", err, c.scenario())
		}
		for _, f := range c.factors {
			drawn[f.kind] = true
		}
	}
	limits := []kind{smallBatches, farNetwork, bandwidth, diskRate, slowCapture}
	for _, k := range slices.Concat(diskFaults, fsmFaults, linkFaults, processFaults, limits) {
		if !drawn[k] {
			t.Errorf("no cluster has %q", k)
		}
	}
}
