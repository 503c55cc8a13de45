package replay

import (
	"slices"
	"sort"
	"sync"

	"raftscope/internal/base/quantity"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// parsedCommands is what a timeline knows about its commands besides their texts.
type parsedCommands struct {
	mu      sync.RWMutex
	byText  map[string]grammar.RecordedCommand
	bytes   int          // of the texts in byText
	refused map[int]bool // by position
}

// parsedBytesMax limits the texts whose commands are kept. A command takes many times the memory of its text.
const parsedBytesMax = 1 << 20

// CommandAt returns the command of an event. It is the zero value for other events.
func (t *Timeline) CommandAt(event int) grammar.RecordedCommand {
	e := t.Event(event)
	if e.Type != sm.Command {
		return grammar.RecordedCommand{}
	}
	c := t.ParseCommand(e.Text)

	t.parsed.mu.RLock()
	defer t.parsed.mu.RUnlock()
	c.Refused = t.parsed.refused[event]
	return c
}

// IsGiven reports whether an event is a command that the cluster was given. See grammar.IsExpiry for the others.
func (t *Timeline) IsGiven(event int) bool {
	e := t.Event(event)
	return e.Type == sm.Command && !grammar.IsExpiry(e.Text)
}

// ParseCommand is CommandAt for the text of a command, which does not tell whether it was refused. Each text is parsed once.
func (t *Timeline) ParseCommand(text string) grammar.RecordedCommand {
	p := &t.parsed
	p.mu.RLock()
	c, ok := p.byText[text]
	p.mu.RUnlock()
	if ok {
		return c
	}

	c = grammar.RecordedCommand{Typed: grammar.Lenient(text), Class: grammar.ClassOf(text)}
	if t.repairs(c.Typed) {
		c.Class = grammar.RepairClass
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if p.bytes += len(text); p.bytes <= parsedBytesMax {
		if p.byText == nil {
			p.byText = map[string]grammar.RecordedCommand{}
		}
		p.byText[text] = c
	}
	return c
}

// repairs reports whether a command of a verb for faults ends one.
func (t *Timeline) repairs(c grammar.Command) bool {
	switch c := c.(type) {
	case grammar.Disk:
		return c.State == grammar.DiskHeal
	case grammar.Bandwidth:
		options, _ := t.Options()
		return c.Rate == 0 || c.Rate == options.Bandwidth
	}
	return false
}

// setRefused says whether the cluster has refused the command of an event.
func (t *Timeline) setRefused(event int, refused bool) {
	p := &t.parsed
	p.mu.Lock()
	defer p.mu.Unlock()

	if !refused {
		delete(p.refused, event)
		return
	}
	if p.refused == nil {
		p.refused = map[int]bool{}
	}
	p.refused[event] = true
}

// clusterLine is what the first command of a run, cluster, says about the nodes. It never changes.
type clusterLine struct {
	grammar.Cluster
	event uint32
	nodes []string // sorted
	first Members  // at the start
	timed bool     // its timeouts and latencies are known
}

// readClusterLine keeps what the first cluster command says. It ignores an impossible one.
func (t *Timeline) readClusterLine(e *sm.Event, at uint32) {
	if t.cluster.Load() != nil {
		return
	}
	options, exact := grammar.LenientCluster(e.Text)
	if options == nil {
		return
	}
	voters, others := options.Members()
	t.cluster.Store(&clusterLine{
		Cluster: *options, timed: exact, event: at, nodes: slices.Sorted(slices.Values(options.NodeNames())),
		first: Members{Index: 1, Voters: slices.Clip(voters), Others: slices.Clip(others)}, // entry 1 holds the first configuration
	})
	t.noteSource()
}

// clusterLine returns what the cluster command said, or nil if there was none.
func (v View) clusterLine() *clusterLine {
	if c := v.t.cluster.Load(); c != nil && c.event < v.n {
		return c
	}
	return nil
}

// WallClock reports whether the run is that of the embedded cluster on the wall clock. Its timers, disks
// and state machines are real. Only its network is simulated.
func (t *Timeline) WallClock() bool {
	c := t.cluster.Load()
	return c != nil && c.Wall
}

// ChoosesWallClock reports whether an event is the command that starts a cluster on the wall clock.
func ChoosesWallClock(e *sm.Event) bool {
	if e.Type != sm.Command || grammar.ClassOf(e.Text) != grammar.SetupClass {
		return false
	}
	options, _ := grammar.LenientCluster(e.Text)
	return options != nil && options.Wall
}

// isNode reports whether there is a node of that name, started or not.
func (t *Timeline) isNode(name string) bool {
	c := t.cluster.Load()
	return t.node(name) != nil || c != nil && slices.Contains(c.nodes, name) || name != "" && t.Join().Server(name).Node == name
}

// Roster returns the names of all nodes, sorted: those of Nodes, and those that have not started
// yet or are not recorded. The caller must not change the slice.
func (v View) Roster() []string {
	if v.t.Traced() && v.t.Records().Roles {
		return stepAt(&v.t.enrolled, v.n)
	}
	started := v.Nodes()
	all := slices.Clip(started) // other callers share its memory
	if j := v.t.Join(); j != nil {
		for i := range j.Servers {
			all = withNodes(all, j.Servers[i].Node)
		}
	} else if c := v.clusterLine(); c != nil {
		all = withNodes(all, c.nodes...)
	}
	if len(all) > len(started) {
		slices.Sort(all)
	}
	return all
}

// withNodes appends the nodes that names lacks.
func withNodes(names []string, nodes ...string) []string {
	for _, node := range nodes {
		if node != "" && !slices.Contains(names, node) {
			names = append(names, node)
		}
	}
	return names
}

var defaultOptions = sync.OnceValue(func() *grammar.Cluster { return new(grammar.DefaultCluster()) })

// Options returns the options that a run began with. Do not change them. Real servers and traces record none: then ok is
// false, and the options are the defaults.
func (t *Timeline) Options() (options *grammar.Cluster, ok bool) {
	if c := t.cluster.Load(); c != nil {
		return &c.Cluster, true
	}
	return defaultOptions(), false
}

// reloadedSettings has the settings after the command reload at an event. The cluster only records one that it accepts.
type reloadedSettings struct {
	event    uint32
	settings *grammar.Settings
}

// Settings is Timeline.Options for one node, with what the command reload has changed so far.
func (v View) Settings(node string) (options *grammar.Cluster, ok bool) {
	options, ok = v.t.Options()
	all := items(&v.t.reloads)
	if n := sort.Search(len(all), func(i int) bool { return all[i].event >= v.n }); n > 0 {
		options = all[n-1].settings.Of(node)
	}
	return options, ok
}

func (t *Timeline) noteReload(c grammar.Reload, at uint32) {
	options, _ := t.Options()
	before := options.Settings()
	if all := items(&t.reloads); len(all) > 0 {
		before = all[len(all)-1].settings
	}
	push(&t.reloads, reloadedSettings{at, before.After(c)})
}

// rateLimit is a bandwidth command, and its position.
type rateLimit struct {
	grammar.Bandwidth
	event uint32
}

// Bandwidth returns the rate of one direction of a link. Zero means that it has no limit.
func (v View) Bandwidth(from, to string) quantity.Rate {
	for _, l := range slices.Backward(items(&v.t.limits)) {
		if l.event < v.n && l.Links().Covers(from, to) {
			return l.Rate
		}
	}
	options, _ := v.t.Options()
	return options.Bandwidth
}

// HasRates reports whether bytes can take time anywhere in the run so far.
func (t *Timeline) HasRates() bool {
	options, _ := t.Options()
	return options.Bandwidth > 0 || options.DiskRate > 0 || len(items(&t.limits)) > 0
}

// A command is recorded before it runs, and no event says that the cluster refused it. This file derives that. A refused
// command has no events, and no virtual time passes until the next command. So any event before that one proves that it ran.

// takeCommand handles the command at a position.
func (t *Timeline) takeCommand(e *sm.Event, at uint32) {
	push(&t.commands, at)
	t.unproven = nil
	before, c := View{t: t, n: at}, t.ParseCommand(e.Text)
	switch line := before.clusterLine(); {
	case t.carrying && t.CommandAt(int(at)).Refused: // the keyframe has said so
		return
	case t.carrying || line == nil || e.Seq != uint64(at)+1 || c.Class.Passive(): // without all events, the state is not known
	case before.refuses(c.Typed), !line.Wall && before.showsAtOnce(c.Typed):
		t.setRefused(int(at), true)
		if !line.Wall { // the wall clock brings events anyway
			t.unproven = &valueStep[sm.Event]{at, *e}
		}
		return
	}
	t.noteCommand(e, at)
}

// proveCommand withdraws the refusal of the newest command, if the event after it shows that it ran or may have run.
func (t *Timeline) proveCommand(next *sm.Event) {
	if c := t.unproven; next.Type != sm.Command || next.Seq != c.value.Seq+1 {
		t.unproven = nil
		t.setRefused(int(c.event), false)
		t.noteCommand(&c.value, c.event)
	}
}

// showsAtOnce reports whether a command always has an event before the next command, unless it is refused.
func (v View) showsAtOnce(c grammar.Command) bool {
	//raftscope:covers faultCommand
	//raftscope:except Cut Bandwidth Freeze Stop Crash Truncate: a missing event is not taken as a refusal of these
	switch c := c.(type) {
	case grammar.Write, grammar.Read, grammar.Start, grammar.Restart, grammar.Forge, grammar.Recover, grammar.Change, grammar.Transfer, grammar.Restore:
		return true
	case grammar.Timeout, grammar.CorruptRaft:
		return true
	case grammar.Fault:
		return c.Machine.Form != 0
	case grammar.Timeouts:
		return v.runsRaft(c.Node)
	case grammar.Disk:
		return v.runsRaft(c.Node)
	}
	return false
}

func (v View) runsRaft(node string) bool {
	n := v.Node(node)
	return n.Up && n.Role != catalog.Alone
}

// refuses reports whether the state of the cluster rules a command out. Only the writer may call it, for the newest event.
func (v View) refuses(c grammar.Command) bool {
	rules := v.Injected().StandingRules()
	switch c := c.(type) {
	case grammar.Fault:
		return c.Machine.Form == 0 && len(rules) == faultlist.RulesMax || c.Machine.Form != 0 && !v.Find(c.Machine).Known()
	case grammar.Clear:
		return !slices.ContainsFunc(rules, func(r *faultlist.Fault) bool { return r.IsClearedBy(c) })
	case grammar.Release:
		if c.All {
			return len(v.t.held.set(v.n)) == 0
		}
		m := v.Find(c.Machine)
		return !m.Known() || !m.IsHeld()
	case grammar.Heal:
		return len(c.Left) > 0 && !slices.ContainsFunc(v.Injected().CutLinks(), func(l faultlist.Target) bool { return grammar.Cut(c).Covers(l.Node, l.Peer) })
	}
	name := grammar.NodeOf(c)
	if name == "" || name == grammar.LeaderNode {
		return false
	}
	is, disk := v.Node(name), v.Injected().Disk(name)
	alone := is.Up && is.Role == catalog.Alone
	n := grammar.NodeStatus{Up: is.Up && !alone, Queue: alone, Stopping: is.Up && is.Stopping, Frozen: is.Up && is.Frozen, Full: disk.Full, Lost: len(disk.Unreadable) > 0}
	n.NoSync = v.Cache(name).NoSync
	if n.Refuses(c) == nil {
		return false
	}
	// No event says that an abrupt stop has begun, or that a queue is closing.
	n.Stopping = n.Stopping || alone || n.Up && v.isToldToStop(name)
	return n.Refuses(c) != nil
}

// Refusal explains an error of hashicorp/raft. It returns "" if the error is clear on its own.
func Refusal(err string) string { return catalog.Meaning(err) }
