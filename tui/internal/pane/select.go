package pane

// Touch marks the scene as changed, so that the panes are drawn again.
func (s *Scene) Touch() { s.Version++ }

// Selection returns what is selected.
func (s *Scene) Selection() Select { return Select{Machine: s.Selected, Node: s.Node} }

// Choose moves the selection. Only the cockpit calls it. A pane returns a Select.
func (s *Scene) Choose(a Select) {
	if a != s.Selection() {
		s.Selected, s.Node = a.Machine, a.Node
		s.Touch()
	}
}
