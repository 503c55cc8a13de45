package outcome

import "fmt"

// A follower that is down for hours gives an example twice a second, and so does a slow disk. They must leave room for a later
// incident, which may only have one.

// exampleKey is what examples share that say the same about different times.
type exampleKey struct {
	exampleClass
	causes  string
	isStall bool // it has waited long enough to explain one
}

func (x *harmExample) likeness() exampleKey {
	return exampleKey{
		exampleClass: exampleClass{kind: x.kind, node: x.node, isRetried: x.isRetried, isCutOff: x.isCutOff},
		causes:       fmt.Sprint(x.causes),
		isStall:      x.To-x.From >= stallWait,
	}
}

// thinExamples returns a copy of some examples that lacks every second one of the most common sorts. ok is false if no sort is common.
func thinExamples(all []harmExample) (kept []harmExample, ok bool) {
	const common = 256
	sorts := make([]exampleKey, len(all))
	counts := map[exampleKey]int{}
	most := 0
	for i := range all {
		sorts[i] = all[i].likeness()
		counts[sorts[i]]++
		most = max(most, counts[sorts[i]])
	}
	if most < common {
		return all, false
	}

	seen := map[exampleKey]int{}
	for i, sort := range sorts {
		if 2*counts[sort] <= most || seen[sort]%2 == 0 {
			kept = append(kept, all[i])
		}
		seen[sort]++
	}
	return kept, true
}
