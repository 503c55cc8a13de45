package election

import "cmp"

// Nearness says how close a voter's answer is. Its order decides whose answer a commit waits for, in every view.
type Nearness struct {
	Lost    bool // it will not come
	Held    bool // by a fault
	Behind  bool // the voter must first get earlier entries, or another request
	Delayed bool // by a fault, or by a backoff
	Steps   int  // that it has still to take
}

// Compare puts the answer first that is likely to come first. Steps count last, because healthy ones take less time than any trouble.
func (a Nearness) Compare(b Nearness) int {
	return cmp.Or(
		trueLast(a.Lost, b.Lost),
		trueLast(a.Held, b.Held),
		trueLast(a.Behind, b.Behind),
		trueLast(a.Delayed, b.Delayed),
		cmp.Compare(a.Steps, b.Steps),
	)
}

func trueLast(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}
