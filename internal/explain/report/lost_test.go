package report

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

const blameless = "Raft cannot prevent that"

func adviceFor(w scenariotest.LostWrite) string {
	if w.ByWipe {
		return "To be safe, remove a wiped server and add it again"
	}
	return "To be safe, sync before acknowledging"
}

func paidOrder(v replay.View) *replay.Machine {
	all := v.ByKind(catalog.Exec)
	return all[slices.IndexFunc(all, func(m *replay.Machine) bool { return strings.Contains(v.Of(m).Label(), "order") })]
}

func verdictAt(v replay.View, write *replay.Machine) facts.LossVerdict {
	call := facts.CallOf(v, write)
	p, _, _ := facts.ProgressOfCall(v, call)
	return facts.VerdictOf(v, call, &p)
}

func eachLostWrite(t *testing.T, check func(*testing.T, scenariotest.LostWrite)) {
	for _, w := range scenariotest.LostWrites {
		t.Run(fmt.Sprintf("%+v", w), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			check(t, w)
		})
	}
}

func TestLostWriteNamesItsCauseOnce(t *testing.T) {
	eachLostWrite(t, func(t *testing.T, w scenariotest.LostWrite) {
		run := scenariotest.Breaking(t, w.Whole())
		v := run.View()
		for _, read := range []replay.View{v, windowtest.Roll(t, run, 500, nil).Newest().View()} {
			if found := knownbugs.Diagnose(read); len(found) > 0 {
				t.Errorf("raft is blamed: %v", knownbugs.Summary(found))
			}

			var list narrate.ViolationList
			var listed string
			for _, b := range read.BrokenRules() {
				if !strings.HasSuffix(b.Sentence, adviceFor(w)) {
					t.Errorf("a violation lacks its cause: %s", b)
				}
				listed += narrate.BrokenLine(list.Next(b)) + "\n"
			}
			if strings.Count(listed, blameless) != 1 || strings.Count(listed, adviceFor(w)) != 1 {
				t.Errorf("the list is:\n%s", listed)
			}
		}

		page := Page(v, paidOrder(v), RunSource{})
		endsReason := strings.Contains(page, " "+blameless+". "+adviceFor(w)+".\n")
		if !endsReason || strings.Count(page, blameless) != 1 || strings.Count(page, adviceFor(w)) != 1 || strings.Contains(page, "…") {
			t.Errorf("the page is:\n%s", page)
		}
	})
}

func TestVerdictsOfALostWrite(t *testing.T) {
	eachLostWrite(t, func(t *testing.T, w scenariotest.LostWrite) {
		run := scenariotest.Breaking(t, w.Whole())
		write := paidOrder(run.View())

		var got []facts.LossVerdict
		for i := write.BornEvent(); i < run.Events(); i = max(i+1, run.EndOfInstant(i)) {
			got = append(got, verdictAt(run.At(run.EndOfInstant(i)), write))
		}
		got = slices.Compact(got)

		// A voter that is wiped in the instant of the ok leaves no moment at which the write is committed and safe.
		want := []facts.LossVerdict{facts.VerdictAtRisk, facts.VerdictCommittedAtRisk, facts.VerdictLost}
		isBeforeLoss := func(is facts.LossVerdict) bool {
			return w.ByWipe && (is == facts.VerdictSafe || is == facts.VerdictCommitted) || !w.ByWipe && is == facts.VerdictCached
		}
		lossAt := max(0, slices.Index(got, facts.VerdictCommittedAtRisk))
		if rest := append(slices.DeleteFunc(slices.Clone(got[:lossAt]), isBeforeLoss), got[lossAt:]...); !slices.Equal(rest, want) {
			t.Errorf("got the verdicts %v, want %v", got, want)
		}
	})
}

// The new leader crashes before it has sent anything, so the old one wins again.
func TestWriteCanSurviveALeaderWithoutIt(t *testing.T) {
	tier.Slow(t)
	for _, w := range scenariotest.LostWrites[:2] {
		elected := scenariotest.Breaking(t, w.UntilElected()).View()
		if got := verdictAt(elected, paidOrder(elected)); got != facts.VerdictCommittedAtRisk {
			t.Errorf("%+v: the verdict at the election is %d", w, got)
		}

		sequel := "crash n3 ; heal ; advance 40s" // long enough for a cache to be flushed
		end := scenariotest.Breaking(t, w.UntilElected()+sequel).View()
		if got := verdictAt(end, paidOrder(end)); got != facts.VerdictCommitted {
			t.Errorf("%+v: the verdict in the end is %d", w, got)
		}
	}
}

func TestWriteIsLostWhileItsLeaderStillLeads(t *testing.T) {
	w := scenariotest.LostWrite{ByWipe: true, Nodes: 3}
	text := strings.Replace(w.UntilElected(), "restart n2", "freeze n1 fully ; restart n2", 1) + "advance 100ms"
	v := scenariotest.Breaking(t, text).View()
	if got := verdictAt(v, paidOrder(v)); got != facts.VerdictLost || v.Node("n1").Role != catalog.Leader {
		t.Errorf("the verdict is %d, and n1 is %s", got, v.Node("n1").Role)
	}
}

func TestHarmlessWipeIsNotBlamed(t *testing.T) {
	const wipeOfN3 = "crash n3 ; forge n3 empty ; restart n3 ; crash n1 ; restart n1 ; advance 5s ; transfer n1 ; advance 1s\n"
	text := strings.Replace(scenariotest.LostWrite{Nodes: 3}.Whole(), "disk n2 nosync", wipeOfN3+"disk n2 nosync", 1)
	all := scenariotest.Breaking(t, text).BrokenRules()
	for _, b := range all {
		if strings.Contains(b.Sentence, "wiped") || !strings.Contains(b.Sentence, "n2 lost power") {
			t.Errorf("got %s", b)
		}
	}
	if len(all) == 0 {
		t.Error("no write is lost")
	}
}
