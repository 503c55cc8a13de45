package diskwork_test

import (
	"testing"

	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
)

func TestExactlyDiskKindsHaveWords(t *testing.T) {
	for _, kind := range catalog.All() {
		if hasWords := diskwork.Of(kind) != diskwork.Of(nil); hasWords != catalog.IsDisk(kind) {
			t.Errorf("%s has words: %t, is a disk operation: %t", kind.Name(), hasWords, catalog.IsDisk(kind))
		}
	}
}

// That includes a kind without words.
func TestNoKindReadsLikeAnother(t *testing.T) {
	seen := map[string]bool{}
	for _, kind := range append(catalog.DiskKinds(), nil) {
		w := diskwork.Of(kind)
		object := w.Object.String()
		for _, text := range []string{w.NounOf(object), w.Doing + " " + object, w.Brief().Does + " " + object} {
			if seen[text] {
				t.Errorf("%q stands for two kinds", text)
			}
			seen[text] = true
		}
	}
}
