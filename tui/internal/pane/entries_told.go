package pane

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

// ToldOfEntry returns what the client was told whose write is in an entry. It returns "" if there is no
// such client.
func ToldOfEntry(v replay.View, e replay.MachineView) string {
	exec := v.Writer(e.Machine)
	if !exec.Known() {
		return ""
	}
	switch o := v.Outcome(exec.Machine); o.Told {
	case "":
		if exec.Interrupted() {
			return narrate.NotRecorded
		}
		return "no answer yet"
	case catalog.ToldOK:
		return o.Told
	default:
		return "error, " + grid.Clean(human.Clip(catalog.ShortError(o.Told), 100))
	}
}
