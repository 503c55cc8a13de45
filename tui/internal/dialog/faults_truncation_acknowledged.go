package dialog

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// Raft never loses a write that it has acknowledged, as long as its assumptions hold. These choices break one of them.

// lossWays has the ways in the order of the menu.
var lossWays = []lossWay{
	{grammar.ByPower, "disks without fsync lose power", "Breaks raft's assumption that a disk keeps a write that it has acknowledged."},
	{grammar.ByWipe, "nodes return with empty disks", "Breaks raft's assumption that a server never forgets its log and its vote under its old name."},
}

type lossWay struct {
	way    grammar.LossWay
	how    string
	breaks string
}

// SentWrite is the moment just after an acknowledged write was sent.
type SentWrite struct {
	Write replay.MachineView // the attempt that was acknowledged, as of the menu's moment; zero if there is none
	At    replay.View
	Err   error // why no branch can begin there; At may be zero then
}

// AcknowledgedAt returns the write at the cursor, or else that of the tree, if its client was told ok and it is not lost. Of a
// retried write, it returns the acknowledged attempt. Otherwise it returns the zero view.
func AcknowledgedAt(s *pane.Scene) replay.MachineView {
	v := s.View
	stake, ok := LossTargetAt(s)
	if !ok { // an attempt that a follower has refused is in no log
		stake.Call = v.Machine(s.Subject)
	}
	if !facts.IsKind(stake.Call, catalog.Exec) {
		return replay.MachineView{}
	}

	last := facts.LastAttempt(v, stake.Call.Machine)
	if o := v.Outcome(last.Machine); o.Told != catalog.ToldOK || !facts.IsCommitted(o.Fate) {
		return replay.MachineView{}
	}
	return last
}

// acknowledgedWrite offers both ways to go back, and lose a write after its ok.
func (b *menuBuilder) acknowledgedWrite(sent SentWrite) (items []MenuItem) {
	if !sent.Write.Known() {
		return nil
	}

	then := &menuBuilder{View: sent.At, alias: b.alias}
	for _, w := range lossWays {
		var it MenuItem
		if sent.Err != nil {
			it.Refused = "Not possible: " + b.sentences(human.WithoutAdvice(sent.Err))
		} else {
			it = then.lossOfSent(sent.At.Machine(sent.Write.ID()), w)
		}

		it.Label, it.remark = "this write, after its ok", w.how
		it.times = func(n int) MenuItem { return b.acknowledgedEntries(w, n) }
		items = append(items, it)
	}
	return items
}

// lossOfSent offers to lose a write that was just sent at the builder's moment. It shows no command, because that would be
// refused at the menu's moment.
func (b *menuBuilder) lossOfSent(write replay.MachineView, w lossWay) MenuItem {
	goal := grammar.Truncate{Machine: write.Ref(), Acknowledged: w.way, NoWait: true}
	plan, err := b.planFor(goal)
	if err != nil { // its advice is for that moment
		return MenuItem{Refused: "Not possible when it was sent: " + b.sentences(human.WithoutAdvice(err))}
	}

	return MenuItem{
		Action: pane.InjectTruncation{Goal: goal, Subject: write.ID(), Sent: b.View},
		Effect: "Forks where the write was sent. " + b.sentences(plan.Explain(b.View, write)),
		breaks: w.breaks,
	}
}

// wayChoice opens a menu that has both ways to lose one new entry after its ok, or as many as a digit says. Their long texts would
// hide the tree of a write that is still at risk.
func (b *menuBuilder) wayChoice() MenuItem {
	var items []MenuItem
	for _, w := range lossWays {
		it := b.acknowledgedEntries(w, 1)
		it.Label = w.how
		it.times = func(n int) MenuItem { return b.acknowledgedEntries(w, n) }
		items = append(items, it)
	}

	choice := MenuItem{
		Label:  "new entries, after their ok…",
		Effect: "Choose how nodes forget them: by a power cut, or by a wiped disk.",
		Menu:   NewMenu(MenuPage{Title: "lose new entries after their ok", Columns: []MenuColumn{{Items: items}}}),
	}
	if !slices.ContainsFunc(items, func(it MenuItem) bool { return it.Refused == "" }) {
		choice.Refused = items[0].Refused
	}
	return choice
}

func (b *menuBuilder) acknowledgedEntries(w lossWay, n int) MenuItem {
	goal := grammar.Truncate{Entries: n, Acknowledged: w.way, NoWait: true}
	it, _ := b.planned(pane.InjectTruncation{Goal: goal}, replay.MachineView{})
	if it.Refused == "" {
		it.breaks = w.breaks
	}
	return it
}
