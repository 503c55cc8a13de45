package overview

import (
	"testing"

	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

func TestOutlineOnlyStopsAtUnusualSpikes(t *testing.T) {
	const ms = sm.Time(1e6)
	var o Outline
	for i, took := range []sm.Time{40, 50, 45, 300, 400, 60, 40, 55, 200, 50} {
		x := Incident{Event: i, At: sm.Time(i+1) * 1000 * ms, Mark: MarkSlow, Write: sm.ID(i + 1), Took: took * ms}
		o.Add(Digest{Incidents: []Incident{x}, Usual: 2 * ms}, keyframe.Point{Events: i + 1, At: x.At})
	}
	o.Read(replay.NewTimeline().View())
	var stops []sm.Time
	for x, ok := o.NextSlow(0, 1); ok; x, ok = o.NextSlow(x.At, 1) {
		stops = append(stops, x.Took/ms)
	}
	if len(stops) != 2 || stops[0] != 400 || stops[1] != 200 {
		t.Errorf("it stops at writes of %d ms, expected 400 and 200", stops)
	}
}

func TestDigestFromAFileMustFit(t *testing.T) {
	for name, all := range map[string][]Incident{
		"before": {{Event: 9}}, "after": {{Event: 20}}, "out of order": {{Event: 15}, {Event: 14}},
		"unknown mark": {{Event: 10, Mark: marksEnd}}, "more instants than events": {{Event: 10, Instants: 21}},
	} {
		if d := (Digest{Incidents: all}); d.Fits(10, 20) {
			t.Errorf("%s: it fits", name)
		}
	}
	if d := (Digest{Incidents: []Incident{{Event: 10}, {Event: 19, Mark: MarkFailure}}}); !d.Fits(10, 20) {
		t.Error("an honest digest does not fit")
	}
}
