package rules_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// watchTrace checks nodes that take these steps, one after the other: a role, an attribute, a committed entry, or a gap.
func watchTrace(nodes ...string) *rules.Watcher {
	w := rules.NewWatcher()
	w.AddKinds([]sm.KindSpec{catalog.Node.Spec(), catalog.DqliteEntry.Spec()})
	committed, _ := catalog.DqliteEntry.State(catalog.DqliteCommitted)
	var seq uint64
	for i, steps := range nodes {
		take := func(e sm.Event) {
			seq++
			e.Seq, e.Node, e.Life = seq, "n"+strconv.Itoa(i+1), 1
			w.Take(&e)
		}
		life := sm.ID(seq + 1)
		take(sm.Event{Type: sm.Born, Machine: life, Kind: catalog.Node.Name()})
		for step := range strings.FieldsSeq(steps) {
			role, isRole := catalog.Node.State(step)
			switch key, value, isAttr := strings.Cut(step, "="); {
			case isRole:
				take(sm.Event{Type: sm.Moved, Machine: life, State: role})
			case isAttr:
				n, _ := strconv.ParseInt(value, 10, 64)
				take(sm.Event{Type: sm.Attributed, Machine: life, Key: key, Num: n})
			case step == "gap":
				take(sm.Event{Type: sm.Note, Key: catalog.AttrWarning, Text: "lines are missing"})
			default:
				entry := sm.ID(seq + 1)
				take(sm.Event{Type: sm.Born, Machine: entry, Kind: catalog.DqliteEntry.Name(), Key: step})
				take(sm.Event{Type: sm.Moved, Machine: entry, State: committed})
			}
		}
	}
	return w
}

func TestTraceRules(t *testing.T) {
	const first = "term=1 candidate term=2 leader 2/5"
	for second, want := range map[string][]string{
		first:                                {rules.ElectionSafety},
		"cluster=2 " + first:                 nil,
		"term=2 candidate leader":            nil, // a sole voter
		"term=1 candidate term=2 gap leader": nil,
		"term=2 candidate term=3 leader":     nil, // the lines about its log are lost
		"3/5":                                {rules.StateMachineSafety},
		"0/5":                                nil,
		"cluster=2 3/5":                      nil,
	} {
		w := watchTrace(first, second)
		var got []string
		for _, v := range w.Violations() {
			got = append(got, v.Rule)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", second, got, want)
		}
		for _, r := range rules.All() {
			if !slices.Contains(w.Rules(), r) && !slices.ContainsFunc(w.Undecided(), func(u rules.Undecided) bool { return u.Rule == r.Name }) {
				t.Errorf("%s is neither checked nor undecided", r.Name)
			}
		}
	}
}
