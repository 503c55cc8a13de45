package envelope

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"slices"
	"strings"
)

// maxTitle is how many lines may come before the header of a table.
const maxTitle = 64

// delimitedTable is CSV, TSV, or a table in Markdown.
type delimitedTable struct {
	comma   byte
	columns []recordField
	message int          // the index of its column, or -1
	buffer  bufio.Reader // for package csv, which would make one for each row
}

// readHeader starts a table if a line names a column of messages, or two other known columns.
func (s *Scanner) readHeader(line []byte) bool {
	if s.Vocabulary.find(line) != nil {
		return false
	}
	for _, comma := range []byte("\t;,|") {
		if bytes.IndexByte(line, comma) < 0 {
			continue
		}
		t, known := &delimitedTable{comma: comma}, 0
		cells, _ := t.split(line)
		for _, cell := range cells {
			f := newField("", strings.TrimSpace(cell), nil)
			if _, n := readStamp([]byte(strings.TrimSpace(cell))); n > 0 {
				return false
			}
			if t.columns = append(t.columns, f); f.role() != valueRole && (f.key == "" || !isDigit(f.key[len(f.key)-1])) {
				known++
			}
		}
		t.message = slices.IndexFunc(t.columns, func(f recordField) bool { return f.role() == messageRole })
		if len(cells) > 1 && (t.message >= 0 || known > 1) {
			s.table = t
			return true
		}
	}
	return false
}

// split returns the cells of a row, and whether it quotes them as RFC 4180 says.
func (t *delimitedTable) split(row []byte) (cells []string, strict bool) {
	row = bytes.TrimRight(row, " \r\n")
	for _, lazy := range []bool{false, true} {
		t.buffer.Reset(bytes.NewReader(row))
		r := csv.NewReader(&t.buffer)
		r.Comma, r.LazyQuotes = rune(t.comma), lazy
		r.TrimLeadingSpace = t.comma != '\t' && bytes.Contains(row, []byte{t.comma, ' ', '"'})
		if cells, err := r.Read(); err == nil {
			return cells, !lazy && r.InputOffset() == int64(len(row))
		}
	}
	return nil, false
}

// readRow reads a row, which has several lines if a quoted cell has.
func (s *Scanner) readRow() {
	l, row := s.newLine(), s.in.take()
	oddQuotes := func(text []byte) bool { return bytes.Count(text, []byte(`"`))%2 == 1 }
	if !oddQuotes(row) {
		s.openRow(l, row)
		return
	}
	row = bytes.Clone(row)
	for open := true; open && len(row) < maxLine && s.in.fill(); {
		open = !oddQuotes(s.in.rest())
		row = append(row, s.in.take()...)
	}
	if _, strict := s.table.split(row); strict {
		s.openRow(l, row)
		return
	}
	for line := range bytes.Lines(row) { // a stray quote must not swallow the next rows
		s.openRow(l, line)
		l.Number++
	}
}

func (s *Scanner) openRow(l Line, row []byte) {
	if !s.wants(row) {
		if !slices.ContainsFunc(row, isDigit) {
			s.readHeader(row) // of another export in the same file
		}
		return
	}
	t := s.table
	cells, _ := t.split(row)
	for len(cells) > len(t.columns) && cells[len(cells)-1] == "" {
		cells = cells[:len(cells)-1]
	}
	if extra, m := len(cells)-len(t.columns), t.message; extra > 0 && m >= 0 { // the message is not quoted
		cells = slices.Replace(cells, m, m+extra+1, strings.Join(cells[m:m+extra+1], string(rune(t.comma))))
	}
	var fields []recordField
	if len(cells) > max(t.message, 1) && len(cells) <= len(t.columns) {
		for i, cell := range cells {
			f := t.columns[i]
			if f.value = []byte(strings.TrimSpace(cell)); !isBlank(f.value) {
				fields = s.appendField(fields, f)
			}
		}
	}
	if !s.openRecord(l, fields, 0) && !s.openText(l, row) {
		s.passOn(l, row)
	}
}
