package stuck

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// outrun reports a follower whose installs succeed, but whose leader compacts the next entries before it gets them.
func (m stuckCheck) outrun(node string) []Item {
	if m.CountOn(catalog.InstallRPC, m.leader, catalog.Done) == 0 || !m.follows(m.View, node) {
		return nil
	}
	sent := m.snapshotsInARow(node)
	if len(sent) < again || sent[len(sent)-1].Born() > m.due || m.isSeparated(node) || m.isHeld(node) {
		return nil
	}
	// A large snapshot takes so long that a second one is common. It is only a loop if the leader's log does not continue after that.
	isLast := m.LogSpan(m.leader).First <= sent[0].Number(catalog.AttrLastIndex)+1
	if len(sent) == again && isLast && m.installBytes(sent[1]) != "" {
		return nil
	}
	installed := sent
	if sent[0].Open() {
		installed = sent[1:]
	} else if m.LogSpan(m.leader).First <= m.lag(m.View, node).Has+1 && m.lag(m.View, node).Entries() <= m.lag(m.after(sent[0]), node).Entries() {
		return nil // it gets entries now, and is catching up
	}
	// The newest install may be the first that is quick enough. The one before the newest request was not.
	slow := sent[1]
	written := distanceTo(slow.Number(catalog.AttrLastIndex), facts.LastStored(m.after(slow), m.leader))
	restore := facts.EffectAs(m.View, facts.EffectAs(m.View, slow, catalog.ArrivesAs), catalog.RestoresBy)
	culprit := slow
	if !isSlowed(slow) && isSlowed(restore) {
		culprit = restore
	}
	line := fmt.Sprintf("%s has installed %s in %s, and is still %s behind: an install takes %s%s. By then %s is %s ahead, and compacts its log to %s",
		node, human.Count(len(installed), "snapshot"), m.since(sent[len(sent)-1].Born()), human.Count(int(m.lag(m.View, node).Entries()), "entry"),
		lasting(sm.Time(slow.Number(catalog.AttrRead))+took(slow)), m.installBytes(slow)+ByUser(m.View, culprit), m.leader, human.Count(int(written), "entry"), facts.TrailingLogs(m.View, m.leader))
	return with(outrunByLeader, m.item(Install, node, len(installed), sent[len(sent)-1].Born(), line, culprit))
}

// snapshotsInARow returns the snapshots that the leader has sent to a follower since that last caught up, the newest first. Each is
// newer than the one before. Only the newest can be open, and none has failed.
func (m stuckCheck) snapshotsInARow(node string) (sent []replay.MachineView) {
	then := m.View
	for request := range m.Recent(catalog.InstallRPC, m.leader, keyframe.StreakMax) {
		if _, peer, _ := request.Ends(); peer != node || request.Failed() {
			continue
		}
		switch {
		case !m.follows(facts.ViewBefore(m.View, request), node),
			len(sent) > 0 && (request.Open() || request.Number(catalog.AttrLastIndex) >= sent[len(sent)-1].Number(catalog.AttrLastIndex)),
			!request.Open() && m.lag(then, node).Has >= facts.LastStored(m.after(request), m.leader):
			return sent
		}
		sent, then = append(sent, request), facts.ViewBefore(m.View, request)
	}
	return sent
}

// after returns the view in which an operation has just ended.
func (m stuckCheck) after(op replay.MachineView) replay.View {
	return m.Timeline().At(facts.LastEvent(op) + 1)
}
