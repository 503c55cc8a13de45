package rundiff

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The types of items.
const (
	typeWrite  = "write"
	typeRead   = "read"
	typeEntry  = "entry"
	typeLeader = "leader"
)

// ComparedItem is a client's call with all its attempts, an entry or a leader in one of the runs.
type ComparedItem struct {
	Type    string  `json:"type"`            // write, read, entry or leader
	Machine string  `json:"machine"`         // an entry's first copy, or a call's first attempt
	Label   string  `json:"label,omitempty"` // what a client asked, or what an entry holds
	Node    string  `json:"node,omitempty"`
	At      sm.Time `json:"at"`              // when it began
	Ended   bool    `json:"ended,omitempty"` // the call has ended, or the node no longer leads
	Took    sm.Time `json:"took,omitempty"`  // if it has ended
	Told    string  `json:"told,omitempty"`
	Result  string  `json:"result,omitempty"`
	Fate    string  `json:"fate,omitempty"`
	Term    uint64  `json:"term,omitempty"`
	Index   uint64  `json:"index,omitempty"`
	Moved   bool    `json:"moved,omitempty"` // only in the second run: it has another place in the order

	// Only a call that was retried has these.
	Attempts int `json:"attempts,omitempty"`
	Applied  int `json:"applied,omitempty"` // how many of them were

	lastNode string   // of a call: where its newest attempt went
	reached  []string // of an entry: the nodes that have ever stored it

	// Only a call has these.
	ref       cond.Ref      // of its first attempt
	isSettled bool          // see facts.IsSettled
	later     *ComparedItem // the same at the end of its branch, or nil: see followCalls
}

// runItems is what a diff compares of one run.
type runItems struct {
	calls, entries, leaders itemListing
	writes                  WriteTally
	reads                   int
	barriers                int // entries that are left out: they hold nothing, and there can be one for each call
	kept                    int // how many bytes of each label the recording has kept, or whole

	openCalls, openEntries window.Backlog[openItem]
	indexes                map[uint64]catalog.Range // of the entries of earlier parts, by term
	listed                 map[itemIdentity]int     // positions in entries
	leading                map[sm.ID]int            // positions in leaders, by life

	isBegun   bool
	committed uint64 // the highest commit index before the first part
}

type itemIdentity struct {
	term, index uint64
	label       string
}

// openItem is an item that may still change.
type openItem struct {
	ComparedItem
	slot int // see itemListing.reserve
}

// newItems only lists the calls and the entries since a time. For a long run, it also limits their number.
func newItems(since sm.Time, long bool) *runItems {
	all := &runItems{kept: whole, indexes: map[uint64]catalog.Range{}, listed: map[itemIdentity]int{}, leading: map[sm.ID]int{}}
	all.calls.since, all.entries.since = since, since
	if long {
		all.calls.room, all.entries.room = listedMax, listedMax
	}
	return all
}

// add adds the next part of the run. It fails like window.Scan.
func (all *runItems) add(ctx context.Context, p window.Part) (err error) {
	seen := map[itemIdentity]bool{}
	if !all.isBegun {
		all.isBegun = true
		all.addOpen(p.Timeline().At(p.From), seen)
	}

	for _, m := range p.Machines() {
		switch model := m.Kind().Model(); {
		case model == catalog.Node:
			all.addLeaders(p, m)
		case m.BornEvent() < p.From:
		case catalog.IsCall(catalog.Ordinary(model)):
			all.addCall(p.View, m)
		case model == catalog.Entry && !all.isOldEntry(p.View, m):
			all.addEntry(m, seen)
		}
	}
	for id := range seen {
		had, ok := all.indexes[id.term]
		if !ok {
			had.First = id.index
		}
		all.indexes[id.term] = catalog.Range{First: min(had.First, id.index), Last: max(had.Last, id.index)}
	}
	all.settle(p)
	all.writes, err = all.writes.With(ctx, p)
	all.noteReached(p.View)
	if p.Last {
		byPosition := func(a, b ComparedItem) int { return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Index, b.Index)) }
		slices.SortStableFunc(all.entries.items, byPosition)
		slices.SortStableFunc(all.leaders.items, byPosition)
	}
	return err
}

// addOpen adds what can still end in different ways at a fork. It notes the other entries as seen.
func (all *runItems) addOpen(fork replay.View, seen map[itemIdentity]bool) {
	for _, node := range fork.Nodes() {
		all.committed = max(all.committed, fork.Node(node).Commit)
		if life := fork.Newest(catalog.Node, node); life.Known() && life.StateName() == catalog.Leader {
			all.addLeader(life.Machine, life.Since(), fork.Node(node).Term)
		}
	}

	for _, m := range fork.Machines() {
		switch model := m.Kind().Model(); {
		case catalog.IsCall(catalog.Ordinary(model)):
			if isOpenAt(fork, m) {
				all.addCall(fork, m)
			}
		case model != catalog.Entry:
		case fork.Fate(m) == replay.FateUndecided:
			all.addEntry(m, seen)
		default:
			term, index, ok := m.Position()
			if ok && index > all.committed {
				seen[itemIdentity{term, index, m.Label()}] = true
			}
		}
	}
}

// isOldEntry reports whether a copy is of an entry that was decided at the fork, like one for a follower that catches up. Only a
// leader that is cut off still makes new entries at a committed index.
func (all *runItems) isOldEntry(v replay.View, m *replay.Machine) bool {
	term, index, _ := m.Position()
	if all.committed == 0 || index > all.committed {
		return false
	}

	maker := v.Timeline().At(m.BornEvent() + 1).Node(m.Node())
	return maker.Role != catalog.Leader || maker.Term != term
}

