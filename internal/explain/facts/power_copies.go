package facts

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Say that n2 does not sync. It stores entry 3 at 5 ms, loses power at 200 ms, and gets the entry again at 350 ms. Its row is then:
//
//	stored   lost     renewal         caching
//	5 ms     200 ms   stored 350 ms   InCache

// LostCopy is a copy that a power cut has taken.
type LostCopy struct {
	Entry replay.MachineView // the machine that has stored it
	Cut   rules.PowerCut
}

// RenewedCopy has the milestones of the copy that a node has got after its last LostCopy.
type RenewedCopy struct {
	Entry                                          replay.MachineView // the zero view if it came in a snapshot
	Arrived, Stored, Confirmed, Committed, Applied Milestone
}

// ForgottenAt returns when a power cut or a user has destroyed a copy. ok is false for any other machine.
func ForgottenAt(v replay.View, m replay.MachineView) (_ sm.Time, ok bool) {
	loss, ok := v.CopyLoss(m.Machine)
	return loss.At, ok
}

// IsLostIn reports whether a power cut has taken a copy from the node.
func (c *EntryCopy) IsLostIn(cut rules.PowerCut) bool {
	return slices.ContainsFunc(c.Lost, func(lost LostCopy) bool { return lost.Cut == cut })
}

// Latest returns the row with the milestones of its Renewal, if it has one.
func (c *EntryCopy) Latest() *EntryCopy {
	if c.Renewal == nil {
		return c
	}

	latest := *c
	latest.Arrived = c.Renewal.Arrived
	latest.Stored = c.Renewal.Stored
	latest.Confirmed = c.Renewal.Confirmed
	latest.Committed = c.Renewal.Committed
	latest.Applied = c.Renewal.Applied
	return &latest
}

// Miscounted returns the voters whose lost copies a leader has needed to commit its entry, and the position of that commit.
// Raft never lowers a match index (commitment.go, match).
func (all EntryAccount) Miscounted(v replay.View, entry *replay.Machine) (event int, nodes []string) {
	event, at, isCommitted := v.Of(entry).Entered(catalog.EntryCommitted)
	if !isCommitted || len(v.Timeline().At(event).PowerCuts()) == 0 {
		return 0, nil
	}

	then := v.Timeline().At(event)
	account := AccountOf(then, entry)
	if then.Quorum(entry.Node()).Majority(func(voter string) bool { return account.On(voter).Holds() }) {
		return 0, nil
	}
	return event, all.Where(func(c *EntryCopy) bool {
		wasCounted := c.Confirmed.Reached && c.Confirmed.At <= at && slices.Contains(then.Voters(entry.Node()), c.Node)
		return wasCounted && account.On(c.Node).Departure.Way == replay.LeftByPowerCut
	})
}

// addCaching adds a stored copy to a row that only has the newer ones so far.
func (c *EntryCopy) addCaching(v replay.View, m replay.MachineView) {
	caching := v.CachedCopy(m.Machine)
	if isSameCopy := !c.Stored.Reached || c.IsFound && len(c.Lost) == 0; isSameCopy {
		c.Caching = cmp.Or(c.Caching, caching)
	}

	for _, cut := range v.PowerCuts() {
		if caching.State == replay.Forgotten && caching.Event == cut.Event {
			c.addLoss(LostCopy{m, cut})
		}
		if cut.Node == c.Node && undoesRemoval(v, cut, m) {
			c.Revivals = slices.Insert(c.Revivals, 0, cut)
		}
	}
	c.oldest = m
}

func (c *EntryCopy) addLoss(lost LostCopy) {
	if isReloaded := len(c.Lost) > 0 && c.Lost[0].Cut == lost.Cut; isReloaded {
		c.Lost[0] = lost
		return
	}

	if c.Stored.Reached && len(c.Lost) == 0 {
		c.Renewal = &RenewedCopy{c.oldest, c.Arrived, c.Stored, c.Confirmed, c.Committed, c.Applied}
	}
	c.Lost = slices.Insert(c.Lost, 0, lost)
}

// undoesRemoval reports whether a copy was durable, and its removal was in the cache that a power cut has taken.
func undoesRemoval(v replay.View, cut rules.PowerCut, m replay.MachineView) bool {
	wasCached := m.Removed() && cut.Cache.Since < LastMove(m) && LastMove(m) < cut.Event
	return wasCached && cut.Revives(IndexOf(m.Machine)) && v.CachedCopy(m.Machine).State != replay.Discarded
}

// IsForgotten reports whether a power cut has taken a node's copy of an entry.
func IsForgotten(v replay.View, entry *replay.Machine) bool {
	return len(v.PowerCuts()) > 0 && v.Departure(entry).Way == replay.LeftByPowerCut
}

// WeakCopies names the nodes that a leader may count for an entry, although their disks do not have it.
type WeakCopies struct {
	Cached    []string // they have it in their caches
	Forgotten []string // they have lost it in a power cut, and not got it again
	Erased    []string // the same, but a user has wiped or replaced their files
}

// Exist reports whether there are any.
func (w WeakCopies) Exist() bool { return len(w.Cached)+len(w.Forgotten)+len(w.Erased) > 0 }

// MayHaveWeakCopies reports whether any write is only cached, or was lost from a disk.
func MayHaveWeakCopies(v replay.View) bool { return IsAnyCacheDirty(v) || v.HasLostStorage() }

// WeakCopiesOf returns those of an entry, which may be nil.
func WeakCopiesOf(v replay.View, entry *replay.Machine) (w WeakCopies) {
	if entry == nil || !MayHaveWeakCopies(v) {
		return w
	}

	lostBy := map[string]replay.DepartureWay{} // the newest loss of each node
	for c := range copiesOf(v, v.Of(entry)) {
		if _, isKnown := lostBy[c.Node()]; isKnown || !v.HasLostStorage() {
			continue
		}
		if way := v.Departure(c.Machine).Way; way == replay.LeftByPowerCut || way == replay.LeftByForge {
			lostBy[c.Node()] = way
		}
	}
	for _, n := range v.Electorate(entry).Nodes {
		switch {
		case n.Disk.Has && IsCached(v, n.Name, IndexOf(entry)):
			w.Cached = append(w.Cached, n.Name)
		case !n.Disk.Has && lostBy[n.Name] == replay.LeftByPowerCut:
			w.Forgotten = append(w.Forgotten, n.Name)
		case !n.Disk.Has && lostBy[n.Name] == replay.LeftByForge:
			w.Erased = append(w.Erased, n.Name)
		}
	}
	return w
}

// findWeakCopies sets Weak and HasLostMajority.
func (p *WriteProgress) findWeakCopies(v replay.View) {
	p.Weak = WeakCopiesOf(v, p.Entry)
	if len(p.Weak.Forgotten)+len(p.Weak.Erased) > 0 {
		s := SafetyOf(v, p.Entry)
		p.HasLostMajority = len(s.Holders) < election.Majority(s.Voters)
	}
}

// findSyncs sets Synced and Flusher, given the point of no return.
func (p *WriteProgress) findSyncs(point replay.View) {
	before := point.Timeline().At(point.Events() - 1)
	if !WeakCopiesOf(before, p.Entry).Exist() {
		return
	}

	for _, node := range SafetyOf(point, p.Entry).Holders {
		if !IsCached(point, node, IndexOf(p.Entry)) {
			p.Synced = append(p.Synced, node)
		}
		if before.Cache(node).IsDirty && !point.Cache(node).IsDirty {
			p.Flusher = node
		}
	}
}
