package periods

import (
	"slices"

	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
)

// markPlanned sets IsPlanned in the events of a part, which has some commands. A run does not record the command truncate, but a
// note with its plan, and then the commands of that.
func (l *Log) markPlanned(t *replay.Timeline, commands []uint32, events []Event) {
	planned := make([]bool, len(commands))
	for i, position := range commands {
		if plan, ok := recorded.At(t, int(position)).Plan(); ok {
			l.plan = plan.Lines
		} else if len(l.plan) > 0 && l.plan[0] == t.Event(int(position)).Text {
			l.plan = l.plan[1:]
			planned[i] = true
		}
	}

	for i := range events {
		e := &events[i]
		next, _ := slices.BinarySearch(commands, uint32(e.Position+1))
		followsPlan := next > 0 && planned[next-1] && t.Event(int(commands[next-1])).At == e.At
		e.IsPlanned = followsPlan && (e.Kind == Command || e.Kind == Crash)
	}
}
