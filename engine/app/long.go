package app

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"
)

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
