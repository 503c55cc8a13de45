package debugger

import (
	"os"
	"strings"
	"testing"
)

func TestLastLineRecommendsNoChangedFile(t *testing.T) {
	t.Chdir(t.TempDir())
	u := newUser(t, 7)
	for _, path := range []string{"damaged.rsc", "removed.rsc", "intact.rsc", "intact.rsc"} {
		u.note()
		u.try(u.d.Save(SaveRequest{File: path}))
	}

	before, err := os.Stat("damaged.rsc")
	u.must(err)
	data, err := os.ReadFile("damaged.rsc")
	u.must(err)
	data[len(data)/2]++
	u.must(os.WriteFile("damaged.rsc", data, 0o600))
	u.must(os.Chtimes("damaged.rsc", before.ModTime(), before.ModTime()))
	u.must(os.Remove("removed.rsc"))

	const want = `damaged.rsc was changed or removed after you saved it.
removed.rsc was changed or removed after you saved it.
Saved. To continue it, type: raftscope resume intact.rsc
`
	var got strings.Builder
	u.d.saver.ListSaved(&got)
	if got.String() != want {
		t.Errorf("it says:\n%s", &got)
	}
}
