package envelope

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/plaintext"
)

// appendField adds a field to a record, unless that is full.
func (s *Scanner) appendField(fields []recordField, f recordField) []recordField {
	if f.total = len(f.parent) + len(f.key) + len(f.value); len(fields) > 0 {
		f.total += fields[len(fields)-1].total
	}
	if len(fields) >= maxFields || f.total > maxRecord {
		s.reportUnread(s.in.Lines, f.value)
		return fields
	}
	return append(fields, f)
}

// openRecord finds the message in fields[own:]. The fields before these belong to the records around it.
// It reports whether it has reported a line.
func (s *Scanner) openRecord(l Line, fields []recordField, own int) bool {
	at := s.messageIn(fields[own:])
	if at < 0 {
		s.openReason(l, fields[own:])
		return false
	}
	message, before := fields[own+at], s.reported
	l.Number, l.values = cmp.Or(message.line, l.Number), nil
	l.nesting++
	stamp, timeAt := timeIn(fields, message)
	l.Time = mergeStamps(l.Time, stamp)
	zap := timeAt >= 0 && fields[timeAt].key == "ts"
	for i, f := range fields {
		if i == own+at || i == timeAt {
			continue
		}
		near := i >= own && (f.parent == message.parent || slices.Contains(valueParents, f.parent))
		if l.describe(f, near); near {
			l.values = appendValue(l.values, f, zap)
		}
	}
	for text := range bytes.Lines(message.value) {
		switch {
		case s.openText(l, text):
		case l.FromRaft() && s.reported == before && !beginsCrash(text):
			s.finish(&prefixParser{Line: l, text: text})
		case s.reported > before: // the level and the values belong to the first line
			s.passOn(Line{Number: l.Number, Paste: l.Paste, Time: l.Time, Names: l.Names, Program: l.Program}, text)
		default:
			s.passOn(l, text)
		}
	}
	for i, f := range fields[own:] { // collectors often keep a copy of the message
		if i != at && s.Vocabulary.Resembles(f.value) && !contains(message.value, s.Vocabulary.find(f.value).Text) {
			s.reportUnread(cmp.Or(f.line, l.Number), f.value)
		}
	}
	return s.reported > before
}

// valueParents are where loggers and collectors put the values of a message.
var valueParents = []string{"fields", "Fields", "attributes", "context", "data", "extra", "raft"}

// messageIn returns the index of the field that most likely has a message of raft's, or -1.
func (s *Scanner) messageIn(fields []recordField) int {
	if !slices.ContainsFunc(fields, func(f recordField) bool { return s.wants(f.value) || s.wantsLevel(f.value) }) {
		return -1
	}
	best, bestScore := -1, 0
	for i, f := range fields {
		score := 0
		switch named := f.role() == messageRole; {
		case named && s.isLine(f.value):
			score = 4
		case strings.HasPrefix(f.key, "err"): // another program passes on an error of raft's
		case s.Vocabulary.Resembles(f.value):
			score = 3
		case named:
			score = 2
		case s.isLine(f.value):
			score = 1
		}
		if score > bestScore || score == bestScore && score > 0 && len(f.value) > len(fields[best].value) {
			best, bestScore = i, score
		}
	}
	return best
}

// isLine reports whether a value can be a line of raft's, and not just a name with "raft" in it.
func (s *Scanner) isLine(value []byte) bool {
	return contains(value, " ") && s.wants(value)
}

// timeIn returns the time that is most likely that of a message, and the index of its field or -1.
func timeIn(fields []recordField, message recordField) (best Stamp, at int) {
	at, bestScore := -1, 0
	for i, f := range fields {
		value := plaintext.Tidy(bytes.TrimSpace(f.value))
		stamp, n := readStamp(value)
		named := n > 0 && f.role() == timeRole
		if n == 0 || !named && n < len(value) {
			continue
		}
		score := 1
		for _, good := range []bool{
			stamp.Form > NoDate,
			named,
			f.key != "time" || digits(value) < n, // raft's own "time" can be a number of nanoseconds
			!stamp.Whole,
			f.parent == message.parent,
			f.key == "@timestamp",
			stamp.Form == Zoned,
		} {
			if score *= 2; good {
				score++
			}
		}
		if score > bestScore {
			best, at, bestScore = stamp, i, score
		}
	}
	return best, at
}

// appendValue appends a field as hclog's text format has it, if it can be a value of the message.
func appendValue(to []byte, f recordField, zap bool) []byte {
	if f.key == "time" && !contains(f.value, ":") {
		if seconds, err := strconv.ParseFloat(string(f.value), 64); zap && err == nil && seconds < 1e6 {
			f.value = append(slices.Clip(f.value), 's')
		}
	} else if f.key == "" || !isLetter(f.key[0]) || f.role() != valueRole {
		return to
	}
	if to == nil {
		to = append(make([]byte, 0, 128), ':')
	}
	to = append(append(append(to, ' '), f.key...), '=')
	if bytes.ContainsAny(f.value, " \\=\"\n\t") {
		return strconv.AppendQuote(to, string(f.value))
	}
	return append(to, f.value...)
}
