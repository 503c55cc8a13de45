package tui

import "testing"

// The narration still cites the rule after a command that has no sentence, and in the past just before such a command.
func TestLegendOutlastsPassiveCommands(t *testing.T) {
	t.Parallel()
	const legend = "rule 1: hold append n2"
	c := seven(t, 160, 50).types("hold append n2 ; write leader set x 1 ; run until kind:append-follower node:n2 ; advance 10us")
	c.shows("(rule 1)", legend)

	c.types("advance 1us").shows("(rule 1)", legend)
	c.types("advance 1s").types("rewind 1s").shows("PAST", "(rule 1)", legend)
}
