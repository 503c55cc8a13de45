package rules_test

import (
	"slices"
	"testing"

	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

func TestAnAppsBugIsReportedOnce(t *testing.T) {
	frozen := catalog.Broken{Rule: catalog.RuleSnapshotFrozen, Sentence: "n is 4, but 5"}.String()
	unseen := catalog.Broken{Rule: catalog.RuleStateVisible, Sentence: "it is on disk"}.String()
	const newer = ". A newer raftscope knows this invariant"
	const plain = "the state machines of n1 and n2 hold different contents after the same entry 1/1"
	for _, c := range []struct {
		key, text string
		want      []string
	}{
		{catalog.AttrDiffers, catalog.Difference{Path: "n", Here: "4", Node: "n1"}.String(), []string{"n is 4 on n2, but missing on n1, after entry 1/1"}},
		{catalog.AttrDiffers, "`n` `4` `5` `n1`; `m` `1` ``; +3", []string{"n is 4 on n2, but 5 on n1 (also m: 1 vs. missing, and 3 more), after entry 1/1"}},
		{catalog.AttrDiffers, "cut", []string{plain}},
		{catalog.AttrBroken, frozen, []string{"n is 4, but 5, at entry 1/1"}},
		{catalog.AttrBroken, "later-rule: n is odd", []string{"n is odd, at entry 1/1" + newer}},
		{catalog.AttrBroken, "[34 bytes]", []string{"[34 bytes], at entry 1/1" + newer}},
		{catalog.AttrBroken, `{"rule": "x"}`, []string{`{"rule": "x"}, at entry 1/1` + newer}},
		{catalog.AttrBroken, unseen, []string{"it is on disk", plain}},
	} {
		s := newInventedRun(t, 3)
		s.forges("cluster app=shop")
		s.commits(1, "n1", "n2", "n3")
		s.applies(1, "a", "n1")
		s.nodes["n2"].entries[1].AttrText(c.key, c.text)
		s.applies(1, "b", "n2", "n3")
		w := watched(specs(), s.events)
		if !slices.EqualFunc(w.Violations(), c.want, func(v rules.Violation, want string) bool { return v.App && v.Sentence == want }) {
			t.Errorf("%s %s: got %v, want %q", c.key, c.text, w.Violations(), c.want)
		}
		if got := len(w.Rules()) - len(rules.NewWatcher().Rules()); got != len(rules.OfApps()) {
			t.Errorf("an app adds %d rules, want %d", got, len(rules.OfApps()))
		}
	}
}
