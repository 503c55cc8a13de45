package replay

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// messages adds the phases of the deciding message. If raft had sent the entry to this follower before, they
// begin with that attempt: the write waits for the disk of the follower, or for its answer.
func (p *phaseBuilder) messages(v View, entry, apply MachineView, r messageRoute) {
	first, failed := v.earlierMessage(entry, r.rpc)
	from := r.rpc.Born()
	if failed.Known() && failed != first.rpc {
		p.list[len(p.list)-1].Machine = failed.Machine
	}
	if first.rpc.Known() {
		p.enter(PhaseNetwork, first.rpc.Born(), first.rpc)
		handled := p.follower(v, first)
		if first.handler().Open() {
			return
		}
		if handled < from {
			p.noAnswer(first, handled)
		}
		from = max(from, handled)
	}
	p.enter(PhaseNetwork, from, r.rpc)
	if r.stage < stageDelivered {
		_, peer, _ := r.rpc.Ends()
		if at := v.arrivalTime(r.rpc); at > 0 && at < p.end && v.Node(peer).Up {
			p.enter(PhaseFollower, at, r.rpc)
		}
		return
	}
	if handled := p.follower(v, r); r.silent {
		p.noAnswer(r, handled)
		return
	}
	if r.stage >= stageAnswered {
		p.enter(PhaseNetwork, r.at[stageAnswered], r.rpc)
	}
	if r.stage == stageDone {
		p.enter(PhaseQuorum, r.at[stageDone], apply)
	}
}

// noAnswer adds the phases after a follower has dealt with a message that gets no answer.
func (p *phaseBuilder) noAnswer(r messageRoute, handled sm.Time) {
	p.enter(PhaseNoAnswer, handled, r.rpc)
	if gaveUp := r.at[stageFailed]; gaveUp > 0 {
		p.enter(PhaseQuorum, gaveUp, r.rpc)
	}
}

// follower adds the phases in which a follower deals with a message. It returns when they end.
func (p *phaseBuilder) follower(v View, r messageRoute) sm.Time {
	there := r.handler()
	if !there.Known() {
		p.enter(PhaseFollowerRaft, r.at[stageDelivered], r.rpc)
		return r.at[stageAnswered]
	}
	arrived := r.at[stageDelivered]
	if at := v.arrivalTime(r.rpc); at > 0 {
		arrived = min(at, arrived)
	}
	p.enter(PhaseFollower, arrived, there)
	end := there.until()
	for mv := range there.EachMove {
		if there.group.kind.StateName(mv.State) != catalog.Received {
			if mv.Event == there.BornEvent() { // it had no queue
				mv.At = arrived
			}
			p.enter(PhaseFollowerRaft, mv.At, there)
			p.followerDisk(v, there, end)
			break
		}
	}
	return end
}

// followerDisk adds the phases in which a follower waits for its disk, until it is done with a message.
func (p *phaseBuilder) followerDisk(v View, there MachineView, end sm.Time) {
	disks := make([]MachineView, 0, 4) // raft has at most three, but a recording can claim any number
	for link := range there.EffectsBack {
		if catalog.IsDisk(link.Machine.ordinary()) && len(disks) < cap(disks) {
			disks = append(disks, v.Of(link.Machine))
		}
	}
	for _, disk := range slices.Backward(disks) {
		n := len(p.list)
		if last := p.list[n-1]; last.Name == PhaseFollowerRaft && last.From >= disk.Born() && p.list[n-2].Name == PhaseFollowerDisk {
			p.list = p.list[:n-1] // one operation follows the other without a pause
		} else {
			p.enter(PhaseFollowerDisk, disk.Born(), there)
		}
		if disk.Open() && there.Open() {
			return
		}
		p.enter(PhaseFollowerRaft, min(disk.until(), end), there)
	}
}

// arrivalTime returns when a message reaches its receiver, 0 if that is unknown. On a pipeline, this can be
// before it is delivered: the receiver first deals with earlier messages. These also arrive earlier.
func (v View) arrivalTime(rpc MachineView) sm.Time {
	if v.t.Joined() {
		return v.arrivedOnServer(rpc)
	}
	at := rpc.arrives()
	if at == 0 || !rpc.request().pipelined {
		return at
	}
	for _, before := range v.t.openBefore(rpc.Machine) {
		if before.life != rpc.life || before.subject != rpc.subject {
			continue
		}
		earlier := v.Of(before.Machine).arrives()
		if earlier == 0 {
			return 0
		}
		at = max(at, earlier)
	}
	return at
}

// arrivedOnServer estimates when a message reached a real server. Raft's transport only reads a request after it has answered
// the one before (net_transport.go, handleConn). So a request that is late while the disk is busy waits for that. The network
// itself takes about as long as for the answer.
func (v View) arrivedOnServer(rpc MachineView) sm.Time {
	r := v.routeOf(rpc.Machine)
	_, peer, _ := rpc.Ends()
	from, read := rpc.Born(), v.Now()
	if r.stage >= stageDelivered {
		read = r.at[stageDelivered]
	}
	if r.stage == stageDone {
		from += r.at[stageDone] - r.at[stageAnswered]
	}
	return read - v.DiskTime(peer, from, read)
}

