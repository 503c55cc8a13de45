package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// NextRetransmission returns when TCP next sends a message, or its answer, that a cut has lost. ok is false if none waits for that.
func NextRetransmission(m replay.MachineView) (at sm.Time, ok bool) {
	at = sm.Time(m.Number(catalog.AttrRetransmit))
	return at, at != 0 && !m.Abandoned()
}
