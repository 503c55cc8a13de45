// Package blame follows the events of a run from a harm back to the faults behind it.
//
// A fault only counts if something links it to the harm: it has hit an operation on a write's critical path, it has kept a voter
// from a majority, or it has ended a leadership. Being active or recent is no link. So a result can lack a cause, most often
// that of a violation, whose history can be arbitrarily long.
//
// A result stops at a step-down or a crash, because many writes share these, and a long run forgets what led to them.
// Ask [StepDown] and [Crash] while their events are loaded. [Explain] does that for the views of one write.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - blame: the causes of a harm, how they are collected, and their roots
//   - operation: the faults that have hit one operation
//   - write: why a write was slow, has failed, or has got its fate
//   - peer: what keeps a peer from answering, a follower behind, or a leader from a majority
//   - leader: why a leader has stepped down or crashed, and why no node replaces it
//   - loss: why an acknowledged write is gone
//   - violation: the faults, edited files and changed variables behind a broken invariant
package blame

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
)

// Causes are the positions of commands, and of the events at which nodes stepped down, crashed or shut down. They are in order.
type Causes []int

// Join returns each of some causes once.
func Join(all ...Causes) Causes {
	joined := slices.Concat(all...)
	slices.Sort(joined)
	return slices.Compact(joined)
}

// Has reports whether the event at a position is a cause.
func (c Causes) Has(position int) bool {
	_, found := slices.BinarySearch(c, position)
	return found
}

// before returns the causes that precede a position.
func (c Causes) before(position int) Causes {
	n, _ := slices.BinarySearch(c, position)
	return c[:n]
}

// minorPart says what is too small to matter: less than one such part of a time. Every fault on a critical path costs something.
const minorPart = 5

// commandAt returns the command at a position, if it has a type and the cluster has run it.
func commandAt[C grammar.Command](v replay.View, position int) (c C, ok bool) {
	c, ok = v.Timeline().CommandAt(position).Done().(C)
	return c, ok
}

// commandsOf returns the commands of some faults, which may be nil.
func commandsOf(faults ...*faultlist.Fault) (all Causes) {
	for _, f := range faults {
		if f != nil {
			all = append(all, f.Event)
		}
	}
	return all
}

// standingFaults returns the faults of a kind that stand on a node, or on its link to a peer.
func standingFaults(v replay.View, kind faultlist.Kind, node, peer string) Causes {
	return commandsOf(v.Injected().On(kind, faultlist.Target{Node: node, Peer: peer})...)
}

// newestFault returns the last fault whose command has a type and passes a test, if there is one. A nil test accepts all.
func newestFault[C grammar.Command](v replay.View, test func(C) bool) Causes {
	f, _ := faultlist.Newest(v.Injected().All(), test)
	return commandsOf(f)
}

// newestOn is newest among the faults of a kind on a node.
func newestOn[C grammar.Command](v replay.View, kind faultlist.Kind, node string, test func(C) bool) Causes {
	f, _ := faultlist.Newest(v.Injected().BegunOn(kind, faultlist.Target{Node: node}), test)
	return commandsOf(f)
}

// commandsFrom returns the positions of the commands from a position on.
func commandsFrom(v replay.View, position int) []uint32 {
	first, _ := slices.BinarySearch(v.Commands(), uint32(position))
	return v.Commands()[first:]
}
