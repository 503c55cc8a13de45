package envelope

import (
	"strconv"
	"strings"
)

// slogFields reads a line of slog.TextHandler, and reports whether all of it has that form.
// Unlike logfmt, it quotes keys too, such as raft's "backoff time", and its escapes are Go's.
func slogFields(line string) (fields []recordField, ok bool) {
	for line != "" {
		key, rest := cutSlogString(line)
		if key == "" || !strings.HasPrefix(rest, "=") || len(fields) == maxFields {
			return nil, false
		}

		value, rest := cutSlogString(rest[1:])
		if rest != "" && rest[0] != ' ' {
			return nil, false
		}

		fields = append(fields, newField("", key, []byte(value)))
		line = strings.TrimLeft(rest, " ")
	}
	return fields, true
}

// cutSlogString cuts a key or a value from the beginning of a text. It cuts nothing if a quote stays open.
func cutSlogString(text string) (value, rest string) {
	if !strings.HasPrefix(text, `"`) {
		end := 0
		for end < len(text) && text[end] > ' ' && text[end] != '=' && text[end] != '"' {
			end++
		}
		return text[:end], text[end:]
	}

	quoted, err := strconv.QuotedPrefix(text)
	if err != nil {
		return "", text
	}
	value, _ = strconv.Unquote(quoted) // QuotedPrefix has checked it
	return value, text[len(quoted):]
}

// withoutOffset returns the name in a level that lies between two of slog's, like DEBUG-4 or ERROR+2.
func withoutOffset(level []byte) []byte {
	if n := len(level) - len("-4"); n > 0 && isDigit(level[n+1]) && (level[n] == '-' || level[n] == '+') {
		return level[:n]
	}
	return level
}
