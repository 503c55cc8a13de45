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

// VoterCount returns how many voters the node's configuration has.
func VoterCount(v replay.View, node string) int { return len(v.Voters(node)) }

// Simulated reports whether the network was simulated. Every message that will arrive then has an
// arrival time.
func Simulated(v replay.View) bool {
	_, ok := recorded.Cluster(v.Timeline())
	return ok
}
