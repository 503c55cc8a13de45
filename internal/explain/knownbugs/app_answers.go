package knownbugs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CheckedAnswers counts how many calls of an app's handler were checked. A run that passes proves nothing about the others.
// The zero value is ready.
type CheckedAnswers struct {
	calls, answered, checked int
	unchecked                map[string]int    // by reason
	firstError               map[string]string // by reason, in quotes
	open                     map[sm.ID]bool
}

// Add counts the events of a view from a position on.
func (a *CheckedAnswers) Add(v replay.View, from int) {
	if v.Timeline().App() == "" {
		return
	}
	for _, e := range window.Loaded(v, from) {
		a.Take(&e)
	}
}

// Take counts the next event.
func (a *CheckedAnswers) Take(e *sm.Event) {
	if e.Type != sm.Attributed {
		return
	}
	switch e.Key {
	case catalog.AttrServed:
		if a.open == nil {
			a.open, a.unchecked = map[sm.ID]bool{}, map[string]int{}
			a.firstError = map[string]string{}
		}
		a.calls++
		a.open[e.Machine] = true
	case catalog.AttrTold:
		if a.open[e.Machine] && e.Text == catalog.ToldOK {
			a.answered++
		}
		delete(a.open, e.Machine)
	case catalog.AttrChecked:
		a.checked++
	case catalog.AttrBroken:
		if b, _ := catalog.ParseBroken(e.Text); b.Rule == catalog.RuleOneServer {
			a.checked++
		}
	case catalog.AttrUnchecked:
		if a.calls > 0 {
			u := catalog.ParseUnchecked(e.Text)
			a.unchecked[u.Why]++
			a.firstError[u.Why] = cmp.Or(a.firstError[u.Why], u.Error)
		}
	}
}

// EndRun makes it ready for the events of another run.
func (a *CheckedAnswers) EndRun() { clear(a.open) }

// NoneChecked reports whether a handler was called, but no answer was checked.
func (a *CheckedAnswers) NoneChecked() bool { return a.calls > 0 && a.checked == 0 }

// String returns sentences, the most frequent reason first. It is empty if no handler was called.
func (a *CheckedAnswers) String() string {
	if a.calls == 0 {
		return ""
	}
	var parts []string
	if n := a.calls - a.answered; n > 0 {
		parts = append(parts, human.Thousands(n)+" without a response")
	}
	pending := a.answered - a.checked
	byCount := func(x, y string) int { return cmp.Or(a.unchecked[y]-a.unchecked[x], strings.Compare(x, y)) }
	for _, why := range slices.SortedFunc(maps.Keys(a.unchecked), byCount) {
		pending -= a.unchecked[why]
		part := human.Thousands(a.unchecked[why]) + " because " + why
		if quote := a.firstError[why]; quote != "" {
			part += ", first with " + quote
		}
		parts = append(parts, human.Clean(part))
	}
	if pending > 0 {
		parts = append(parts, human.Thousands(pending)+" because the run has ended first")
	}
	return fmt.Sprintf("Checked: %s. Not checked: %s", human.Count(a.checked, "call"), cmp.Or(strings.Join(parts, "; "), "none"))
}
