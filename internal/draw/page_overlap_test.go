package draw_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/draw"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestTextsStayApart draws everything that is worth a picture, in all scenarios.
func TestTextsStayApart(t *testing.T) {
	tier.FullOnly(t)
	var names []string
	for _, topic := range scenario.Topics {
		names = append(names, topic.Scenarios...)
	}
	for i, name := range names {
		t.Run(name, func(t *testing.T) {
			tier.SampleFew(t, i)
			t.Parallel()
			checkPictures(t, scenariotest.Run(t, name))
		})
	}
}

// TestHostileTextsStayApart does so for a run with very long, wide and strange texts, after 100 hours.
func TestHostileTextsStayApart(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, `cluster nodes=9 seed=2
run until leader
write leader set a-very-long-key-that-somebody-thought-was-a-good-idea/region=eu-west-1/tenant=42 "a value with <b>markup</b> & quotes" wait
write leader set k 日本語日本語日本語日本語日本語日本語日本語日本語🚀
write leader incr n x5
run until answered
stop n1
cut n3 | n2 n4 n5 n6 n7 n8 n9
write n3 set lost/日本語日本語日本語日本語日本語日本語日本語日本語日本語日本語日本語日本語日本語 1
advance 2s
heal
restart n1
run until states equal`)
	names := strings.NewReplacer("n1", strings.Repeat("W", 40), "n2", "n2.eu-west-1.database.example.com-replica", "n3", strings.Repeat("日", 40))
	events := make([]sm.Event, run.Events())
	for i := range events {
		e := run.Event(i)
		e.Node, e.Key, e.Text = names.Replace(e.Node), names.Replace(e.Key), names.Replace(e.Text)
		e.At += sm.Time(100 * time.Hour)
		if e.Due > 0 {
			e.Due += sm.Time(100 * time.Hour)
		}
		events[i] = e
	}
	hostile := replay.NewTimeline()
	if err := hostile.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	if err := hostile.Append(events); err != nil {
		t.Fatal(err)
	}
	if d := hostile.Damage(); d.Events > 0 {
		t.Fatalf("the renamed run is damaged: %+v", d)
	}
	checkPictures(t, hostile)
}

// checkPictures draws each machine that somebody may want a picture of. Those of the messages and the logs
// are slow, so it only draws them for the newest of a kind.
func checkPictures(t *testing.T, run *replay.Timeline) {
	v, opt := run.View(), draw.Options{File: "run.rsc"}
	check(t, messagesOf(t, v, 0, 0, opt), "--view messages")
	for _, kind := range []*sm.Kind{catalog.Exec, catalog.AppendFollower, catalog.Election, catalog.Transfer, catalog.ConfigChange, catalog.Snapshot} {
		for _, m := range v.ByKind(kind) {
			check(t, draw.Tree(v, m, opt), m.Name())
			check(t, draw.Tree(v, m, draw.Options{Unfold: true}), m.Name()+" --unfold")
		}
		if m := v.Newest(kind, ""); m.Known() {
			from, to := m.Born(), m.Since()
			check(t, messagesOf(t, v, from, to, opt), fmt.Sprintf("--view messages --from %v --to %v", time.Duration(from), time.Duration(to)))
			check(t, draw.Logs([]replay.View{run.AtTime(from), run.AtTime(to)}, opt), fmt.Sprintf("--view logs --at %v --at %v", time.Duration(from), time.Duration(to)))
		}
	}
}

// check reports texts that overlap or leave the picture. The arguments of the command draw say how to
// see it.
func check(t *testing.T, s *draw.Scene, arguments string) {
	t.Helper()
	const reach = 200 // no text is higher, even if it is turned
	texts := slices.SortedFunc(s.Texts(), func(a, b draw.Text) int { return cmp.Compare(a.At.Y, b.At.Y) })
	edge := []draw.Point{{}, draw.Pt(s.W, 0), draw.Pt(s.W, s.H), draw.Pt(0, s.H), {}}
	for i := range texts {
		a := &texts[i]
		for k := range edge[1:] {
			if a.IsCrossed(edge[k], edge[k+1]) || a.At.X < 0 || a.At.X > s.W || a.At.Y < 0 || a.At.Y > s.H {
				t.Errorf("draw %s: %q at %.0f leaves the picture of %.0fx%.0f", arguments, a.Text, a.At, s.W, s.H)
			}
		}
		for j := i + 1; j < len(texts) && texts[j].At.Y < a.At.Y+reach; j++ {
			if b := &texts[j]; a.Touches(b) {
				t.Errorf("draw %s: %q at %.0f and %q at %.0f overlap", arguments, a.Text, a.At, b.Text, b.At)
			}
		}
	}
}
