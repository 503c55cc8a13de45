package outcome

import (
	"slices"

	"raftscope/internal/explain/omission"
)

// Omit adds omissions before those that the outcome has. The events cannot show what their file lacks, so only their reader knows.
func (o *Outcome) Omit(more omission.List) {
	o.Omissions = slices.Concat(more, o.Omissions)
	if o.Failure != nil {
		o.Failure = new(*o.Failure) // copies of the outcome share it
		o.Failure.Then.Omit(more)
	}
}

// Terse returns a copy whose words leave out the omissions, for a reader who is told them elsewhere. It still gives no all-clear.
func (o *Outcome) Terse() *Outcome {
	terse := *o
	terse.isTerse = true
	return &terse
}

// IsEmpty reports whether there is nothing to say: no write, no item, no failure and no omission.
func (o *Outcome) IsEmpty() bool {
	hasOmissions := len(o.Omissions) > 0 && !o.isTerse
	return o.Counts.All()+len(o.Items) == 0 && o.Failure == nil && !hasOmissions
}
