package html

import (
	"testing"

	"raftscope/internal/testing/exporttest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func FuzzPage(f *testing.F) {
	exporttest.Seed(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		run := replay.NewTimeline()
		if err := run.AddKinds(catalog.Specs()); err != nil {
			t.Fatal(err)
		}
		if err := run.Append(exporttest.Events(data)); err != nil {
			t.Fatal(err)
		}
		written(t, run, Budget/10)
	})
}
