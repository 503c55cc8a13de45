package latency

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
)

// Failure is the writes that got the same error.
type Failure struct {
	Error   string `json:"error"`             // empty for all errors beyond the first errorsMax different ones
	Unknown bool   `json:"unknown"`           // their clients cannot know whether they are applied
	Retried bool   `json:"retried,omitempty"` // they are attempts after which the client tried again
	Writes  int    `json:"writes"`
	Bursts

	fates FateCounts // if Unknown and not Retried
}

// errorsMax is how many different errors an Index tells apart. A store can put anything into its errors.
const errorsMax = 32

// failing has the writes of a Failure.
type failing struct {
	err     string
	unknown bool
	retried bool
	series
}

// addFailure adds the newest write, which got an error.
func (x *Index) addFailure(err string, unknown bool) {
	retried := x.writes[len(x.writes)-1].retried
	same := func(f failing) bool { return f.err == err && f.unknown == unknown && f.retried == retried }
	if len(x.failing) >= errorsMax && !slices.ContainsFunc(x.failing, same) {
		err = ""
	}
	i := slices.IndexFunc(x.failing, same)
	if i < 0 {
		i, x.failing = len(x.failing), append(x.failing, failing{err: err, unknown: unknown, retried: retried})
	}
	x.extend(&x.failing[i].series)
}

// failures returns the errors of the first n writes, the most frequent first.
func (x *Index) failures(n int, byFate *facts.FailedWrites) (all []Failure) {
	for _, f := range x.failing {
		if k := f.count(n); k > 0 {
			var fates FateCounts
			if f.unknown && !f.retried {
				fates = x.fatesOf(&f.series, n, byFate)
			}
			all = append(all, Failure{f.err, f.unknown, f.retried, k, joinBursts(x.appendBursts(nil, &f.series, k)), fates})
		}
	}
	slices.SortStableFunc(all, func(a, b Failure) int { return cmp.Compare(b.Writes, a.Writes) })
	return all
}
