package debugger

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/grammar"
)

// undoneWords returns what to call an action after "undid" or "redid". A user who chose it from a menu has never typed its
// command, and may not be able to read that.
func (b *Branch) undoneWords(a userAction) string {
	const clauseMax = 80 // characters

	position := a.before.Events()
	typed := b.typedAt(position)
	isLoaded := position >= b.run.FirstEvent()
	if !typed.Picked || !isLoaded {
		return b.label(a)
	}
	if _, isPlan := a.cmd.(grammar.Truncate); isPlan { // its event is a note with all commands of the plan
		return a.cmd.String()
	}

	words := `"` + human.Clip(narrate.ClausesOf(b.run, position).Does, clauseMax) + `"`
	if strings.Contains(typed.Text, " ; ") {
		words += " and the rest of that choice"
	}
	return words
}
