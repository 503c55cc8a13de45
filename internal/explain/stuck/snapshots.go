package stuck

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// installs reports a follower to which the leader sends snapshot after snapshot, and no entries in between.
func (m stuckCheck) installs(node string) []Item {
	if !m.follows(m.View, node) {
		return nil
	}
	term, life := m.Node(m.leader).Term, m.Newest(catalog.Node, node)
	var first, last replay.MachineView
	sent, ended, hasEarlier := 0, 0, false
	requests := m.Requests(m.leader, node)
	for _, r := range slices.Backward(m.lastRequests(node, keyframe.StreakMax)) {
		request := m.Of(r)
		isInstall := r.Kind().Model() == catalog.InstallRPC
		if !isInstall && request.StateName() == catalog.Done {
			break
		}
		if !isInstall {
			continue
		}
		if hasEarlier = request.Number(catalog.AttrTerm) != term || life.Known() && r.Born() < life.Born(); hasEarlier {
			break
		}
		if sent, first = sent+1, request; request.Open() {
			continue
		}
		if ended++; !last.Known() {
			last = request
		}
	}
	install := facts.EffectAs(m.View, last, catalog.ArrivesAs)
	// A snapshot that has got through after failures has ended the trouble.
	if ended < again || m.isSeparated(node) || !last.Failed() && !m.isUseless(last, node) {
		return nil
	}
	times := human.Times(sent)
	// If the streak goes back about as far as the loop has looked, it may have begun before that.
	reachesLimit := len(requests) > keyframe.StreakMax && first.BornEvent() <= requests[len(requests)-keyframe.StreakMax+again].BornEvent()
	if hasEarlier || reachesLimit {
		times = "at least " + times
	}
	line := m.leader + " has sent " + node + " a snapshot " + times
	switch healed := m.healed(last); {
	case !last.Failed():
		line += ", but " + node + " rejects the entries after it with " + m.why(m.refusal(node))
	case healed != "":
		line += ", and the last one failed with " + m.why(last) + healed + m.backoff(node)
	case m.tooThin(last, node) != "":
		line += ": " + m.tooThin(last, node)
	case install.Known() && install.Born() <= last.Since() && (install.Open() || install.Since() > last.Since()):
		line = fmt.Sprintf("%s, %s gives up after %s (%s) and has sent it %s", m.installTime(node), m.leader, lasting(took(last)), m.timeoutName(), times) + m.sizeAdvice()
	default:
		line += ", and the last one failed with " + m.why(last)
	}
	if lacks := int(m.lag(m.View, node).Entries()); lacks > 0 {
		line += ". " + node + " is " + human.Count(lacks, "entry") + " behind"
	}
	return m.item(Install, node, sent, first.Born(), line, last)
}

// isUseless reports whether the follower had installed a snapshot before this one, and has refused what followed.
func (m stuckCheck) isUseless(request replay.MachineView, node string) bool {
	installed := 0
	for install := range m.Recent(catalog.Install, node, again+1) {
		if install.StateName() == catalog.Done && install.Number(catalog.AttrLastIndex) == request.Number(catalog.AttrLastIndex) {
			installed++
		}
	}
	return installed >= again && m.refusal(node).Known()
}

// refusal returns the last request that a follower has rejected, if it was one of the last few.
func (m stuckCheck) refusal(node string) replay.MachineView {
	const back = 8
	for _, r := range slices.Backward(m.lastRequests(node, back)) {
		if request := m.Of(r); request.StateName() == catalog.Rejected {
			return request
		}
	}
	return replay.MachineView{}
}

// installTime says how long a node needs for a snapshot, without the time that it waits behind earlier ones.
func (m stuckCheck) installTime(node string) string {
	for install := range m.Recent(catalog.Install, node, keyframe.StreakMax) {
		_, began, ok := install.Entered(catalog.InstallProcessing)
		switch {
		case !ok:
		case !install.Open():
			return fmt.Sprintf("%s needs %s to install a snapshot", node, lasting(install.Since()-began))
		case began <= m.due && (m.CountOn(catalog.Install, node, catalog.Done) == 0 || m.isHeld(node)):
			return fmt.Sprintf("%s has been installing a snapshot for %s%s", node, m.since(began), ByUser(m.View, m.blocker(node)))
		}
	}
	if op := m.blocker(node); op.Known() {
		return fmt.Sprintf("%s has not installed the snapshot, because %s", node, m.busyText(op))
	}
	return node + " has not installed the snapshot"
}

func (m stuckCheck) isHeld(node string) bool {
	return facts.FaultOn(m.blocker(node)).Held()
}

// timeoutName returns the setting that limits the time for a request.
func (m stuckCheck) timeoutName() string {
	if len(m.Commands()) == 0 {
		return "the timeout of its transport"
	}
	return "rpc-timeout"
}

// isOwnSnapshot reports whether an operation is a snapshot that a node takes in the background.
func isOwnSnapshot(op replay.MachineView) bool {
	why := op.Text(catalog.AttrWhy)
	return facts.IsKind(op, catalog.Snapshot) && why != catalog.WhyInstall && why != catalog.WhyBackup
}

// snapshots reports a node whose own snapshots fail again and again, or hang. Its log then grows without a limit.
func (m stuckCheck) snapshots(node string) []Item {
	n := m.Node(node)
	if !n.Up || n.Frozen {
		return nil
	}
	if op := m.Newest(catalog.Compact, node); m.hangs(op) {
		return m.item(Snapshot, node, 1, op.Born(), fmt.Sprintf("%s has been compacting its log for %s%s", node, m.since(op.Born()), ByUser(m.View, op)), op)
	}
	var first, last replay.MachineView
	count, sinceStart := 0, 0 // a restart may have cured it, but it does not end a series
	for op := range m.Recent(catalog.Snapshot, node, keyframe.StreakMax) {
		if op.StateName() == catalog.Done {
			break
		}
		if !isOwnSnapshot(op) {
			continue
		}
		if op.Life() == n.Life && m.hangs(op) {
			return m.item(Snapshot, node, 1, op.Born(), fmt.Sprintf("%s has been taking a snapshot for %s%s", node, m.since(op.Born()), ByUser(m.View, op)), op)
		}
		if reason, _, failed := op.Failure(); failed && catalog.Meaning(reason) == "" { // raft's own refusals are routine
			if count, first = count+1, op; !last.Known() {
				last = op
			}
			if op.Life() == n.Life {
				sinceStart++
			}
		}
	}
	if sinceStart < again {
		return nil
	}
	line := fmt.Sprintf("%s has failed to take a snapshot %s in a row, the last time with %s%s", node, human.Times(count), quote(last.Reason()), ByUser(m.View, last))
	return m.item(Snapshot, node, count, first.Born(), line+m.healed(last), last)
}

// hangs reports whether a fault keeps an operation from ending. Without a fault, work on a snapshot may take as long as it needs.
func (m stuckCheck) hangs(op replay.MachineView) bool {
	waitsForBytes := m.isLarge(op) && !isSlowed(op)
	return facts.SlowingFault(op).Slows() && op.Open() && op.Born() <= m.due && !waitsForBytes
}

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
