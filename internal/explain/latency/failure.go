package latency

import (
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

type failureKey struct {
	err              string
	unknown, retried bool
}

// failing has the writes of a Failure in an Index, and failureTally those in a tally.
type (
	failing struct {
		failureKey
		series
	}
	failureTally struct {
		failureKey
		flock
	}
)

func (k failureKey) key() failureKey { return k }

// find returns the position of a failure, or -1, and its key within errorsMax.
func find[F interface{ key() failureKey }](all []F, key failureKey) (int, failureKey) {
	same := func(f F) bool { return f.key() == key }
	if len(all) >= errorsMax && !slices.ContainsFunc(all, same) {
		key.err = ""
	}
	return slices.IndexFunc(all, same), key
}

// addFailure adds the newest write, which got an error.
func (x *Index) addFailure(err string, unknown bool) {
	i, key := find(x.failing, failureKey{err, unknown, x.writes[len(x.writes)-1].retried})
	if i < 0 {
		i, x.failing = len(x.failing), append(x.failing, failing{failureKey: key})
	}
	x.extend(&x.failing[i].series)
}

// addFailures adds the errors of the first n writes.
func (x *Index) addFailures(t *tally, n int, byFate *facts.FailedWrites) {
	for _, f := range x.failing {
		if f.count(n) == 0 {
			continue
		}
		i, key := find(t.failures, f.failureKey)
		if i < 0 {
			i, t.failures = len(t.failures), append(t.failures, &failureTally{failureKey: key})
		}
		if x.addSeries(&t.failures[i].flock, &f.series, n); f.unknown && !f.retried {
			x.addFates(t, i, &f.series, n, byFate)
		}
	}
}
