package envelope

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
)

// startsJSON reports whether text begins with an object, or with an array of more than numbers.
func startsJSON(text []byte) bool {
	if len(text) == 0 || text[0] != '{' && text[0] != '[' {
		return false
	}
	rest := bytes.TrimLeft(text[1:min(len(text), maxDepth)], " \t\r\n[{")
	return len(rest) == 0 || rest[0] == '"'
}

// readDocument reads a JSON value of any size from the input, up to its end or its first error.
func (s *Scanner) readDocument() {
	line := bytes.TrimSpace(s.in.rest())
	if s.in.atStart() && !s.in.partial && line[0] == '{' && line[len(line)-1] == '}' && !s.wants(line) && !hasByteArray(line) {
		s.in.take()
		return
	}
	d := s.newDocument(s.newLine(), &s.in)
	d.read()
	ahead, _ := io.ReadAll(d.decoder.Buffered()) // it reads from memory
	s.reportUnread(s.in.Lines, s.in.unread(ahead))
}

// hasByteArray reports whether journalctl has written a message as numbers, which it does if there are colors.
func hasByteArray(line []byte) bool {
	_, value, _ := bytes.Cut(line, []byte(`MESSAGE"`))
	return hasPrefix(bytes.TrimLeft(value, " :"), "[")
}

// skipToObject skips text in the middle of a line, after JSON or after maxLine bytes.
func (s *Scanner) skipToObject() {
	rest, n := s.in.rest(), 1
	for n < len(rest) && (rest[n] != '{' || !startsJSON(rest[n:])) {
		n++
	}
	s.reportUnread(s.in.Lines, rest[:n])
	s.in.at += n
}

// openJSON opens an object within a line. It reports whether it has reported a line.
func (s *Scanner) openJSON(l Line, text []byte) bool {
	before := s.reported
	d := s.newDocument(l, bytes.NewReader(text))
	if d.read(); s.reported > before {
		s.reportUnread(l.Number, text[d.decoder.InputOffset():])
	}
	return s.reported > before
}

// valuesOfJSON returns the values in an object that follows a message.
func (s *Scanner) valuesOfJSON(l *Line, text []byte) (values []byte) {
	if l.nesting >= maxNesting {
		return nil
	}
	d := s.newDocument(*l, bytes.NewReader(text))
	d.value(d.token(), recordField{}, 0)
	for _, f := range d.fields {
		l.describe(f, true)
		values = appendValue(values, f, true)
	}
	l.Torn = d.outer.Torn
	return values
}

// jsonDocument streams the records in a JSON value. These are the value itself and the elements of its arrays.
// An element inherits the fields before its array, like the labels of a stream in Loki.
type jsonDocument struct {
	*Scanner
	outer   Line
	limit   io.LimitedReader // for one token
	decoder *json.Decoder
	broken  bool
	fields  []recordField // of the records that are open
	members []string      // of the configuration that is open
}

func (s *Scanner) newDocument(outer Line, src io.Reader) *jsonDocument {
	d := &jsonDocument{Scanner: s, outer: outer, limit: io.LimitedReader{R: src}, fields: make([]recordField, 0, 8)}
	d.decoder = json.NewDecoder(&d.limit)
	d.decoder.UseNumber()
	return d
}

func (d *jsonDocument) read() {
	d.value(d.token(), recordField{}, 0)
	d.closeRecord(0)
}

func (d *jsonDocument) token() json.Token {
	if d.broken {
		return nil
	}
	d.limit.N = maxRecord
	token, err := d.decoder.Token()
	if err != nil {
		d.broken, d.outer.Torn = true, true
	}
	return token
}

func (d *jsonDocument) add(f recordField, value string) {
	if f.value = []byte(value); d.limit.R == &d.in {
		f.line = d.in.Lines
	}
	d.fields = d.appendField(d.fields, f)
}

// closeRecord opens the record whose fields begin at start, and forgets them.
func (d *jsonDocument) closeRecord(start int) {
	d.openRecord(d.outer, d.fields, start)
	d.drop(start)
}

