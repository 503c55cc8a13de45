package replay

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CatchUp is the time in which a real server fetches committed entries that it has missed.
type CatchUp struct {
	First, Last *Machine // the requests that it accepted: of kind append-follower or install
	Start       *Machine // the node machine, if the server lacked the entries when it restarted; or else nil
	From        uint64   // the first entry that it lacked
	Has         uint64   // the last entry that it has got
	Commit      uint64   // the leader's commit index in the last request; 0 if that was a snapshot
}

// Done reports whether the server has all that the leader had committed when it sent the last request.
func (c CatchUp) Done() bool { return c.Commit > 0 && c.Has >= c.Commit }

// Took returns the time from the arrival of the first request to the answer to the last one.
func (c CatchUp) Took() sm.Time { return c.Last.Now().until() - c.First.Born() }

// SinceStart returns the time from the server's start to the answer to the last request. It is 0 if Start is nil.
func (c CatchUp) SinceStart() sm.Time {
	if c.Start == nil {
		return 0
	}
	return c.Last.Now().until() - c.Start.Born()
}

// farBehind is how many committed entries a running server must lack for a CatchUp. Under load, a follower that is not needed for
// the majority always lacks a few. After a start, one entry is enough.
const farBehind = 1024

// noteCatchUp follows a request that a real server has accepted. It reports whether that ends a CatchUp.
func (t *Timeline) noteCatchUp(m *Machine, event uint32) bool {
	l, w := m.life, MachineView{m, event + 1}
	q := w.request()
	if q.entries == 0 && q.snapshot == 0 {
		return false
	}
	has, commit := max(q.prev+q.entries, q.snapshot), w.Number(catalog.AttrCommit)
	node := lifeView{l, event}.machine()
	first := !l.accepted && node.Known() && !node.Resumed()
	restarted := first && commit > q.prev
	l.accepted = true
	c := lastValue(&l.catchUps)
	if c.First == nil || c.Done() {
		if !restarted && q.snapshot == 0 && commit < has+farBehind {
			return false
		}
		c = CatchUp{First: m, From: lifeView{l, m.born}.lastCoveredIndex() + 1}
		if q.snapshot == 0 {
			c.From = q.prev + 1
		}
		if first && hasOnlyFollowed(node) && node.Life() > 1 {
			c.Start = node.Machine
		}
	}
	c.Last, c.Has, c.Commit = m, has, commit
	set(&l.catchUps, event, c)
	return c.Done()
}

// hasOnlyFollowed reports whether a node has not led since its start. A leader accepts no entries, although it lacks none.
func hasOnlyFollowed(node MachineView) bool {
	_, _, hasLed := node.Entered(catalog.NodeLeader)
	return !hasLed
}

// CatchUp returns the newest catch-up of a real server since its start, or since a gap in its recording. ok is false if there
// was none.
func (v View) CatchUp(node string) (c CatchUp, ok bool) {
	if l := v.life(node); l.nodeLife != nil {
		c = stepAt(&l.catchUps, v.n)
	}
	return c, c.First != nil
}
