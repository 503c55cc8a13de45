//go:build slow

package window_test

import (
	"slices"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestFilterNeverGuessesAboutForgottenEntries(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, "cluster leader=n1\nrun until leader\nclient rate=30 set=1\nadvance 9s\nsnapshot n1 wait\nreload n1 TrailingLogs=1\n"+
		"advance 1s\nsnapshot n1 wait\n")
	long := windowtest.Roll(t, whole, 1000, nil)

	for text, wantsUndecided := range map[string]bool{
		"slow>1s": false, "slow>7s": true, "attr:exec = 5": true, "not attr:exec = 5": true,
		"kind:append attr:bytes > 5": false, "kind:entry or attr:exec = 5": false,
	} {
		f, err := whole.ParseFilter(text)
		if err != nil {
			t.Fatal(err)
		}

		undecided := 0
		var got, want []int
		err = long.Scan(t.Context(), 0, whole.Events(), func(p window.Part) error {
			for i := p.From; i < p.Events(); i++ {
				if f.Event(whole, i) {
					want = append(want, i)
				}
				switch window.Evaluate(f.Cond, func(c cond.Cond) window.Truth { return window.EventFits(p.Timeline(), i, c) }) {
				case window.Undecided:
					undecided++
				case window.TruthOf(!f.Event(whole, i)):
					t.Fatalf("%s: a window is wrong about %s", text, whole.Describe(i, false))
				}
			}
			return window.Select(t.Context(), p, f, func(i int, _ sm.Event) error {
				got = append(got, i)
				return nil
			})
		})
		if !slices.Equal(got, want) {
			t.Errorf("%s: Select finds %d events, want %d", text, len(got), len(want))
		}
		if err != nil || undecided > 0 != wantsUndecided {
			t.Errorf("%s: %d events are not decided, error %v", text, undecided, err)
		}
	}
}

func TestTimelineKnowsThatItsTreeIsCut(t *testing.T) {
	tier.Slow(t)
	whole := replay.NewTimeline()
	if err := whole.AddKinds(catalog.Specs()); err != nil {
		t.Fatal(err)
	}

	const big, small = 1, 2
	var events []sm.Event
	add := func(e sm.Event) {
		e.Seq, e.At, e.Node, e.Life = uint64(len(events)+1), sm.Time(len(events))*1e5, "n1", 1
		events = append(events, e)
	}
	for id := sm.ID(1); id <= window.PinnedMax+50_000; id++ {
		add(sm.Event{Type: sm.Born, Machine: id, Kind: catalog.Meta.Name()})
		if small < id && id <= small+window.PinnedMax {
			add(sm.Event{Type: sm.Linked, Machine: id, Other: big})
		}
		add(sm.Event{Type: sm.Abandoned, Machine: id})
	}
	if err := whole.Append(events); err != nil {
		t.Fatal(err)
	}

	end := windowtest.Roll(t, whole, 20_000, nil).Newest().View()
	for id, want := range map[uint64]bool{big: true, small: false} {
		v, _, err := window.With(t.Context(), end, cond.Ref{Form: cond.ByID, ID: id})
		if err != nil || window.HasCutTrees(v.Timeline()) != want {
			t.Errorf("the tree of %d: want cut=%t, error %v", id, want, err)
		}
	}
}
