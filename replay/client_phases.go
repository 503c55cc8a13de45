package replay

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The phases of a write.
const (
	PhaseQueue        = "queue"
	PhaseExecute      = "execute"
	PhaseLeaderDisk   = "leader disk"
	PhaseNetwork      = "network"
	PhaseFollower     = "follower queue"
	PhaseFollowerRaft = "follower raft"
	PhaseFollowerDisk = "follower disk"
	PhaseNoAnswer     = "no answer"
	PhaseQuorum       = "waiting for the quorum"
	PhaseFSM          = "FSM"
	PhaseReply        = "reply"
)

// Phase is a part of a write's time. A name can occur twice: a request can wait in two queues, and
// a message has an answer.
type Phase struct {
	Name    string
	From    sm.Time
	To      sm.Time
	Machine *Machine // what to look at for details
}

// Phases returns where the time of a write went. The phases have no gaps or overlaps. They begin
// with the write and end when the client has its answer, or with the view if the write has not
// finished. Phases without duration are left out, except for the current one. So there are none for
// a write that failed at once, and for other machines.
//
//   - execute: the exec is in start or executed.
//   - queue: the exec is in queued or await-fsm. Later, the apply is queued for raft's main loop.
//   - leader disk: from there until the entry is stored on the leader.
//   - waiting for the quorum: from there until the deciding message is sent,
//     and from its answer until the leader commits the entry. If an earlier message to the same
//     follower failed, Machine is that one.
//   - network: the deciding message and its answer.
//   - follower queue: from the arrival of the message until the follower's raft takes it.
//   - follower raft: from there until the follower answers, except while it waits for its disk.
//   - follower disk: the follower stores a new term, removes conflicting entries, or stores the entry.
//   - no answer: from there until the leader gives up, if the answer is lost or the follower sends none.
//   - FSM: from the commit until the leader's FSM has applied the entry.
//   - reply: from there until the client has its answer.
//
// The deciding message is the append-rpc that completes the majority. With five nodes, that is the
// second success, and each follower counts once. While the write waits, it is the message that is
// closest to that. One that gets no answer only counts if there is nothing else to wait for. Messages
// that were refused or did not arrive never decide. Their time counts as waiting for the quorum. A write
// that fails ends in the phase in which it failed.
//
// A leader may send an entry while it stores it. Then only one of the two has phases: the one that the commit waits for.
func (v View) Phases(exec *Machine) []Phase {
	m := v.Of(exec)
	if !m.isWrite() {
		return nil
	}
	p := phaseBuilder{end: v.Now(), open: m.Open()}
	if !p.open {
		p.end = m.until()
		if then := v.t.AtTime(p.end); then.n < v.n && then.Of(exec).Known() {
			v, m = then, then.Of(exec) // ignore later events
		}
	}
	p.list = append(make([]Phase, 0, 12), Phase{PhaseExecute, m.Born(), m.Born(), exec})
	p.executing(m)
	if apply := m.effect(catalog.Apply, catalog.WaitsFor); apply.Known() {
		p.enter(PhaseQueue, apply.Born(), apply)
		if entry := apply.effect(catalog.Entry, ""); entry.Known() {
			p.replicating(v, m, apply, entry)
		}
	}
	return p.finish()
}

func (m MachineView) isWrite() bool {
	return m.Known() && m.ordinary() == catalog.Exec
}

// phasesMax limits the phases from a write's own moves. A real write has a few, a hostile recording
// can have millions.
const phasesMax = 256

// phaseBuilder collects the phases of a write.
type phaseBuilder struct {
	list []Phase
	end  sm.Time
	open bool // the write has not finished, so the last phase is the current one
}

// enter ends the last phase and begins the next one. The time is moved into the range from the
// start of the last phase to the end of the write, because the events of two nodes can overlap.
func (p *phaseBuilder) enter(name string, at sm.Time, m MachineView) {
	last := &p.list[len(p.list)-1]
	last.To = max(last.From, min(at, p.end))
	p.list = append(p.list, Phase{name, last.To, last.To, m.Machine})
}

func (p *phaseBuilder) finish() []Phase {
	last := &p.list[len(p.list)-1]
	last.To = max(last.From, p.end)
	now := *last
	return slices.DeleteFunc(p.list, func(x Phase) bool { return x.From == x.To && !(p.open && x == now) })
}

