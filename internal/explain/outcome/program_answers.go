package outcome

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// differentAnswers finds the lowest entry of a test for which state machines have different answers. Later differences mostly follow from
// that one. A copy continues on its own.
type differentAnswers struct {
	first Item
	apply cond.Ref // the first one with another answer; zero if there is none

	unread       string // the first part of an answer that the recorder has not looked into
	isUncompared bool   // see catalog.AttrUncompared
}

func (a *differentAnswers) read(p window.Part) {
	if !facts.IsTest(p.View) {
		return
	}

	t := p.Timeline()
	for i := p.From; i < p.Events(); i++ {
		e := t.Event(i)
		if a.unread == "" && e.Type == sm.Attributed && e.Key == catalog.AttrAnswer {
			a.unread = strings.Clone(unreadIn(e.Text))
		}
		a.isUncompared = a.isUncompared || e.Type == sm.Attributed && e.Key == catalog.AttrUncompared
		if e.Type != sm.Attributed || e.Key != catalog.AttrFirstNode || !p.Machine(e.Machine).Known() {
			continue
		}

		apply := t.Machine(e.Machine)
		if index := facts.IndexOf(apply); a.apply.ID == 0 || index < a.first.Subject.First {
			a.apply = apply.Ref()
			a.first = faultAt(Answers, facts.AfterInstant(p.View, i), ItemSubject{Node: e.Node, First: index, Last: index})
			a.first.Count = 0
			a.first.Causes = blame.Causes{} // any of the nodes can be the odd one
		}
	}
}

// finish adds the answers of all nodes. It fails like window.VisitMachines.
func (a *differentAnswers) finish(ctx context.Context, end replay.View) error {
	if a.apply.ID == 0 {
		return nil
	}

	return window.VisitMachines(ctx, end, []cond.Ref{a.apply}, func(v replay.View, apply *replay.Machine) {
		x := &a.first
		x.Responses = facts.DifferentAnswers(v, apply)
		x.Subject.Write = writeIn(v, v.Of(apply))
		if write := v.Writer(apply); write.Known() {
			x.Operation = write.Ref()
		}

		// The place is where a view has all that the item says.
		for _, m := range v.Applies(apply) {
			done, _ := m.Kind().State(catalog.Applied)
			event, _, _ := m.Entered(done)
			x.Events = max(x.Events, event+1)
		}
	})
}

func (a *differentAnswers) items() []Item {
	if a.first.Responses == nil {
		return nil
	}
	return []Item{a.first}
}

// unreadIn returns the first part of an answer's text that only has a type, like "<*kv.Result>", or "". It skips the common types that
// the recorder never reads. Package engine/record/payload writes these texts.
func unreadIn(text string) string {
	for {
		i := strings.IndexAny(text, `"<`)
		if i < 0 {
			return ""
		}
		text = text[i:]

		if quoted, err := strconv.QuotedPrefix(text); err == nil {
			text = text[len(quoted):]
			continue
		}

		part, rest, isClosed := strings.Cut(text, ">")
		if isShortened := !isClosed || text[0] == '"'; isShortened {
			return ""
		}
		if !slices.ContainsFunc(neverRead, func(prefix string) bool { return strings.HasPrefix(part[1:], prefix) }) {
			return part + ">"
		}
		text = rest
	}
}

// neverRead has the beginnings of type names.
var neverRead = []string{"chan ", "chan<-", "<-chan", "func(", "uintptr", "unsafe.", "time.Time"}
