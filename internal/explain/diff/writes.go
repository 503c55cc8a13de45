package diff

import (
	"cmp"
	"strconv"
	"strings"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// results are the words that Writes counts, in its order.
var results = []string{"ok", "failed", "failed but committed", "lost", "undecided", "pending"}

// Writes counts the writes of a run by what became of them: "3 ok, 1 failed, 3 lost", or "none". A
// lost write was stored somewhere, and a failed one was not. An undecided one got an error, but can
// still be committed. A pending one has no answer yet.
func Writes(v replay.View) string {
	if v.Timeline() == nil {
		return "none"
	}
	counts := map[string]int{}
	for _, kind := range v.Timeline().Kinds() {
		if kind.Ordinary() != catalog.Exec {
			continue
		}
		for _, m := range v.ByKind(kind) {
			counts[resultOf(v.Outcome(m))]++
		}
	}
	var parts []string
	for _, word := range results {
		if n := counts[word]; n > 0 {
			parts = append(parts, strconv.Itoa(n)+" "+word)
		}
	}
	return cmp.Or(strings.Join(parts, ", "), "none")
}

// resultOf returns one of results, or "" for a statement of dqlite that wrote nothing.
func resultOf(o replay.Outcome) string {
	switch {
	case o.Fate == "":
		return ""
	case o.IsGone(): // even if the client was told ok
		return "lost"
	case o.Told == catalog.ToldOK:
		return "ok"
	case !o.Answered:
		return "pending"
	case o.Fate == replay.FateNeverStored:
		return "failed"
	case o.Fate == replay.FateUndecided:
		return "undecided"
	}
	return "failed but committed"
}
