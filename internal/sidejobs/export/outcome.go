package export

import "raftscope/sm"

// Outcome says how a machine ended. All formats use the same words for it.
type Outcome uint8

// The outcomes.
const (
	Running     Outcome = iota // it has not ended
	Interrupted                // its node or its recording stopped before it reached a final state
	Failed                     // it ended in a failure state
	Finished                   // it ended in another final state
)

// OutcomeOf returns the outcome of a machine that has ended in a state.
func OutcomeOf(k *sm.Kind, last sm.State) Outcome {
	switch {
	case k.Is(last, sm.Failure):
		return Failed
	case k.Is(last, sm.Final):
		return Finished
	}
	return Interrupted
}

// String returns the word for the outcome.
func (o Outcome) String() string {
	return [...]string{Running: "running", Interrupted: "interrupted", Failed: "failed", Finished: "finished"}[o]
}
