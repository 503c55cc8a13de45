package pane

// Cells is a pane that shows logs. Its cursor can be on an index that has no entry, which the
// selection in the Scene cannot express.
type Cells interface {
	// Cell returns the node and the index that the cursor is on. The index is 0 on the node itself.
	Cell(s *Scene) (node string, index uint64)
}
