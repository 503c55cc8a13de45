package human_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// Two views can list the parts of a write in a different order. The numbers must be the same.
func TestColumn(t *testing.T) {
	took := []sm.Time{148_068, 1_997_176, 3_737_423, 9_304, 2_839_837, 2_220_000, 1_070_000, 210_000}
	texts, total := human.UnitOf(12e6).Column(took)
	if got, want := strings.Join(append(texts, total), " "), "0.2 2.0 3.7  2.8 2.2 1.1 0.2 12.2"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	slices.Reverse(took)
	reversed, _ := human.UnitOf(12e6).Column(took)
	slices.Reverse(reversed)
	if !slices.Equal(reversed, texts) {
		t.Errorf("%q in the reverse order, otherwise %q", reversed, texts)
	}
}
