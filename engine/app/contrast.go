package app

import (
	"iter"
	"slices"
	"strings"

	"raftscope/sm/catalog"
)

// differencesMax is how many fields a message names.
const differencesMax = 12

// Differences returns the fields that differ, for a message. Long values show the place where they differ.
func Differences(a, b State) catalog.Changes { return choose(Diff(a, b)) }

// choose prefers the first element of each collection, so that a large one hides no other field.
func choose(all iter.Seq[FieldChange]) catalog.Changes {
	var firsts, others []FieldChange
	count, previous := 0, ""
	for c := range all {
		list := &others
		if collection, _, _ := strings.Cut(c.Path, "["); count == 0 || collection != previous {
			list, previous = &firsts, collection
		}
		if count++; len(*list) < differencesMax {
			*list = append(*list, c)
		}
	}
	chosen := append(firsts, others...)[:min(count, differencesMax)]
	slices.SortFunc(chosen, func(a, b FieldChange) int { return strings.Compare(a.Path, b.Path) })
	changes := catalog.Changes{More: count - len(chosen)}
	for _, c := range chosen {
		changes.List = append(changes.List, catalog.Change(c.focused()))
	}
	return changes
}

// Contrast describes the fields that differ, as in `Counts["k0"] is 4 on n3, but 5 on n1`. Equal states give "".
func Contrast(a State, whereA string, b State, whereB string) string {
	return Differences(a, b).Contrast(whereA, whereB)
}

// ContrastAnswers is Contrast for what Apply has returned.
func ContrastAnswers(a State, whereA string, b State, whereB string) string {
	if a.Len() > 1 || b.Len() > 1 {
		return Contrast(a, whereA, b, whereB) + ", in what Apply returns"
	}
	c := FieldChange{Old: a.Answer(), New: b.Answer()}
	if a.Len() == 1 && b.Len() == 1 && a.path(0) == b.path(0) {
		c = FieldChange{Old: a.value(0), New: b.value(0)}.focused()
		if a.path(0) != rootPath {
			c.Old, c.New = a.path(0)+": "+c.Old, b.path(0)+": "+c.New
		}
	}
	return "Apply returns " + c.Old + " " + whereA + ", but " + c.New + " " + whereB
}

// Answer is String for what Apply has returned.
func (s State) Answer() string {
	if s.Len() == 0 {
		return "nothing"
	}
	return s.String()
}
