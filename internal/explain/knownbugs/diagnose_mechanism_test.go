//go:build slow

package knownbugs_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// edit changes an event of a run. m is its machine at the end of the run, or the zero view.
type edit func(e *sm.Event, m replay.MachineView)

// Each case keeps the violation of a bug's scenario, and takes a part of the mechanism out of the events.
func TestSymptomAloneNamesNoBug(t *testing.T) {
	tier.OneShard(t)
	for _, c := range []struct {
		bug, without string
		edit         edit
	}{
		{"late-answer", "a late response that agrees", func(e *sm.Event, m replay.MachineView) {
			if e.Type == sm.Moved && isKind(m, catalog.Heartbeat, catalog.AppendRPC) && m.Text(catalog.AttrFault) != "" && e.State == catalog.AppendRPCDone {
				e.State = catalog.AppendRPCRejected
			}
		}},
		{"nonvoter-read", "a link to the non-voter", replaceText("cut n3 n4 | n1 n2", "cut n3 | n1 n2 n4")},
		{"falling-term", "a racing write of the lower term", func(e *sm.Event, m replay.MachineView) {
			if e.Type == sm.Born && e.Key == catalog.KeyCurrentTerm && e.Text == "term 3" {
				e.Text = "term 4"
			}
		}},
		{"borrowed-term", "the fast path", setAttr(catalog.AttrFast, 0)},
		{"empty-commit", "a previous entry that matches", setAttr(catalog.AttrPrevTerm, 99)},
		{"wrong-commit", "a request of the current term", func(e *sm.Event, m replay.MachineView) {
			if isKind(m, catalog.AppendFollower) {
				setAttr(catalog.AttrTerm, 1)(e, m)
			}
		}},
		{"torn-vote", "an earlier vote for that candidate", func(e *sm.Event, m replay.MachineView) {
			if e.Node == "n1" {
				replaceText("vote for n3", "vote for n2")(e, m)
			}
		}},
		{"emptied-log", "a monotonic store", replaceText("log-store=monotonic", "log-store=bolt")},
	} {
		t.Run(c.bug+" without "+c.without, func(t *testing.T) {
			run := scenariotest.Run(t, c.bug)
			v := rewritten(t, run, func(e *sm.Event) { c.edit(e, run.View().Machine(e.Machine)) })
			if claims := knownbugs.Claims(v); slices.Contains(claims, c.bug) {
				t.Errorf("the run is explained by %v", claims)
			}
			if found := knownbugs.Diagnose(v); len(found) == 0 || !found[0].Class.New() {
				t.Errorf("got %v, expected a new class", found)
			}
		})
	}
}

func isKind(m replay.MachineView, kinds ...*sm.Kind) bool {
	return m.Known() && slices.Contains(kinds, m.Kind().Model())
}

func replaceText(old, with string) edit {
	return func(e *sm.Event, _ replay.MachineView) { e.Text = strings.ReplaceAll(e.Text, old, with) }
}

func setAttr(key string, value int64) edit {
	return func(e *sm.Event, _ replay.MachineView) {
		if e.Type == sm.Attributed && e.Key == key {
			e.Num = value
		}
	}
}

// If a detector also claims another finding's violation, it would claim those of new bugs too.
func TestNoDetectorClaimsAnotherFinding(t *testing.T) {
	tier.OneShard(t)
	for i, f := range knownbugs.All() {
		if len(f.Rules) == 0 || !tier.Has(i) {
			continue
		}
		if got := knownbugs.Claims(scenariotest.Run(t, f.Name).View()); !slices.Equal(got, []string{f.Name}) {
			t.Errorf("the scenario %s is explained by %v", f.Name, got)
		}
	}
}
