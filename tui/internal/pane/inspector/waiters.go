package inspector

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/tui/internal/theme"
)

// waiters lists who waits or waited for a disk operation, and what that waited behind.
func (p *pageWriter) waiters(m replay.MachineView) {
	disk := p.s.Disk(m)
	if disk == nil {
		return
	}

	for _, list := range narrate.DiskWaits(disk) {
		p.heading(list.Heading, "")
		for _, item := range list.Items[:min(len(list.Items), listMax)] {
			p.pair(theme.Ink, narrate.LabelOf(p.v, item.Machine).What, theme.Soft, item.Why)
		}
		if more := len(list.Items) - listMax; more > 0 {
			p.text(theme.Soft, human.Thousands(more)+" more")
		}
		p.text(theme.Soft, list.Missing)
	}
}
