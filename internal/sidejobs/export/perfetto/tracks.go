package perfetto

import (
	"container/heap"
	"sort"
	"strings"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// lanesShown is how many lanes a track has before more go into a folded group. A node can start with 10,000 entries.
	lanesShown = 8
	// lanesMax is how many lanes a trace has. So it also limits how many machines a Writer holds.
	lanesMax = 1 << 17
)

// Perfetto sorts the tracks of a process by name, and ignores their ranks. So each name begins with a digit. The order is the way of
// a write.
const (
	stepNode     = "0 "
	stepRequest  = "1 "
	stepApply    = "2 "
	stepEntry    = "3 "
	stepSent     = "4 "
	stepReceived = "5 "
	stepDisk     = "6 "
	stepOther    = "7 "
	stepText     = "8 "
	stepMore     = "9 "
)

func stepOf(kind *sm.Kind) string {
	switch kind.Name() {
	case catalog.DqliteApply.Name():
		return stepApply
	case catalog.FSMApply.Name():
		return stepEntry
	case catalog.DqliteTrunc.Name():
		return stepDisk
	}
	//raftscope:covers simulatedKind
	//raftscope:except userRequestKind handlingKind messageKind diskKind: the cases ask for these traits
	//raftscope:except Replication Election Node: they are the default
	switch k := catalog.ByName(kind.Name()); {
	case catalog.IsUserRequest(k):
		return stepRequest
	case k == catalog.Apply:
		return stepApply
	case k == catalog.Entry:
		return stepEntry
	case catalog.IsHandling(k):
		return stepReceived
	case catalog.IsMessage(k):
		return stepSent
	case catalog.IsDisk(k), k == catalog.DiskBarrier:
		return stepDisk
	}
	return stepOther
}

// trackGroup is a node or the cluster.
type trackGroup struct {
	id    trackUUID
	named map[string]trackUUID // tracks without lanes
	kinds map[*sm.Kind]*kindTrack
	node  nodeTracks
}

// kindTrack has the machines of one kind in one group.
type kindTrack struct {
	group     *trackGroup
	name, doc string
	lanes     []trackUUID
	free      positionHeap // in lanes
	aside     trackUUID    // zero until it is needed
	finishing bool         // one of its machines has finished in this instant
}

// group returns the process of a node. It returns the cluster for an empty name, and if there are too many nodes.
func (w *Writer) group(name string) *trackGroup {
	if g := w.groups[name]; g != nil {
		return g
	}
	if name != "" && len(w.groups) > groupsMax {
		return w.group("")
	}
	name = strings.Clone(name)
	g := &trackGroup{named: map[string]trackUUID{}, kinds: map[*sm.Kind]*kindTrack{}, node: nodeTracks{name: name}}
	g.id = w.out.describe(func(p *export.ProtoMessage) {
		if name == "" {
			p.Text(trackName, "cluster")
			return
		}
		p.Nested(trackProcess, func() {
			p.Uint(processID, uint64(len(w.groups))) // from 1, because the cluster comes first
			p.Text(processName, name)
		})
	})
	w.groups[name] = g
	return g
}

// named returns a track of a group that needs no lanes.
func (w *Writer) named(g *trackGroup, name string) trackUUID {
	if g.named[name] == 0 {
		g.named[name] = w.child(g.id, name, "")
	}
	return g.named[name]
}

func (w *Writer) counter(g *trackGroup, name string) trackUUID {
	if g.named[name] == 0 {
		g.named[name] = w.out.describe(func(p *export.ProtoMessage) {
			p.Uint(trackParent, uint64(g.id))
			p.Text(trackName, name)
			p.Nested(trackCounter, func() {})
		})
	}
	return g.named[name]
}

func (w *Writer) child(parent trackUUID, name, doc string) trackUUID {
	return w.out.describe(func(p *export.ProtoMessage) {
		p.Uint(trackParent, uint64(parent))
		p.Text(trackName, name)
		if doc != "" {
			p.Text(trackDescription, doc)
		}
	})
}

func (w *Writer) track(node string, kind *sm.Kind) *kindTrack {
	g := w.group(node)
	t := g.kinds[kind]
	if t == nil {
		t = &kindTrack{group: g, name: stepOf(kind) + kind.Name()}
		// Perfetto turns addresses in a description into links, so it only gets our own words.
		// Recordings hold the docs of their kinds, so older ones lose the description of a kind whose doc is reworded.
		if own := catalog.Of(kind.Spec()); own != nil && own.Doc() == kind.Doc() {
			t.doc = own.Doc()
		}
		g.kinds[kind] = t
	}
	return t
}

// overflowLane returns the lane of a track for the instants of machines that have no lane.
func (w *Writer) overflowLane(t *kindTrack) trackUUID {
	if t.aside == 0 {
		t.aside = w.child(t.group.id, t.name, t.doc)
	}
	return t.aside
}

// takeLane returns the position of the first free lane. ok is false if there are too many lanes.
func (w *Writer) takeLane(t *kindTrack) (position int, ok bool) {
	if t.free.Len() > 0 {
		return heap.Pop(&t.free).(int), true
	}
	if w.lanes == lanesMax {
		return 0, false
	}
	parent := t.group.id
	if len(t.lanes) >= lanesShown {
		parent = w.named(t.group, stepMore+"more")
	}
	w.lanes++
	t.lanes = append(t.lanes, w.child(parent, t.name, t.doc))
	return len(t.lanes) - 1, true
}

func (t *kindTrack) release(position int) { heap.Push(&t.free, position) }

// positionHeap is a heap, with the lowest one on top.
type positionHeap struct{ sort.IntSlice }

func (p *positionHeap) Push(x any) { p.IntSlice = append(p.IntSlice, x.(int)) }

func (p *positionHeap) Pop() any {
	last := p.IntSlice[p.Len()-1]
	p.IntSlice = p.IntSlice[:p.Len()-1]
	return last
}
