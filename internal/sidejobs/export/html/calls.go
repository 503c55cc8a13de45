package html

import (
	"slices"

	"raftscope/internal/base/calls"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// shown returns the machines of a kind that pass a test, without those that had ended before the part of the page.
func (b *builder) shown(kind *sm.Kind, test func(replay.MachineView) bool) []*replay.Machine {
	return slices.DeleteFunc(slices.Clone(b.v.ByKind(kind)), func(m *replay.Machine) bool { return b.isEarlier(m) || !test(b.v.Of(m)) })
}

func (b *builder) isEarlier(m *replay.Machine) bool {
	return m.BornEvent() < b.from && !b.t.At(b.from).Of(m).Open()
}

// calls is shown for the last attempts of calls.
func (b *builder) calls(kind *sm.Kind, test func(replay.MachineView) bool) []*replay.Machine {
	return b.shown(kind, func(m replay.MachineView) bool {
		isFollowed := facts.IsRetried(m) && b.v.RetriedAs(m.Machine).Known()
		return !isFollowed && (kind != catalog.Exec || !facts.ProposesNothing(b.v, m)) && test(m)
	})
}

func (b *builder) isLost(write replay.MachineView) bool {
	return b.v.Outcome(write.Machine).IsGone() && facts.ExtentOf(b.v, write) == facts.WriteLost
}

func (b *builder) gotError(write replay.MachineView) bool {
	return facts.StatusOf(b.v, write.Machine) == calls.Failed
}

func (b *builder) isUnanswered(write replay.MachineView) bool {
	status := facts.StatusOf(b.v, write.Machine)
	return status != calls.OK && status != calls.Failed
}

func (b *builder) staleReads() []*replay.Machine {
	return b.shown(catalog.Read, func(read replay.MachineView) bool { return facts.IsStale(b.v, read) })
}

func (b *builder) installs() []*replay.Machine {
	return b.shown(catalog.Install, func(m replay.MachineView) bool { return m.StateName() == catalog.Done })
}
