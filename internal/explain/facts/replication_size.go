package facts

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// SnapshotShipment is a snapshot on its way from a leader's disk into a follower's state machine.
type SnapshotShipment struct {
	From, To string
	// Step is the replication that reads it, the request that sends it, or the follower's write or restore.
	Step replay.MachineView
	replay.Payload
}

// ShipmentTo returns the snapshot that a follower is getting, if its bytes matter.
func ShipmentTo(v replay.View, leader, follower string) (s SnapshotShipment, ok bool) {
	options := OptionsOf(v)
	bytesMatter := options.SnapshotSize > 0 || v.Timeline().HasRates()
	if !bytesMatter || !v.Node(follower).Up {
		return s, false
	}
	s = SnapshotShipment{From: leader, To: follower, Step: shipmentStep(v, leader, follower)}
	s.Payload = s.Step.Payload()
	return s, s.Known()
}

func shipmentStep(v replay.View, leader, follower string) (step replay.MachineView) {
	for _, m := range slices.Concat(v.Unfinished(catalog.Replication), v.Unfinished(catalog.InstallRPC)) {
		if from, to, _ := m.Ends(); from == leader && to == follower {
			step = m
		}
	}
	if !IsKind(step, catalog.InstallRPC) {
		return step
	}
	install := EffectAs(v, step, catalog.ArrivesAs)
	if _, lost := v.Lost(step.Machine); lost || install.Known() && !install.Open() { // at most an answer is on its way
		return replay.MachineView{}
	}
	hasBytes := func(op replay.MachineView, _ string) bool {
		return IsDisk(op) && op.Number(catalog.AttrBytes) > 0
	}
	return cmp.Or(Effect(v, install, hasBytes), step)
}

// OversizedBatch is a batch that needs longer on its link than its deadline allows. Raft sends the same entries again, or more.
type OversizedBatch struct {
	Request replay.MachineView // the newest attempt
	replay.Payload
	Entries  int
	Deadline time.Duration
}

// OversizedFor returns the next batch for a follower, if it can never meet its deadline.
func OversizedFor(v replay.View, leader, follower string) (b OversizedBatch, ok bool) {
	rate, all := v.Bandwidth(leader, follower), v.Requests(leader, follower)
	if rate == 0 || len(all) == 0 || !WasFollowing(v, v, leader, follower) {
		return b, false
	}
	r := v.Of(all[len(all)-1])
	// A pipeline has two deadlines, and raft gives it up after a failure.
	if !IsKind(r, catalog.AppendRPC) || r.Number(catalog.AttrPipelined) != 0 || r.Number(catalog.AttrTerm) != v.Node(leader).Term {
		return b, false
	}
	if began := quantity.Rate(r.Number(catalog.AttrRate)); r.Open() && began > 0 {
		rate = max(rate, began)
	} else if r.StateName() != catalog.Failed {
		return b, false
	}
	options, _ := v.Settings(leader)
	b = OversizedBatch{
		Request: r, Size: quantity.Size(r.Number(catalog.AttrBytes)), Rate: rate,
		Entries: int(r.Number(catalog.AttrEntries)), Deadline: options.RPCTimeout,
	}
	roundTrip := 2 * options.Net.Lo
	return b, b.Entries > 0 && roundTrip < b.Deadline && b.Time()+roundTrip > b.Deadline
}

// OversizedForMajority returns an oversized batch without which a leader has no majority.
func OversizedForMajority(v replay.View, leader string) (b OversizedBatch, ok bool) {
	if !v.Timeline().HasRates() {
		return b, false
	}
	q := v.Quorum(leader)
	var starved []string
	for _, voter := range v.Voters(leader) {
		if batch, is := OversizedFor(v, leader, voter); is && q.Reaches(voter) {
			b, starved = batch, append(starved, voter)
		}
	}
	getsEntries := func(voter string) bool { return q.Reaches(voter) && !slices.Contains(starved, voter) }
	return b, q.Majority(q.Reaches) && !q.Majority(getsEntries)
}

// LeftEntries reports whether the leader had more entries than fitted into a request.
func LeftEntries(v replay.View, request *replay.Machine) bool {
	m := v.Of(request)
	return m.Number(catalog.AttrEntries) > 0 && ViewBefore(v, m).LogSpan(m.Node()).Stored > LastIndexOf(m)
}
