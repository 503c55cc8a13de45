package stuck

import (
	"fmt"
	"reflect"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// waitingWrites is the open writes on a node that wait for the same thing.
type waitingWrites struct {
	root      chainRoot
	wait      latency.Cause
	reason    string
	operation *replay.Machine // that reason names; may be nil
	byUser    bool            // reason names a fault
	rule      int             // that reason cites
	oldest    replay.MachineView
	count     int
	moving    bool // bytes that move explain the wait, or it has just begun

	first   latency.PathStretch // what the oldest waits for
	varies  bool                // reason is not true of all
	passing bool                // a few have just got past it

	full    latency.FullQueue
	outside int // how many are blocked by that queue
}

// chainRoot is the end of a chain of blockers: a kind of operation on a node, or else a resource.
type chainRoot struct {
	kind *replay.Kind
	latency.Cause
}

// waitPlace is a root with the full queue on the way to it, if there is one.
type waitPlace struct {
	root chainRoot
	full latency.FullQueue
}

func placeOf(s latency.PathStretch) waitPlace {
	p := waitPlace{root: chainRoot{Cause: s.Cause}}
	if op := s.Operation(); op != nil {
		p.root = chainRoot{op.Kind(), latency.Cause{Node: op.Node()}}
	}
	if f, ok := s.Root().(latency.RequestFailure); ok && f.Behind.Machine != nil { // other writes wait for that operation itself
		p.root = chainRoot{f.Behind.Machine.Kind(), latency.Cause{Node: f.Behind.Machine.Node()}}
	}
	for _, b := range s.Chain {
		if q, ok := b.(latency.FullQueue); ok {
			p.full = q
		}
	}
	return p
}

// askedMax is for about how many of a node's open writes the cause is looked up. Writes queue in order, so in a longer
// queue those between two with the same cause have it too.
const askedMax = 64

// writes reports the writes without an answer, by what they wait for. A young write counts if an overdue one has its cause.
func (m stuckCheck) writes() (all []Item) {
	open := m.Unfinished(catalog.Exec)
	if len(open) == 0 || open[0].Born() > m.due {
		return nil
	}
	for _, node := range m.Nodes() {
		var queue []replay.MachineView
		for _, write := range open {
			if write.Node() == node {
				queue = append(queue, write)
			}
		}
		groups := m.joinPassing(m.groups(queue))
		batch, oversized := facts.OversizedForMajority(m.View, node)
		blocksOldest := oversized && batch.Request.Number(catalog.AttrPrevIndex) <= m.Node(node).Commit
		if blocksOldest && len(queue) > 0 { // no entry after it can be committed either
			_, peer, _ := batch.Request.Ends()
			wait := latency.Cause{Resource: latency.OnBandwidth, Node: peer}
			groups = []waitingWrites{{wait: wait, reason: Oversized(batch), operation: batch.Request.Machine, oldest: queue[0], count: len(queue)}}
		}
		groups = slices.DeleteFunc(groups, func(g waitingWrites) bool { return g.oldest.Born() > m.due })
		// If some are stuck, those behind moving bytes are listed too, so that the counts add up.
		if slices.ContainsFunc(groups, func(g waitingWrites) bool { return !g.moving }) {
			for _, g := range groups {
				cause := m.causedBy(m.Of(g.operation))
				cause.Wait = g.wait
				cause.Rule = g.rule
				if b, ok := g.first.Root().(latency.ChangedVariable); ok && !g.varies {
					cause.Blockage = facts.VariableBlockage(b)
				}
				all = append(all, Item{Kind: Writes, Node: node, Count: g.count, Since: g.oldest.Born(), Line: m.waitText(g), Cause: cause})
			}
		}
	}
	return all
}

func (m stuckCheck) groups(queue []replay.MachineView) (all []waitingWrites) {
	stride := 1 + len(queue)/askedMax
	for len(queue) > 0 {
		s, n := latency.Pending(m.View, queue[0].Machine), min(stride, len(queue))
		for n > 1 && placeOf(latency.Pending(m.View, queue[n-1].Machine)) != placeOf(s) {
			n /= 2
		}
		at := placeOf(s)
		i := slices.IndexFunc(all, func(g waitingWrites) bool { return g.root == at.root })
		if i < 0 {
			moving := m.waitsForBytes(s) || !s.Faulted() && m.isJustCommitted(queue[0])
			i, all = len(all), append(all, waitingWrites{root: at.root, wait: s.RootCause(), oldest: queue[0], first: s, reason: s.RootReason(), rule: s.Rule(), operation: s.Operation(), moving: moving})
		}
		g := &all[i]
		g.varies = g.varies || !m.waitAlike(g.first, s)
		if s.Faulted() && !g.byUser { // in a batch, only one entry has the fault
			g.reason, g.operation, g.byUser, g.moving = s.RootReason(), s.Operation(), true, false
			g.rule = s.Rule()
		}
		if g.count += n; at.full != (latency.FullQueue{}) {
			g.full, g.outside = at.full, g.outside+n
		}
		queue = queue[n:]
	}
	return all
}

// isJustCommitted reports whether a write has spent nearly all of its time before its commit. A backlog is committed at once, and
// then queues for the FSM, however fast that is.
func (m stuckCheck) isJustCommitted(write replay.MachineView) bool {
	entry := m.Of(m.Outcome(write.Machine).Entry)
	if !entry.Known() {
		return false
	}
	_, at, isCommitted := entry.Entered(catalog.EntryCommitted)
	return isCommitted && m.Now()-at < (m.Now()-write.Born())/100
}

// waitAlike reports whether one reason is true of two writes with the same root.
func (m stuckCheck) waitAlike(a, b latency.PathStretch) bool {
	x := m.Of(a.Operation())
	y := m.Of(b.Operation())
	if !x.Known() || !y.Known() {
		return x.Known() != y.Known() || reflect.TypeOf(a.Root()) == reflect.TypeOf(b.Root())
	}

	// A disk or a state machine serves one queue, but each message has its own fate.
	areMessages := catalog.IsMessage(x.Kind().Model()) && catalog.IsMessage(y.Kind().Model())
	return !areMessages || x.Machine == y.Machine
}

// joinPassing counts the few writes that have just left a backlog as a part of it. They are old because of that backlog, and what
// they wait for now takes its usual time.
func (m stuckCheck) joinPassing(all []waitingWrites) (joined []waitingWrites) {
	if len(all) < 2 {
		return all
	}
	largest := slices.MaxFunc(all, func(a, b waitingWrites) int { return a.count - b.count })
	backlog := largest
	behindBatches := largest.root.Resource == latency.OnBatches || largest.root.Resource == latency.OnCommitTimeout
	hasLeftIt := func(g waitingWrites) bool {
		return behindBatches || latency.MainCauseBesides(m.View, g.oldest.Machine, g.wait) == largest.wait
	}
	for _, g := range all {
		switch {
		case g.root == largest.root:
		case g.count >= largest.count/4 || g.byUser || !hasLeftIt(g):
			joined = append(joined, g)
		default:
			backlog.count += g.count
			backlog.passing = true
			if g.oldest.Born() < backlog.oldest.Born() {
				backlog.oldest = g.oldest
			}
		}
	}
	return append(joined, backlog)
}

func (m stuckCheck) waitText(g waitingWrites) string {
	text := human.Count(g.count, "write") + human.Pick(g.count, " has had no response for ", " have had no response for up to ") + m.since(g.oldest.Born())
	wait := human.Pick(g.count, ", and waits for ", ", and wait for ")
	if g.passing {
		wait = ". Most wait for "
	}

	switch {
	case !g.varies:
		text += wait + g.reason
	case g.operation == nil: // the group is that of a cause
		text += wait + g.wait.Awaited()
	default:
		text += ". For example, one waits for " + g.reason
	}
	if g.outside > 0 {
		text += fmt.Sprintf(". %s %s behind %s", human.Thousands(g.outside), human.Pick(g.outside, "is", "are"), g.full.Noun())
	}
	return text
}

// requestKinds are the requests other than writes that can wait forever. A transfer has a timeout.
//
//raftscope:covers userRequestKind
//raftscope:except Exec Transfer: they are writes, or have a timeout
var requestKinds = []struct {
	kind      *sm.Kind
	one, many string
}{
	{catalog.Read, "read", "reads"},
	{catalog.ConfigChange, "membership change", "membership changes"},
	{catalog.UserRestore, "restore of a backup", "restores of a backup"},
}

// requests reports the requests without an answer, with what the oldest of a kind waits for. It leaves out the nodes for which
// known already says that no client gets an answer.
func (m stuckCheck) requests(known []Item) (all []Item) {
	for _, r := range requestKinds {
		open := m.Unfinished(r.kind)
		if len(open) == 0 || open[0].Born() > m.due {
			continue
		}
		for _, node := range m.Nodes() {
			queue := slices.DeleteFunc(slices.Clone(open), func(request replay.MachineView) bool { return request.Node() != node })
			told := slices.ContainsFunc(known, func(x Item) bool { return x.Node == node && (x.Kind == Shutdown || x.Kind == Writes || x.Kind == Disk) })
			if told || len(queue) == 0 || queue[0].Born() > m.due {
				continue
			}
			n, oldest := len(queue), queue[0]
			line := fmt.Sprintf(human.Pick(n, "%s %s on %s has had no response for %s", "%s %s on %s have had no response for up to %s"),
				human.Thousands(n), human.Pick(n, r.one, r.many), node, m.since(oldest.Born()))
			s := latency.PendingRequest(m.View, oldest)
			if m.waitsForBytes(s) {
				continue
			}
			waitsFor := human.Pick(n, ", and waits for ", ". The oldest waits for ")
			if batch, ok := facts.OversizedForMajority(m.View, node); ok && s.Cause.Resource == latency.OnBandwidth {
				line += waitsFor + Oversized(batch)
			} else if len(s.Chain) > 0 && !s.Unnamed() {
				line += waitsFor + s.RootReason()
			}
			all = append(all, Item{Kind: Requests, Node: node, Count: n, Since: oldest.Born(), Line: line, Cause: m.causedBy(m.Of(s.Operation()))})
		}
	}
	return all
}
