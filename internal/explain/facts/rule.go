package facts

import (
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
)

// Rule returns the command that made the fault rule with a number, even if that has been cleared.
func Rule(v replay.View, number int) (grammar.Fault, bool) {
	for _, event := range v.Faults() {
		// A fault of a single operation makes no rule.
		if f, ok := recorded.At(v.Timeline(), int(event)).Done().(grammar.Fault); ok && f.Machine.Form == 0 {
			if number--; number == 0 {
				return f, true
			}
		}
	}
	return grammar.Fault{}, false
}
