// Package mutant makes a temporary copy of raft v1.7.3 in which single lines can be changed. One build has all changes,
// and the variable [Env] picks one. Every line keeps its number.
package mutant

// Env names the change that a build uses. Without it, raft behaves as it is released.
const Env = "RAFT_MUTANT"

// TallyEnv names a file that exists. Each process in which a mechanical mutant changes its condition's value adds one byte to it.
const TallyEnv = "RAFT_MUTANT_TALLY"

// Change is an edit of one line.
type Change struct {
	Name string
	Does string
	file string
	line int
	edit edit
}

// Classic returns bugs in the rules of the raft paper and of Ongaro's dissertation. The manual and the tests of known bugs use them.
func Classic() []Change {
	return []Change{
		{"any-log", "a voter takes its own log for empty", "raft.go", 1708, then("lastIdx, lastTerm = 0, 0")},
		{"prev-term", "the previous entry's term is not compared", "raft.go", 1495, force(false)},
		{"many-changes", "a membership change does not wait for the previous one", "raft.go", 658, force(true)},
		{"no-verify", "the leader confirms itself without asking", "raft.go", 971, force(true)},
		{"early-change", "a membership change does not wait for a commit in the leader's term", "raft.go", 659, force(true)},
		{"old-term", "entries of older terms commit by counting copies", "commitment.go", 100, force(true)},
		{"over-compact", "a compaction goes beyond the snapshot", "snapshot.go", 234, then("maxLog = lastLogIdx - trailingLogs")},
		{"voter-without-snapshot", "a voter only compares its log, even if that is wholly compacted", "raft.go", 1708, then("lastIdx, lastTerm = r.getLastLog()")},
		{"candidate-without-snapshot", "a candidate only names its log, even if that is wholly compacted", "raft.go", 1985, then("lastIdx, lastTerm = r.getLastLog()")},
	}
}

// support is a file that the copy gets.
const support = `package raft

import (
	"os"
	"strings"
	"sync/atomic"
)

var (
	mutant        = os.Getenv("` + Env + `")
	mutantPlace   = strings.TrimSuffix(strings.TrimSuffix(mutant, ":drop"), ":negate")
	mutantTallied atomic.Bool
)

func mutate(place string, dropped, value bool) bool {
	if place != mutantPlace || value == dropped && strings.HasSuffix(mutant, ":drop") {
		return value
	}
	if !mutantTallied.Swap(true) {
		if f, err := os.OpenFile(os.Getenv("` + TallyEnv + `"), os.O_WRONLY|os.O_APPEND, 0); err == nil {
			f.WriteString(".")
			f.Close()
		}
	}
	return !value
}
`
