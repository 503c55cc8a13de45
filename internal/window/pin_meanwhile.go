package window

import (
	"slices"
	"sort"
	"time"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// meanwhileMax is how many events after the birth of a write addMeanwhile looks at.
const meanwhileMax = 1 << 15

// stepMax is how far apart the events of one step of raft can be on a real clock.
const stepMax = sm.Time(2 * time.Millisecond)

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
	var warnings []sm.Event
	var ended sm.Time
	var hasFailed bool
	began, until := false, 0
	for n := first; n < len(p.windows) && (n == first || began && len(moved) < meanwhileMax && p.windows[n].IsAbout(write)); n++ {
		err := p.each(n, func(e *sm.Event) {
			note(e)
			began = began || e.Machine == write && e.Type == sm.Born && e.Kind == catalog.Exec.Name()
			if began && len(moved) < meanwhileMax {
				if moved = append(moved, e.Machine); e.Machine == write {
					until = len(moved)
					ended = e.At
					hasFailed = hasFailed || e.Type == sm.Failed
				}
				if e.Type == sm.Log && e.Node == writes[write] && e.Key == "WARN" {
					warnings = append(warnings, sm.Event{Seq: e.Seq, At: e.At})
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

	// If a step-down has ended the write, only raft's log says that a lease has expired.
	for _, e := range warnings {
		if max(e.At-ended, ended-e.At) <= stepMax {
			p.lines = append(p.lines, e.Seq)
		}
	}
	p.addNeighbors(write, moved[:until], writes)
	if !hasFailed {
		return nil
	}
	return p.addCampaigns(write, first)
}

// campaignKinds are the operations of an election.
var campaignKinds = []string{catalog.Election.Name(), catalog.PreVoteRPC.Name(), catalog.VoteRPC.Name(), catalog.Vote.Name(), catalog.Meta.Name()}

// addCampaigns pins the elections that follow a failed write, from its window on. They decide its fate, and no link leads to them.
func (p *pins) addCampaigns(write sm.ID, first int) error {
	read := 0
	for n := first; n < len(p.windows) && read < meanwhileMax; n++ {
		err := p.each(n, func(e *sm.Event) {
			if read > 0 || e.Machine == write {
				read++
			}
			if read > 0 && read < meanwhileMax && e.Type == sm.Born && slices.Contains(campaignKinds, e.Kind) {
				p.add(e.Machine, 0)
			}
		})
		if err != nil {
			return err
		}
	}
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
