package replay

import (
	"cmp"
	"slices"
	"time"

	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// disturbanceTracker tracks when a command or a fault last disturbed the cluster.
type disturbanceTracker struct {
	since sm.Time // the end of the last disturbance; in the future while a delay lasts
	seq   uint64  // the event that began it
	lost  bool    // a fault could not be read, so it may still be at work
	forge bool    // a user has written the files of a node
}

// disturb restarts the wait at the end of a disturbance that begins with e.
func (c *disturbanceTracker) disturb(e *sm.Event, lasts time.Duration) {
	if until := e.At + sm.Time(min(max(lasts, 0), durationMax)); until >= c.since {
		c.since, c.seq = until, e.Seq
	}
}

// command handles a command that disturbs the cluster. Clients, snapshots and the passing of time are its normal work.
func (c *disturbanceTracker) command(e *sm.Event, cmd grammar.RecordedCommand) {
	c.lost = c.lost || cmd.Class == grammar.FaultClass && cmd.Typed == nil
	c.forge = c.forge || cmd.Class == grammar.EditClass
	c.disturb(e, 0)
}

// attribute handles the attributes that show a hold or a duplicate at work.
func (c *disturbanceTracker) attribute(e *sm.Event) {
	if e.Key == catalog.AttrHeld || e.Key == catalog.AttrCopy {
		c.disturb(e, 0)
	}
}

// hit handles the fault of an operation.
func (c *disturbanceTracker) hit(e *sm.Event, f catalog.Fault) {
	delay, _ := time.ParseDuration(f.How)
	c.disturb(e, delay)
}

// hasRule reports whether a rule can still hit a node's disk or state machine. Rules for messages count for cond.AllNodes.
func (v View) hasRule(node string) bool {
	faults := v.Injected()
	return slices.ContainsFunc(faults.StandingRules(), func(rule *faultlist.Fault) bool {
		return cmp.Or(rule.Ops.Node, cond.AllNodes) == node && !faults.IsSpent(rule)
	})
}

// clusterHealth is what is left of a cluster whose faults are healed. Nodes may still be down, or have a disk that hangs.
type clusterHealth struct {
	healthy []string               // the nodes that run without any fault
	hung    map[string]MachineView // by node: the oldest disk operation that is held
}

func (h clusterHealth) has(node string) bool { return slices.Contains(h.healthy, node) }

// health returns the state of the nodes. healed is false if there is a fault that raft does not have to overcome.
func (c *disturbanceTracker) health(v View) (h clusterHealth, healed bool) {
	if c.lost || len(v.cuts().links) > 0 || v.hasRule(cond.AllNodes) {
		return h, false
	}
	h.hung = map[string]MachineView{}
	for _, id := range v.t.held.set(v.n) {
		switch m := v.Machine(sm.ID(id)); {
		case !m.IsHeld():
		case !catalog.IsDisk(m.model()):
			return h, false
		case !h.hung[m.Node()].Known() || m.born < h.hung[m.Node()].born:
			h.hung[m.Node()] = m
		}
	}
	for _, p := range v.Pending() { // delays add up in the queue of a disk
		if m := v.Of(p.Machine); !p.Held && m.Fault().Verb == catalog.FaultDelayed {
			return h, false
		}
	}
	for _, name := range v.Nodes() {
		n := v.Node(name)
		if !n.Up || n.Role == catalog.Alone || v.isToldToStop(name) {
			continue
		}
		if full, unreadable := v.BadDisk(name); full || unreadable != "" || n.Frozen || v.hasDetour(name) {
			return h, false
		}
		if !h.hung[name].Known() && !v.hasRule(name) {
			h.healthy = append(h.healthy, name)
		}
	}
	return h, true
}

// hasDetour reports whether a node has a wrong address for any other.
func (v View) hasDetour(from string) bool {
	return slices.ContainsFunc(v.Nodes(), func(to string) bool {
		_, wrong := v.Detour(from, to)
		return wrong
	})
}
