package inspector

import (
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/theme"
)

// meanings explains each state of a machine's kind. The tree and the table of states only have room for their names.
func (p *pageWriter) meanings(m replay.MachineView) {
	isFirst := true
	for i := range m.Kind().States() {
		meaning := narrate.MeaningAt(p.v, m, sm.State(i))
		if meaning == "" { // a program can record kinds of its own
			continue
		}
		if isFirst {
			p.heading("what the states mean", "")
			isFirst = false
		}

		p.text(theme.Ink, states.Name(m.Kind(), sm.State(i)))
		p.wrap(signWidth, p.w, theme.Soft, p.clean(meaning))
		p.line()
	}
}
