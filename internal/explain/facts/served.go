package facts

import (
	"iter"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// IsServed reports whether a call goes to a handler of App.Serve.
func IsServed(call replay.MachineView) bool {
	return call.Known() && call.App() != "" && call.Number(catalog.AttrServed) > 0
}

// ProposesNothing reports whether a handler has not called Apply for a call so far. Such an exec is no write, as far as anybody can tell.
func ProposesNothing(v replay.View, call replay.MachineView) bool {
	return IsServed(call) && !EffectAs(v, call, catalog.Proposes).Known()
}

// Proposer returns the node whose raft gets a write. That is its own, unless a handler has forwarded it.
func Proposer(v replay.View, write *replay.Machine) string {
	if write.App() != "" {
		if apply := EffectAs(v, v.Of(write), catalog.Proposes); apply.Known() {
			return apply.Node()
		}
	}
	return write.Node()
}

// FinishedWrites is View.Finished for execs, without those that propose nothing.
func FinishedWrites(v replay.View, from int) iter.Seq2[int, *replay.Machine] {
	return func(yield func(int, *replay.Machine) bool) {
		for event, exec := range v.Finished(catalog.Exec, from) {
			if !ProposesNothing(v, v.Of(exec)) && !yield(event, exec) {
				return
			}
		}
	}
}
