package pane

import (
	"slices"

	"raftscope/internal/base/keysearch"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// SearchedKey returns the key whose writes a filter finds. ok is false for all other filters.
func SearchedKey(f replay.Filter) (key string, ok bool) {
	says, _ := f.Cond.(cond.Says)
	return keysearch.Key(says.Text)
}

// PreferKey narrows a search for a text to the writes of the key with that name, if one of the timelines has any.
// Keys like "term" or "answer" would otherwise get lost among raft's own words.
func PreferKey(f replay.Filter, loaded ...*replay.Timeline) replay.Filter {
	says, isText := f.Cond.(cond.Says)
	if !isText {
		return f
	}

	writesIt := func(write *replay.Machine) bool { return keyOf(write) == says.Text }
	for _, t := range slices.Compact(loaded) {
		if slices.ContainsFunc(t.View().ByKind(catalog.Exec), writesIt) {
			return replay.Filter{Cond: cond.Says{Text: keysearch.For(says.Text)}}
		}
	}
	return f
}

func keyOf(write *replay.Machine) string {
	return keysearch.Written(catalog.ParseRequest(write.Label()).Args)
}