// executing adds the phases from the exec's own moves.
func (p *phaseBuilder) executing(m MachineView) {
	for mv := range m.EachMove {
		if len(p.list) >= phasesMax {
			return
		}
		switch state := m.group.kind.StateName(mv.State); {
		case state == catalog.Executed, catalog.DqliteComputes(m.model(), state):
			p.enter(PhaseExecute, mv.At, m)
		case state != catalog.Start && !m.final(mv.State):
			p.enter(PhaseQueue, mv.At, m)
		}
	}
}

// notYet is the time of something that has not happened.
const notYet sm.Time = math.MaxInt64

// replicating adds the phases from the entry on the leader to the answer.
func (p *phaseBuilder) replicating(v View, exec, apply, entry MachineView) {
	disk := cmp.Or(entry.effect(catalog.Append, ""), entry)
	stored, isStored := entry.storedAt()
	if !isStored {
		stored = notYet
	}
	_, committed, isCommitted := v.commitOf(entry)
	path, decides := v.decidingMessage(entry)
	overtaken := isCommitted && committed < stored // the followers alone were a majority
	parallel := decides && path.rpc.Born() < stored
	switch {
	case parallel && !overtaken && path.stage == stageDone && path.at[stageDone] < stored: // the answer came first
		p.enter(PhaseLeaderDisk, entry.Born(), disk)
		decides = false
	case parallel, overtaken:
		p.enter(PhaseQuorum, entry.Born(), apply)
	default:
		p.enter(PhaseLeaderDisk, entry.Born(), disk)
		if isStored {
			p.enter(PhaseQuorum, stored, apply)
		}
	}
	if decides {
		p.messages(v, entry, apply, path)
	}
	if !isCommitted {
		return
	}
	p.enter(PhaseFSM, committed, entry)
	if _, applied, ok := entry.reached(roleApplied); ok {
		p.enter(PhaseReply, applied, exec)
	}
}

// reached returns the position and the time of the event by which the entry first got as far as r.
func (m MachineView) reached(r entryRole) (event uint32, at sm.Time, ok bool) {
	for _, event := range m.events() {
		w := m.row(event)
		if is := m.group.kind.roles[w.state]; w.entersState() && is >= r && is <= roleApplied {
			return event, w.at, true
		}
	}
	return 0, 0, false
}

// messageRoute says how far a message got, and when it reached each stage.
type messageRoute struct {
	rpc    MachineView
	stage  messageStage
	at     [stageDone + 1]sm.Time
	silent bool // the follower has dealt with it, but no answer is on its way
}

type messageStage int

const (
	stageFailed messageStage = iota
	stageSent
	stageDelivered
	stageAnswered
	stageDone
)

// routeOf returns the route of a message. If its sender gave up after the follower got it, it counts as delivered:
// the follower can still store the entry. A message that is lost on its way has failed.
func (v View) routeOf(m *Machine) (r messageRoute) {
	rpc := v.Of(m)
	r.rpc = rpc
	for mv := range rpc.EachMove {
		s := stageFailed
		switch rpc.group.kind.StateName(mv.State) {
		case catalog.Sent:
			s = stageSent
		case catalog.Delivered:
			s = stageDelivered
		case catalog.Answered:
			s = stageAnswered
		case catalog.Done:
			s = stageDone
		}
		for between := r.stage + 1; between < s; between++ { // a recording of a real network has no such moves
			r.at[between] = mv.At
		}
		r.stage, r.at[s] = s, mv.At
	}
	if r.at[stageDelivered] > 0 && rpc.StateName() == catalog.Failed && r.handler().Known() {
		r.stage = stageDelivered
	}
	_, lost := v.Lost(m)
	switch {
	case lost && r.stage == stageSent, v.t.Records().MissingEnds && rpc.Abandoned():
		r.stage = stageFailed
	case lost:
		r.silent = true
	case r.stage == stageDelivered:
		there := r.handler()
		r.silent = there.Known() && !there.Open() && there.until() < v.Now() // an answer leaves at once
	}
	return r
}

