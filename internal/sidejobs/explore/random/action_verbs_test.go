//go:build slow

package random

import (
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func TestEveryVerbOfAFaultIsInTheSearch(t *testing.T) {
	tier.Slow(t)
	needsSameSchedule(t)
	seen := map[string]bool{}
	for _, a := range actionsOf(Families()) {
		if a.do == nil {
			continue
		}
		tr, _ := scripted(t, "", func(tr *trialRunner) {
			a.do(tr)
			tr.err = errDamaged // ends the trial
		})
		for _, c := range tr.script {
			seen[grammar.VerbOf(c).Name] = true
		}
	}
	for _, v := range grammar.Verbs() {
		switch excused := v.NotInSearch != ""; {
		case v.Class != grammar.FaultClass:
		case !seen[v.Name] && !excused:
			t.Errorf("no action injects %s. Add one to a family in internal/sidejobs/explore/random, or say why not: NotInSearch in its row", v.Name)
		case seen[v.Name] && excused:
			t.Errorf("an action injects %s. Delete NotInSearch from its row", v.Name)
		}
	}
}
