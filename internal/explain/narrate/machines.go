package narrate

import "raftscope/replay"

// Ends returns the sender and the receiver of a message.
func Ends(m replay.MachineView) (from, to string) {
	from, to, _ = m.Ends()
	return from, to
}
