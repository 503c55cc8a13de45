package latency

import (
	"slices"
	"strings"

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

// WriteStage is what happens to a write during a part of its time.
type WriteStage uint8

// The stages, in the order in which a write usually passes them.
const (
	Executing     WriteStage = iota // the node computes what to put into the log
	KeyQueue                        // a command that reads first waits for earlier writes; raft has not seen it yet
	Queue                           // the write waits for raft's main loop
	LeaderDisk                      // the leader stores the entry
	ToSend                          // the leader has not sent the message that completes the majority
	ToFollower                      // this message is on its way
	FollowerQueue                   // the message waits for the follower's raft
	FollowerRaft                    // the follower handles the message, and does not wait for its disk
	FollowerDisk                    // the follower stores the entry
	Reply                           // the follower's answer is on its way
	RoundTrip                       // ToFollower to Reply, if the recording does not divide them
	NoAnswer                        // the follower has dealt with the message, but no answer is on its way
	Majority                        // no message completes the majority, or only after another one has failed
	ToCommit                        // a majority has the entry, and the leader has not committed it
	FSMQueue                        // the leader's state machine has earlier work other than FSM.Snapshot
	FSMSnapshot                     // it is in FSM.Snapshot
	Applying                        // the leader's state machine applies the entry
	Answering                       // the client's answer is on its way
	Retrying                        // the client waits before its next attempt
	stages
)

var stageNames = [stages]string{"executing", "waiting for earlier writes", "queue", "leader's disk", "waiting to send", "to a follower", "follower's queue", "follower's raft", "follower's disk",
	"reply", "to a follower and back", "waiting for an answer", "waiting for a majority", "waiting to commit", "FSM queue", "FSM.Snapshot", "applying", "answering", "waiting to retry"}

// String returns the name of a stage.
func (s WriteStage) String() string { return stageNames[s] }

// replicates reports whether a stage is between the leader's disk and the majority.
func (s WriteStage) replicates() bool { return s > LeaderDisk && s < ToCommit }

// ResourceClass says what is busy during a stage or in a state: a processor, a disk, the network, or nothing. Each
// has its own color and its own kind of bar.
type ResourceClass uint8

// The classes.
const (
	Waiting ResourceClass = iota
	Computing
	Disk
	Network
)

// Class returns the class of a stage.
func (s WriteStage) Class() ResourceClass {
	switch s {
	case Executing, FollowerRaft, FSMSnapshot, Applying, Answering:
		return Computing
	case LeaderDisk, FollowerDisk:
		return Disk
	case ToFollower, Reply, RoundTrip:
		return Network
	}
	return Waiting
}

// StateClass returns the class of a state of a machine.
func StateClass(kind *sm.Kind, state string) ResourceClass {
	switch {
	case catalog.DqliteWrites(kind, state):
		return Disk
	case catalog.DqliteComputes(kind, state):
		return Computing
	case catalog.IsMessage(kind) && (state == catalog.Sent || state == catalog.Answered):
		return Network
	case catalog.IsDisk(kind) && (state == catalog.Writing || state == catalog.Deleting):
		return Disk
	case state == catalog.Start && kind == catalog.Exec, state == catalog.Executed, state == catalog.Applying:
		return Computing
	}
	return Waiting
}

// Bar returns a bar of at least one cell.
func (c ResourceClass) Bar(cells int) string {
	cells = max(cells, 1)
	switch c {
	case Disk:
		return strings.Repeat("▆", cells)
	case Computing:
		return strings.Repeat("▂", cells)
	case Network:
		return strings.Repeat("─", cells)
	}
	return strings.Repeat("·", cells)
}
