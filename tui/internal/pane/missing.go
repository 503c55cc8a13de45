package pane

import (
	"raftscope/internal/explain/narrate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
)

// Missing is a view that says why there is nothing to see. It implements View.
type Missing struct {
	Base
	Why string
}

// Headline implements View.
func (m Missing) Headline(*Scene) narrate.Headline { return narrate.Headline{Text: m.Why} }

// Draw implements Pane.
func (m Missing) Draw(grid.Canvas, *Scene, bool) {}

// Do implements Pane.
func (m Missing) Do(keys.Verb, *Scene) Action { return nil }

// Copy implements Pane.
func (m Missing) Copy(*Scene) string { return "" }
