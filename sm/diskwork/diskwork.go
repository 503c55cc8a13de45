// Package diskwork has the words for disk operations, so that all sentences, screens and pictures call an operation the same.
package diskwork

import (
	"cmp"

	"raftscope/sm"
)

// Verb has the forms of a verb.
type Verb struct{ Do, Does, Doing, Did, Done string }

var (
	write   = Verb{"write", "writes", "writing", "wrote", "written"}
	store   = Verb{"store", "stores", "storing", "stored", "stored"}
	remove  = Verb{"remove", "removes", "removing", "removed", "removed"}
	compact = Verb{"compact", "compacts", "compacting", "compacted", "compacted"}
	save    = Verb{"save", "saves", "saving", "saved", "saved"}
	load    = Verb{"load", "loads", "loading", "loaded", "loaded"}
	handle  = Verb{"handle", "handles", "handling", "handled", "handled"}
)

// Object is what an operation works on.
type Object uint8

// The objects. The old ones are on the disk before the operation begins.
const (
	Other Object = iota
	NewEntries
	OldEntries
	TermOrVote
	NewSnapshot
	OldSnapshot
)

// IsEntries reports whether the object is a range of the log.
func (o Object) IsEntries() bool { return o == NewEntries || o == OldEntries }

// IsSnapshot reports whether the object is a snapshot.
func (o Object) IsSnapshot() bool { return o == NewSnapshot || o == OldSnapshot }

// String names the object without saying which one it is.
func (o Object) String() string {
	return [...]string{
		Other: "data", NewEntries: "entries", OldEntries: "entries", TermOrVote: "its term or vote",
		NewSnapshot: "a snapshot", OldSnapshot: "its snapshot",
	}[o]
}

// Words are the words for one kind of operation.
type Words struct {
	Noun string
	Verb
	Object Object
	Place  string // follows the object: " to disk", or empty
	Undone string // what is true until the operation begins

	brief Verb
}

const (
	nothingWritten = "nothing of it is on the disk"
	nothingRemoved = "nothing is removed"
)

// byKind uses the names of the kinds, because package catalog imports this one.
var byKind = map[string]Words{
	"append":   {Noun: "write", Verb: write, Object: NewEntries, Place: " to disk", Undone: nothingWritten, brief: store},
	"meta":     {Noun: "write", Verb: write, Object: TermOrVote, Place: " to disk", Undone: nothingWritten, brief: store},
	"truncate": {Noun: "truncation", Verb: remove, Object: OldEntries, Place: " from disk", Undone: nothingRemoved},
	"compact":  {Noun: "compaction", Verb: compact, Object: OldEntries, Undone: nothingRemoved},
	"snapshot": {Noun: "write", Verb: save, Object: NewSnapshot, Undone: nothingWritten},
	"restore":  {Noun: "restore", Verb: load, Object: OldSnapshot, Undone: "the FSM is unchanged"},
}

// Of returns the words for a kind, which may be nil. A kind without words of its own gets some that are true of any operation.
func Of(k *sm.Kind) Words {
	if k != nil {
		if w, ok := byKind[k.Name()]; ok {
			return w
		}
	}
	return Words{Noun: "handling", Verb: handle, Undone: "nothing has changed"}
}

// NounOf returns the noun with an object: "write of entry 4".
func (w Words) NounOf(object string) string { return w.Noun + " of " + object }

// Brief returns the verb for a text without room for the Place. There, "writes 4" would read like a client's request.
func (w Words) Brief() Verb { return cmp.Or(w.brief, w.Verb) }
