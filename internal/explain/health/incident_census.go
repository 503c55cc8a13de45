package health

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Census has the incidents that depend on how a run ends, such as lost writes, with their machines. It looks at every call, so it is not for live views.
type Census struct {
	Incidents
	Writes   int
	Installs []*replay.Machine // of snapshots, that succeeded

	v window.Part
}

// takeCensus needs all of a run in one part.
func takeCensus(v window.Part) Census {
	c := Census{v: v}
	c.Installs = c.inState(catalog.Install, catalog.Done)
	staleReads := slices.DeleteFunc(c.All(catalog.Read), func(m *replay.Machine) bool { return !facts.IsStale(v.View, v.Of(m)) })
	c.addWrites()
	c.addInstalls()
	c.add(StaleReads, Details{Machines: staleReads})
	c.add(FailedSnapshots, Details{Machines: slices.DeleteFunc(c.inState(catalog.Snapshot, catalog.Failed), func(m *replay.Machine) bool {
		return v.Of(m).Number(catalog.AttrIndex) == 0 // raft did not even try, mostly because there is nothing new
	})})
	for _, kind := range [...]*sm.Kind{catalog.UserRestore, catalog.ConfigChange, catalog.Transfer} {
		failed := c.inState(kind, catalog.Failed)
		c.add(FailedRequests, Details{Machines: failed, Total: len(c.All(kind))})
	}
	return c
}

// add adds an incident that spans some machines. Without machines, it adds none and returns nil.
func (c *Census) add(kind Kind, d Details) *Incident {
	if len(d.Machines) == 0 {
		return nil
	}
	first, last := d.Machines[0], c.v.Of(d.Machines[len(d.Machines)-1])
	c.Incidents = append(c.Incidents, Incident{Kind: kind, Span: latency.Span{From: first.Born(), To: last.Since()}, Node: first.Node(), Count: len(d.Machines), Details: d})
	return &c.Incidents[len(c.Incidents)-1]
}

func (d *Details) add(m *replay.Machine, worst bool) {
	if d.Machines = append(d.Machines, m); worst {
		d.Worst = append(d.Worst, m)
	}
}

func (c *Census) addWrites() {
	var lost, failed, open Details
	for _, exec := range c.All(catalog.Exec) {
		m, o := c.v.Of(exec), c.v.Outcome(exec)
		switch {
		case catalog.IsDqliteExec(m.Kind().Model()) && o.Entry == nil && !m.Failed(), facts.ProposesNothing(c.v.View, m):
			continue // it only read something
		case facts.IsRetried(m) && c.v.RetriedAs(exec).Known():
			continue // its last attempt stands for the call
		case facts.HasFailed(c.v.View, exec) && !o.Never:
			failed.add(exec, facts.FateOf(c.v.View, exec) == facts.AppliedAnyway)
		case m.Open(), m.Interrupted(), facts.IsRetried(m), o.Never:
			open.add(exec, false)
		}
		if !facts.IsRetried(m) && facts.IsLost(c.v.View, exec, o) {
			lost.add(exec, o.Told == catalog.ToldOK)
		}
		c.Writes++
	}
	failed.Total = c.Writes
	c.add(LostWrites, lost)
	c.add(FailedWrites, failed)
	c.add(Unanswered, open)
	twice, _ := c.v.Doubtful()
	twice = slices.DeleteFunc(twice, func(applied []*replay.Machine) bool { return c.IsEarlier(applied[len(applied)-1]) })
	if len(twice) > 0 {
		c.add(AppliedTwice, Details{Machines: twice[0]}).Count = len(twice)
	}
}

func (c *Census) addInstalls() {
	most := largestGroup(c.Installs, (*replay.Machine).Node)
	same := largestGroup(most, func(m *replay.Machine) uint64 { return c.v.Of(m).Number(catalog.AttrLastIndex) })
	c.add(Installs, Details{Machines: most, Worst: same, Total: len(c.Installs)})
}

func largestGroup[K comparable](all []*replay.Machine, key func(*replay.Machine) K) (most []*replay.Machine) {
	groups := map[K][]*replay.Machine{}
	for _, m := range all {
		k := key(m)
		if groups[k] = append(groups[k], m); len(groups[k]) > len(most) {
			most = groups[k]
		}
	}
	return most
}

// All returns the machines of a kind, without those that had ended before the part.
func (c *Census) All(kind *sm.Kind) []*replay.Machine {
	return slices.DeleteFunc(slices.Clone(c.v.ByKind(kind)), c.IsEarlier)
}

// IsEarlier reports whether a machine had ended before the part.
func (c *Census) IsEarlier(m *replay.Machine) bool {
	return m.BornEvent() < c.v.From && !c.v.Timeline().At(c.v.From).Of(m).Open()
}

func (c *Census) inState(kind *sm.Kind, state string) []*replay.Machine {
	return slices.DeleteFunc(c.All(kind), func(m *replay.Machine) bool { return c.v.Of(m).StateName() != state })
}
