// Package raftvar lists the private variables of hashicorp/raft that "corrupt raft" can set, and the rule that each one guards.
//
// # Add a variable
//
//  1. Add its constant, and its row: specs in variable.go. It must be a uint64 in raft.
//  2. If readers derive it from events, record raft's value instead: Probe.followCorruption in engine/probe/variables_corrupted.go.
//  3. Add a scenario with its effect to internal/scenario/testdata/variables, and its row to docs/reference/language.md.
package raftvar

import (
	"cmp"
	"slices"
	"strings"
)

// Variable is one of raft's variables. The zero value is none.
type Variable uint8

// The variables that can be set.
const (
	StartIndex Variable = iota + 1
	MatchIndex
	NextIndex
	LastLogTerm
	LastLogIndex
	CommitIndex
	CurrentTerm
)

// Max is the largest value. Raft counts on from it, and the results must stay exact in events, views and JSON.
const Max = 1_000_000_000_000

// AnyPeer stands for the key of a map in names and paths.
const AnyPeer = "[NODE]"

// Spec describes a variable.
type Spec struct {
	Name     string // as "print raft" shows it
	Path     string // from a raft.Raft
	InPaper  string // its name in the Raft paper, if that differs
	OfLeader bool   // only a leader has it
	Min      uint64 // 1 if events use 0 for "not known"
	Rule     string // the rule that relies on it, as a clause
}

var specs = [...]Spec{
	StartIndex: {
		Name: "commitment.startIndex", Path: "leaderState.commitment.startIndex", OfLeader: true,
		Rule: "a leader only counts the copies of entries from its own term",
	},
	MatchIndex: {
		Name: "commitment.matchIndexes[NODE]", Path: "leaderState.commitment.matchIndexes[NODE]", InPaper: "matchIndex[NODE]", OfLeader: true,
		Rule: "an entry is only committed once a majority has stored it",
	},
	NextIndex: {
		Name: "replState[NODE].nextIndex", Path: "leaderState.replState[NODE].nextIndex", InPaper: "nextIndex[NODE]", OfLeader: true,
		Rule: "a leader sends each follower the entries that it lacks",
	},
	LastLogTerm: {
		Name: "lastLogTerm", Path: "raftState.lastLogTerm",
		Rule: "a voter refuses a candidate whose log ends in an older term",
	},
	LastLogIndex: {
		Name: "lastLogIndex", Path: "raftState.lastLogIndex", Min: 1,
		Rule: "if the last terms are equal, a voter refuses a shorter log",
	},
	CommitIndex: {
		Name: "commitIndex", Path: "raftState.commitIndex",
		Rule: "a node only applies entries that are committed",
	},
	CurrentTerm: {
		Name: "currentTerm", Path: "raftState.currentTerm", Min: 1,
		Rule: "a node refuses requests from an older term",
	},
}

// All returns the variables, those of a leader first.
func All() (all []Variable) {
	for v := Variable(1); int(v) < len(specs); v++ {
		all = append(all, v)
	}
	return all
}

// Spec returns the variable's row in the table.
func (v Variable) Spec() Spec { return specs[v] }

// ShortName returns the name without its path and its peer, like nextIndex.
func (v Variable) ShortName() string {
	name := strings.TrimSuffix(cmp.Or(v.Spec().InPaper, v.Spec().Name), AnyPeer)
	return name[strings.LastIndex(name, ".")+1:]
}

// PerPeer reports whether a leader has one such variable for each node.
func (v Variable) PerPeer() bool { return strings.Contains(v.Spec().Name, AnyPeer) }

// names returns all spellings of the variable. r is the receiver in raft's source.
func (v Variable) names() []string {
	s := v.Spec()
	all := []string{s.Name, s.Path, "r." + s.Name, "r." + s.Path, strings.TrimPrefix(s.Name, "commitment.")}
	if s.InPaper != "" {
		all = append(all, s.InPaper)
	}
	return all
}

// Field is one number in the memory of a raft.
type Field struct {
	Variable Variable
	Peer     string // only if the variable is PerPeer
}

// String returns a name like replState[n2].nextIndex.
func (f Field) String() string {
	return strings.Replace(f.Variable.Spec().Name, AnyPeer, "["+f.Peer+"]", 1)
}

// Lookup finds a field by its name, its path or its name in the paper, in any case. It does not check the peer.
func Lookup(name string) (f Field, ok bool) {
	before, rest, _ := strings.Cut(name, "[")
	if peer, after, hasKey := strings.Cut(rest, "]"); hasKey {
		f.Peer = peer
		name = before + AnyPeer + after
	}

	isMeant := func(known string) bool { return strings.EqualFold(known, name) }
	for _, f.Variable = range All() {
		if slices.ContainsFunc(f.Variable.names(), isMeant) {
			return f, true
		}
	}
	return Field{}, false
}
