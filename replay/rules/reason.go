package rules

import "raftscope/sm/catalog"

// Reason has the facts in the sentence of a Violation. Code decides by these values, so a new wording cannot change a
// verdict. The index of a long run stores it.
type Reason struct {
	Cause catalog.ViolationCause `json:"cause,omitempty"`
	Move  catalog.Move           `json:"move,omitzero"`  // of a ForbiddenMove
	Entry catalog.Position       `json:"entry,omitzero"` // the first one that the sentence names by term and index

	// SpelledOut is the sentence for readers who do not know that 3/5 is a term and an index. It is empty if that is the same.
	// That of a ForbiddenMove has no subject, so that a view can name the machine.
	SpelledOut string `json:"spelled_out,omitempty"`

	Tampering Tampering `json:"tampering,omitzero"` // its Postscript ends both sentences

	// SplitsHistory means that power cuts or wipes have left the nodes with different histories, so they also explain what follows.
	SplitsHistory bool `json:"splits_history,omitempty"`
}
