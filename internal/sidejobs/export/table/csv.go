package table

import (
	"io"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// csvEncoder does not use encoding/csv, which needs a string for each number.
type csvEncoder struct {
	w       io.Writer
	columns []Column
	line    []byte // not yet written
}

// NewCSV returns an encoder that writes each row with one call of w. It fails with the errors of w.
func NewCSV(w io.Writer, t Table) Encoder {
	var names []string
	for _, c := range t.Columns {
		names = append(names, c.Name)
	}
	return &csvEncoder{w, t.Columns, []byte(strings.Join(names, ",") + "\r\n")}
}

func (e *csvEncoder) Row(row []Value) error {
	for i, v := range row {
		if i > 0 {
			e.line = append(e.line, ',')
		}
		if v.Valid {
			e.line = appendValue(e.line, e.columns[i].Type, v)
		}
	}
	e.line = append(e.line, "\r\n"...)
	return e.flush()
}

func (e *csvEncoder) End() error { return e.flush() }

func (e *csvEncoder) flush() error {
	_, err := e.w.Write(e.line)
	e.line = e.line[:0]
	return err
}

func appendValue(b []byte, t Type, v Value) []byte {
	switch t {
	case Int:
		return strconv.AppendInt(b, v.Num, 10)
	case Bool:
		return strconv.AppendBool(b, v.Num != 0)
	case Time:
		return time.UnixMicro(v.Num).UTC().AppendFormat(b, "2006-01-02T15:04:05.000000Z")
	}
	s := defuse(v.Text)
	if !strings.ContainsAny(s, `,;"`) { // a text has no line ends
		return append(b, s...)
	}
	return append(append(append(b, '"'), strings.ReplaceAll(s, `"`, `""`)...), '"')
}

// defuse puts an apostrophe wherever a formula could begin. It also doubles an apostrophe there, so that you can undo it.
func defuse(s string) string {
	if !strings.Contains(s, ";") {
		return defuseStart(s)
	}
	parts := strings.Split(s, ";")
	for i, part := range parts {
		parts[i] = defuseStart(part)
	}
	return strings.Join(parts, ";")
}

// defuseStart looks past spaces and quotes, because a spreadsheet may remove them. Some also accept the full-width signs.
func defuseStart(s string) string {
	for _, r := range s {
		switch r {
		case '=', '+', '-', '@', '＝', '＋', '－', '＠', '\'':
			return "'" + s
		}
		if r != '"' && !unicode.IsSpace(r) {
			break
		}
	}
	return s
}
