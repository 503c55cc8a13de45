package replay

import (
	"slices"
	"strconv"
	"time"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// calm follows the faults of a run, to know since when the cluster has been left alone.
type calm struct {
	since sm.Time // the end of the last disturbance; in the future while a delay lasts
	seq   uint64  // the event that began it
	rules []faultRule
	made  int  // fault rules so far, including cleared ones
	lost  bool // a fault could not be read, so it may still be at work
	forge bool // a user has written the files of a node

	stopping []string              // nodes that were told to stop since their last start. Raft's shutdown can hang.
	disks    map[string]diskFaults // by node. No event shows those of a node that is down.
}

type diskFaults struct {
	full       bool
	unreadable []uint64
}

// faultRule is a fault rule that is not cleared.
type faultRule struct {
	name  string // "rule 2"
	node  string // whose disk or state machine it hits; empty for messages, and for all nodes
	left  uint64 // how many more times it matches; 0 means no limit
	last  sm.ID  // the operation that it has matched last
	spent bool   // it has reached its limit
}

func ruleName(n int) string { return "rule " + strconv.Itoa(n) }

func (r faultRule) clearedBy(c grammar.Clear) bool { return c.All || r.name == ruleName(c.Rule) }

// faultRulesMax is how many rules a cluster accepts at once. A refused rule gets no number.
const faultRulesMax = 100

// disturb restarts the wait at the end of a disturbance that begins with e.
func (c *calm) disturb(e *sm.Event, lasts time.Duration) {
	if until := e.At + sm.Time(min(max(lasts, 0), durationMax)); until >= c.since {
		c.since, c.seq = until, e.Seq
	}
}

// command handles a command. Clients, snapshots and the passing of time are a cluster's normal work. Other commands disturb it.
func (c *calm) command(e *sm.Event, cmd recorded.Command) {
	if cmd.Class.Passive() || cmd.Class == grammar.WorkClass {
		return
	}
	switch cmd := cmd.Typed.(type) {
	case grammar.Fault:
		c.addRule(cmd)
	case grammar.Clear:
		c.rules = slices.DeleteFunc(c.rules, func(r faultRule) bool { return r.clearedBy(cmd) })
	case grammar.Disk:
		c.setDisk(cmd)
	case grammar.Stop:
		if len(c.stopping) < NodesMax && !slices.Contains(c.stopping, cmd.Node) {
			c.stopping = append(c.stopping, cmd.Node)
		}
	}
	c.lost = c.lost || cmd.Class == grammar.FaultClass && cmd.Typed == nil
	c.forge = c.forge || cmd.Class == grammar.EditClass
	c.disturb(e, 0)
}

func (c *calm) setDisk(cmd grammar.Disk) {
	if c.disks == nil {
		c.disks = map[string]diskFaults{}
	}
	d, known := c.disks[cmd.Node]
	switch {
	case cmd.Fault() == grammar.DiskFull:
		d.full = cmd.State == grammar.DiskFull
	case cmd.Fault() == grammar.DiskNoSync: // it hinders no progress
	case cmd.State == grammar.DiskUnreadable:
		d.unreadable = append(d.unreadable, cmd.Index)
	case cmd.Only == grammar.DiskUnreadable:
		d.unreadable = slices.DeleteFunc(d.unreadable, func(index uint64) bool { return index == cmd.Index })
	default:
		d = diskFaults{}
	}
	if known || len(c.disks) < NodesMax {
		c.disks[cmd.Node] = d
	}
}

// started handles the start of a node.
func (c *calm) started(e *sm.Event) {
	c.stopping = slices.DeleteFunc(c.stopping, func(name string) bool { return name == e.Node })
	c.disturb(e, 0)
}

// addRule handles a fault. It ignores that of a single operation.
func (c *calm) addRule(f grammar.Fault) {
	if f.Machine.Form != 0 || len(c.rules) == faultRulesMax {
		return
	}
	c.made++
	r := faultRule{name: ruleName(c.made), left: f.Count}
	if f.Ops.Node != cond.AllNodes {
		r.node = f.Ops.Node
	}
	c.rules = append(c.rules, r)
}

// hasRule reports whether a rule can still hit a node. See faultRule.node.
func (c *calm) hasRule(node string) bool {
	return slices.ContainsFunc(c.rules, func(r faultRule) bool { return !r.spent && r.node == node })
}

// attribute handles the attributes that show a fault at work.
func (c *calm) attribute(e *sm.Event) {
	switch e.Key {
	case catalog.AttrHeld, catalog.AttrCopy:
		c.disturb(e, 0)
	case catalog.AttrFault:
		f := faultOf(e.Text)
		delay, _ := time.ParseDuration(f.How)
		c.disturb(e, delay)
		c.matched(f.By, e.Machine)
	}
}

// matched counts a match of a rule.
func (c *calm) matched(rule string, op sm.ID) {
	i := slices.IndexFunc(c.rules, func(r faultRule) bool { return r.name == rule })
	if i < 0 || c.rules[i].left == 0 || c.rules[i].last == op {
		return
	}
	c.rules[i].last = op
	c.rules[i].left--
	c.rules[i].spent = c.rules[i].left == 0
}

// health is what is left of a cluster whose faults are healed. Nodes may still be down, or have a disk that hangs.
type health struct {
	healthy []string               // the nodes that run without any fault
	hung    map[string]MachineView // by node: the oldest disk operation that is held
}

func (h health) has(node string) bool { return slices.Contains(h.healthy, node) }

// health returns the state of the nodes. healed is false if there is a fault that raft does not have to overcome.
func (c *calm) health(v View) (h health, healed bool) {
	if c.lost || len(v.cuts().links) > 0 || c.hasRule("") {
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
		if !n.Up || n.Role == catalog.Alone || slices.Contains(c.stopping, name) {
			continue
		}
		if full, unreadable := v.BadDisk(name); full || unreadable != "" || n.Frozen || v.hasDetour(name) {
			return h, false
		}
		if !h.hung[name].Known() && !c.hasRule(name) {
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
