package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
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

func TestAStallThatHasEndedIsPast(t *testing.T) {
	tier.Slow(t)
	const held = "cluster leader=n1\nrun until leader; advance 200ms; hold append n1; write n1 set x 1; run until violation write-commits; expect violation write-commits"
	for lines, want := range map[string]string{
		held:                           " s, because you hold its disk (rule 1). No other node takes over while its heartbeats arrive.",
		held + "; clear 1; advance 1s": " s: no write was committed while you held n1's disk (rule 1).",
	} {
		v := scenariotest.Lines(t, lines).View()
		for _, m := range []replay.MachineView{v.LastExec(), v.Newest(catalog.Append, "n1")} {
			if h := narrate.HeadlineOf(v, m.Machine); !strings.Contains(h.Text+" "+h.More, want) {
				t.Errorf("%s: got %+v, want %q", m.Name(), h, want)
			}
		}
	}
}
