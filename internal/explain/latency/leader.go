package latency

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// traceOnLeader explains a part in which a write only depends on its own node.
func (t *pathTracer) traceOnLeader(p WritePart) {
	node, from, to := t.proposer(), p.From, p.end()
	switch p.Stage {
	case KeyQueue:
		t.keyQueue(p)
	case Queue:
		t.waitForMain(node, from, to, OnRaft)
	case ToCommit:
		t.traceCommit(from, to)
	case LeaderDisk:
		t.ownDisk(p.Machine, from, to)
	case FSMQueue:
		t.waitForFSM(node, from, to)
	case FSMSnapshot:
		t.waitForCapture(OnSnapshot.at(node), from, to, t.extendChain(nil, StateMachine{node}))
	case Applying:
		t.applying(p)
	default:
		t.v.Pauses(node, from, to).Split(from, to, func(from, to sm.Time, paused bool) {
			if paused {
				t.waitForPausedNode(node, from, to, nil)
			} else {
				t.add(OnApplication.at(node), true, from, to, nil)
			}
		})
	}
}

// applying explains the call that applies the write. In a batch, a fault of another entry slows it down too.
func (t *pathTracer) applying(p WritePart) {
	entry := p.Machine
	if t.explains {
		_, index, _ := entry.Position()
		if call, ok := t.callAt(p.Node, p.From); ok && call.entries.Has(index) {
			entry = call.entry
		}
	}
	t.addOwnWork(OnApply.at(p.Node), entry, p.From, p.end())
}

// traceDqlite explains a part of an SQL statement. A trace does not say what blocks one.
func (t *pathTracer) traceDqlite(p WritePart) {
	c := OnApplication.at(p.Node)
	switch p.Stage {
	case LeaderDisk, FollowerDisk:
		c.Resource = OnDisk
	case ToFollower, Reply, RoundTrip:
		c.Resource = OnNetwork
	case Queue, ToSend, FollowerQueue, FollowerRaft, ToCommit:
		c.Resource = OnRaft
	case Majority, NoAnswer:
		c = Cause{Resource: OnMajority}
	}
	t.add(c, p.Stage.Class() != Waiting, p.From, p.end(), nil)
}

// EarlierWrites are the writes that a command waits for before it reads, such as incr. This queue belongs to raftscope's own
// application, not to raft.
type EarlierWrites struct {
	Count   int // 0 if it is not known
	SameKey bool
}

// Noun implements Blocker.
func (e EarlierWrites) Noun() string {
	noun := "earlier writes"
	if e.Count == 1 {
		noun = "an earlier write"
	} else if e.Count > 1 {
		noun = strconv.Itoa(e.Count) + " " + noun
	}
	if e.SameKey {
		return noun + " on the key"
	}
	return noun + " (commands that read first run one at a time)"
}

// keyQueue explains the time before a command can read: first for its turn, then for other writes of its key and for barriers.
func (t *pathTracer) keyQueue(p WritePart) {
	from, to := p.From, p.end()
	if from < facts.FirstEntered(t.v, t.exec, catalog.AwaitFSM) {
		c := OnTurn.at(p.Node)
		if t.contendedKey() {
			c.Resource = OnKey
		}
		t.earlierWrites(c, from, to, true)
		return
	}
	for _, link := range t.v.Of(t.exec).Effects() {
		if link.Role != catalog.WaitsFor {
			continue
		}
		born, end := max(from, link.Machine.Born()), min(to, t.endOf(link.Machine))
		if born > end {
			continue
		}
		if from < born {
			t.earlierWrites(OnKey.at(p.Node), from, born, false)
		}
		t.waitForBarrier(link.Machine, born, end)
		if from = end; from == to {
			return
		}
	}
	t.earlierWrites(OnKey.at(p.Node), from, to, false)
}

// command returns the key of a write, and whether it reads that first.
func command(exec *replay.Machine) (key string, reads bool) {
	if exec.App() != "" {
		return "", false
	}
	r := catalog.ParseRequest(exec.Label())
	key, _, _ = strings.Cut(r.Args, " ")
	return key, r.Verb == "incr" || r.Verb == "cas" || r.Verb == "append"
}

// contendedKey reports whether the commands that read, and began about when the write did, all have its key.
func (t *pathTracer) contendedKey() bool {
	const around = 8
	all := t.v.ByKindOn(catalog.Exec, t.exec.Node())
	i := sort.Search(len(all), func(i int) bool { return all[i].BornEvent() >= t.exec.BornEvent() })
	own, _ := command(t.exec)
	others := 0
	for _, m := range all[max(0, i-around):min(len(all), i+around)] {
		key, reads := command(m)
		if m == t.exec || !reads || m.Born() > facts.FirstEntered(t.v, t.exec, catalog.Queued) {
			continue
		}
		if key != own {
			return false
		}
		others++
	}
	return others > 0
}

