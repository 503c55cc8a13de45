package faultlist

import "raftscope/replay/grammar"

// Disk is what the faults of the kind BadDisk do to a node's disk. No event shows that while the node is down.
type Disk struct {
	Full       bool
	OnlyGrowth bool     // see grammar.Disk
	Unreadable []uint64 // the indexes of entries
}

// Disk returns that of a node.
func (l List) Disk(node string) (d Disk) {
	for _, f := range l.On(BadDisk, Target{Node: node}) {
		if c := f.Command.(grammar.Disk); c.State == grammar.DiskFull {
			d.Full = true
			d.OnlyGrowth = c.OnlyGrowth
		} else {
			d.Unreadable = append(d.Unreadable, c.Index)
		}
	}
	return d
}

// StopSince returns the newest command that has told a node to stop since a position, or nil. Raft's shutdown can hang, and no
// event shows an abrupt one before it ends.
func (l List) StopSince(node string, event int) *Fault {
	all := l.BegunOn(Down, Target{Node: node})
	earlier := begunWithin(all, event)

	stop, _ := Newest[grammar.Stop](all[len(earlier):], nil)
	return stop
}
