package pane

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
)

// Disk returns the entries and the waits of a disk operation, or nil for other machines. The scene remembers those of its subject
// and of one other machine, until the next call.
func (s *Scene) Disk(m replay.MachineView) *latency.DiskOperation {
	if !facts.UsesDisk(m) {
		return nil
	}
	d := &s.disks[0]
	if m.ID() != s.Subject {
		d = &s.disks[1]
	}
	d.Read(s.View, m)
	return d
}
