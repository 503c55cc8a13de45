package store

import (
	"encoding/binary"
	"fmt"
	"slices"

	"raftscope/internal/stores/evidence"
)

// Limits of what a Store keeps. The newest entries and configurations stay.
const (
	entriesMax     = 1_000_000
	memberBytesMax = 16 << 20 // of all configurations in a log
	memberOverhead = 64       // bytes that a member or a configuration needs besides its names
	problemsMax    = 20
)

// IndexMax is the highest index or term that Read accepts. No real log gets there, so sums of
// indexes do not overflow.
const IndexMax = 1 << 62

// storeBuilder builds a Store from one pass over a log.
type storeBuilder struct {
	evidence.Store
	log         verifiedLog
	entriesMax  int
	oldest      int // once Entries is full, it is a ring that begins here
	memberBytes int
	forgotten   int // configurations that did not fit
	unsaid      int // problems that did not fit
}

func newStoreBuilder(format evidence.Format) *storeBuilder {
	return &storeBuilder{Format: format, entriesMax: entriesMax}
}

func (c *storeBuilder) problem(format string, args ...any) {
	if len(c.Problems) >= problemsMax {
		c.unsaid++
		return
	}
	c.Problems = append(c.Problems, fmt.Sprintf(format, args...))
}

// doubt notes a problem that may hide entries of the log.
func (c *storeBuilder) doubt(format string, args ...any) {
	c.Store.NoteLog(evidence.LogUncertain)
	c.problem(format, args...)
}

// lost notes that the entries from first to last cannot be read.
func (c *storeBuilder) lost(first, last uint64, why string) {
	c.Damaged = true
	if first == last {
		c.problem("Entry %d is left out, because %s.", first, why)
	} else {
		c.problem("Entries %d..%d are left out, because %s.", first, last, why)
	}
}

// add adds the next entry.
func (c *storeBuilder) add(e evidence.Contents) {
	if len(c.Entries) < c.entriesMax {
		if len(c.Entries) == cap(c.Entries) { // append would copy a long log many more times
			c.Entries = slices.Grow(c.Entries, min(len(c.Entries)+16, c.entriesMax-len(c.Entries)))
		}
		c.Entries = append(c.Entries, e.Entry)
	} else {
		c.Entries[c.oldest] = e.Entry
		c.oldest = (c.oldest + 1) % c.entriesMax
		c.Skipped++
	}
	switch e.Type {
	case evidence.Config:
		c.addConfiguration(e, decodeConfiguration)
	case evidence.AddPeer, evidence.RemovePeer:
		c.addConfiguration(e, decodePeers)
	}
}

// last returns the entry that was added last, or zero.
func (c *storeBuilder) last() evidence.Entry {
	if n := len(c.Entries); n > 0 {
		return c.Entries[(c.oldest+n-1)%n]
	}
	return evidence.Entry{}
}

func (c *storeBuilder) addConfiguration(e evidence.Contents, decode func([]byte) (memberList, error)) {
	ms, err := decode(e.Data)
	if err != nil {
		c.Damaged = true
		c.problem("The configuration in entry %d cannot be read: %v.", e.Index, err)
		return
	}
	c.Configurations = append(c.Configurations, evidence.Configuration{Index: e.Index, Members: ms})
	for c.memberBytes += ms.size(); c.memberBytes > memberBytesMax; c.forgotten++ {
		c.memberBytes -= memberList(c.Configurations[0].Members).size()
		c.Configurations[0] = evidence.Configuration{}
		c.Configurations = c.Configurations[1:]
	}
}

// size estimates the memory of a configuration in bytes.
func (ms memberList) size() int {
	size := memberOverhead
	for _, m := range ms {
		size += memberOverhead + len(m.ID) + len(m.Address)
	}
	return size
}

// The keys of the stable store (raft.go).
const (
	keyTerm      = "CurrentTerm"
	keyVoteTerm  = "LastVoteTerm"
	keyCandidate = "LastVoteCand"
)

// setStable takes a key of the stable store. It ignores the application's own keys.
func (c *storeBuilder) setStable(key string, value []byte, order binary.ByteOrder) error {
	switch key {
	case keyTerm, keyVoteTerm:
		if len(value) != 8 {
			return fmt.Errorf("its %s has %d bytes, expected 8", key, len(value))
		}
		term := order.Uint64(value)
		if term > IndexMax {
			return fmt.Errorf("its %s is %d", key, term)
		}
		if key == keyTerm {
			c.Term = term
		} else {
			c.Vote.Term = term
		}
	case keyCandidate:
		if len(value) > nameMax {
			return fmt.Errorf("its %s has %d bytes, expected an address", key, len(value))
		}
		c.Vote.Candidate = string(value)
	}
	return nil
}

// finish returns the store.
func (c *storeBuilder) finish() *evidence.Store {
	slices.Reverse(c.Entries[:c.oldest])
	slices.Reverse(c.Entries[c.oldest:])
	slices.Reverse(c.Entries)
	if len(c.Entries) > 0 {
		c.Log, c.log.entries = &c.log, c.Entries
	}
	if c.forgotten > 0 {
		c.problem("The log has too many configurations. The oldest %d are left out.", c.forgotten)
	}
	if c.unsaid > 0 {
		c.Problems = append(c.Problems, fmt.Sprintf("There are %d more problems.", c.unsaid))
	}
	return &c.Store
}
