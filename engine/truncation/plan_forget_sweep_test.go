package truncation_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/explain/injected"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var (
	forgetSeed  = flag.Int("forget-seed", 0, "the first seed of TestAcknowledgedWriteIsLostAnywhere")
	forgetSeeds = flag.Int("forget-seeds", 14, "how many clusters it tries")
)

// Any 14 seeds in a row try both ways with 3 to 9 voters.
func TestAcknowledgedWriteIsLostAnywhere(t *testing.T) {
	for seed := *forgetSeed; seed < *forgetSeed+*forgetSeeds; seed++ {
		t.Run(fmt.Sprint("seed-", seed), func(t *testing.T) {
			tier.Slow(t)
			t.Parallel()
			loseAcknowledgedAtRandom(t, seed)
		})
	}
}

func loseAcknowledgedAtRandom(t *testing.T, seed int) {
	random := rand.New(rand.NewPCG(uint64(seed), 7))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	voters, way := 3+seed%7, []string{"power", "wipe"}[seed%2]
	nonvoters := random.IntN(min(3, 10-voters))
	options := fmt.Sprintf("seed=%d nodes=%d nonvoters=%d %s %s %s", seed, voters+nonvoters, nonvoters,
		pick("", "disk-mode=pipelined"),
		pick("", "", "SnapshotInterval=200ms SnapshotThreshold=10 TrailingLogs=5"),
		pick("", "", "", "PreVoteDisabled=true", "inflight=8", "MaxAppendEntries=2", "rpc-timeout=10s retransmit=on",
			"fsm=disk", "log-store=monotonic", "log-cache=16 fsm-batch=on"))
	t.Log(options)

	c := start(t, options)
	c.must(pick("advance 1ms", "client rate=60 set=1", "client rate=60 set=1 retry=on"))
	c.must(fmt.Sprintf("advance %dms", 300+random.IntN(300)))

	first, count, subject := c.view().Calls()+1, 1, ""
	switch pick("sent", "sent", "new", "many") {
	case "sent":
		c.must(pick("", "write n1 set older 1 ; ") + "write n1 set mine 1" + pick("", " retry"))
		first = c.view().Calls()
		c.must(pick("advance 1us", "write n1 set newer 1"))
		subject = fmt.Sprint("exec@", first)
	case "many":
		count = 2 + random.IntN(20)
		subject = fmt.Sprint("entries=", count, pick("", " distinct"))
	}

	from, wait := c.view().Events(), pick("", "wait=off")
	c.must(fmt.Sprintf("truncate %s acknowledged=%s %s", subject, way, wait))
	if wait != "" {
		p := c.finish()
		if p.Stage != truncation.Ended || !(replay.Outcome{Fate: p.Fate}).IsGone() {
			t.Errorf("the entry is %s in stage %d. %s", p.Fate, p.Stage, p.Trouble(""))
		}
	}

	if rules := injected.Active(c.view()).Of(faultlist.Rule); len(rules) > 0 {
		t.Errorf("rule %d is left", rules[0].Rule)
	}

	raw := c.readRaw(from)
	if fewest := 2 - voters%2; len(raw.crashed) != fewest {
		t.Errorf("%v have crashed, want %d nodes", raw.crashed, fewest)
	}
	if subject == "" || count > 1 { // the plan may have waited first
		first = c.firstWriteOfPlan(first)
	}
	for n := range uint64(count) {
		raw.mustHaveLost(c, c.exec(first+n))
	}
	c.mustHaveNoFaults()
}

func (c *cluster) exec(n uint64) replay.MachineView {
	return c.view().Find(cond.Ref{Form: cond.Nth, Kind: catalog.Exec.Name(), N: n})
}

// firstWriteOfPlan returns the number of the first call from n on that no background client has made.
func (c *cluster) firstWriteOfPlan(n uint64) uint64 {
	for n < c.view().Calls() && c.view().Client(c.exec(n).Machine) > 0 {
		n++
	}
	return n
}

// rawRun is what the events say from some position on.
type rawRun struct {
	crashed   []string
	succeeded map[sm.ID]int            // the position at which an operation was done
	removed   map[catalog.Position]int // the position at which a node last truncated an entry, or a snapshot replaced it
}

func (c *cluster) readRaw(from int) rawRun {
	raw := rawRun{succeeded: map[sm.ID]int{}, removed: map[catalog.Position]int{}}
	compacted := map[string][]catalog.Position{} // the entries in a node's own snapshot
	run := c.session.Timeline()
	for i := from; i < run.Events(); i++ {
		e := run.Event(i)
		m := run.Machine(e.Machine)
		if e.Type != sm.Moved || m == nil {
			continue
		}

		var at catalog.Position
		at.Term, at.Index, _ = m.Position()
		switch kind, state := m.Kind().Model(), m.Kind().States()[e.State].Name; {
		case kind == catalog.Node && state == catalog.Crashed:
			raw.crashed = append(raw.crashed, m.Node())
		case kind == catalog.Exec && state == catalog.Done:
			raw.succeeded[m.ID()] = i
		case kind == catalog.Entry && (state == catalog.Truncated || state == catalog.Replaced):
			raw.removed[at] = i
		case kind == catalog.Entry && state == catalog.Compacted:
			compacted[m.Node()] = append(compacted[m.Node()], at)
		case kind == catalog.Install && state == catalog.Done:
			for _, at := range compacted[m.Node()] {
				raw.removed[at] = i
			}
		}
	}
	return raw
}

func (raw rawRun) mustHaveLost(c *cluster, write replay.MachineView) {
	c.Helper()
	told, isOK := raw.succeeded[write.ID()]
	if !isOK || write.Text(catalog.AttrTold) != catalog.ToldOK {
		c.Fatalf("%s was not told ok", write.Name())
	}

	v := c.view()
	var at catalog.Position
	at.Term, at.Index, _ = v.Outcome(write.Machine).Entry.Position()
	if raw.removed[at] < told {
		c.Errorf("no node has removed the entry %v of %s after the ok", at, write.Name())
	}
	if leader := v.NewestLeader(); v.Node(leader).Term <= at.Term || v.Entry(leader, at.Term, at.Index).Known() && !slices.Contains(raw.crashed, leader) {
		c.Errorf("the leader %s has had the entry %v of %s", leader, at, write.Name())
	}
}

func (c *cluster) mustHaveNoFaults() {
	c.Helper()
	v := c.view()
	for _, node := range v.Roster() {
		isCut := slices.ContainsFunc(v.Roster(), func(peer string) bool { return v.IsCut(node, peer) })
		if isCut || v.Cache(node).NoSync || !v.Node(node).Up {
			c.Errorf("%s is left with a fault: cut %t, no sync %t, up %t", node, isCut, v.Cache(node).NoSync, v.Node(node).Up)
		}
	}
}
