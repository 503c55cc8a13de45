package fsutil_test

import (
	"os"
	"testing"

	"raftscope/internal/base/fsutil"
)

// Other programs do not share their files. If one has the draft, the old file has already moved when the rename fails.
func TestFailedRenameChangesNothing(t *testing.T) {
	for _, held := range []string{"draft", "run"} {
		t.Run(held, func(t *testing.T) {
			const before = "draft=new run=old"
			t.Chdir(t.TempDir())
			plant(t, ".", before)
			file, err := os.Open(held)
			if err != nil {
				t.Fatal(err)
			}
			defer file.Close()

			err = fsutil.Rename("draft", "run")
			if got := planted("."); err == nil || got != before {
				t.Errorf("got %q and %v", got, err)
			}
		})
	}
}
