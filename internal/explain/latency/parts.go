package latency

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// WritePart is a part of a write's time.
type WritePart struct {
	Stage   WriteStage
	Node    string  // whose disk, or the other end of the network; empty if not all writes have the same
	From    sm.Time // 0 in averages
	Took    sm.Time
	Machine *replay.Machine // what to look at for details; nil in averages
	Held    bool            // a user holds it; only a [PathStretch] says so
}

func (p WritePart) end() sm.Time { return p.From + p.Took }

// waitingFor begins the names of the stages in which a write can wait for a disk that does something else.
var waitingFor = map[WriteStage]string{Queue: "queue for ", FollowerQueue: "queue for ", ToSend: "sending waits for ", ToCommit: "commit waits for "}

// Name returns the stage and the node: "n3's disk", "reply from n2".
func (p WritePart) Name() string {
	if p.Held {
		p.Held = false
		return p.Name() + ", held"
	}
	if p.Node == "" {
		return p.Stage.String()
	}
	switch p.Stage {
	case LeaderDisk, FollowerDisk:
		return p.Node + "'s disk"
	case ToFollower:
		return "to " + p.Node
	case FollowerQueue:
		return p.Node + "'s queue"
	case FollowerRaft:
		return p.Node + "'s raft"
	case FSMQueue, FSMSnapshot:
		return p.Node + "'s " + p.Stage.String()
	case NoAnswer:
		return "waiting for an answer from " + p.Node
	case Reply:
		return "reply from " + p.Node
	case RoundTrip:
		return "to " + p.Node + " and back"
	}
	return p.Stage.String()
}

// byStage adds up the parts of the same stage, in place.
func byStage(all []WritePart) []WritePart {
	parts := all[:0]
	for _, p := range all {
		if k := slices.IndexFunc(parts, func(q WritePart) bool { return q.Stage == p.Stage }); k >= 0 {
			parts[k].Took += p.Took
		} else {
			parts = append(parts, p)
		}
	}
	return parts
}

// inOrder returns the parts of a write, from the request to the answer or to now. Each begins where the last one ended.
func inOrder(v replay.View, exec *replay.Machine) []WritePart { return appendInOrder(nil, v, exec) }

// appendInOrder puts the parts into an empty slice.
func appendInOrder(parts []WritePart, v replay.View, exec *replay.Machine) []WritePart {
	phases := v.Phases(exec)
	parts = slices.Grow(parts, len(phases))
	for i, phase := range phases {
		p := partOf(v, phase)
		if phase.Name == replay.PhaseQuorum {
			p.Stage = waitsFor(phases, i)
		}
		switch {
		case p.Stage == Majority && decidesAlone(v, p):
			p.Stage = ToCommit
		case v.Timeline().Traced(): // it has neither of the next two queues
		case p.Stage == Applying:
			parts = appendFSM(parts, v, p)
			continue
		case p.Stage == Queue && p.Machine == exec && p.From < facts.FirstEntered(v, exec, catalog.Executed):
			p.Stage = KeyQueue
		}
		parts = append(parts, p)
	}
	return parts
}

// decidesAlone reports whether the leader is the only voter during a part.
func decidesAlone(v replay.View, p WritePart) bool {
	then := v.Timeline().AtTime(min(p.From, v.Now()))
	if members, _ := then.Members(p.Node); members == nil && v.Records().InferredState {
		return false
	}
	q := then.Quorum(p.Node)
	return q.HasVote() && q.Needs() == 1
}

// appendFSM appends the time from the commit until the leader has applied an entry. Only its own call counts as Applying.
func appendFSM(parts []WritePart, v replay.View, p WritePart) []WritePart {
	end := p.end()
	called := end
	call, _ := applyCall(v.Of(p.Machine))
	if call.From > 0 {
		called = max(p.From, min(call.From, end))
	}
	add := func(stage WriteStage, from, to sm.Time) {
		p.Stage, p.From, p.Took = stage, from, to-from
		parts = append(parts, p)
	}
	if called > p.From || call.From == 0 {
		v.Captures(p.Node, p.From, called).Split(p.From, called, func(from, to sm.Time, captures bool) {
			if captures {
				add(FSMSnapshot, from, to)
			} else {
				add(FSMQueue, from, to)
			}
		})
	}
	if call.From > 0 {
		add(Applying, called, end)
	}
	return parts
}

// waitsFor returns what the write waits for in phase i, which is replay.PhaseQuorum.
func waitsFor(phases []replay.Phase, i int) WriteStage {
	isMessage := func(p replay.Phase) bool { return p.Name == replay.PhaseNetwork }
	switch {
	case phases[i].Machine.Kind().Model() == catalog.AppendRPC: // it has failed
		return Majority
	case slices.ContainsFunc(phases[:i], isMessage):
		return ToCommit
	case slices.ContainsFunc(phases[i:], isMessage):
		return ToSend
	}
	return Majority
}

func partOf(v replay.View, phase replay.Phase) WritePart {
	p := WritePart{From: phase.From, Took: phase.To - phase.From, Node: phase.Machine.Node(), Machine: phase.Machine}
	switch phase.Name {
	case replay.PhaseExecute:
		p.Stage = Executing
	case replay.PhaseQueue:
		p.Stage = Queue
	case replay.PhaseLeaderDisk:
		p.Stage = LeaderDisk
	case replay.PhaseNetwork:
		p.Stage = direction(v, phase)
	case replay.PhaseFollower:
		p.Stage = FollowerQueue
	case replay.PhaseFollowerRaft:
		p.Stage = FollowerRaft
	case replay.PhaseFollowerDisk:
		p.Stage = FollowerDisk
	case replay.PhaseNoAnswer:
		p.Stage = NoAnswer
	case replay.PhaseQuorum:
		p.Stage = Majority
	case replay.PhaseFSM:
		p.Stage = Applying
	case replay.PhaseReply:
		p.Stage = Answering
	}
	if _, peer, ok := phase.Machine.Ends(); ok && phase.Name != replay.PhaseQuorum && phase.Machine.Kind().Model() == catalog.AppendRPC {
		p.Node = peer
	}
	return p
}

// direction returns on which way a message is. Recordings of real networks do not say when it
// arrived.
func direction(v replay.View, phase replay.Phase) WriteStage {
	switch delivered := facts.FirstEntered(v, phase.Machine, catalog.Delivered); {
	case delivered <= phase.From:
		return Reply
	case delivered == forever && facts.FirstEntered(v, phase.Machine, catalog.Done) < forever:
		return RoundTrip
	}
	return ToFollower
}