// arrives is arrived without what happens to other messages.
func (m MachineView) arrives() sm.Time {
	for mv := range m.EachMove {
		if mv.Event != m.BornEvent() {
			m.n = uint32(mv.Event)
			break
		}
	}
	return m.continuesAt()
}

// decidingMessage returns the message that completes the majority for an entry, see Phases.
func (v View) decidingMessage(entry MachineView) (messageRoute, bool) {
	at := v
	event, committed, isCommitted := v.commitOf(entry)
	if isCommitted {
		at = v.t.At(int(event) + 1)
	}
	q := at.Quorum(entry.Node())
	voters, needed := q.config.Voters, q.Needs()
	if q.HasVote() {
		needed-- // the leader counts itself
	}
	if needed == 0 {
		return messageRoute{}, false
	}
	best := make([]messageRoute, len(voters)) // one for each voter
	for link := range entry.EffectsBack {
		if link.Machine.model() != catalog.AppendRPC {
			continue
		}
		if v.Of(link.Machine).StateName() == catalog.Rejected { // it decides nothing, and a loop of snapshots has thousands
			continue
		}
		r := v.routeOf(link.Machine)
		if isCommitted && (r.stage != stageDone || r.at[stageDone] > committed) {
			continue // too late to decide
		}
		_, peer, _ := link.Machine.Ends()
		i := slices.Index(voters, peer)
		if i >= 0 && r.stage != stageFailed && (best[i].stage == stageFailed || r.overtakes(best[i])) {
			best[i] = r
		}
	}
	best = slices.DeleteFunc(best, func(r messageRoute) bool { return r.stage == stageFailed })
	if isCommitted && v.t.Traced() { // a trace may not show the voters, but dqlite commits as soon as it has the deciding answer
		needed = max(1, len(best))
	}
	if len(best) < needed {
		return messageRoute{}, false
	}
	slices.SortFunc(best, messageRoute.compareNearness)

	// Healthy followers overtake a slowed request, even if theirs have not left yet.
	if firstSlowed := slices.IndexFunc(best[:needed], messageRoute.isSlowed); !isCommitted && firstSlowed >= 0 {
		if firstSlowed+v.nextInLine(entry, voters) >= needed {
			return messageRoute{}, false
		}
	}
	return best[needed-1], true
}

// nextInLine counts the voters to which a leader is about to send an entry for the first time, with nothing in the way.
func (v View) nextInLine(entry MachineView, voters []string) (n int) {
	leader := entry.Node()
	committed := v.t.At(entry.BornEvent()).Node(leader).Commit

	unsent := slices.Clone(voters)
	for link := range entry.EffectsBack {
		_, peer, _ := link.Machine.Ends()
		unsent = slices.DeleteFunc(unsent, func(voter string) bool { return voter == peer })
	}

	isTroubled := func(request *Machine) bool {
		r := v.routeOf(request)
		return r.stage == stageFailed || r.silent || r.isSlowed()
	}
	for _, peer := range unsent {
		_, backsOff := v.Paused(peer)
		p := v.Progress(leader, peer)
		keepsUp := p.Match >= committed && !backsOff && !slices.ContainsFunc(p.Requests, isTroubled)
		if peer != leader && keepsUp && v.Quorum(leader).Reaches(peer) {
			n++
		}
	}
	return n
}

// earlierMessage returns the first message that took an entry to the same follower before rpc. arrived is the first one
// whose answer did not arrive before rpc was sent, although the follower got the message.
func (v View) earlierMessage(entry, rpc MachineView) (arrived messageRoute, first MachineView) {
	_, peer, _ := rpc.Ends()
	for link := range entry.EffectsBack {
		if _, to, _ := link.Machine.Ends(); link.Machine.model() != catalog.AppendRPC || to != peer || link.Machine.Born() >= rpc.Born() {
			continue
		}
		r := v.routeOf(link.Machine)
		first = r.rpc
		there := r.handler()
		if !there.Known() || there.Born() >= rpc.Born() {
			continue
		}
		if r.silent || there.Open() || there.until() > rpc.Born() {
			arrived = r
		}
	}
	return arrived, first
}

// openRequests is the AppendEntries that were open when another one began.
type openRequests struct {
	next *Machine
	open []MachineView
}

// openBefore keeps its last answer, because all writes of a batch ask about the same request.
func (t *Timeline) openBefore(rpc *Machine) []MachineView {
	last := t.lastOpenRequests.Load()
	if last == nil || last.next != rpc {
		last = &openRequests{rpc, t.At(rpc.BornEvent()).Unfinished(catalog.AppendRPC)}
		t.lastOpenRequests.Store(last)
	}
	return last.open
}
