package reasons

import "raftscope/sm/catalog"

// Violation has the facts in the sentence of a rules.Violation. The index of a long run stores it.
type Violation struct {
	Cause Cause            `json:"cause,omitempty"`
	Move  Move             `json:"move,omitzero"`  // of a ForbiddenMove
	Entry catalog.Position `json:"entry,omitzero"` // the first one that the sentence names by term and index

	// SpelledOut is the sentence for readers who do not know that 3/5 is a term and an index. It is empty if that is the same.
	// That of a ForbiddenMove has no subject, so that a view can name the machine.
	SpelledOut string `json:"spelled_out,omitempty"`

	Tampering Tampering `json:"tampering,omitzero"` // its Postscript ends both sentences

	// SplitsHistory means that power cuts have left the nodes with different histories, so they also explain what follows.
	SplitsHistory bool `json:"splits_history,omitempty"`
}
