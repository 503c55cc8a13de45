package inspect

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Field is a name and its value. A flag has no value, and a remark has no name.
type Field struct {
	Name  string
	Value fmt.Stringer // one of the types below, a [RejectionReason], a [KeyValue] or a [NodeTable]
}

// FieldLine is fields that belong together.
type FieldLine []Field

// FieldSheet is all fields of a machine or a node, the most important ones first.
type FieldSheet []FieldLine

// add adds a line, without its zero fields.
func (s *FieldSheet) add(fields ...Field) {
	if fields = slices.DeleteFunc(fields, func(f Field) bool { return f.Name == "" && f.Value == nil }); len(fields) > 0 {
		*s = append(*s, append(make(FieldLine, 0, len(fields)), fields...))
	}
}

// addText adds a line with one field, unless its text is empty.
func (s *FieldSheet) addText(name, text string) { s.add(textField(name, text)) }

// remark adds a line that only has a text.
func (s *FieldSheet) remark(text string) { s.addText("", text) }

// textField returns a field, or the zero Field if the text is empty.
func textField(name, text string) Field {
	if text == "" {
		return Field{}
	}
	return Field{name, Text(text)}
}

// Number is a term, an index or a count.
type Number uint64

func (n Number) String() string { return strconv.FormatUint(uint64(n), 10) }

// Text is any other value. It can come from a user or from a file, so clean it for the terminal.
type Text string

func (t Text) String() string { return string(t) }

// IndexRange is the indexes of entries.
type IndexRange catalog.Range

// String has both ends even if they are equal, because one number would read as a count.
func (r IndexRange) String() string {
	return Number(r.First).String() + "–" + Number(r.Last).String()
}

// entriesField returns "entries 3–5", or "entry 3".
func entriesField(first, last uint64) Field {
	if first == last {
		return Field{"entry", Number(first)}
	}
	return Field{"entries", IndexRange{first, last}}
}

// LogPosition is the index and the term of an entry.
type LogPosition catalog.Position

// String returns "4 (t3)", with the term as the logs show it. Index 0 stands for no entry, which has no term.
func (p LogPosition) String() string {
	if p == (LogPosition{}) {
		return "0"
	}
	return Number(p.Index).String() + " (t" + Number(p.Term).String() + ")"
}

// Bytes is a size.
type Bytes int64

func (b Bytes) String() string { return human.Bytes(int64(b)) }

// DurationBounds is a duration that lies between two bounds. They are equal if the events have the exact one.
type DurationBounds struct{ Lo, Hi sm.Time }

// String returns "412 ms" or "1.00–3.00 s".
func (w DurationBounds) String() string {
	if w.Lo == w.Hi {
		return human.Duration(w.Hi)
	}
	unit := human.UnitOf(w.Hi)
	return unit.Text(w.Lo) + "–" + unit.Text(w.Hi) + " " + unit.Name
}

// elapsedBounds is a [DurationBounds] that has passed since something happened.
type elapsedBounds DurationBounds

func (a elapsedBounds) String() string { return DurationBounds(a).String() + " ago" }

// silenceBounds is a [DurationBounds] that begins when the messages stop.
type silenceBounds DurationBounds

func (s silenceBounds) String() string { return DurationBounds(s).String() + " of silence" }

// String returns the field as print shows it.
func (f Field) String() string {
	if f.Value == nil {
		return f.Name
	}
	return strings.TrimPrefix(f.Name+" "+f.Value.String(), " ")
}
