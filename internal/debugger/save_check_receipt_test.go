//go:build slow

package debugger

import (
	"os"
	"testing"

	"raftscope/internal/testing/tier"
)

// flipByte changes a byte among the events of a file, but neither its size nor its time.
func (u *user) flipByte(path string) {
	info, err := os.Stat(path)
	u.must(err)
	contents, err := os.ReadFile(path)
	u.must(err)

	contents[len(contents)/10] ^= 1
	u.must(os.WriteFile(path, contents, 0o600))
	u.must(os.Chtimes(path, info.ModTime(), info.ModTime()))
}

func TestCheckNoticesOneChangedByte(t *testing.T) {
	tier.Slow(t)
	u := savedTree(t)
	check := func(after string) {
		if !u.d.saver.receipts.cover(ownFile, u.d.Snapshot()) || !u.mayQuit() {
			t.Errorf("after %s, the file has no receipt", after)
		}

		u.flipByte(ownFile)
		if u.mayQuit() {
			t.Errorf("after %s, a changed file counts as saved", after)
		}
		u.flipByte(ownFile)
	}

	check("a save")
	u.must(u.resume(ownFile))
	check("resume")
	u.must(u.replay(ownFile))
	check("replay")
	for range 2 {
		u.note()
		u.saveOver()
		check("storing a note")
	}
}
