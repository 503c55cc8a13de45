package catalog

import (
	"testing"

	"raftscope/sm"
)

func noteEvent(n CacheNote) *sm.Event {
	if n.Change == CacheForgets {
		return &sm.Event{Type: sm.Note, Node: n.Node, Key: "0/0", Text: n.String()}
	}
	return &sm.Event{Type: sm.Note, Key: NoteCache, Text: n.String()}
}

var stored = StoredState{End: Position{Term: 2, Index: 7}, Term: 4, VoteTerm: 3, Candidate: "10.0.0.1:8300"}

// Recordings have these texts.
var cacheNotes = map[string]CacheNote{
	"n2 stops syncing":                   {Node: "n2", Change: CacheOn},
	"n2 flushes its cache":               {Node: "n2", Change: CacheFlushes},
	"n2 is left with what it has synced": {Node: "n2", Change: CacheGone},
	"n2 syncs again":                     {Node: "n2", Change: CacheOff},

	`n2 caches its writes, from index 1 on. Durable: log end 0/0, term 0, vote "" in term 0`: {Node: "n2", Change: CacheFills, From: 1},
	`n2 forgets its cache, from index 6 on. It had: log end 2/7, term 4, vote "10.0.0.1:8300" in term 3` + untrackedPart + "1..4": {
		Node: "n2", Change: CacheForgets, From: 6, Stored: stored, Untracked: Range{First: 1, Last: 4},
	},
}

func TestCacheNotes(t *testing.T) {
	for text, note := range cacheNotes {
		if got, ok := ParseCacheNote(noteEvent(note)); !ok || got != note || note.String() != text {
			t.Errorf("%q is written as %q, and read as %+v", text, note, got)
		}
		if _, ok := ParseCacheNote(&sm.Event{Type: sm.Note, Text: text}); ok {
			t.Errorf("a user's note %q counts", text)
		}
	}
}

func FuzzCacheNote(f *testing.F) {
	for _, note := range cacheNotes {
		f.Add(noteEvent(note).Key, note.String())
	}
	f.Fuzz(func(t *testing.T, key, text string) {
		note, ok := ParseCacheNote(&sm.Event{Type: sm.Note, Node: "n2", Key: key, Text: text})
		if !ok {
			return
		}
		if again, _ := ParseCacheNote(noteEvent(note)); again.Stored != note.Stored || again.Change != note.Change {
			t.Errorf("%q is %+v, and then %+v", text, note, again)
		}
	})
}
