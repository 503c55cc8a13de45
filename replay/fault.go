package replay

import (
	"slices"
	"sort"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// noteCommand remembers a command that was not refused, for later questions.
func (t *Timeline) noteCommand(e *sm.Event, at uint32) {
	c := t.ParseCommand(e.Text)
	if !c.Class.Passive() && c.Class != grammar.WorkClass {
		t.injected.Take(View{t: t, n: at}.meaningOf(c, e.At))
		t.live.disturbances.command(e, c)
	}

	switch typed := c.Typed.(type) {
	case grammar.Cut, grammar.Heal:
		push(&t.cutting, at)
	case grammar.Bandwidth:
		push(&t.limits, rateLimit{typed, at})
	case grammar.Cluster:
		t.readClusterLine(e, at)
	case grammar.Reload:
		if typed.Node == cond.AllNodes || t.isNode(typed.Node) {
			t.noteReload(typed, at)
		}
	}
	if c.Class == grammar.FaultClass {
		push(&t.faults, at)
	}
}

// meaningOf returns the command after a view, with what its words mean there.
func (v View) meaningOf(c grammar.RecordedCommand, at sm.Time) faultlist.Command {
	options, _ := v.t.Options()
	meant := faultlist.Command{RecordedCommand: c, Event: v.Events(), At: at, Options: options, Nodes: v.Roster()}

	if f, _ := c.Typed.(grammar.Fault); f.Machine.Form != 0 {
		if op := v.Find(f.Machine); op.Known() {
			meant.Op = op.ID()
			meant.Ops = op.selectedBy()
		}
	}
	return meant
}

// Injected returns the faults that a user has injected.
func (v View) Injected() faultlist.List { return v.t.injected.At(v.Events()) }

// isToldToStop reports whether a node has got the command stop since its last start.
func (v View) isToldToStop(node string) bool {
	life := v.Newest(catalog.Node, node)
	return life.Known() && v.Injected().StopSince(node, life.BornEvent()) != nil
}

// Faults returns the positions of the commands that inject a fault, such as cut and freeze, without refused ones.
// The caller must not change the slice.
func (v View) Faults() []uint32 { return v.soFar(&v.t.faults) }

// CutCommands returns the positions of the commands cut and heal. Only they change IsCut. The caller must not change the slice.
func (v View) CutCommands() []uint32 { return v.soFar(&v.t.cutting) }

// This file tells the list of faults what only the operations know.

// noteHit handles the attribute catalog.AttrFault. m is nil if a long run has forgotten it.
func (t *Timeline) noteHit(m *Machine, e *sm.Event, at uint32) {
	f := faultOf(e.Text)
	t.live.disturbances.hit(e, f)

	if f.By != "" && m != nil && m.model() == catalog.Entry {
		if m.followsInBatch(m.life.hitBatch) {
			return
		}
		m.life.hitBatch = m
	}
	t.injected.Hit(f.By, e.Machine, int(at))
}

// followsInBatch reports whether an entry that a rule hits is in the batch of an earlier one, which may be nil. A rule fires once
// for a batch, and marks all of its entries before the first one moves.
func (m *Machine) followsInBatch(first *Machine) bool {
	return first != nil && first != m && unpackState(first.now.Load()) == unpackState(m.now.Load())
}

// selectedBy returns what a rule would have to select to hit the machine's operation.
func (m MachineView) selectedBy() grammar.OpSelector {
	kind := m.Kind().Name()
	if from, to, ok := m.Ends(); ok {
		return grammar.OpSelector{Kind: kind, From: from, To: to, Answers: catalog.IsMessage(m.model()) && m.StateName() != catalog.Sent}
	}
	if m.model() == catalog.Entry {
		kind = grammar.FSM
	}
	return grammar.OpSelector{Kind: kind, Node: m.Node()}
}

// LastEffect returns when a spent fault that holds nothing stopped acting, or faultlist.Forever.
func (v View) LastEffect(f *faultlist.Fault) sm.Time {
	v = v.Later(0) // only events end an effect, and not the time that passes after the last one
	ops, end := v.Injected().Operations(f)
	if end > v.Now() { // the keyframe knows more than a moment before it
		return faultlist.Forever
	}

	for _, op := range ops {
		end = max(end, v.endOfEffect(f, v.Machine(op)))
	}
	return end
}

// finalEffect is endOfEffect, but faultlist.Forever while another fault can still change that.
func (v View) finalEffect(f *faultlist.Fault, id sm.ID) sm.Time {
	op := v.Machine(id)
	if op.Known() && op.finishedAt() == faultlist.Forever {
		return faultlist.Forever
	}
	return v.endOfEffect(f, op)
}

// endOfEffect returns when a fault stopped acting on an operation that it does not hold, or faultlist.Forever.
func (v View) endOfEffect(f *faultlist.Fault, op MachineView) sm.Time {
	if !op.Known() {
		return 0
	}

	switch holds := op.Holds(); {
	case f.Command.(grammar.Fault).Verb == grammar.Hold && len(holds) > 0:
		return min(op.finishedAt(), holds[len(holds)-1].To, v.Now())
	case op.Fault().Over(): // the sender of a dropped message waits on
		return op.setSinceFault(catalog.AttrFault)
	}
	return op.finishedAt()
}

// finishedAt returns when the work ended that a fault has hit, or faultlist.Forever.
func (m MachineView) finishedAt() sm.Time {
	end := faultlist.Forever
	if motion, took := m.Motion(); motion != Running {
		end = m.Born() + took
	}

	switch m.model() {
	case catalog.Entry: // it stays in the log after its apply
		if _, applied, ok := m.Entered(catalog.EntryApplied); ok {
			end = min(end, applied)
		}
	case catalog.Replication: // it continues after it has read a snapshot
		end = min(end, m.setSinceFault(catalog.AttrReading))
	}
	return end
}

// setSinceFault returns when an attribute was first set from the machine's last fault on, or faultlist.Forever.
func (m MachineView) setSinceFault(key string) sm.Time {
	at := faultlist.Forever
	for _, event := range slices.Backward(m.events()) {
		w := m.row(event)
		if w.typ != sm.Attributed {
			continue
		}

		set := m.t().strings.get(w.key)
		if set == key {
			at = w.at
		}
		if set == catalog.AttrFault {
			return at
		}
	}
	return faultlist.Forever
}

// cutSet holds the links that were cut after some number of cut and heal commands. It never
// changes.
type cutSet struct {
	lines int
	links map[networkLink]bool
}

// networkLink is one direction between two nodes.
type networkLink struct{ from, to string }

// IsCut reports whether the link from one node to another was cut, in this direction. The cut and
// heal commands tell: no machine knows about a cut link until a message is lost on it.
func (v View) IsCut(from, to string) bool { return v.cuts().links[networkLink{from, to}] }

// CutOff reports whether a node was cut off from a majority of the voters that it knows. A voter
// counts as reachable if messages pass both ways.
func (v View) CutOff(node string) bool {
	if len(v.cuts().links) == 0 {
		return false
	}
	q := v.Quorum(node)
	return len(q.config.Voters) > 0 && !q.Majority(q.linked) // without voters, it needs nobody
}

// cuts returns the links that were cut. It keeps the newest answer, because a frame asks for every
// pair of nodes.
func (v View) cuts() *cutSet {
	all := v.CutCommands()
	if len(all) == 0 {
		return &noCuts
	}
	if kept := v.t.cuts.Load(); kept != nil && kept.lines == len(all) {
		return kept
	}
	s := &cutSet{lines: len(all), links: map[networkLink]bool{}}
	for _, l := range v.Injected().CutLinks() {
		s.links[networkLink{l.Node, l.Peer}] = true
	}
	v.t.cuts.Store(s)
	return s
}

var noCuts cutSet

// Corruption is a change that "corrupt raft" has made.
type Corruption struct {
	raftvar.Change
	Node  string
	Life  uint32
	Event int // the position of its catalog.AttrCorrupted
	At    sm.Time
}

// Corruptions returns those so far, the oldest first. A window has all earlier ones too. Do not change the slice.
func (v View) Corruptions() []Corruption {
	all := items(&v.t.corruptions)
	return slices.Clip(all[:sort.Search(len(all), func(i int) bool { return all[i].Event >= v.Events() })])
}

// noteCorruption handles catalog.AttrCorrupted.
func (t *Timeline) noteCorruption(l *nodeLife, e *sm.Event, event uint32) {
	set(&l.corrupted, event, true)
	if change, ok := raftvar.ParseChange(e.Text); ok {
		push(&t.corruptions, Corruption{Change: change, Node: l.node.name, Life: l.number, Event: int(event), At: e.At})
	}
}

// isCorrupted reports whether a user has set a variable of raft in this life. Its term and its indexes then no longer follow from
// each other, and the events have raft's own values.
func (l lifeView) isCorrupted() bool { return stepAt(&l.corrupted, l.n) }

// termOfReplication returns the term in the requests of a replication that began at an event. It has its own copy of the leader's.
func (l lifeView) termOfReplication(began uint32) uint64 {
	if l.isCorrupted() {
		l.n = began + 1
	}
	return l.term()
}

// pipelineDiffers reports whether a replication is a pipeline whose own next index may differ from raft's field. It copies the
// field when it begins, and is ahead of it by the entries in flight.
func (v View) pipelineDiffers(replication MachineView, p PeerProgress) bool {
	if replication.State() != catalog.ReplicationPipelining {
		return false
	}

	leader, peer, _ := replication.Ends()
	isIgnored := func(c Corruption) bool {
		return c.Pipelined && c.Node == leader && c.Field.Peer == peer && c.At >= replication.Since()
	}
	return len(p.Requests) > 0 || slices.ContainsFunc(v.Corruptions(), isIgnored)
}

func (v View) hasCorruptions() bool { return len(v.Corruptions()) > 0 }

// hasCorruptedVoter reports whether a user has set a variable that a running node votes by.
func (v View) hasCorruptedVoter() bool {
	for _, x := range v.Corruptions() {
		switch x.Field.Variable {
		case raftvar.CurrentTerm, raftvar.LastLogTerm, raftvar.LastLogIndex:
			if n := v.Node(x.Node); n.Up && n.Life == x.Life {
				return true
			}
		}
	}
	return false
}

// claimOf returns the change of commitIndex that has made an entry count as committed on its node. Raft itself does not act on such
// a value. A leader applies by the index in its commitment (raft.go, leaderLoop), and a follower when a request raises its own.
func (v View) claimOf(entry MachineView) (_ Corruption, ok bool) {
	for _, c := range slices.Backward(v.Corruptions()) {
		if c.Field.Variable != raftvar.CommitIndex || c.Node != entry.Node() || c.Life != entry.Life() || entry.key == nil {
			continue
		}

		event, at, isCommitted := entry.reached(roleCommitted)
		if isCommitted && c.Event < int(event) {
			isInForce := at == c.At || (lifeView{entry.life, event}).commit() == c.New // the new value is recorded after its instant
			return c, isInForce && entry.key.Index <= c.New
		}
	}
	return Corruption{}, false
}

// commitOf returns when raft committed a leader's entry. After a claim, no event shows that before the call of the FSM.
func (v View) commitOf(entry MachineView) (event uint32, at sm.Time, ok bool) {
	if _, isClaimed := v.claimOf(entry); !isClaimed {
		return entry.reached(roleCommitted)
	}

	for mv := range entry.EachMove {
		if state := entry.Kind().StateName(mv.State); state == catalog.Applying || state == catalog.Applied {
			return uint32(mv.Event), mv.At, true
		}
	}
	return 0, 0, false
}

// MissingFor returns an entry that a leader's log lacks after a change of a variable, although its next request to a peer needs it.
// Otherwise, it returns 0. Raft reads the entry before the next index, and then one batch (replication.go, setupAppendEntries).
func (v View) MissingFor(leader, peer string) uint64 {
	l := v.life(leader)
	if !v.hasCorruptions() || !l.leads() || v.clusterLine() == nil {
		return 0
	}

	previous := max(v.Progress(leader, peer).Next, 1) - 1
	_, last := v.RaftEnd(leader)
	last = max(previous, min(last, previous+uint64(v.clusterLine().MaxAppendEntries)))

	log := v.LogSpan(leader)
	for index := max(previous, log.Covered()+1, log.Untracked.Last+1); index <= last; index++ {
		if l.entryAt(index) == nil && l.forgottenTerm(index) == 0 {
			return index
		}
	}
	return 0
}

// Claim returns the change of commitIndex that has made an entry count as committed on its node.
func (v View) Claim(entry *Machine) (_ Corruption, ok bool) { return v.claimOf(v.own(entry)) }

// forgedLog is a ForgedLog with its node and the position of its event.
type forgedLog struct {
	event uint32
	node  string
	log   *catalog.ForgedLog
}

// forgedLogsMax is how many forged logs a timeline keeps.
const forgedLogsMax = 4096

// forgedFirst keeps the log of a note like "forged n1: entries 1..4 of terms 1,1,2x2, term 7". There
// are no events for the entries of a node that has never started.
func (t *Timeline) forgedFirst(e *sm.Event, at uint32) {
	node, text, ok := catalog.ParseForged(e.Text)
	if !ok || len(items(&t.forgedLogs)) == forgedLogsMax {
		return
	}

	log := catalog.ParseForgedLog(e.Text)
	if strings.HasPrefix(text, catalog.KeptLog) {
		kept := t.forgedBefore(node, at)
		kept.Term = log.Term
		log = &kept
	}
	push(&t.forgedLogs, forgedLog{at, node, log})
}

// ForgedLog returns the log that a user wrote to the disk of a node before its first start, until the node has read it.
func (v View) ForgedLog(node string) catalog.ForgedLog {
	if l := v.life(node); l.nodeLife != nil && l.lifeOnDisk().forged == nil {
		return catalog.ForgedLog{}
	}
	return v.t.forgedBefore(node, v.n)
}

// forgedBefore returns the newest of a node's forged logs before an event.
func (t *Timeline) forgedBefore(node string, event uint32) catalog.ForgedLog {
	for _, f := range slices.Backward(items(&t.forgedLogs)) {
		if f.event < event && f.node == node {
			return *f.log
		}
	}
	return catalog.ForgedLog{}
}

// ForgedMismatch returns where the newest logs that a user has invented for the nodes break log matching.
func (v View) ForgedMismatch() rules.Mismatch {
	logs := map[string]catalog.ForgedLog{}
	for _, f := range v.Injected().All() {
		c, _ := f.Command.(grammar.Forge)
		keepsLog := len(c.Terms) == 0 && !c.Empty && !c.NoLog && c.From == ""
		if keepsLog {
			continue
		}
		for _, node := range c.Nodes {
			logs[node] = catalog.ForgedLog{First: 1, Terms: c.Terms}
		}
	}
	return rules.MismatchOf(logs)
}
