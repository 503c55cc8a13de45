package narrate

import (
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
)

// Ends returns the sender and the receiver of a message.
func Ends(m replay.MachineView) (from, to string) {
	from, to, _ = m.Ends()
	return from, to
}

// CauseIn returns the first machine that caused m in a role.
func CauseIn(v replay.View, m replay.MachineView, role string) replay.MachineView {
	for _, l := range m.Causes() {
		if l.Role == role && l.Machine != nil {
			return v.Of(l.Machine)
		}
	}
	return replay.MachineView{}
}

// VoterCount returns how many voters the node's configuration has.
func VoterCount(v replay.View, node string) int { return len(v.Voters(node)) }

// Simulated reports whether the network was simulated. Every message that will arrive then has an
// arrival time.
func Simulated(v replay.View) bool {
	_, ok := recorded.Cluster(v.Timeline())
	return ok
}
