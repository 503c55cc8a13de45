package catalog

import (
	"slices"
	"strings"

	"raftscope/sm"
)

// dqliteCounterpart is what a kind of dqlite is in raftscope's own terms.
type dqliteCounterpart struct {
	kind   *sm.Kind
	states map[string]string // those with another name
}

// counterparts has all kinds of dqlite. A REPLACED entry leaves dqlite's log at once, unlike that of hashicorp/raft.
var counterparts = map[*sm.Kind]dqliteCounterpart{
	DqliteExec:           {Exec, nil},
	DqliteNewExec:        {Exec, nil},
	DqliteApply:          {Apply, map[string]string{"COMPLETE": Done}},
	DqliteEntry:          {Entry, map[string]string{DqliteCreated: Created, DqliteCommitted: Committed, DqliteSnapshotted: Compacted, Replaced: Overwritten}},
	DqliteAppendFollower: {AppendFollower, map[string]string{"START": Processing}},
	DqliteAppend:         {Append, map[string]string{"WRITING": Writing}},
	DqliteTrunc:          {Truncate, map[string]string{"WORK": Deleting, "FAIL": Failed}},
	DqliteFixtureAppend:  {Append, map[string]string{"START": Writing, "END": Done, "FAIL": Failed}},
	DqliteFixtureTrunc:   {Truncate, map[string]string{"START": Deleting, "END": Done, "FAIL": Failed}},
}

// Ordinary returns the kind of All that does the job of a kind of dqlite. It returns other kinds as they are.
func Ordinary(k *sm.Kind) *sm.Kind {
	if c, ok := counterparts[k]; ok {
		return c.kind
	}
	return k
}

// OrdinaryState returns what Ordinary(k) calls a state of k. A state without a counterpart keeps its name.
func OrdinaryState(k *sm.Kind, state string) string {
	if name, ok := counterparts[k].states[state]; ok {
		return name
	}
	return state
}

// WithAliases returns some kinds, and those that do the same jobs under other names.
func WithAliases(kinds ...*sm.Kind) []*sm.Kind {
	all := slices.Clone(kinds)
	for _, k := range dqlite {
		if o := Ordinary(k); o.Name() != k.Name() && slices.Contains(kinds, o) {
			all = append(all, k)
		}
	}
	return all
}

// InferredSuffix ends the role of a link that no line of a trace states.
const InferredSuffix = " (inferred)"

// PlainRole returns the role of a link without InferredSuffix, and whether it had one.
func PlainRole(role string) (plain string, inferred bool) {
	return strings.CutSuffix(role, InferredSuffix)
}