func (d *jsonDocument) drop(start int) { d.fields = slices.Delete(d.fields, start, len(d.fields)) }

// value reads the value that begins with a token. f has its key.
func (d *jsonDocument) value(token json.Token, f recordField, depth int) {
	switch token := token.(type) {
	case json.Delim:
		if depth > maxDepth {
			d.broken = true
		} else if token == '{' {
			d.object(f, depth+1)
		} else {
			d.array(f, depth+1)
		}
	case string:
		d.add(f, token)
	case json.Number:
		d.add(f, string(token))
	case bool:
		d.add(f, strconv.FormatBool(token))
	case nil:
		if !d.broken {
			d.add(f, "null")
		}
	}
}

// object flattens an object. The only ones in raft's values are servers, and raft itself, which has no exported fields.
func (d *jsonDocument) object(f recordField, depth int) {
	start := len(d.fields)
	for key, ok := d.token().(string); ok; key, ok = d.token().(string) {
		if len(key) > maxName {
			key = ""
		}
		d.value(d.token(), newField(f.key, key, nil), depth)
	}
	own := d.fields[start:]
	if len(own) == 0 {
		d.add(f, "{}")
	}
	if len(own) != 3 || lookup(own, "Suffrage") == "" {
		return
	}
	suffrage, id, address := "Nonvoter", lookup(own, "ID"), lookup(own, "Address")
	if s := lookup(own, "Suffrage"); s == "0" || s == "0.0" || s == "Voter" {
		suffrage = "Voter"
	}
	if d.drop(start); f.key != "servers" {
		d.add(f, fmt.Sprintf("{%s %s %s}", suffrage, id, address))
	} else if len(d.members) < maxFields {
		d.members = append(d.members, fmt.Sprintf("{Suffrage:%s ID:%.253s Address:%.253s}", suffrage, id, address))
	}
}

func lookup(fields []recordField, key string) string {
	if i := slices.IndexFunc(fields, func(f recordField) bool { return f.key == key }); i >= 0 {
		return string(fields[i].value)
	}
	return ""
}

// array reads a list of records, a list of lines, the cells of a row, or the bytes of a message.
func (d *jsonDocument) array(f recordField, depth int) {
	start, lines := len(d.fields), 0
	var message []byte
	for token := d.token(); !d.broken && token != json.Delim(']'); token = d.token() {
		text, _ := token.(string)
		number, _ := token.(json.Number)
		_, nested := token.(json.Delim)
		switch element := len(d.fields); {
		case nested:
			if d.value(token, f, depth); !d.joinPair(element) {
				d.closeRecord(element)
			}
		case number != "" && f.key == "MESSAGE":
			if b, err := number.Int64(); err == nil && len(message) < maxLine {
				message = append(message, byte(b))
			}
		case d.isLine([]byte(text)):
			if lines++; lines > 1 {
				d.closeRecord(start)
			}
			d.add(f, text)
		case element-start < maxNames:
			d.value(token, f, depth)
		}
	}
	switch {
	case lines > 1:
		d.closeRecord(start)
	case message != nil:
		d.add(f, string(message))
	case d.members != nil:
		d.drop(start)
		d.add(f, "["+strings.Join(d.members, " ")+"]")
		d.members = nil
	}
}

// joinPair makes one field of {"key": K, "value": V}, as in OpenTelemetry and CloudWatch Logs Insights.
func (d *jsonDocument) joinPair(start int) bool {
	own := d.fields[start:]
	name := slices.IndexFunc(own, func(f recordField) bool { return f.key == "key" || f.key == "field" })
	if len(own) != 2 || name < 0 || own[1-name].key != "value" && own[1-name].parent != "value" {
		return false
	}
	f := newField("attributes", string(own[name].value), own[1-name].value)
	f.line = own[1-name].line
	d.drop(start)
	d.fields = d.appendField(d.fields, f)
	return true
}
