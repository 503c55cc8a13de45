//go:build slow

package debugger

import (
	"path/filepath"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/frames"
	"raftscope/replay/save"
	"raftscope/replay/save/kept"
)

// The copy is up to date although the cockpit has only reported the first timeline.
func TestKeptLongRunHasAnIndex(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 1000)
	l, do := startLive(t, "cluster")
	s, saver := l.session, new(Saver)
	saver.work.take(save.InvestigationOf(s.Timeline().View()))
	a := &kept.Copy{Path: filepath.Join(t.TempDir(), "run.rsc"), From: saver, BytesMax: kept.BytesMax}
	for _, line := range []string{"run until leader", "client rate=20 set=1", "advance 10s", "advance 5s"} {
		do(line)
		work, _ := saver.work.newest()
		if err := a.Update(t.Context(), work); err != nil {
			t.Fatal(err)
		}
	}
	a.Close()
	file, err := frames.OpenFile(a.Path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if digest, _ := file.Digest(); digest != s.Digest() || len(file.Attachments().Windows) == 0 {
		t.Errorf("it has digest %s and %d frames of an index, expected %s and some", digest, len(file.Attachments().Windows), s.Digest())
	}
}
