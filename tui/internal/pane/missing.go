package pane

import (
	"raftscope/internal/explain/narrate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
)

// Missing is a view that says why there is nothing to see. It implements View.
type Missing string

// Headline implements View.
func (m Missing) Headline(*Scene) narrate.Headline { return narrate.Headline{Text: string(m)} }

// Draw implements Pane.
func (m Missing) Draw(c grid.Canvas, _ *Scene, _ bool) { c.Clear() }

// Keys implements Pane.
func (m Missing) Keys() *keys.Map { return &NoKeys }

// Do implements Pane.
func (m Missing) Do(keys.Verb, *Scene) Action { return nil }

// Enter implements Pane.
func (m Missing) Enter(*Scene) Action { return nil }

// Click implements Pane.
func (m Missing) Click(int, int, *Scene) Action { return nil }

// Wheel implements Pane.
func (m Missing) Wheel(int, *Scene) Action { return nil }

// Version implements Pane.
func (m Missing) Version() uint64 { return 0 }

// Copy implements Pane.
func (m Missing) Copy(*Scene) string { return "" }