// handler returns how the follower deals with the message, or the zero view.
func (r messageRoute) handler() MachineView {
	for link := range r.rpc.EffectsBack {
		if there := (MachineView{link.Machine, r.rpc.n}); there.ordinary() == catalog.AppendFollower && there.Number(catalog.AttrCopy) == 0 {
			return there
		}
	}
	return MachineView{}
}

// compareNearness orders routes by how close their answers are. Of equal ones, the faster comes first.
func (r messageRoute) compareNearness(other messageRoute) int {
	return cmp.Or(r.answer().Compare(other.answer()), r.sooner(other))
}

// overtakes is ahead for two messages to the same follower. A retry does not get past the fault that holds the first one.
func (r messageRoute) overtakes(other messageRoute) bool {
	return cmp.Or(r.progress().Compare(other.progress()), r.sooner(other)) < 0
}

func (r messageRoute) sooner(other messageRoute) int {
	return cmp.Or(cmp.Compare(r.at[r.stage], other.at[other.stage]), cmp.Compare(r.rpc.id, other.rpc.id))
}

func (r messageRoute) progress() election.Nearness {
	return election.Nearness{Lost: r.silent, Steps: int(stageDone - r.stage)}
}

func (r messageRoute) isSlowed() bool {
	a := r.answer()
	return a.Held || a.Delayed
}

// answer is progress with the faults.
func (r messageRoute) answer() election.Nearness {
	a, op := r.progress(), r.rpc
	if r.stage == stageSent && op.Open() {
		v := op.t().At(int(op.n))
		leader, peer, _ := op.Ends()
		a.Lost = !v.Quorum(leader).Reaches(peer) && !v.Unseen(peer)
	}
	if r.stage == stageDelivered && r.handler().Known() {
		op = r.handler().effect(catalog.Append, "")
	}
	if r.stage != stageDone && op.isOpen() {
		a.Held, a.Delayed = op.IsHeld(), op.Fault().Verb == catalog.FaultDelayed
	}
	return a
}

// spentOn says which part of a write's time each phase belongs to.
var spentOn = map[string]string{
	PhaseExecute: cond.Execute, PhaseFSM: cond.FSM, PhaseReply: cond.FSM,
	PhaseLeaderDisk: cond.LeaderDisk, PhaseFollowerDisk: cond.FollowerDisk, PhaseNetwork: cond.Network,
	PhaseQueue: cond.Queue, PhaseFollower: cond.Queue, PhaseFollowerRaft: cond.Quorum, PhaseNoAnswer: cond.Quorum, PhaseQuorum: cond.Quorum,
}

func (v View) holdsSpent(c cond.Spent) bool {
	m := v.Find(c.Machine)
	if !m.isWrite() {
		return false
	}
	took, _ := v.spent(m, c.Part)
	return cond.Compare(time.Duration(took), c.Op, c.Time)
}

// spent returns how long a write has spent in a part of its time so far. If that is a disk, it also returns its node.
func (v View) spent(write MachineView, part string) (took sm.Time, node string) {
	for _, p := range v.Phases(write.Machine) {
		if spentOn[p.Name] != part {
			continue
		}
		took += p.To - p.From
		switch part {
		case cond.LeaderDisk:
			node = p.Machine.Node()
		case cond.FollowerDisk:
			_, node, _ = p.Machine.Ends()
		}
	}
	return took, node
}

var spentWords = map[string]string{
	cond.LeaderDisk: "on the leader's disk", cond.FollowerDisk: "on a follower's disk", cond.Network: "on the network",
	cond.Execute: "being executed", cond.FSM: "being applied", cond.Queue: "in queues", cond.Quorum: "waiting for a majority",
}

func (v View) describeSpent(m MachineView, part string) string {
	if !m.isWrite() {
		return m.Name() + " is not a write"
	}
	took, node := v.spent(m, part)
	where := spentWords[part]
	if node != "" {
		where = "on " + node + "'s disk"
	}
	if node != "" && part == cond.FollowerDisk && v.outcome(m).Told == catalog.ToldOK {
		where += ". It did not wait for a slower follower, because " + node + "'s response completed the majority"
	}
	return fmt.Sprintf("%s has spent %s %s", m.Name(), human.Exact(took), where)
}
