package save_test

import (
	"slices"
	"testing"

	"raftscope/internal/testing/savetest"
	"raftscope/replay/save"
)

// Stories of equal length have equally many events, so only the digests tell them apart.
func TestBranchesAreComparedByTheirEvents(t *testing.T) {
	open := func(v save.Investigation) *save.File {
		file, err := save.Open(written(t, v))
		if err != nil {
			t.Fatal(err)
		}
		return file
	}
	file := open(savetest.Investigation(t, 1, "ab", "ac"))
	other := savetest.Investigation(t, 1, "ac", "ad", "a", "abc", "b")

	oneLetter := savetest.Run(t, "a").Seq()
	twoLetters := savetest.Run(t, "ab").Seq()
	has, err := file.Has(t.Context(), other.Branches, "")
	if want := []uint64{twoLetters, 0, oneLetter, twoLetters, 0}; err != nil || !slices.Equal(has, want) {
		t.Errorf("the file has the events up to %v, want %v. Error: %v", has, want, err)
	}

	gone, err := file.Lacks(t.Context(), open(other))
	if want := []int{2, 4, 5}; err != nil || !slices.Equal(gone.Branches, want) {
		t.Errorf("the file lacks the branches %v, want %v. Error: %v", gone.Branches, want, err)
	}
}
