package history

import (
	"regexp"
	"strconv"
	"strings"

	"raftscope/sm/catalog"
)

// headMax is how many bytes of a value the engine shows in labels and results. The rest is
// cut off.
const headMax = 60

// noValue is the result of a read if the key does not exist.
const noValue = catalog.ResultNone

// shownText is a key or value, as far as a label or a result shows it.
type shownText struct {
	text     string // the beginning, or all of it if complete
	size     int    // size of all of it, in bytes
	complete bool
}

// shownOf returns what the engine shows of a text.
func shownOf(text string) shownText {
	if len(text) > headMax {
		return shownText{text: strings.ToValidUTF8(text[:headMax], ""), size: len(text)}
	}
	return shownText{text: text, size: len(text), complete: true}
}

// isWhole reports whether the engine shows all of such a text.
func (t shownText) isWhole() bool { return t.complete && t.size <= headMax }

// clippedTail follows a text that was cut off: "...(70 B)".
var clippedTail = regexp.MustCompile(`^\.\.\.\((\d{1,9}) B\)(?: |$)`)

// scan reads the first text of a label, and returns what follows it. It reports false if the
// label does not begin with a text.
func scan(s string) (t shownText, rest string, ok bool) {
	end := 0
	if strings.HasPrefix(s, `"`) {
		quoted, err := strconv.QuotedPrefix(s)
		if err != nil {
			return shownText{}, s, false
		}
		t.text, _ = strconv.Unquote(quoted) // QuotedPrefix has checked it
		end = len(quoted)
	} else {
		if end = strings.IndexByte(s, ' '); end < 0 {
			end = len(s)
		}
		// A text that contains "...(" itself is quoted.
		if i := strings.Index(s[:end], "...("); i >= 0 {
			end = i
		}
		if t.text = s[:end]; t.text == "" {
			return shownText{}, s, false
		}
	}
	t.size, t.complete, rest = len(t.text), true, s[end:]
	if m := clippedTail.FindStringSubmatch(rest); m != nil {
		size, _ := strconv.Atoi(m[1]) // at most nine digits
		if size < t.size {
			return shownText{}, s, false
		}
		t.size, t.complete = size, false
		return t, rest[len(m[0]):], true
	}
	if rest != "" && rest[0] != ' ' {
		return shownText{}, s, false
	}
	return t, strings.TrimPrefix(rest, " "), true
}
