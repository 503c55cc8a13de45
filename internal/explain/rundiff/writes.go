package rundiff

import (
	"cmp"
	"context"
	"maps"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// results are the words that Writes counts, in its order.
var results = []string{"ok", "failed", "failed but committed", "lost", "undecided", "pending"}

// retried is the result of an attempt that was not the last of its write.
const retried = "retried attempt"

// Writes counts the writes of a run by what became of them: "3 ok, 1 failed, 3 lost", or "none". A
// lost write was stored somewhere, and a failed one was not. An undecided one got an error, but can
// still be committed. A pending one has no answer yet.
// In a long run, it only counts those of the view's timeline, and says so.
func Writes(v replay.View) string {
	if v.Timeline() == nil {
		return "none"
	}

	recent := window.OnlyPart(v)
	text := WriteTally{}.with(recent).String()
	if recent.From > 0 {
		text += " since " + human.Rounded(v.Timeline().At(recent.From).Now(), 1)
	}
	return text
}

// WriteTally is Writes for all of a run that comes in parts. The zero value has no writes.
type WriteTally struct {
	counts resultCounts
	open   window.Backlog[string]
}

// With returns the tally after the next part. It never fails.
func (t WriteTally) With(_ context.Context, next window.Part) (WriteTally, error) {
	return t.with(next), nil
}

func (t WriteTally) with(next window.Part) WriteTally {
	var born []*replay.Machine
	for _, kind := range next.Timeline().Kinds() {
		if kind.Ordinary() == catalog.Exec {
			born = append(born, next.Born(next.ByKind(kind))...)
		}
	}

	counts := resultCounts{}
	maps.Copy(counts, t.counts)
	t.counts = counts

	t.open.AddAll(born)
	t.open.Settle(next, func(m replay.MachineView, result *string) (final bool) {
		o := next.Outcome(m.Machine)
		*result = resultOfAttempt(m, o)
		return o.Answered && facts.IsFinal(o.Fate)
	}, func(result string) { counts[result]++ })
	return t
}

// String returns the counts as Writes does.
func (t WriteTally) String() string { return t.counts.String() }

// resultCounts counts writes by resultOfAttempt.
type resultCounts map[string]int

func (counts resultCounts) String() string {
	var texts []string
	for _, word := range results {
		if n := counts[word]; n > 0 {
			texts = append(texts, strconv.Itoa(n)+" "+word)
		}
	}
	if n := counts[retried]; n > 0 {
		texts = append(texts, human.Plural(n, retried))
	}
	return cmp.Or(strings.Join(texts, ", "), "none")
}

func resultOfAttempt(m replay.MachineView, o replay.Outcome) string {
	if facts.IsRetried(m) {
		return retried
	}
	return resultOf(o)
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
	case o.Fate == replay.FateUndecided, o.Fate == replay.FateUnknown:
		return "undecided"
	}
	return "failed but committed"
}
