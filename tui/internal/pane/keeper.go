package pane

import "raftscope/replay/grammar"

// PlaceKeeper is a view whose picture depends on more than the moment and the selection. Notes and slides keep the rest in their place.
type PlaceKeeper interface {
	// Keep adds the cursor, the folds and the scrolling to a place.
	Keep(s *Scene, p *grammar.Place)
	// Resume is the reverse, for a view that is new. The scene has the subject and the selection. The numbers of the place can be
	// from another size of the screen, or from a damaged file.
	Resume(s *Scene, p grammar.Place)
}
