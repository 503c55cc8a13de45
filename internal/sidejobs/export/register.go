package export

import (
	"fmt"
	"math"
	"sort"
	"strings"

	"raftscope/replay"
	"raftscope/sm"
)

// Register remembers the Ref of every machine, in 8 bytes each. A link can name a machine of any age: a leader sends old entries to a
// follower that was down. The old ones of a long run go to a temporary file, so check Err, and call Close. The zero value is ready.
type Register struct {
	kinds []*sm.Kind
	kind  map[string]uint16 // positions in kinds
	nodes []string          // the first one is empty
	node  map[string]uint16 // positions in nodes

	slots  slotList // in the order of birth
	blocks []slotBlock
	lastID sm.ID
}

// slotBlock is the start of some slots with consecutive IDs. Only a damaged or edited recording has more than one.
type slotBlock struct{ id, slot uint32 }

// AddKinds adds kinds of machines. If two have the same name, the first one counts. It fails with sm.ErrKind.
func (r *Register) AddKinds(specs []sm.KindSpec) error {
	if r.kind == nil {
		r.kind, r.nodes, r.node = map[string]uint16{}, []string{""}, map[string]uint16{"": 0}
	}
	for _, spec := range specs {
		if r.Kind(spec.Name) != nil {
			continue
		}
		k, err := sm.Build(spec)
		if err != nil {
			return err
		}
		if len(r.kinds) == replay.KindsMax {
			return fmt.Errorf("%w: expected at most %d kinds", sm.ErrKind, replay.KindsMax)
		}
		r.kind[spec.Name], r.kinds = uint16(len(r.kinds)), append(r.kinds, k)
	}
	return nil
}

// Kind returns the kind with a name, or nil.
func (r *Register) Kind(name string) *sm.Kind {
	if i, ok := r.kind[name]; ok {
		return r.kinds[i]
	}
	return nil
}

// Take looks up the machines of the next event, and registers the one that it creates. If a timeline would leave the event out,
// refused says why. The machine of a refused birth is unknown, even if an older one has the same ID.
func (r *Register) Take(e *sm.Event) (named Event, refused string) {
	named = Event{Event: e, Of: Ref{ID: e.Machine}, Cause: r.Ref(e.Other)}
	if e.Type == sm.Born {
		if refused = r.add(e); refused != "" {
			return named, refused
		}
	}
	named.Of = r.Ref(e.Machine)
	return named, named.contradiction()
}

func (e *Event) contradiction() string {
	switch e.Type {
	case sm.Moved, sm.Failed, sm.Closed, sm.Abandoned, sm.Linked, sm.Attributed:
	default:
		return ""
	}
	switch {
	case !e.Of.Known():
		return "unknown operation"
	case e.Type == sm.Attributed:
	case e.Type != sm.Linked:
		if int(max(e.From, e.State)) >= e.Of.Kind.Len() {
			return "state out of range"
		}
	case e.Other == e.Machine:
		return "link to itself"
	case !e.Cause.Known():
		return "unknown cause"
	}
	return ""
}

// add registers a machine as its own root, or returns why it cannot.
func (r *Register) add(e *sm.Event) (refused string) {
	kind, knownKind := r.kind[e.Kind]
	node, knownNode := r.node[e.Node]
	switch {
	case !knownKind:
		return "unknown kind"
	case int(e.State) >= r.kinds[kind].Len():
		return "state out of range"
	case e.Machine > math.MaxUint32:
		return "operation number out of range"
	case e.Machine <= r.lastID:
		return "operation born out of order"
	case !knownNode && len(r.nodes) > replay.NodesMax:
		return "too many nodes"
	case !knownNode:
		name := strings.Clone(e.Node)
		node = uint16(len(r.nodes))
		r.node[name], r.nodes = node, append(r.nodes, name)
	}
	if r.slots.len() == 0 || e.Machine != r.lastID+1 {
		r.blocks = append(r.blocks, slotBlock{uint32(e.Machine), uint32(r.slots.len())})
	}
	r.lastID = e.Machine
	r.slots.add(registerSlot{uint32(e.Machine), kind, node})
	return ""
}

// Err returns the first error of the temporary file. All answers since then may be wrong.
func (r *Register) Err() error { return r.slots.err }

// Close removes the temporary file.
func (r *Register) Close() { r.slots.close() }

// Ref returns what is known about a machine.
func (r *Register) Ref(id sm.ID) Ref {
	i, ok := r.find(id)
	if !ok {
		return Ref{ID: id}
	}
	s := r.slots.get(i)
	return Ref{ID: id, Kind: r.kinds[s.kind], Node: r.nodes[s.node], Root: r.root(i, s)}
}

// root returns the root of the machine in slot i. The one in the slot may have got a parent since. It shortens the path for next time.
func (r *Register) root(i int, s registerSlot) sm.ID {
	for {
		next, _ := r.find(sm.ID(s.root))
		above := r.slots.get(next)
		if above.root == s.root || r.Err() != nil {
			return sm.ID(s.root)
		}
		s.root = above.root
		r.slots.set(i, s)
		i, s = next, above
	}
}

// setRoot sets the root of a known machine.
func (r *Register) setRoot(id, root sm.ID) {
	i, _ := r.find(id)
	s := r.slots.get(i)
	s.root = uint32(root)
	r.slots.set(i, s)
}

// find returns the position of a machine's slot. ok is false if it has none.
func (r *Register) find(id sm.ID) (position int, ok bool) {
	if id == 0 || id > r.lastID {
		return 0, false
	}
	next, end := len(r.blocks), sm.ID(r.slots.len())
	if id < sm.ID(r.blocks[next-1].id) {
		if next = sort.Search(next, func(i int) bool { return sm.ID(r.blocks[i].id) > id }); next == 0 {
			return 0, false
		}
		end = sm.ID(r.blocks[next].slot)
	}
	b := r.blocks[next-1]
	if i := sm.ID(b.slot) + id - sm.ID(b.id); i < end {
		return int(i), true
	}
	return 0, false
}