// writesBack limits the search for the writes that one waited for.
const writesBack = 20_000

// earlierWrites adds a wait for the commands that read, or else for the other writes of the key. If one of them took most of
// the time, the chain continues with what that one waited for.
func (t *pathTracer) earlierWrites(c Cause, from, to sm.Time, readers bool) {
	if !t.explains {
		t.wait(c, from, to)
		return
	}
	all := t.v.ByKindOn(catalog.Exec, c.Node)
	all = all[:facts.BornBy(all, to)]
	own, _ := command(t.exec)
	earlier := EarlierWrites{SameKey: true}
	var longest *replay.Machine
	var most TimeSpan
	left := to - from
	for _, m := range slices.Backward(all[max(0, len(all)-writesBack):]) {
		key, reads := command(m)
		if m == t.exec || reads != readers || !readers && key != own {
			continue
		}
		began, end := facts.FirstEntered(t.v, m, catalog.AwaitFSM, catalog.Executed), t.endOf(m)
		if began > to || end <= from || began == to && from < to {
			continue
		}
		s := TimeSpan{max(from, began), min(to, end)}
		earlier.Count, earlier.SameKey = earlier.Count+1, earlier.SameKey && key == own
		if longest == nil || s.To-s.From > most.To-most.From {
			longest, most = m, s
		}
		if left -= s.To - s.From; readers && left <= 0 || s == (TimeSpan{from, to}) {
			break
		}
	}
	if longest == nil {
		earlier.SameKey = c.Resource == OnKey
	}
	chain := []Blocker{earlier}
	if longest != nil && 2*(most.To-most.From) >= to-from && !t.nested {
		chain = append(append(chain, operationBlocker(longest, most.To-most.From)), t.blockersOf(longest, most)...)
	}
	t.wait(c, from, to, chain...)
}

// explainedBy returns how much of a stretch is a wait for its last operation. A chain through earlier writes only has the longest
// wait of one of them.
func (s PathStretch) explainedBy(last OperationBlocker) sm.Time {
	isQueue := func(b Blocker) bool {
		_, ok := b.(EarlierWrites)
		return ok
	}
	if slices.ContainsFunc(s.Chain, isQueue) {
		return min(s.Took, last.took)
	}
	return s.Took
}

// blockersOf returns the chain of the longest stretch that another write had in some time.
func (t *pathTracer) blockersOf(exec *replay.Machine, in TimeSpan) []Blocker {
	other := pathTracer{v: t.v, explains: true, nested: true}
	most := Longest(other.during(exec, in))
	switch {
	case most.Unnamed():
		return nil
	case !most.Own:
		return most.Chain
	case len(most.Chain) > 0: // its own work only matters if a fault slows it down
		return append([]Blocker{operationBlocker(most.Machine, most.Took)}, most.Chain...)
	}
	return nil
}

// waitForBarrier adds a wait for a call of Raft.Barrier. Its entry takes the way of a write, up to the state machine.
func (t *pathTracer) waitForBarrier(apply *replay.Machine, from, to sm.Time) {
	node, via := apply.Node(), t.extendChain(nil, operationBlocker(apply, to-from))
	for _, next := range [...]string{catalog.Appending, catalog.Replicating, catalog.Committed, catalog.Done} {
		at := facts.FirstEntered(t.v, apply, next)
		if at <= from {
			continue
		}
		end := min(at, to)
		switch next {
		case catalog.Appending:
			t.waitForMain(node, from, end, OnRaft, via...)
		case catalog.Replicating:
			t.barrierDisk(apply, from, end, via)
		case catalog.Committed:
			t.barrierMajority(apply, from, end, via)
		default:
			t.waitForFSM(node, from, end, via...)
		}
		if from = end; from == to {
			return
		}
	}
}

// BarrierCommit is the replication of a barrier to a majority.
type BarrierCommit struct{}

// Noun implements Blocker.
func (BarrierCommit) Noun() string { return "a majority" }

func (t *pathTracer) barrierDisk(apply *replay.Machine, from, to sm.Time, via []Blocker) {
	for entry := range t.v.Of(apply).EffectsBack {
		if disk := facts.EffectAs(t.v, t.v.Of(entry.Machine), catalog.StoredBy); disk.Known() {
			t.waitForDiskOperation(disk.Machine, from, to, via...)
			return
		}
	}
	t.wait(OnDisk.at(apply.Node()), from, to, via...)
}
