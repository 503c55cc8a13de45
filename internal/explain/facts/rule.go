package facts

import (
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
)

// Rules returns the positions of the commands that made fault rules, also of cleared ones. The first is rule 1.
func Rules(v replay.View) (events []uint32) {
	for _, event := range v.Faults() {
		// A fault of a single operation makes no rule.
		if f, ok := recorded.At(v.Timeline(), int(event)).Done().(grammar.Fault); ok && f.Machine.Form == 0 {
			events = append(events, event)
		}
	}
	return events
}
