package majority

import "cmp"

// Answer says how close a voter's answer is. Its order decides whose answer a commit waits for, in every view.
type Answer struct {
	Lost    bool // it will not come
	Held    bool // by a fault
	Steps   int  // that it has still to take
	Delayed bool // by a fault, or by a backoff
}

// Compare puts the answer first that is likely to come first.
func (a Answer) Compare(b Answer) int {
	return cmp.Or(trueLast(a.Lost, b.Lost), trueLast(a.Held, b.Held), cmp.Compare(a.Steps, b.Steps), trueLast(a.Delayed, b.Delayed))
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
