package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/timelinetest"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestAnAppsFieldKeepsItsCase(t *testing.T) {
	broken := catalog.Broken{Rule: catalog.RuleSnapshotRestores, Sentence: "lastToken is 1, but 0"}
	run := timelinetest.Of(t, []sm.Event{
		{Seq: 1, Type: sm.Command, Text: "cluster nodes=1 app=locks"},
		{Seq: 2, Type: sm.Born, Machine: 1, Node: "n1", Life: 1, Kind: catalog.Node.Name()},
		{Seq: 3, Type: sm.Attributed, Machine: 1, Node: "n1", Life: 1, Key: catalog.AttrBroken, Text: broken.String(), IsText: true},
	})
	v := run.At(1)
	for got, want := range map[string]string{
		narrate.SentenceAbout(v, 1, 3, narrate.TellInstant(run, 1, 3)): "lastToken is 1",
		narrate.SentenceAbout(v, 2, 3, narrate.Notable(run, 2)):        "lastToken is 1",
		narrate.SentenceAbout(v, 0, 2, "nobody leads"):                 "Nobody leads.",
	} {
		if !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
