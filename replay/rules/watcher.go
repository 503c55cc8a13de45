package rules

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Watcher checks the rules. Give it the kinds, then every event in order. Only one goroutine may
// use it. It ignores events that contradict each other, as in damaged recordings.
type Watcher struct {
	kinds    map[string]*sm.Kind // by name in the events
	states   map[*sm.Kind]*stateMapping
	machines map[sm.ID]watchedMachine  // machines that a rule still needs, except those in logged
	logged   pagedTable[entryLocation] // the machines of the entries in the logs, by ID
	nodes    map[string]*node
	order    []*node // in the order of their first start
	last     *node   // node of the last event

	seq            uint64 // number of the current event
	at             sm.Time
	newEntries     []*entry // entries found on disk whose attributes may follow
	cachedToCheck  []*node  // waiting for checkCached
	configsToCheck []*node  // waiting for checkConfig
	loading        int      // number of nodes that read their log

	places        indexTable
	mismatches    []uint64               // indexes at which logs do not match
	leaders       map[uint64]*leaderTerm // by term
	forgottenTerm uint64                 // leaders may lack the terms up to this one
	committed     requiredEntries
	acked         requiredEntries
	forgeCommand  forgeCommand
	overrides     [causes]overrideHistory
	tampering     Tampering
	cuts          []*powerCut // in order
	joined        bool        // the run is joined from the recordings of real servers
	damaged       bool        // a safety rule is broken
	gaps          bool        // events were lost
	snapshots     bool        // a node may have a snapshot
	installs      bool        // the events show installed and restored snapshots

	newestConfig    indexedConfig // that any node has used
	committedConfig indexedConfig // the newest that any node knows to be committed

	app   appRun
	trace *traceChecker // nil unless the events come from a trace

	divergences []DataDivergence
	wrongStates wrongStates

	kept      []Violation
	count     int
	undecided []Undecided
}

// watchedMachine is a machine that a rule uses.
type watchedMachine interface {
	machineKind() *sm.Kind
	// entered handles a move to a state.
	entered(w *Watcher, e *sm.Event, to machineState)
	// attribute handles a new attribute.
	attribute(w *Watcher, e *sm.Event)
	// ended handles the end of the machine.
	ended(w *Watcher, e *sm.Event)
}

// onlyMoves is part of a watched machine whose attributes and end mean nothing to the rules.
type onlyMoves struct{}

func (onlyMoves) attribute(*Watcher, *sm.Event) {}
func (onlyMoves) ended(w *Watcher, e *sm.Event) { delete(w.machines, e.Machine) }

// entryLocation says where an entry is.
type entryLocation struct {
	node  *node
	index uint64
}

// watchedMachine returns a machine, or nil if no rule needs it.
func (w *Watcher) watchedMachine(id sm.ID) watchedMachine {
	if at := findRow(&w.logged, uint64(id)); at != nil {
		if x := at.node.log.find(at.index); x != nil && x.id == id {
			return x
		}
	}
	return w.machines[id]
}

// dropEntryMachine drops the machine of an entry.
func (w *Watcher) dropEntryMachine(x *entry) {
	delete(w.machines, x.id)
	removeRow(&w.logged, uint64(x.id))
}

// NewWatcher returns a Watcher for a new run.
func NewWatcher() *Watcher {
	return &Watcher{
		kinds: make(map[string]*sm.Kind), states: make(map[*sm.Kind]*stateMapping), machines: make(map[sm.ID]watchedMachine), nodes: make(map[string]*node),
		leaders: make(map[uint64]*leaderTerm),
	}
}

// Violations returns the first KeptMax violations so far, in order. Do not change them.
func (w *Watcher) Violations() []Violation { return slices.Clip(w.kept) }

// Count returns the number of violations so far.
func (w *Watcher) Count() int { return w.count }

// Undecided returns what the rules could not decide so far, in the order in which it first came
// up.
func (w *Watcher) Undecided() []Undecided {
	undecided := slices.Clone(w.undecided)
	for _, r := range all {
		if w.skips(r) {
			undecided = append(undecided, Undecided{r.Name, beyondTraces(r.Name), 1})
		}
	}
	return undecided
}

// cannotDecide counts a case that a rule cannot decide.
func (w *Watcher) cannotDecide(rule, reason string) {
	for i := range w.undecided {
		if u := &w.undecided[i]; u.Rule == rule && u.Reason == reason {
			u.Times++
			return
		}
	}
	w.undecided = append(w.undecided, Undecided{rule, reason, 1})
}

