// Package catalog defines the kinds of operations that raftscope tracks in a cluster of hashicorp/raft nodes.
//
// Use a kind to find operations in a run: [Exec] is a client's write, and [Entry] is an entry in one node's log.
// [Specs] returns all kinds, for a new recording. Apart from the kinds and their states, the other names serve raftscope itself.
//
// These are the kinds:
//
//   - client requests: exec, read, apply
//   - membership and leadership: config-change, transfer
//   - the log: entry
//   - the disk: append, truncate, disk-barrier, compact, meta
//   - snapshots: snapshot, restore, user-restore
//   - messages: append-rpc, heartbeat, vote-rpc, prevote-rpc, install-rpc, timeout-now
//   - their handling by the receiver: append-follower, vote, install
//   - a leader's replication to each peer: replication
//   - elections and nodes: election, node
//
// Dqlite returns those of another program, whose traces can be imported. DerivedSpecs returns those of a run that is derived from
// server logs, and JoinedSpecs those of a run that is joined from the recordings of real servers.
//
// The package also has the texts that events carry, like Label, Rejection and Hold. Writers call String and
// readers call the type's parser. These texts are file format, so no other package spells them out.
//
// The kinds are only data: the states, the moves between them, and what they mean. The docs
// name functions of hashicorp/raft v1.7.3. If the doc of a state says "simulated", the
// simulation decides how long it lasts.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - kind: each kind of operation with its states, the table of their traits, and how to add one
//   - name: the names of states, attributes and links
//   - text: the labels, subjects, reasons, errors and notes that events carry
//   - fsm: what events say about a user's FSM, and the hash of the built-in one
//   - violation: the causes of violations, and how a run records them
//   - source: the kinds and texts of runs from real servers, server logs or dqlite
package catalog

import (
	"slices"

	"raftscope/sm"
)

// All returns the kinds, in the order in which a write reaches them.
func All() []*sm.Kind { return slices.Clone(all) }

// Specs returns the descriptions of the kinds that recordings contain, in the same order.
func Specs() []sm.KindSpec {
	var specs []sm.KindSpec
	for _, k := range all {
		specs = append(specs, k.Spec())
	}
	return specs
}

// Of returns the kind that a recording describes, or nil. Recordings of other versions may have some states more or less, and
// dqlite gives other states to kinds of the same name. So the name and the first state count.
func Of(spec sm.KindSpec) *sm.Kind {
	for _, row := range kindTable {
		if k := row.kind; k.Name() == spec.Name && len(spec.States) > 0 && k.StateName(0) == spec.States[0].Name {
			return k
		}
	}
	return nil
}

// ByName returns the kind of raftscope with the given name, or nil.
func ByName(name string) *sm.Kind {
	for _, k := range all {
		if k.Name() == name {
			return k
		}
	}
	return nil
}
