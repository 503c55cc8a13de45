package app

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"raftscope/sm/catalog"
)

// differencesMax is how many fields a message names.
const differencesMax = 12

// Differences returns the fields that differ, for a message. Long values show the place where they differ.
func Differences(a, b State) catalog.Changes { return choose(Diff(a, b)) }

// choose prefers the first element of each collection, so that a large one hides no other field.
func choose(all iter.Seq[FieldChange]) catalog.Changes {
	var firsts, others []FieldChange
	count, previous := 0, ""
	for c := range all {
		list := &others
		if collection, _, _ := strings.Cut(c.Path, "["); count == 0 || collection != previous {
			list, previous = &firsts, collection
		}
		if count++; len(*list) < differencesMax {
			*list = append(*list, c)
		}
	}
	chosen := append(firsts, others...)[:min(count, differencesMax)]
	slices.SortFunc(chosen, func(a, b FieldChange) int { return strings.Compare(a.Path, b.Path) })
	changes := catalog.Changes{More: count - len(chosen)}
	for _, c := range chosen {
		changes.List = append(changes.List, catalog.Change(c.focused()))
	}
	return changes
}

// Contrast describes the fields that differ, as in `Counts["k0"] is 4 on n3, but 5 on n1`. Equal states give "".
func Contrast(a State, whereA string, b State, whereB string) string {
	return Differences(a, b).Contrast(whereA, whereB)
}

// ContrastAnswers is Contrast for what Apply has returned.
func ContrastAnswers(a State, whereA string, b State, whereB string) string {
	if a.Len() > 1 || b.Len() > 1 {
		return Contrast(a, whereA, b, whereB) + ", in what Apply returns"
	}
	c := FieldChange{Old: a.Answer(), New: b.Answer()}
	if a.Len() == 1 && b.Len() == 1 && a.path(0) == b.path(0) {
		c = FieldChange{Old: a.value(0), New: b.value(0)}.focused()
		if a.path(0) != rootPath {
			c.Old, c.New = a.path(0)+": "+c.Old, b.path(0)+": "+c.New
		}
	}
	return "Apply returns " + c.Old + " " + whereA + ", but " + c.New + " " + whereB
}

// Answer is String for what Apply has returned.
func (s State) Answer() string {
	if s.Len() == 0 {
		return "nothing"
	}
	return s.String()
}

// hashMark follows the beginning of a long value, and precedes its hash.
const hashMark = "…#"

// longValues has the full texts of the long values that were read last, by hash. All states share them.
var longValues struct {
	sync.Mutex
	newer, older map[string]string
	bytes        int // in newer
}

// keepLong keeps a copy of text, at least until another bytesMax have followed.
func keepLong(hash []byte, text string) {
	l := &longValues
	l.Lock()
	defer l.Unlock()
	if _, known := l.newer[string(hash)]; known {
		return
	}
	kept, known := l.older[string(hash)]
	if !known {
		kept = strings.Clone(text) // it may point into the app's bytes
	}
	if l.newer == nil || l.bytes > bytesMax {
		l.newer, l.older, l.bytes = map[string]string{}, l.newer, 0
	}
	l.newer[string(hash)], l.bytes = kept, l.bytes+len(kept)
}

// fullText is a string that a field stands for.
type fullText struct {
	kind, text string // kind precedes the quote, as in an error
	clipped    bool
}

// fullTextOf fails if a value is no string, or if it is forgotten.
func fullTextOf(value string) (f fullText, ok bool) {
	kind, _, _ := strings.Cut(value, `"`)
	quoted, err := strconv.QuotedPrefix(value[len(kind):])
	if err != nil {
		return f, false
	}
	hash, clipped := strings.CutPrefix(value[len(kind)+len(quoted):], hashMark)
	if !clipped {
		text, err := strconv.Unquote(quoted)
		return fullText{kind, text, false}, err == nil
	}
	longValues.Lock()
	defer longValues.Unlock()
	text, ok := longValues.newer[hash]
	if !ok {
		text, ok = longValues.older[hash]
	}
	return fullText{kind, text, true}, ok
}

// focused returns c with long values cut around the first byte that differs.
func (c FieldChange) focused() FieldChange {
	a, okA := fullTextOf(c.Old)
	b, okB := fullTextOf(c.New)
	if !okA || !okB || !a.clipped && !b.clipped {
		return c
	}
	at := 0
	for at < min(len(a.text), len(b.text)) && a.text[at] == b.text[at] {
		at++
	}
	return FieldChange{c.Path, a.around(at), b.around(at)}
}

// around returns the text near an offset, as in `(171 bytes)…"due: 9"…`.
func (f fullText) around(at int) string {
	from, to := f.runeStart(at-valueMax/2), f.runeStart(at+valueMax/2)
	shown := strconv.Quote(f.text[from:to])
	if from > 0 {
		shown = fmt.Sprintf("(%d bytes)…%s", from, shown)
	}
	if to < len(f.text) {
		shown += "…"
	}
	return f.kind + shown
}

// runeStart returns the nearest offset, up to at, that cuts no character in two.
func (f fullText) runeStart(at int) int {
	at = min(max(at, 0), len(f.text))
	for i := at; i >= 0 && i > at-utf8.UTFMax; i-- {
		if i == len(f.text) || utf8.RuneStart(f.text[i]) {
			return i
		}
	}
	return at
}
