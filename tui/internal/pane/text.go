package pane

import "raftscope/tui/internal/grid"

// ProseWidth is the largest width of a line of prose. Longer ones are hard to read.
const ProseWidth = 76

// Shown returns a text about the run as the screen shows it: clean, and with the aliases of the nodes.
func (s *Scene) Shown(text string) string { return grid.Clean(s.Alias.In(text)) }

// NodeName returns enough of a node's name on the screen for w columns.
func (s *Scene) NodeName(node string, w int) string { return grid.CleanFor(s.Alias.Of(node), w) }
