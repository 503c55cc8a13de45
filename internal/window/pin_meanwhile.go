package window

import (
	"slices"
	"sort"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// meanwhileMax is how many events after the birth of a write addMeanwhile looks at.
const meanwhileMax = 1 << 15

// addMeanwhile pins the operations that moved between the birth of a write and its last move. It ignores other machines.
func (p *pins) addMeanwhile(write sm.ID) error {
	first := sort.Search(len(p.windows), func(i int) bool { return p.windows[i].To.Machine >= write })
	brief := map[sm.ID]bool{} // the others have events for as long as a node runs or leads
	writes := map[sm.ID]string{}
	note := func(e *sm.Event) {
		if e.Type == sm.Born && e.Kind == catalog.Exec.Name() {
			writes[e.Machine] = e.Node
		}
		if e.Type == sm.Born && e.Kind != catalog.Node.Name() && e.Kind != catalog.Replication.Name() {
			brief[e.Machine] = true
		}
	}
	if first < len(p.windows) {
		k, err := p.run.now().keyframeBefore(first)
		if err != nil {
			return err
		}
		for i := range k.Carried {
			note(&k.Carried[i].Event)
		}
	}
	var moved []sm.ID
	began, until := false, 0
	for n := first; n < len(p.windows) && (n == first || began && len(moved) < meanwhileMax && p.windows[n].IsAbout(write)); n++ {
		err := p.each(n, func(e *sm.Event) {
			note(e)
			began = began || e.Machine == write && e.Type == sm.Born && e.Kind == catalog.Exec.Name()
			if began && len(moved) < meanwhileMax {
				if moved = append(moved, e.Machine); e.Machine == write {
					until = len(moved)
				}
			}
		})
		if err != nil {
			return err
		}
	}
	for _, id := range moved[:until] {
		if brief[id] {
			p.add(id, 0)
		}
	}
	p.addNeighbors(write, moved[:until], writes)
	return nil
}

// NeighborsMax is how many overlapping writes WithWaits completes on each side of a write.
const NeighborsMax = 4

// addNeighbors pins the trees of the nearest writes on the same node. Their bars stand beside the write's own, and they also cover
// time in which that was not open. writes has the node of each write.
func (p *pins) addNeighbors(write sm.ID, moved []sm.ID, writes map[sm.ID]string) {
	var all []sm.ID
	for _, id := range moved {
		if node, isWrite := writes[id]; isWrite && node == writes[write] {
			all = append(all, id)
		}
	}
	slices.Sort(all)
	all = slices.Compact(all)

	own, _ := slices.BinarySearch(all, write)
	for _, id := range all[max(0, own-NeighborsMax):min(len(all), own+NeighborsMax+1)] {
		p.add(id, effects)
	}
}
