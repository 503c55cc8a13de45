package pages

import (
	"slices"

	"raftscope/sm/catalog"
)

// StoreCall is a call of raft-boltdb, as far as it decides pages. Each is one transaction.
type StoreCall struct {
	Method StoreMethod
	Range  catalog.Range // of StoreLogs and DeleteRange
	Bytes  int64         // what raft has passed: the data of the entries, or the key and its value
	Key    string        // of Set
	Value  catalog.Label // of Set: a term or a candidate

	entries []entryLengths
}

// StoreMethod is a method of the store.
type StoreMethod uint8

// The methods.
const (
	Open StoreMethod = iota // it makes sure that the buckets exist
	StoreLogs
	DeleteRange
	Set // or SetUint64
)

// entryLengths has the lengths of a raft.Log, in bytes.
type entryLengths struct {
	catalog.Position
	data, extensions int64
}

// storing returns the call that stores some entries. There must be one at least.
func storing(entries []entryLengths) *StoreCall {
	c := &StoreCall{Method: StoreLogs, entries: entries}
	c.Range = catalog.Range{First: entries[0].Index, Last: entries[len(entries)-1].Index}
	for _, e := range entries {
		c.Bytes += e.data
	}
	return c
}

// bootstrap returns the calls of raft.BootstrapCluster, which have no events.
func bootstrap(configuration entryLengths) []*StoreCall {
	const termBytes = 8
	term := &StoreCall{
		Method: Set,
		Key:    catalog.KeyCurrentTerm,
		Bytes:  int64(len(catalog.KeyCurrentTerm) + termBytes),
		Value:  catalog.Label{Form: catalog.LabelTerm, Term: 1},
	}
	return []*StoreCall{term, storing([]entryLengths{configuration})}
}

func (c *StoreCall) equal(other *StoreCall) bool {
	if c == other {
		return true
	}
	hasSameKeys := c.Method == other.Method && c.Range == other.Range && c.Key == other.Key
	return hasSameKeys && c.Bytes == other.Bytes && c.Value == other.Value && slices.Equal(c.entries, other.entries)
}

// size returns about how many bytes the call adds to the file's pages.
func (c *StoreCall) size() int64 {
	const entryOverhead = 100 // its key, and the names of its fields
	return c.Bytes + entryOverhead*int64(len(c.entries))
}
