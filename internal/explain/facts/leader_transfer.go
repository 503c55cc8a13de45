package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TransferProgress is how far a leadership transfer has got. The views are zero for steps that have not begun.
type TransferProgress struct {
	Target   string             // empty if raft picks it, and has not sent it the Request
	Request  replay.MachineView // TimeoutNow, which the leader sends once the target has all entries
	Election replay.MachineView // of the target; it can outlast the transfer
	Slowest  replay.MachineView // the message or disk write that the leader waited longest for
}

// TransferOf returns the steps of a transfer.
func TransferOf(v replay.View, transfer replay.MachineView) (x TransferProgress) {
	if transfer.Label() != catalog.LabelAnyPeer {
		x.Target = catalog.ParseRequest(transfer.Label()).Args // "to n2"
	}
	if x.Request = EffectAs(v, transfer, catalog.Sends); !x.Request.Known() {
		return x
	}
	_, x.Target, _ = x.Request.Ends()
	x.Slowest, x.Election = x.Request, EffectAs(v, x.Request, catalog.Starts)
	if !x.Election.Known() {
		return x
	}
	end := min(EndOf(v, transfer.Machine), v.Now())
	waited := func(step *replay.Machine) sm.Time { return min(EndOf(v, step), end) - step.Born() }
	for l := range x.Election.EffectsBack {
		// The transfer ends when the old leader is asked for its vote. The other votes do not matter to it.
		_, to, _ := l.Machine.Ends()
		if (l.Role == catalog.Persists || to == transfer.Node()) && waited(l.Machine) > waited(x.Slowest.Machine) {
			x.Slowest = v.Of(l.Machine)
		}
	}
	return x
}

// transferDuring returns the transfer that made a leader refuse a call, or the zero view.
func transferDuring(v replay.View, call replay.MachineView) replay.MachineView {
	const back = 16
	for m := range AtEnd(v, call).Recent(catalog.Transfer, call.Node(), back) {
		if _, _, began := m.Entered(catalog.TransferCatchingUp); began && m.Machine != call.Machine {
			return v.Of(m.Machine)
		}
	}
	return replay.MachineView{}
}