// addCall adds a call if this is its first attempt.
func (all *runItems) addCall(v replay.View, m *replay.Machine) {
	if facts.FirstAttempt(v, m) == m {
		all.openCalls.Add(m, openItem{slot: all.calls.reserve(m.Born())})
	}
	all.noteLabel(m)
}

func (all *runItems) noteLabel(m *replay.Machine) {
	if begin, length := uncut(m.Label()); len(begin) < length {
		all.kept = min(all.kept, len(begin))
	}
}

// addEntry adds an entry if this is its first copy. seen has those of this part.
func (all *runItems) addEntry(m *replay.Machine, seen map[itemIdentity]bool) {
	term, index, ok := m.Position()
	id := itemIdentity{term, index, m.Label()}
	if earlier, had := all.indexes[term]; !ok || seen[id] || had && earlier.Has(index) {
		return
	}
	all.noteLabel(m)
	if seen[id] = true; m.Label() == catalog.TypeBarrier {
		all.barriers++
		return
	}
	slot := all.entries.reserve(m.Born())
	if id.label = strings.Clone(id.label); slot >= 0 {
		all.listed[id] = slot
	}
	all.openEntries.Add(m, openItem{Type: typeEntry, Label: withoutTag(id.label), At: m.Born(), Term: term, Index: index, Machine: m.Name(), slot: slot})
}

func (all *runItems) settle(p window.Part) {
	all.openCalls.Settle(p, func(m replay.MachineView, it *openItem) bool {
		it.ComparedItem = callOf(p.View, m.Machine)
		return it.isSettled
	}, func(it openItem) {
		if it.Type == typeRead {
			all.reads++
		}
		all.calls.put(it.slot, it.ComparedItem)
	})
	all.openEntries.Settle(p, func(m replay.MachineView, it *openItem) bool {
		it.Fate = p.Fate(m.Machine)
		return facts.IsFinal(it.Fate)
	}, func(it openItem) { all.entries.put(it.slot, it.ComparedItem) })
}

// noteReached notes the nodes that have stored a copy of each listed entry.
func (all *runItems) noteReached(v replay.View) {
	for _, m := range v.ByKind(catalog.Entry) {
		term, index, _ := m.Position()
		slot, listed := all.listed[itemIdentity{term, index, m.Label()}]
		if !listed {
			continue
		}
		nodes := &all.entries.items[slot].reached
		_, _, stored := v.Of(m).Entered(catalog.EntryStored)
		if i, had := slices.BinarySearch(*nodes, m.Node()); stored && !had {
			*nodes = slices.Insert(*nodes, i, m.Node())
		}
	}
}

// callOf copies the texts. Otherwise each one would keep all of its frame's texts in memory.
func callOf(v replay.View, first *replay.Machine) ComparedItem {
	call := facts.CallOf(v, first)
	last := call.Last()
	o := v.Outcome(last.Machine)
	it := ComparedItem{
		Type: typeWrite, Label: strings.Clone(first.Label()), Node: first.Node(), At: first.Born(), Ended: o.Answered && !call.Pending,
		Told: strings.Clone(call.Told), Result: strings.Clone(o.Result), Fate: fateOf(v, call), Machine: first.Name(), lastNode: last.Node(),
		ref: first.Ref(), isSettled: facts.IsSettled(v, first),
	}

	if it.Fate == "" {
		it.Type = typeRead
	}
	if it.Ended {
		it.Took = call.Took
	}
	if len(call.Attempts) > 1 {
		it.Attempts = len(call.Attempts)
		it.Applied = len(call.Applied)
	}
	return it
}

// fates are in the order of how close an attempt is to taking effect.
var fates = []string{
	replay.FateNeverStored, replay.FateTruncated, replay.FateOverwritten, replay.FateReplaced, replay.FateLost,
	replay.FateUnknown, replay.FateUndecided, replay.FateCommitted, replay.FateApplied,
}

// fateOf returns the fate of the attempt that has got furthest. A refused retry does not undo an earlier entry.
func fateOf(v replay.View, call facts.ClientCall) (best string) {
	for _, attempt := range call.Attempts {
		if fate := v.Outcome(attempt.Machine).Fate; slices.Index(fates, fate) >= slices.Index(fates, best) {
			best = fate
		}
	}
	return best
}

// addLeaders adds an item for each time that a node begins to lead in one of its lives, and ends the one before.
func (all *runItems) addLeaders(p window.Part, life *replay.Machine) {
	for mv := range p.Of(life).EachMove {
		if mv.Event < p.From {
			continue
		}
		if slot, led := all.leading[life.ID()]; led {
			it := &all.leaders.items[slot]
			it.Ended, it.Took = true, mv.At-it.At
			delete(all.leading, life.ID())
		}
		if life.Kind().StateName(mv.State) == catalog.Leader {
			all.addLeader(life, mv.At, p.Timeline().At(mv.Event+1).Node(life.Node()).Term)
		}
	}
}

func (all *runItems) addLeader(life *replay.Machine, since sm.Time, term uint64) {
	slot := all.leaders.reserve(since)
	all.leaders.put(slot, ComparedItem{Type: typeLeader, Node: life.Node(), At: since, Term: term, Machine: life.Name()})
	all.leading[life.ID()] = slot
}
