package grammar

import "slices"

// Covers reports whether the command names the link from one node to another.
func (c Cut) Covers(from, to string) bool {
	leads := func(a, b string) bool { return slices.Contains(c.Left, a) && slices.Contains(c.Right, b) }
	return leads(from, to) || !c.OneWay && leads(to, from)
}

// EachLink yields the links that the command covers.
func (c Cut) EachLink(yield func(from, to string) bool) {
	for _, a := range c.Left {
		for _, b := range c.Right {
			if !yield(a, b) {
				return
			}
			if !c.OneWay && !yield(b, a) {
				return
			}
		}
	}
}
