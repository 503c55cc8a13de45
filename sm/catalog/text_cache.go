package catalog

import (
	"fmt"
	"strings"

	"raftscope/sm"
)

// Notes tell the whole story of a disk that does not sync, also while its node is down:
//
//	disk n2 nosync     n2 stops syncing
//	write n1 set x 1   n2 caches its writes, from index 3 on. Durable: log end 2/2, term 2, vote "n1" in term 2
//	crash n2 power     n2 forgets its cache, from index 3 on. It had: log end 2/3, term 2, vote "n1" in term 2
//	                   (the entries that are left are born again, as after forge)
//	                   n2 is left with what it has synced
//
// A keyframe carries all notes, so a long run knows every cache. These texts are part of the file format.

// NoteCache is the key of these notes. Only CacheForgets is a note on its node, with the key and the number of a forge's note.
const NoteCache = "cache"

// CacheChange is what a note says about a cache.
type CacheChange uint8

// The changes.
const (
	CacheOn      CacheChange = 1 + iota // the disk stops syncing
	CacheFills                          // it precedes the first cached write, and each one that lowers From
	CacheFlushes                        // all writes are durable
	CacheForgets                        // a power cut
	CacheGone                           // the events of that cut are complete
	CacheOff                            // the disk syncs again. It has flushed before
)

// StoredState is what decides elections in a raft.db.
type StoredState struct {
	End       Position // of its log, whatever the snapshots have
	Term      uint64
	VoteTerm  uint64
	Candidate string // an address
}

// CacheNote is one of these notes.
type CacheNote struct {
	Node   string
	Change CacheChange

	// Only for CacheFills and CacheForgets.
	From   uint64      // the node's entries from this index on are only in the cache
	Stored StoredState // what is durable, or what the node had before the cut

	Untracked Range // of CacheForgets: the entries that are left, but get no machines
}

const storedWording = ": log end %d/%d, term %d, vote %q in term %d"

var cacheWordings = [...]string{
	CacheOn:      "stops syncing",
	CacheFills:   "caches its writes, from index %d on. Durable" + storedWording,
	CacheFlushes: "flushes its cache",
	CacheForgets: "forgets its cache, from index %d on. It had" + storedWording,
	CacheGone:    "is left with what it has synced",
	CacheOff:     "syncs again",
}

const untrackedPart = ", " + Untracked

// String returns the text of the note.
func (n CacheNote) String() string {
	text := cacheWordings[n.Change]
	if s := n.Stored; n.Change == CacheFills || n.Change == CacheForgets {
		text = fmt.Sprintf(text, n.From, s.End.Term, s.End.Index, s.Term, s.Candidate, s.VoteTerm)
	}
	if n.Untracked.Last > 0 {
		text += untrackedPart + n.Untracked.String()
	}
	return n.Node + " " + text
}

// ParseCacheNote parses an event. A user's note has neither a key nor a node, so it cannot pass for one.
func ParseCacheNote(e *sm.Event) (n CacheNote, ok bool) {
	if e.Type != sm.Note || e.Key == "" {
		return n, false
	}
	node, text, _ := strings.Cut(e.Text, " ")
	n.Node = strings.Clone(node)

	if _, hasNewLog := ParsePosition(e.Key); hasNewLog && e.Node == node {
		_, untracked, _ := strings.Cut(text, untrackedPart)
		n.Untracked, _ = ParseRange(untracked)
		return n.scan(CacheForgets, text)
	}
	if e.Key != NoteCache {
		return n, false
	}

	for _, change := range [...]CacheChange{CacheOn, CacheFlushes, CacheGone, CacheOff} {
		if text == cacheWordings[change] {
			n.Change = change
			return n, true
		}
	}
	return n.scan(CacheFills, text)
}

func (n CacheNote) scan(change CacheChange, text string) (CacheNote, bool) {
	n.Change = change
	s := &n.Stored
	_, err := fmt.Sscanf(text, cacheWordings[change], &n.From, &s.End.Term, &s.End.Index, &s.Term, &s.Candidate, &s.VoteTerm)
	return n, err == nil
}
