package oracle

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// The selection and each truncation of the write must have a row, however small the screen is.

func cursorBesideSelection(s *scene) string {
	selected := s.byName[s.trial.Looks[s.look].Selected]
	if selected == nil {
		return "the selection has not begun"
	}

	isOnIt := func(r row) bool { return strings.HasPrefix(r.text, "›") && selected.isShownBy(r) }
	return failIf(!slices.ContainsFunc(slices.Concat(s.tree, s.meanwhile), isOnIt), "%s on %s is selected", selected.Machine, selected.Node)
}

var repeats = regexp.MustCompile(` (\d+)x\b`)

// times returns for how many operations a row stands.
func (r row) times() int {
	if found := repeats.FindStringSubmatch(r.text); found != nil {
		return number(found[1])
	}
	return 1
}

func truncationWithoutRow(s *scene) string {
	counted := map[string]int{} // by node
	for _, op := range s.truncationsOf(s.write) {
		shown := 0
		for _, r := range s.tree {
			if op.isShownBy(r) {
				shown += r.times()
			}
		}

		counted[op.Node]++
		if shown < counted[op.Node] {
			return fmt.Sprint(op.Machine, " on ", op.Node)
		}
	}
	return ""
}

// truncationsOf returns the truncations that cover a write's index, and began while their node had its entry.
func (t *truth) truncationsOf(w *write) (all []*operation) {
	index := indexOf(w.position)
	for i, e := range t.events {
		if e.Type != "born" || e.Kind != "truncate" {
			continue
		}

		span := indexRange.FindStringSubmatch(e.Subject)
		then, existed := truthOf(t.events[:i]).writeOf(w.call.Machine)
		if existed && then.holders[e.Node] && number(span[1]) <= index && index <= number(span[2]) {
			all = append(all, t.byName[e.Machine])
		}
	}
	return all
}
