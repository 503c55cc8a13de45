package experiments

import (
	"math"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// naive computes figures from the raw events. It uses no query of package replay, and nothing of package explain.
type naive struct {
	now    sm.Time
	events int
	byID   map[sm.ID]*record
	byKind map[string][]*record

	tenures   []tenure
	committed map[uint64]commit // by index
	shipments []sm.Time         // when leaders began to send a snapshot
}

// record is what the events say about one machine.
type record struct {
	catalog.Position // of an entry
	kind, node       string
	state, why, told string
	born, ended      sm.Time
	moved            int // the position of the move that has ended it
	entered          map[string]sm.Time
	numbers          map[string]int64
	retry, retryOf   *record
}

type tenure struct {
	node     string
	from, to sm.Time
	stopping sm.Time // when Raft.Shutdown was called
}

type commit struct {
	term uint64
	at   sm.Time
}

const (
	never  sm.Time = math.MaxInt64
	second sm.Time = 1e9
	// overdue is far more than the latencies of any drawn cluster explain.
	overdue = second
)

func newNaive() *naive {
	return &naive{byID: map[sm.ID]*record{}, byKind: map[string][]*record{}, committed: map[uint64]commit{}}
}

// advance reads the events up to a later moment.
func (n *naive) advance(v replay.View) {
	for n.now = v.Now(); n.events < v.Events(); n.events++ {
		e := v.Timeline().Event(n.events)
		r := n.byID[e.Machine]
		switch e.Type {
		case sm.Born:
			r = &record{kind: e.Kind, node: e.Node, born: e.At, ended: never, entered: map[string]sm.Time{}, numbers: map[string]int64{}}
			r.Position, _ = catalog.ParsePosition(e.Key)
			n.byID[e.Machine] = r
			n.byKind[e.Kind] = append(n.byKind[e.Kind], r)
			fallthrough
		case sm.Moved, sm.Failed:
			k := v.Timeline().Machine(e.Machine).Kind()
			n.enter(r, k.StateName(e.State), e.At)
			if r.kind == "replication" && r.state == catalog.SendingSnapshot {
				n.shipments = append(n.shipments, e.At)
			}
			if k.Is(e.State, sm.Final) {
				r.ended = e.At
				r.moved = n.events
			}
		case sm.Abandoned:
			r.ended = min(r.ended, e.At)
		case sm.Attributed:
			r.numbers[e.Key] = e.Num
			if e.Key == catalog.AttrWhy {
				r.why = e.Text
			}
			if e.Key == catalog.AttrStopping {
				n.noteStopping(r.node, e.At)
			}
			if e.Key == catalog.AttrTold {
				r.told = e.Text
			}
		case sm.Linked:
			if e.Key == catalog.RetriedAs {
				r.retryOf = n.byID[e.Other]
				r.retryOf.retry = r
			}
		}
	}
}

func (n *naive) enter(r *record, state string, at sm.Time) {
	r.state, r.entered[state] = state, at
	if _, known := n.committed[r.Index]; r.kind == "entry" && state == catalog.Committed && !known {
		n.committed[r.Index] = commit{r.Term, at}
	}
	if r.kind != "node" {
		return
	}
	for i, x := range n.tenures {
		if x.node == r.node {
			n.tenures[i].to = min(x.to, at)
		}
	}
	if state == catalog.Leader {
		n.tenures = append(n.tenures, tenure{r.node, at, never, never})
	}
}

func (n *naive) noteStopping(node string, at sm.Time) {
	for i, x := range n.tenures {
		if x.node == node && x.to == never {
			n.tenures[i].stopping = at
		}
	}
}

func (r *record) reached(state string, by sm.Time) bool {
	at, ok := r.entered[state]
	return ok && at <= by
}

// call is a write with all its attempts.
type call struct {
	born, ended sm.Time
	ok          bool
}

func (n *naive) calls() (all []call) {
	for _, first := range n.byKind["exec"] {
		if first.retryOf != nil {
			continue
		}
		last := first
		for last.retry != nil {
			last = last.retry
		}
		c := call{first.born, last.ended, last.state == catalog.Done}
		if willRetry := last.state == catalog.Failed && last.numbers[catalog.AttrRetry] > 0; willRetry {
			c.ended = never
		}
		all = append(all, c)
	}
	return all
}

func count[T any](all []T, counts func(T) bool) (n int) {
	for _, x := range all {
		if counts(x) {
			n++
		}
	}
	return n
}

// waiting counts the calls that have had no answer for some time.
func (n *naive) waiting(atLeast sm.Time) int {
	return count(n.calls(), func(c call) bool { return c.ended == never && n.now-c.born >= atLeast })
}

// leaderless returns the times from the end of the newest leadership to the next one.
func (n *naive) leaderless() (all []latency.TimeSpan) {
	for i, x := range n.tenures {
		next := n.now
		if i+1 < len(n.tenures) {
			next = n.tenures[i+1].from
		}
		if x.to < next {
			all = append(all, latency.TimeSpan{From: x.to, To: next})
		}
	}
	return all
}

// leader returns the newest leadership that has not ended at a time, or the zero value.
func (n *naive) leader(at sm.Time) (newest tenure) {
	for _, x := range n.tenures {
		if x.from <= at && at < x.to {
			newest = x
		}
	}
	return newest
}

func (n *naive) downtimes(node string) (all []latency.TimeSpan) {
	for _, life := range n.byKind["node"] {
		if life.node != node {
			continue
		}
		if len(all) > 0 {
			all[len(all)-1].To = life.born
		}
		isLater := func(write *record) bool { return write.born > life.ended }
		// A shutdown after the last write is the end of the run, and no outage.
		if life.state == catalog.Crashed || slices.ContainsFunc(n.byKind["exec"], isLater) {
			all = append(all, latency.TimeSpan{From: life.ended, To: n.now})
		}
	}
	return all
}

func (n *naive) ranThrough(node string, from, to sm.Time) bool {
	return slices.ContainsFunc(n.byKind["node"], func(r *record) bool { return r.node == node && r.born <= from && to < r.ended })
}

func (n *naive) commitIndex(at sm.Time) (last uint64) {
	for index, c := range n.committed {
		if c.at <= at {
			last = max(last, index)
		}
	}
	return last
}

// stored returns the last index on a node's disk, without entries whose place one of a newer term has taken on the leader.
func (n *naive) stored(node string, at sm.Time) (last uint64) {
	top, leader := n.commitIndex(at), n.leader(at)
	var own []*record
	first := catalog.Position{Index: math.MaxUint64} // of the leader's term
	for _, r := range n.byKind["entry"] {
		if r.node == leader.node && r.born >= leader.from && r.born <= at && r.Index < first.Index {
			first = r.Position
		}
		if r.node == node && r.reached(catalog.Stored, at) && !r.reached(catalog.Truncated, at) {
			own = append(own, r)
		}
	}
	for _, r := range own {
		isReplaced := r.Index >= first.Index && r.Term < first.Term
		if !isReplaced && r.Term >= n.committed[min(r.Index, top)].term {
			last = max(last, r.Index)
		}
	}
	// Raft continues from the snapshot that it has finished last, even if it has installed a newer one just before.
	// A leader's snapshot is only finished when it is restored.
	var snapshot uint64
	var finished sm.Time
	for _, r := range slices.Concat(n.byKind["snapshot"], n.byKind["restore"]) {
		onlyReceived := r.kind == "snapshot" && r.why == catalog.WhyInstall
		if r.node == node && r.reached(catalog.Done, at) && r.ended >= finished && !onlyReceived {
			snapshot, finished = uint64(r.numbers[catalog.AttrIndex]), r.ended
		}
	}
	return max(last, min(snapshot, n.restored(node, at)))
}

// restored returns the last index of the snapshots that a node has restored.
func (n *naive) restored(node string, at sm.Time) (last uint64) {
	for _, r := range n.byKind["restore"] {
		if r.node == node && r.reached(catalog.Done, at) {
			last = max(last, uint64(r.numbers[catalog.AttrIndex]))
		}
	}
	return last
}

// lacks returns how many of the leader's entries a node has not stored.
func (n *naive) lacks(node string, at sm.Time) int {
	return int(n.stored(n.leader(at).node, at)) - int(n.stored(node, at))
}

// unapplied returns how many committed entries a node has not applied.
func (n *naive) unapplied(node string, at sm.Time) int {
	var last uint64
	for _, r := range n.byKind["entry"] {
		if r.node == node && r.reached(catalog.Applying, at) && n.ranThrough(node, r.born, at) {
			last = r.Index
			if !r.reached(catalog.Applied, at) {
				last--
			}
		}
	}
	return int(n.commitIndex(at)) - int(max(last, n.restored(node, at)))
}

// lost counts the writes that were stored, but none of whose entries can be committed anymore.
func (n *naive) lost() (lost int) {
	top := n.commitIndex(n.now)
	entries := map[int64]*record{} // by the number of the attempt
	for _, r := range n.byKind["entry"] {
		// An entry is in its node's log while the disk is still writing it.
		if r.reached(catalog.Stored, n.now) || r.ended == never {
			entries[r.numbers[catalog.AttrExec]] = r
		}
	}
	gone, alive := map[*record]bool{}, map[*record]bool{}
	for i, r := range n.byKind["exec"] {
		gone[r], alive[r] = gone[r.retryOf], alive[r.retryOf]
		switch e := entries[int64(i+1)]; {
		case e == nil:
		case e.Term < n.committed[min(e.Index, top)].term:
			gone[r] = true
		default:
			alive[r] = true
		}
		isLast := r.numbers[catalog.AttrRetry] == 0
		if isLast && gone[r] && !alive[r] {
			lost++
		}
	}
	return lost
}
