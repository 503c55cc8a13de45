package diff

import (
	"cmp"
	"slices"

	"raftscope/replay"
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

// Item is a client's call, an entry or a leader in one of the runs.
type Item struct {
	Type    string  `json:"type"`            // write, read, entry or leader
	Machine string  `json:"machine"`         // of an entry: its first copy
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
}

// items is what a diff compares of one run.
type items struct {
	calls, entries, leaders []Item
	barriers                int // entries that are left out: they hold nothing, and there can be one for each call
	kept                    int // how many bytes of each label the recording has kept, or whole
}

func itemsOf(v replay.View) items {
	all := items{kept: whole}
	type identity struct {
		term, index uint64
		label       string
	}
	seen := map[identity]bool{}
	for _, m := range v.Machines() {
		switch model := m.Kind().Model(); {
		case catalog.IsCall(catalog.Ordinary(model)):
			all.calls = append(all.calls, callOf(v, m))
		case model == catalog.Entry:
			term, index, ok := m.Position()
			id := identity{term, index, m.Label()}
			if !ok || seen[id] {
				continue
			}
			if seen[id] = true; m.Label() == catalog.TypeBarrier {
				all.barriers++
			} else {
				all.entries = append(all.entries, Item{Type: typeEntry, Label: m.Label(), At: m.Born(), Fate: v.Fate(m), Term: term, Index: index, Machine: m.Name()})
			}
		case model == catalog.Node:
			all.leaders = appendLeaders(all.leaders, v, m)
			continue
		default:
			continue
		}
		if begin, length := uncut(m.Label()); len(begin) < length {
			all.kept = min(all.kept, len(begin))
		}
	}
	byPosition := func(a, b Item) int { return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Index, b.Index)) }
	slices.SortStableFunc(all.entries, byPosition)
	slices.SortStableFunc(all.leaders, byPosition)
	return all
}

func callOf(v replay.View, m *replay.Machine) Item {
	o := v.Outcome(m)
	it := Item{Type: typeWrite, Label: m.Label(), Node: m.Node(), At: m.Born(), Ended: o.Answered, Told: o.Told, Result: o.Result, Fate: o.Fate, Machine: m.Name()}
	if o.Fate == "" {
		it.Type = typeRead
	}
	if o.Answered {
		_, it.Took = v.Of(m).Motion()
	}
	return it
}

// appendLeaders appends an item for each time that a node led in one of its lives.
func appendLeaders(all []Item, v replay.View, node *replay.Machine) []Item {
	leads := false
	for mv := range v.Of(node).EachMove {
		if leads {
			last := &all[len(all)-1]
			last.Ended, last.Took = true, mv.At-last.At
		}
		if leads = node.Kind().StateName(mv.State) == catalog.Leader; leads {
			term := v.Timeline().At(mv.Event + 1).Node(node.Node()).Term
			all = append(all, Item{Type: typeLeader, Node: node.Node(), At: mv.At, Term: term, Machine: node.Name()})
		}
	}
	return all
}

// reached returns the nodes that have ever stored an entry.
func reached(v replay.View, entry *Item) (nodes []string) {
	for _, name := range v.Nodes() {
		if m := v.Entry(name, entry.Term, entry.Index); m.Known() && m.Label() == entry.Label {
			if _, _, ok := m.Entered(catalog.EntryStored); ok {
				nodes = append(nodes, name)
			}
		}
	}
	return nodes
}
