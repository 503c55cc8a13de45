package envelope

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-logfmt/logfmt"
)

// openLogfmt opens the rest of a line as logfmt, or as the text of log/slog. It reports whether it has reported a line.
func (s *Scanner) openLogfmt(l Line, text []byte) bool {
	text = withoutRemark(text)
	fields, intact := slogFields(string(text))
	if !intact {
		fields, intact = s.logfmtFields(text)
	}

	hasMessage := slices.ContainsFunc(fields, func(f recordField) bool { return f.role() == messageRole })
	l.Torn = l.Torn || !intact
	return hasMessage && s.openRecord(l, fields, 0)
}

// logfmtFields returns the fields up to the first error.
func (s *Scanner) logfmtFields(text []byte) (fields []recordField, intact bool) {
	d := logfmt.NewDecoderSize(bytes.NewReader(text), len(text)+1)
	for d.ScanRecord(); d.ScanKeyval(); {
		fields = s.appendField(fields, newField("", string(d.Key()), d.Value()))
	}
	return fields, d.Err() == nil
}

// startsEntry reports whether a line has the cursor that begins an entry of journalctl -o export or -o verbose.
func startsEntry(line []byte) bool {
	return hasPrefix(line, "__CURSOR=") || len(line) > 8 && line[3] == ' ' && line[8] == '-' && contains(line, " [s=")
}

// readEntry reads an entry of the journal, which has a field on each line.
func (s *Scanner) readEntry() {
	l := s.newLine()
	l.Time = timeOfEntry(trimLeft(s.in.take()))
	var fields []recordField
	for s.in.fill() {
		line := bytes.TrimSpace(s.in.rest())
		if len(line) == 0 || startsEntry(line) {
			break
		}
		key, value, _ := bytes.Cut(line, []byte("="))
		if wordLen(key) < len(key) { // a value with control characters has a line of its own
			key, value = nil, line
		}
		fields = s.appendField(fields, recordField{key: string(key), value: bytes.Clone(value), line: s.in.Lines})
		s.in.take()
	}
	s.openRecord(l, fields, 0)
}

// timeOfEntry reads the first line of an entry. Its cursor has the microseconds since 1970, which tell what the name of the zone means.
func timeOfEntry(line []byte) Stamp {
	stamp, _ := readStamp(line[len("Mon "):])
	_, hex, _ := bytes.Cut(line, []byte(";t="))
	micros, err := strconv.ParseInt(string(hex[:wordLen(hex)]), 16, 64)
	local := stamp.Time.Add(stamp.East)
	if east := local.Sub(time.UnixMicro(micros)); err == nil && isZoneOffset(east) {
		stamp.East = east.Round(zoneStep)
		stamp.Time = local.Add(-stamp.East)
		stamp.Form = Zoned
	}
	return stamp
}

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
