package dialog

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/obstacle"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// target is a stake, with the machine by which the user has chosen it.
type target struct {
	facts.Stake
	named replay.MachineView
}

// stakeAt returns the write or the entry at the cursor, or else that of the tree. An opened disk write stands for its first entry.
func stakeAt(s *pane.Scene) (target, bool) {
	v := s.View
	for _, m := range []replay.MachineView{v.Machine(s.Selected), v.Machine(s.Subject), firstEntryOf(v, s.Subject)} {
		if stake, ok := facts.StakeOf(v, m); ok && stake.InLogs() {
			return target{stake, m}, true
		}
	}
	return target{}, false
}

func firstEntryOf(v replay.View, id sm.ID) replay.MachineView {
	write := v.Machine(id)
	if !facts.Is(write, catalog.Append) {
		return replay.MachineView{}
	}

	index, _, _ := write.Range()
	term, _ := facts.TermAt(facts.AfterInstant(v, write.BornEvent()), write.Node(), index)
	return v.Entry(write.Node(), term, index)
}

// labelMax leaves room for where the entry is, on a small screen.
const labelMax = 18

// loss offers to truncate a write or an entry.
func (b *builder) loss(t target) Item {
	it := Item{Label: "this entry", Command: grammar.Truncate{Machine: t.named.Ref()}.String(), Action: pane.Lose{Machine: t.named.ID()}}
	if t.Call.Known() {
		it.Label = "this write"
		it.remark = human.Clip(grid.Clean(t.Call.Label()), labelMax) + ": "
	}

	if t.Entry == nil {
		it.remark += "it has no entry yet"
		it.Effect = "Waits for its entry, cuts the leader off, lets another node win, and heals."
		return it
	}

	_, index, _ := t.Entry.Position()
	takeover, blocked := facts.TakeoverOf(b.View, t.Entry)
	switch {
	case t.IsSafe(b.View):
		it.remark += "too late here, enter rewinds"
		it.Command = ""
		it.Effect = "Forks at the last step at which it could be lost, and loses it there. " + human.Capital(b.obstacle(blocked, index))
		return it
	case blocked != nil:
		it.Refused = b.obstacle(blocked, index)
	default:
		it.Effect = b.alias.In(takeoverText(takeover, t.Fate, index))
	}

	if holders := facts.SafetyOf(b.View, t.Entry).Holders; len(holders) > 0 {
		it.remark += b.alias.In(fmt.Sprintf("entry %d is only on %s", index, human.JoinAnd(holders)))
	} else {
		it.remark += fmt.Sprintf("no voter has entry %d on disk", index)
	}
	return it
}

func (b *builder) obstacle(o *facts.Obstacle, index uint64) string {
	return b.alias.In(human.Sentence(grid.Clean(obstacle.Text(o, index))))
}

func takeoverText(t facts.Takeover, fate string, index uint64) string {
	removes := fmt.Sprintf("%s then %s entry %d.", human.JoinAnd(t.Losers), human.Pick(len(t.Losers), "removes", "remove"), index)
	if fate == replay.FateLost {
		return "Another entry is committed in its place, so it only heals. " + removes
	}

	steps := ""
	if len(t.CutOff) > 0 {
		steps += "cuts " + human.JoinAnd(t.CutOff) + " off, "
	}
	if len(t.Crashed) > 0 {
		steps += "crashes " + human.JoinAnd(t.Crashed) + ", "
	}

	winner := strings.Join(t.Candidates, " or ")
	if len(t.Candidates) > 2 {
		winner = "another node"
	}
	return human.Capital(steps+"lets "+winner+" win, and heals. ") + removes
}