// Take handles the next event. It returns the number of new violations.
func (w *Watcher) Take(e *sm.Event) int {
	before := w.count
	if w.Ends(e) {
		w.EndInstant()
	}
	if e.Seq != w.seq+1 {
		w.eventsLost(e.Seq)
	}
	w.seq, w.at = e.Seq, e.At
	if w.trace != nil && e.Type != sm.Violation {
		w.trace.take(w, e)
		return w.count - before
	}
	w.forgetPlaces()
	if len(w.newEntries) > 0 || w.loading > 0 {
		w.catchUp(e)
	}
	switch e.Type {
	case sm.Born:
		w.born(e)
	case sm.Moved, sm.Failed:
		if s := w.watchedMachine(e.Machine); s != nil {
			s.entered(w, e, w.stateOf(s.machineKind(), e.State))
		}
	case sm.Linked:
		w.linked(e)
	case sm.Attributed:
		w.appAttribute(e)
		if s := w.watchedMachine(e.Machine); s != nil {
			s.attribute(w, e)
		} else if e.Key == catalog.AttrReaches {
			w.nodeOf(e.Node).noteWrongAddress(w, e.Text, e.Seq)
		}
	case sm.Closed, sm.Abandoned:
		if s := w.watchedMachine(e.Machine); s != nil {
			s.ended(w, e)
		}
	case sm.Violation:
		w.reportRecordedViolation(e)
	case sm.Command:
		w.command(e.Text)
		w.app.command(e.Text)
	case sm.Note:
		w.note(e.Text)
		w.noteCache(e)
	}
	return w.count - before
}

// Ends reports whether the instant ends before e, the next event: time has passed, the user gave
// a command, or the process died (a log line without a node). Commands wait until the cluster
// has nothing left to do.
func (w *Watcher) Ends(e *sm.Event) bool {
	return e.Seq == w.seq+1 && (e.At != w.at || e.Type == sm.Command || e.Type == sm.Log && e.Node == "")
}

// EndInstant makes the checks that wait for the end of an instant. It returns the number of new
// violations. Take calls it between two instants. Call it yourself after the last event.
func (w *Watcher) EndInstant() int {
	before := w.count
	w.newEntries = slices.DeleteFunc(w.newEntries, func(x *entry) bool { x.addToLog(w); return true })
	if w.joined {
		w.startServers()
	}
	w.cachedToCheck = slices.DeleteFunc(w.cachedToCheck, func(n *node) bool { return n.checkCached(w) })
	w.configsToCheck = slices.DeleteFunc(w.configsToCheck, func(n *node) bool { return n.checkConfig(w) })
	return w.count - before
}

// catchUp makes the checks that waited for more events of a node. e may belong to another one.
func (w *Watcher) catchUp(e *sm.Event) {
	w.newEntries = slices.DeleteFunc(w.newEntries, func(x *entry) bool {
		if e.Node != x.node.name || e.Machine == x.id {
			return false
		}
		x.addToLog(w)
		return true
	})
	if w.loading == 0 || e.Node == "" {
		return
	}
	switch n := w.nodes[e.Node]; {
	case n == nil || !n.loading:
	case !w.joined:
		n.stopLoading(w, e)
	case w.showsRaftRunning(e):
		n.raftRuns = true
	}
}

// eventsLost handles missing events. The nodes may have changed since. Elections and commits
// that were seen stay true.
func (w *Watcher) eventsLost(next uint64) {
	if next <= w.seq {
		return // the numbers are damaged
	}
	if w.trace != nil {
		w.trace.forgetTerms()
	}
	clear(w.machines)
	w.logged = pagedTable[entryLocation]{}
	w.newEntries, w.cachedToCheck, w.configsToCheck, w.loading = nil, nil, nil, 0
	w.gaps, w.snapshots = true, true
	for _, n := range w.order {
		n.forget()
	}
	w.cannotDecide(DurableLog, "events are missing: what is in the logs is not known until the nodes start again")
}

// nodeOf returns the node with this name. It adds new ones.
func (w *Watcher) nodeOf(name string) *node {
	if w.last != nil && w.last.name == name {
		return w.last
	}
	n := w.nodes[name]
	if n == nil {
		n = &node{name: name, complete: !w.gaps}
		w.nodes[name] = n
		w.order = append(w.order, n)
	}
	w.last = n
	return n
}
