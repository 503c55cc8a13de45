package debugger

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"sort"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// userAction is a command that changed the cluster.
type userAction struct {
	cmd    grammar.Command
	before replay.View
}

// commands returns the commands between two positions.
func (b *Branch) commands(from, to int) []window.CommandEvent {
	return window.Commands(b.run.At(to), from)
}

// action returns a command as an action. ok is false if it did not change the cluster.
func (b *Branch) action(c window.CommandEvent) (a userAction, ok bool) {
	a = userAction{b.run.ParseCommand(c.Text).Typed, b.run.At(c.Event).Later(c.At)}
	refused := b.run.CommandAt(c.Event).Refused || slices.Contains(b.refusals, c.Event)
	return a, a.cmd != nil && grammar.Acts(a.cmd) && !refused
}

// mayBeRefused reports whether an action ran elsewhere, and has no events that prove that the cluster did it.
func (b *Branch) mayBeRefused(a userAction) bool {
	at := a.before.Events()
	return b.unseen.from <= at && at < b.unseen.to && (at+1 == b.run.Events() || len(b.commands(at+1, at+2)) > 0)
}

// actions yields the actions among some commands, the oldest first. The commands of a plan are one action, unless
// the user has done something else in between.
func (b *Branch) actions(commands []window.CommandEvent) iter.Seq[userAction] {
	return func(yield func(userAction) bool) {
		var plan catalog.Plan // what is left of it
		var began userAction  // the plan, if nothing else has happened since its note
		counted := false      // the plan was the last action
		last := -1            // the position of the last action
		for _, c := range commands {
			if next, ok := b.run.ParseCommand(c.Text).Plan(); ok {
				if !plan.Depends || len(plan.Lines) > 0 {
					began, counted = userAction{grammar.Truncate{}, b.run.At(c.Event).Later(c.At)}, false
				}
				plan = next
				continue
			}
			planned := len(plan.Lines) > 0 && plan.Lines[0] == c.Text
			if planned {
				plan.Lines = plan.Lines[1:]
			} else {
				began = userAction{}
			}
			a, ok := b.action(c)
			withLast := c.Event < b.typedAt(last).To
			if !ok || planned && counted || withLast || grammar.IsExpiry(c.Text) {
				continue
			}
			last = c.Event
			if counted = planned; began.cmd != nil {
				a = began
			}
			if !yield(a) {
				return
			}
		}
	}
}

// actionsAfter returns the first n actions after a moment, or fewer.
func (b *Branch) actionsAfter(events, n int) (all []userAction) {
	for a := range b.actions(b.commands(events, b.run.Events())) {
		if all = append(all, a); len(all) == n {
			break
		}
	}
	return all
}

// BeganWith returns the first thing that makes a branch differ from its parent. name is that of the recording.
// It is empty if that needs a run which is unread: the branch's own, or else that of its parent.
func (b *Branch) BeganWith(name string) string {
	if b.IsRecording() && (b.stored.Cluster == nil || b.parent == nil) {
		return "the recording " + name
	}
	return b.firstDifference()
}

// firstDifference is BeganWith for a branch that began in a cockpit.
func (b *Branch) firstDifference() string {
	if b.Unread() {
		return b.beganWith
	}

	own, all := b.actionsAfter(b.shared, 1), b.run.View().Commands()
	needsParent := b.shared == 0 || b.undone && b.again == 0 && len(own) == 0
	switch {
	case b.parent != nil && b.parent.Unread() && needsParent:
		return b.beganWith
	case b.parent == nil && len(all) > 0:
		return b.run.Event(int(all[0])).Text
	case b.parent != nil && b.shared == 0:
		was, _ := b.parent.run.Options()
		is, _ := b.run.Options()
		return cmp.Or(strings.Join(is.Changes(*was), " "), is.String())
	case b.again > 0: // its first commands are the same as those of its parent
		return fmt.Sprintf("page %d again", b.again)
	case len(own) > 0:
		return b.label(own[0])
	case b.undone:
		return "undo " + b.parent.label(b.parent.actionsAfter(b.shared, 1)[0])
	case b.run.Events() > b.shared:
		if own := b.ownCommands(); len(own) > 0 {
			return own[0].Text
		}
		return b.run.Event(b.shared).Text
	}
	return "nothing yet"
}

// ownCommands returns the commands since the branch began, without those that only insert breakpoints.
func (b *Branch) ownCommands() []window.CommandEvent {
	return slices.DeleteFunc(b.commands(b.shared, b.run.Events()), func(c window.CommandEvent) bool {
		return grammar.AboutBreakpoints(b.run.ParseCommand(c.Text).Typed)
	})
}

// typedAt returns what the user has typed for the command at a position. It is zero for a command in its standard form.
func (b *Branch) typedAt(position int) save.Typed {
	i := sort.Search(len(b.typed), func(i int) bool { return b.typed[i].To > position })
	if i < len(b.typed) && b.typed[i].From <= position {
		return b.typed[i]
	}
	return save.Typed{}
}

// label returns an action in the user's words.
func (b *Branch) label(a userAction) string {
	return human.Clip(cmp.Or(b.typedAt(a.before.Events()).Text, a.cmd.String()), 48)
}
