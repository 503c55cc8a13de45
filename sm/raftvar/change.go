package raftvar

import (
	"fmt"
	"strconv"
	"strings"
)

// Change is what "corrupt raft" has done to a node.
type Change struct {
	Field    Field
	Old, New uint64

	// Pipelined means that a pipeline ignores this next index. It counts in a local variable, and overwrites the field when the peer
	// accepts an entry (replication.go, pipelineReplicate). The value only has an effect if the pipeline ends before that.
	Pipelined bool
}

const pipelinedMark = ", pipelined"

// String returns the value of catalog.AttrCorrupted, like "commitIndex from 3 to 5". It is part of the file format.
func (c Change) String() string {
	text := fmt.Sprintf("%s from %d to %d", c.Field, c.Old, c.New)
	if c.Pipelined {
		text += pipelinedMark
	}
	return text
}

// ParseChange parses the result of String.
func ParseChange(text string) (Change, bool) {
	text, pipelined := strings.CutSuffix(text, pipelinedMark)
	name, values, _ := strings.Cut(text, " from ")
	from, to, _ := strings.Cut(values, " to ")

	field, known := Lookup(name)
	before, errBefore := strconv.ParseUint(from, 10, 64)
	after, errAfter := strconv.ParseUint(to, 10, 64)
	if !known || errBefore != nil || errAfter != nil {
		return Change{}, false
	}
	return Change{Field: field, Old: before, New: after, Pipelined: pipelined}, true
}
