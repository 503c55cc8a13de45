package dialog

import (
	"errors"
	"fmt"

	"raftscope/engine/truncation"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// LossTarget is what a truncation would lose, with the machine by which the user has chosen it.
type LossTarget struct {
	facts.EntryAtRisk
	named replay.MachineView
}

// LossTargetAt returns the write or the entry at the cursor, or else that of the tree. An opened disk write stands for its first entry.
func LossTargetAt(s *pane.Scene) (LossTarget, bool) {
	v := s.View
	for _, m := range []replay.MachineView{v.Machine(s.Selected), v.Machine(s.Subject), firstEntryOf(v, s.Subject)} {
		if stake, ok := facts.StakeOf(v, m); ok && stake.InLogs() {
			return LossTarget{stake, m}, true
		}
	}
	return LossTarget{}, false
}

func firstEntryOf(v replay.View, id sm.ID) replay.MachineView {
	write := v.Machine(id)
	if !facts.IsKind(write, catalog.Append) {
		return replay.MachineView{}
	}

	index, _, _ := write.Range()
	term, _ := facts.TermAt(facts.AfterInstant(v, write.BornEvent()), write.Node(), index)
	return v.Entry(write.Node(), term, index)
}

// NeedsRewind reports whether its entry exists, but has no plan at a moment. A truncation in progress must finish first instead.
func (t LossTarget) NeedsRewind(v replay.View) bool {
	if t.Entry == nil {
		return false
	}

	_, err := truncation.PlanFor(truncation.ClusterAt(v), t.goal())
	return err != nil && (t.IsSafe(v) || !errors.Is(err, truncation.ErrPending))
}

func (t LossTarget) goal() grammar.Truncate {
	return grammar.Truncate{Machine: t.named.Ref(), NoWait: true}
}

// labelMax leaves room for where the entry is, on a small screen.
const labelMax = 18

// loss offers to truncate a write or an entry.
func (b *menuBuilder) loss(t LossTarget, offer TruncationOptions) MenuItem {
	action := pane.InjectTruncation{Goal: t.goal(), Subject: t.named.ID()}
	if t.Call.Known() {
		action.Subject = t.Call.ID()
	}

	it, _ := b.planned(action, t.Call)
	switch {
	case it.Refused != "" && offer.Chance.At.Timeline() != nil:
		it = b.rewind(action, offer.Chance)
		it.remark = b.whyNoPlan(t) + " here, enter rewinds"
	case t.IsSafe(b.View):
		it.remark = "too late"
		if _, err := b.planFor(action.Goal); err != nil && offer.NoChance != nil {
			it.Refused = human.Capital(b.sentences(err.Error())) + " Going back does not help: " + b.sentences(human.WithoutAdvice(offer.NoChance))
		}
	default:
		it.remark = b.whereIs(t.Entry)
	}

	it.Label = "this entry"
	if t.Call.Known() {
		it.Label = "this write"
		it.remark = human.Clip(grid.Clean(t.Call.Label()), labelMax) + ": " + it.remark
	}
	return it
}

func (b *menuBuilder) whyNoPlan(t LossTarget) string {
	if t.IsSafe(b.View) || facts.IsCommitted(t.Fate) {
		return "too late"
	}
	return "no plan"
}

// rewind offers to lose an entry at an earlier moment.
func (b *menuBuilder) rewind(action pane.InjectTruncation, chance truncation.LossChance) MenuItem {
	action.Goal = chance.Command
	action.Back = chance.At.Events()
	plan := chance.Plan.Explain(chance.At, chance.At.Machine(action.Subject))
	when := "it could be lost. "
	if chance.Plan.OnlyCutsLeader() {
		when = "a partition is enough. "
	}
	return MenuItem{Action: action, Effect: "Forks at the last step at which " + when + b.sentences(plan)}
}

// whereIs says which disks have an entry, which may be nil.
func (b *menuBuilder) whereIs(entry *replay.Machine) string {
	if entry == nil {
		return "it has no entry yet"
	}

	safety := facts.SafetyOf(b.View, entry)
	if safety.NeedsPowerCut() {
		return "it takes a power cut"
	}
	if holders := safety.Holders; len(holders) > 0 {
		return b.alias.In(fmt.Sprintf("entry %d is only on %s", facts.IndexOf(entry), human.JoinAnd(holders)))
	}
	return fmt.Sprintf("no voter has entry %d on disk", facts.IndexOf(entry))
}
