package pages

import (
	"slices"

	"raftscope/sm/catalog"
)

// Contents is what raft finds in a raft.db.
type Contents struct {
	Log       Indexes
	Term      uint64
	VoteTerm  uint64
	Candidate string
}

// after returns the contents after a call.
func (c Contents) after(call *Call) Contents {
	switch {
	case call.Method == StoreLogs:
		c.Log = c.Log.with(call.Range)
	case call.Method == DeleteRange:
		c.Log = c.Log.without(call.Range)
	case call.Key == catalog.KeyCurrentTerm:
		c.Term = call.Value.Term
	case call.Key == catalog.KeyLastVoteTerm:
		c.VoteTerm = call.Value.Term
	case call.Key == catalog.KeyLastVoteCand:
		c.Candidate = call.Value.Text
	}
	return c
}

// Indexes are those of a log, in ascending ranges that do not touch. An installed snapshot can leave a gap. The methods return copies.
type Indexes []catalog.Range

func (all Indexes) with(added catalog.Range) (result Indexes) {
	at := 0
	for _, r := range all {
		switch {
		case r.Last+1 < added.First:
			result = append(result, r)
			at++
		case added.Last+1 < r.First:
			result = append(result, r)
		default:
			added = catalog.Range{First: min(r.First, added.First), Last: max(r.Last, added.Last)}
		}
	}
	return slices.Insert(result, at, added)
}

func (all Indexes) without(removed catalog.Range) (result Indexes) {
	for _, r := range all {
		if r.First < removed.First {
			result = append(result, catalog.Range{First: r.First, Last: min(r.Last, removed.First-1)})
		}
		if r.Last > removed.Last {
			result = append(result, catalog.Range{First: max(r.First, removed.Last+1), Last: r.Last})
		}
	}
	return result
}

func (all Indexes) within(limits catalog.Range) (result Indexes) {
	for _, r := range all {
		if r.First <= limits.Last && limits.First <= r.Last {
			result = append(result, catalog.Range{First: max(r.First, limits.First), Last: min(r.Last, limits.Last)})
		}
	}
	return result
}
