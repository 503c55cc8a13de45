package shrink

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func TestEveryVerbFollowsItsNodes(t *testing.T) {
	names := map[string]string{"n1": "n4", "n2": "n5", "n3": "n6"}
	inText := strings.NewReplacer("n1", "n4", "n2", "n5", "n3", "n6")
	enginetest.EachExample(t, func(t *testing.T, _ string, c grammar.Command) {
		if got, _ := renamed(c, names); got.String() != inText.Replace(c.String()) {
			t.Errorf("%q keeps an old node. Name the fields of %T as holdsNodes in internal/sidejobs/explore/shrink/rename.go expects", got, c)
		}
	})
}

// Each example comes before a violation that does not need it.
func TestEveryVerbShrinks(t *testing.T) {
	tier.SlowSweep(t)
	const violation = "\nhold compact n3 ; clear all ; advance 300ms ; fail append leader count=1 ; demote n3 wait"
	cases := 0
	enginetest.EachExample(t, func(t *testing.T, line string, c grammar.Command) {
		_, excusesRaft := c.(grammar.DiskQueue) // no later violation counts as a bug, so there is nothing to shrink
		if excusesRaft || !grammar.Acts(c) {
			return
		}
		cases++
		tier.Sample(t, cases)
		l, first := started(t, enginetest.Stage+line+violation)
		for i := range first.steps {
			for _, edited := range slices.Concat(joinSteps(first, i), plainerCommands(first, i), roundNumbers(first, i)) {
				parse(t, "an edit of "+first.steps[i].cmd.String(), edited.String())
			}
		}
		at := slices.IndexFunc(first.steps, func(st scriptStep) bool { return st.cmd.String() == c.String() })
		if at < 0 {
			t.Fatalf("%s is lost. If World.do carries it out, correct hadEffect in internal/sidejobs/explore/shrink/runner.go:\n%s", c, first)
		}
		s := &shrinker{scriptTester: l, ctx: t.Context(), best: first, tried: map[string]bool{}, limit: DefaultBudget}
		if !slices.ContainsFunc(dropStep(first, at), s.shorter) {
			t.Errorf("%s cannot be dropped (%v). Correct scriptRunner.adapt in internal/sidejobs/explore/shrink/runner.go:\n%s", c, s.err, first)
		}
	})
}

func TestTimedClientHasANumber(t *testing.T) {
	l, first := started(t, enginetest.Stage+"client get=1 for=1s ; client get=2 ; client stop 2 ; fail append n1 count=1 ; demote n3 wait")
	if o, err := l.run(t.Context(), first.editableScript, adaptive); o == nil || !strings.Contains(o.String(), "client stop 2") {
		t.Errorf("the second client does not stop (%v):\n%v", err, o)
	}
}
