package latency

import (
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// RuleLegend has the numbers of the fault rules behind what a view shows, in order. The view says which commands made them, because its
// sentences only say "rule 2".
type RuleLegend []int

// Add adds rules by number. It ignores 0, which stands for a fault without a rule.
func (l *RuleLegend) Add(rules ...int) {
	for _, n := range rules {
		if i, has := slices.BinarySearch(*l, n); n > 0 && !has {
			*l = slices.Insert(*l, i, n)
		}
	}
}

// AddPath adds the rules that a write has waited for.
func (l *RuleLegend) AddPath(path []PathStretch) {
	for _, s := range path {
		l.Add(s.Rule())
		l.AddPath(s.Others)
	}
}

// Rule returns the number of the rule that Reason cites, or 0.
func (s PathStretch) Rule() int {
	root := s.Root()
	if failure, ok := root.(RequestFailure); ok {
		root = failure.Root
	}

	switch root := root.(type) {
	case InjectedFault:
		return root.By.Rule
	case MessageLoss:
		return root.By.Rule
	}
	return 0
}

// AddHits adds the rules that have hit an operation in the events of a view from a position on.
func (l *RuleLegend) AddHits(v replay.View, from int) {
	for _, e := range window.LoadedFrom(v, from) {
		if e.Type != sm.Attributed || e.Key != catalog.AttrFault {
			continue
		}
		f, _ := catalog.ParseFault(e.Text)
		by, _ := catalog.ParseHolds(f.By).Find(catalog.HoldByRule)
		l.Add(by.Rule)
	}
}

// Lines returns a line for each rule: "rule 2: delay disk n3 by=20ms".
func (l *RuleLegend) Lines(v replay.View) (lines []string) {
	if len(*l) == 0 {
		return nil
	}

	for _, n := range *l {
		if rule := v.Injected().Rule(n); rule != nil {
			command := v.Timeline().Event(rule.Event).Text
			lines = append(lines, "rule "+strconv.Itoa(n)+": "+human.Clean(human.Clip(command, 3*labelMax)))
		}
	}
	return lines
}
