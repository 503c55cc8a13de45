package stuck

import (
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/bounds"
	"raftscope/internal/base/human"
	"raftscope/internal/base/quantity"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// large is how long the bytes of one operation must take for it to count as progress. Behind smaller ones, a long wait is a backlog.
const large = 500 * time.Millisecond

func (m stuckCheck) isLarge(op replay.MachineView) bool {
	return op.Payload().Time() >= large
}

// movesBytes reports whether a node only waits for bytes that are moving, or that have just arrived.
func (m stuckCheck) movesBytes(node string) bool {
	if !m.Timeline().HasRates() || m.Node(node).Frozen {
		return false
	}
	if op := m.blocker(node); isSlowed(op) {
		return false
	} else if m.isLarge(op) {
		return true
	}
	if _, never := facts.OversizedFor(m.View, m.leader, node); never || node == m.leader || m.isSeparated(node) {
		return false
	}
	if s, ok := facts.ShipmentTo(m.View, m.leader, node); ok {
		return s.Rate > 0 && !isSlowed(s.Step) && facts.ReadError(facts.StoppedAtRead(m.View, m.leader, node)) == ""
	}
	if failed := m.failures(node); failed.AreSeveral && m.isLarge(failed.Last) && !m.isSearching(node) && catalog.IsTimeout(failed.Last.Reason()) {
		return false
	}
	return slices.ContainsFunc(m.lastRequests(node, bounds.InFlightMax), m.isMoving)
}

// isMoving reports whether a large request is leaving, or has just left.
func (m stuckCheck) isMoving(r *replay.Machine) bool {
	request := m.Of(r)
	if !request.Open() {
		return m.hasJustEnded(request)
	}
	p := request.Payload()
	_, lost := m.Lost(r)
	return p.Time() >= large && !lost && !request.IsHeld() && (p.Leaving || r.Born()+sm.Time(p.Wire) > m.due)
}

func (m stuckCheck) hasJustEnded(op replay.MachineView) bool {
	return op.StateName() == catalog.Done && op.Since() > m.due && m.isLarge(op)
}

// hasJustMoved reports whether a large operation has just succeeded. What has waited for it is old, but needs no more than its usual time.
func (m stuckCheck) hasJustMoved() bool {
	const back = 8
	for _, kind := range []*sm.Kind{catalog.Append, catalog.AppendRPC, catalog.InstallRPC} {
		for op := range m.Recent(kind, m.leader, back) {
			if m.hasJustEnded(op) {
				return true
			}
		}
	}
	return false
}

// waitsForBytes reports whether bytes that move explain the wait of a call.
func (m stuckCheck) waitsForBytes(s latency.PathStretch) bool {
	if s.Faulted() || m.leader == "" || !m.Timeline().HasRates() {
		return false
	}
	if s.Cause.Resource == latency.OnKey || s.Cause.Resource == latency.OnTurn { // it waits for other writes
		return m.hasJustMoved() || slices.ContainsFunc(m.Voters(m.leader), m.movesBytes)
	}
	if read, ok := s.Root().(latency.SnapshotRead); ok { // the cause is on the leader, but the bytes are for a follower
		return m.movesBytes(read.Peer)
	}
	return m.hasJustMoved() || s.Cause.Node != "" && m.movesBytes(s.Cause.Node)
}

// Oversized says why a batch can never meet its deadline, beginning with a noun. It has no last period.
func Oversized(b facts.OversizedBatch) string {
	takes := fmt.Sprintf("%s at %s, but rpc-timeout is %s", human.Lasting(b.Time()), b.Pace(), human.Lasting(b.Deadline))
	if b.Entries == 1 {
		return fmt.Sprintf("an entry that can never meet its deadline: %s take %s. Raft's deadline does not grow with an entry's size", b.Amount(), takes)
	}
	return fmt.Sprintf("a batch that can never meet its deadline: %s with %s take %s", human.Count(b.Entries, "entry"), b.Amount(), takes)
}

// whyOversized is Oversized for the line of a follower. It leaves the figures to the line of the writes, if there is one.
func (m stuckCheck) whyOversized(b facts.OversizedBatch) string {
	if _, blocksAll := facts.OversizedForMajority(m.View, m.leader); blocksAll && m.writesAreStuck {
		return "its next request can never meet its deadline"
	}
	return "it waits for " + Oversized(b)
}

// ofBytes returns " (15 MB at 100Mbit)" for an operation whose bytes take time, or else "".
func (m stuckCheck) ofBytes(op replay.MachineView) string {
	if p := op.Payload(); p.Rate > 0 {
		return " (" + p.String() + ")"
	}
	return ""
}

// installBytes says what the bytes of a finished install have cost: " (10 GB: 80 s at 1Gbit, 60 s on disks)". It is empty if nothing.
func (m stuckCheck) installBytes(request replay.MachineView) string {
	p := request.Payload()
	const passes = 2 // the follower writes it, and restores it
	disks := time.Duration(request.Number(catalog.AttrRead)) + passes*facts.OptionsOf(m.View).DiskRate.Time(quantity.Size(request.Number(catalog.AttrSize)))
	link, disk := human.Lasting(p.Wire)+" at "+p.Pace(), human.Lasting(disks)+" on disks"
	switch {
	case !p.Known() || p.Wire == 0 && disks == 0:
		return ""
	case p.Wire == 0:
		link = disk
	case disks > 0:
		link += ", " + disk
	}
	return " (" + p.Amount() + ": " + link + ")"
}

// tooThin says why a snapshot can never meet its deadline on its link, or returns "". The deadline grows with the size, so only the
// rate decides (net_transport.go, InstallSnapshot).
func (m stuckCheck) tooThin(request replay.MachineView, node string) string {
	p := request.Payload()
	p.Rate, p.Began, p.Arrived = m.Bandwidth(m.leader, node), 0, 0
	if !catalog.IsTimeout(request.Reason()) || sm.Time(p.Time()) <= took(request) {
		return ""
	}
	return fmt.Sprintf("%s take %s at %s, but its deadline is %s (one rpc-timeout for each 256 KiB)", p.Amount(), human.Lasting(p.Time()), p.Pace(), lasting(took(request)))
}

// sizeAdvice returns a sentence to append if a simulated snapshot has missed a deadline that a large one would not have.
func (m stuckCheck) sizeAdvice() string {
	if options, simulated := m.Timeline().Options(); !simulated || options.SnapshotSize > 0 {
		return ""
	}
	return ". Raft's deadline grows with the snapshot's size, so model a large one with snapshot-size="
}
