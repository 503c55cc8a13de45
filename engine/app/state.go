package app

import (
	"fmt"
	"iter"
	"strings"

	"raftscope/internal/base/human"
)

// State is a value as a list of fields, each with a path and a text. It is immutable. The zero State is empty.
type State struct {
	text   string
	fields []stateField // sorted by path
	hash   uint64
}

// stateField is one number or string. It has offsets into a text, where the value follows the path.
type stateField struct {
	start, middle, end uint32
	inTree             bool // its path may depend on the order of insertions
}

func (s State) path(i int) string  { return s.text[s.fields[i].start:s.fields[i].middle] }
func (s State) value(i int) string { return s.text[s.fields[i].middle:s.fields[i].end] }

// Hash returns 16 hex digits.
func (s State) Hash() string { return fmt.Sprintf("%016x", s.hash) }

// Equal reports whether two states have the same fields.
func (s State) Equal(other State) bool { return s.hash == other.hash }

// Len returns the number of fields.
func (s State) Len() int { return len(s.fields) }

// Size returns the bytes of memory that s takes.
func (s State) Size() int { return len(s.text) + 16*len(s.fields) }

// String returns the first fields on one line.
func (s State) String() string {
	const lineMax = 400
	if s.Len() == 1 && s.path(0) == rootPath {
		return s.value(0)
	}
	var line strings.Builder
	for i := 0; i < s.Len() && line.Len() <= lineMax; i++ {
		if i > 0 {
			line.WriteString(", ")
		}
		line.WriteString(s.path(i) + ": " + s.value(i))
	}
	return human.Clip(line.String(), lineMax)
}

// rootPath is the path of a value that has no parts.
const rootPath = "value"

// FieldChange is a field that differs between two states. An empty value means that the field is missing.
type FieldChange struct{ Path, Old, New string }

// Diff returns the fields that differ, sorted by path.
func Diff(from, to State) iter.Seq[FieldChange] {
	return func(yield func(FieldChange) bool) {
		diff(from, to, func(c FieldChange, _ stateField) bool { return yield(c) })
	}
}

func diff(a, b State, yield func(FieldChange, stateField) bool) {
	for i, j, more := 0, 0, !a.Equal(b); more && (i < a.Len() || j < b.Len()); {
		switch {
		case j == b.Len() || i < a.Len() && a.path(i) < b.path(j):
			more = yield(FieldChange{a.path(i), a.value(i), ""}, a.fields[i])
			i++
		case i == a.Len() || b.path(j) < a.path(i):
			more = yield(FieldChange{b.path(j), "", b.value(j)}, b.fields[j])
			j++
		default:
			more = a.value(i) == b.value(j) || yield(FieldChange{a.path(i), a.value(i), b.value(j)}, a.fields[i])
			i, j = i+1, j+1
		}
	}
}
