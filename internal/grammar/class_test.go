package grammar

import (
	"slices"
	"testing"
)

func TestEveryVerbHasOneClass(t *testing.T) {
	for _, v := range Verbs() {
		if ClassOf(v.Name) == UnknownClass {
			t.Errorf("%s has no class. Add it to verbsByClass", v.Name)
		}
	}
	if classed := slices.Concat(verbsByClass[:]...); len(classed) != len(Verbs()) {
		t.Errorf("the classes have %d verbs, and the language has %d", len(classed), len(Verbs()))
	}
}
