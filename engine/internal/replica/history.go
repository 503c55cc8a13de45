package replica

import (
	"hash/maphash"
	"sync"

	"raftscope/engine/app"
	"raftscope/sm/catalog"
)

// Limits of a history. Beyond them, the rules still compare the hashes of all states, but name no field.
const (
	recordsMax     = 1 << 16 // entries whose answers are compared
	detailsMax     = 1 << 12 // entries whose fields are kept
	detailBytesMax = 32 << 20
)

// entryOutcome is what an entry led to on one node.
type entryOutcome struct {
	node     string
	release  string // see FSM.Release
	answer   app.State
	state    app.State
	hasState bool // false inside a batch
	suspect  bool // the node differed from another one
}

func (o *entryOutcome) size() int { return o.answer.Size() + o.state.Size() }

// entryRecord is what is remembered about an entry.
type entryRecord struct {
	catalog.Position
	answer uint64        // see digest
	detail *entryOutcome // nil once it is forgotten
}

// outcomeHistory remembers the first outcome of the newest entries.
type outcomeHistory struct {
	mu      sync.Mutex
	records []entryRecord // a ring, by index
	details []entryRecord // those with a detail, oldest first
	bytes   int           // of the details
}

var digestSeed = maphash.MakeSeed()

// digest stands for a state within this process.
func digest(s app.State) uint64 { return maphash.String(digestSeed, s.Hash()) }

// find returns the record of an entry. A term of zero fits any: raft does not pass it to StoreConfiguration.
func (h *outcomeHistory) find(at catalog.Position) (entryRecord, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	r := h.slot(at.Index)
	return *r, r.is(at)
}

func (r *entryRecord) is(at catalog.Position) bool {
	return r.Index == at.Index && (r.Term == at.Term || r.Term == 0)
}

// add remembers what is new in an outcome.
func (h *outcomeHistory) add(at catalog.Position, o entryOutcome) {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch r := h.slot(at.Index); {
	case r.Index > at.Index:
	case !r.is(at):
		*r = entryRecord{at, digest(o.answer), nil}
		h.keep(r, o)
	case o.hasState && r.detail != nil && !r.detail.hasState && r.detail.answer.Equal(o.answer): // this node's batch ends here
		h.keep(r, o)
	}
}

// keep gives a record its detail, and forgets the oldest ones. h.mu is held.
func (h *outcomeHistory) keep(r *entryRecord, o entryOutcome) {
	r.detail = &o
	h.details, h.bytes = append(h.details, *r), h.bytes+o.size()
	for len(h.details) > detailsMax || h.bytes > detailBytesMax {
		old := h.details[0]
		if r := h.slot(old.Index); r.detail == old.detail {
			r.detail = nil
		}
		h.details[0] = entryRecord{}
		h.details, h.bytes = h.details[1:], h.bytes-old.detail.size()
	}
}

// slot returns the place of an index in the ring, which grows on demand. h.mu is held.
func (h *outcomeHistory) slot(index uint64) *entryRecord {
	i := int(index % recordsMax)
	if i >= len(h.records) {
		h.records = append(h.records, make([]entryRecord, i+1-len(h.records))...)
	}
	return &h.records[i]
}
