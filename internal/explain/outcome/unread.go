package outcome

import (
	"slices"
	"strconv"
	"strings"
)

// unreadIn returns the first part of an answer's text that only has a type, like "<*kv.Result>", or "". It skips the common types that
// the recorder never reads. Package engine/record/payload writes these texts.
func unreadIn(text string) string {
	for {
		i := strings.IndexAny(text, `"<`)
		if i < 0 {
			return ""
		}
		text = text[i:]

		if quoted, err := strconv.QuotedPrefix(text); err == nil {
			text = text[len(quoted):]
			continue
		}

		part, rest, isClosed := strings.Cut(text, ">")
		if isShortened := !isClosed || text[0] == '"'; isShortened {
			return ""
		}
		if !slices.ContainsFunc(neverRead, func(prefix string) bool { return strings.HasPrefix(part[1:], prefix) }) {
			return part + ">"
		}
		text = rest
	}
}

// neverRead has the beginnings of type names.
var neverRead = []string{"chan ", "chan<-", "<-chan", "func(", "uintptr", "unsafe.", "time.Time"}
