package narrate

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// result returns the direct result of a pending operation. It is empty for what is not worth a
// line: heartbeats, timers, messages that will not arrive, and work without a due time.
func (c *forecastBuilder) result(p replay.Pending) forecastResult {
	m := c.v.Of(p.Machine)
	kind := m.Kind().Model()
	switch fault := m.Fault(); {
	case p.Held, p.Known() && p.Due < c.v.Now(), kind == catalog.Heartbeat, kind == catalog.Replication:
		return forecastResult{}
	case catalog.IsMessage(kind):
		return c.arrival(m, p.Known())
	case !p.Known(): // it may wait forever, like a snapshot for its bytes
		return forecastResult{}
	case fault.Verb == catalog.FaultFails:
		return forecastResult{what: OperationWords(c.v, m, false) + " fails"}
	case fault.Verb == catalog.FaultCrashes:
		return forecastResult{what: m.Node() + " crashes"}
	}
	return c.done(m)
}

// done returns the result of an operation of a disk or a state machine.
func (c *forecastBuilder) done(m replay.MachineView) forecastResult {
	node := []string{m.Node()}
	to := writeMedium(c.v, m)
	//raftscope:covers diskKind
	switch kind := m.Kind().Model(); kind {
	case catalog.Append:
		return forecastResult{spanOnAre(c.v, m) + to.in, node, to.noun}
	case catalog.Truncate, catalog.Compact:
		return forecastResult{spanOnAre(c.v, m) + " removed from", node, to.noun}
	case catalog.Meta:
		return stored(m, to)
	case catalog.Snapshot:
		return forecastResult{what: m.Node() + "'s " + snapshotName(m) + " is on its disk"}
	case catalog.Restore:
		return forecastResult{what: m.Node() + " finishes " + workOf(m).Doing + " its " + snapshotName(m)}
	case catalog.Entry:
		return forecastResult{listOn(c.v, m.Node(), []uint64{facts.IndexOf(m.Machine)}) + " is applied on", node, ""}
	}
	return forecastResult{what: nameWithLabel(m) + " continues"}
}

// stored returns the result of a write of the term or the vote.
func stored(m replay.MachineView, to storageMedium) forecastResult {
	switch label := metaLabel(m); label.Form {
	case catalog.LabelVoteFor:
		return forecastResult{what: m.Node() + "'s vote for " + clipLabel(label.Text) + " is" + to.inIts()}
	case catalog.LabelVoteTerm:
		return forecastResult{what: "the term of " + m.Node() + "'s vote is" + to.inIts()}
	}
	return forecastResult{clipLabel(m.Label()) + " is" + to.in, []string{m.Node()}, to.noun}
}

// arrival returns the result of a message or its answer. isDue means that its time of arrival is
// known. In a simulated network, others do not arrive.
func (c *forecastBuilder) arrival(m replay.MachineView, isDue bool) forecastResult {
	_, to := endsOf(m)
	if m.StateName() == catalog.Delivered || !isDue && c.v.Records().SimulatedNetwork || c.getsNoAnswer(m) || followsUnanswered(c.v, m) {
		return forecastResult{}
	}
	if m.StateName() == catalog.Answered {
		return c.answer(m)
	}
	if d, astray := m.Detour(); astray {
		to = d.Reaches
	}
	if facts.IsKind(m, catalog.AppendRPC) {
		first, last, ok := requestEntries(m)
		if ok {
			return forecastResult{spanOn(c.v, m) + human.Pick(int(last-first+1), " reaches", " reach"), []string{to}, ""}
		}
		if commit := m.Number(catalog.AttrCommit); commit > c.v.Node(to).Commit {
			return forecastResult{what: to + " hears that entries up to " + fmt.Sprint(commit) + " are committed"}
		}
	}
	return forecastResult{messageWords(m) + " reaches", []string{to}, ""}
}

// isOnOldPipeline reports whether a request is on a connection to an earlier life of its receiver.
func (c *forecastBuilder) isOnOldPipeline(m replay.MachineView, to string) bool {
	life := c.v.Newest(catalog.Node, to)
	if m.Number(catalog.AttrPipelined) == 0 || !life.Known() {
		return false
	}
	_, peer := endsOf(m)
	r := facts.NewestTo(c.v, catalog.Replication, m.Node(), peer, replay.NodesMax)
	return facts.IsIn(r, catalog.Pipelining) && r.Since() < life.Born()
}

// getsNoAnswer reports whether a message or its answer is lost, or the receiver is down.
func (c *forecastBuilder) getsNoAnswer(m replay.MachineView) bool {
	from, to := endsOf(m)
	if d, astray := m.Detour(); astray && d.Reaches == "" {
		return true
	} else if astray {
		to = d.Reaches
	}
	receiver := c.v.Node(to)
	if m.StateName() == catalog.Answered && m.Outlives() {
		return true
	} else if m.StateName() == catalog.Answered {
		from, to = to, from
	} else if !receiver.Up && (receiver.Life > 0 || c.v.Records().SimulatedNetwork) || c.isOnOldPipeline(m, to) {
		return true
	}
	_, lost := c.v.Lost(m.Machine)
	return lost || c.v.IsCut(from, to)
}

// answer returns the result of an answer that arrives.
func (c *forecastBuilder) answer(m replay.MachineView) forecastResult {
	from, to := endsOf(m)
	state := ""
	handled := facts.EffectAs(c.v, m, catalog.ArrivesAs)
	if handled.Known() {
		state = handled.StateName()
	}
	first, last, ok := requestEntries(m)
	learns := from + " learns that " + to
	switch kind := m.Kind().Model(); {
	case kind == catalog.AppendRPC && ok && state == catalog.Done:
		if lost, ok := facts.ForgottenSince(c.v, to, facts.LastMove(handled), catalog.Range{First: first, Last: last}); ok {
			return forecastResult{what: to + "'s response reaches " + from + ", but " + to + " has since forgotten " + lost.Entries()}
		}
		return forecastResult{what: learns + " has " + spanOn(c.v, m)}
	case kind == catalog.AppendRPC && ok && state == catalog.Rejected:
		return forecastResult{what: learns + " rejected " + spanOn(c.v, m)}
	case kind == catalog.InstallRPC && state == catalog.Done:
		return forecastResult{what: learns + " has installed its snapshot"}
	case kind == catalog.VoteRPC && state == catalog.Done:
		return forecastResult{to + "'s vote reaches", []string{from}, ""}
	case kind == catalog.VoteRPC && state == catalog.Rejected:
		return forecastResult{what: learns + " does not vote for it"}
	}
	return forecastResult{to + "'s response reaches", []string{from}, ""}
}
