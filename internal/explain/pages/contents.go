package pages

import (
	"slices"

	"raftscope/sm/catalog"
)

// FileContents is what raft finds in a raft.db.
type FileContents struct {
	Log       LogIndexes
	Term      uint64
	VoteTerm  uint64
	Candidate string
}

// after returns the contents after a call.
func (c FileContents) after(call *StoreCall) FileContents {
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

// LogIndexes are those of a log, in ascending ranges that do not touch. An installed snapshot can leave a gap. The methods return copies.
type LogIndexes []catalog.Range

func (all LogIndexes) with(added catalog.Range) (result LogIndexes) {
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

func (all LogIndexes) without(removed catalog.Range) (result LogIndexes) {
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

func (all LogIndexes) within(limits catalog.Range) (result LogIndexes) {
	for _, r := range all {
		if r.First <= limits.Last && limits.First <= r.Last {
			result = append(result, catalog.Range{First: max(r.First, limits.First), Last: min(r.Last, limits.Last)})
		}
	}
	return result
}
