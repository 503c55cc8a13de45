package catalog

// Attributes of an entry or an fsm-apply in a test, besides catalog.AttrAnswer. These are in recordings, so never change one.
// A hash only compares with others at the same index.
const (
	AttrCommandHash = "command-hash"
	AttrAnswerHash  = "answer-hash" // of what the FSM has returned, even if that is nil

	// An apply has these if its answer differs from the first one for the same entry.
	AttrFirstNode   = "first-node"
	AttrFirstAnswer = "first-answer"

	// AttrUncompared is 1 if a difference from the other answers for the same entry may go unnoticed.
	AttrUncompared = "uncompared"
)

// NilAnswer stands for the answer of an apply that has AttrAnswerHash, but not catalog.AttrAnswer.
const NilAnswer = "nil"
