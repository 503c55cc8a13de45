package outcome

import "fmt"

// A follower that is down for hours gives an example twice a second, and so does a slow disk. They must leave room for a later
// incident, which may only have one.

// likeness is what examples share that say the same about different times.
type likeness struct {
	class
	causes  string
	isStall bool // it has waited long enough to explain one
}

func (x *example) likeness() likeness {
	return likeness{
		class:   class{kind: x.kind, node: x.node, isRetried: x.isRetried, isCutOff: x.isCutOff},
		causes:  fmt.Sprint(x.causes),
		isStall: x.To-x.From >= stallWait,
	}
}

// thinned returns a copy of some examples that lacks every second one of the most common sorts. ok is false if no sort is common.
func thinned(all []example) (kept []example, ok bool) {
	const common = 256
	sorts := make([]likeness, len(all))
	counts := map[likeness]int{}
	most := 0
	for i := range all {
		sorts[i] = all[i].likeness()
		counts[sorts[i]]++
		most = max(most, counts[sorts[i]])
	}
	if most < common {
		return all, false
	}

	seen := map[likeness]int{}
	for i, sort := range sorts {
		if 2*counts[sort] <= most || seen[sort]%2 == 0 {
			kept = append(kept, all[i])
		}
		seen[sort]++
	}
	return kept, true
}
