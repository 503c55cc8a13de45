package ndjson

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
)

const (
	// fieldsMax is more than all types of lines have together. A table that is written as JSON has them all in each line.
	fieldsMax = 64
	// nestedMax is the longest list or object in a line, in bytes. Decoding it can take 40 times as much memory.
	nestedMax = 1 << 20
)

// lineParser is the JSON object in one line. Its methods take a field and convert it. They return zero if the field is missing or null.
// After a mistake they also return zero, and done returns the first mistake.
//
// Decoding into a struct would be slower, and would accept "Node" for "node", and a field that comes twice.
type lineParser struct {
	fields  []rawField
	err     error
	cleaned bool // a text had characters that recordings must not have
}

type rawField struct {
	name, value []byte
	taken       bool
}

var errCutOff = errors.New("the line ends in the middle of an object, expected a whole one. If the file is not cut off, write it with jq -c")

// parse splits a line into its fields. They are valid as long as text is.
func (l *lineParser) parse(text []byte) error {
	*l = lineParser{fields: l.fields[:0]}
	if !json.Valid(text) || text[0] != '{' {
		return whyNoObject(text)
	}
	// In valid JSON, it is enough to follow strings and brackets.
	depth, start, name := 0, 0, []byte(nil)
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			from := i + 1
			for i++; text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
			if name == nil {
				name = text[from:i]
			}
		case c == '{' || c == '[':
			depth++
		case depth > 1:
			if c == '}' || c == ']' {
				depth--
			}
		case c == ':':
			start = i + 1
		case (c == ',' || c == '}') && name != nil:
			if len(l.fields) == fieldsMax {
				return fmt.Errorf("too many fields, expected at most %d", fieldsMax)
			}
			value := bytes.TrimSpace(text[start:i])
			l.fields, name = append(l.fields, rawField{name, value, string(value) == "null"}), nil
		}
	}
	return nil
}

func whyNoObject(text []byte) error {
	if text[0] != '{' {
		return fmt.Errorf("got %.30q, expected a JSON object", text)
	}
	err := json.NewDecoder(bytes.NewReader(text)).Decode(&struct{}{})
	if wrong, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Errorf("byte %d: %w, expected JSON", wrong.Offset, wrong)
	} else if err != nil {
		return errCutOff
	}
	return errors.New("more text after the object, expected one object in each line")
}

func (l *lineParser) fail(format string, args ...any) {
	if l.err == nil {
		l.err = fmt.Errorf(format, args...)
	}
}

func (l *lineParser) wrong(name string, got []byte, expected string) {
	l.fail("%s: got %s, expected %s", name, human.Clean(fmt.Sprintf("%.60s", got)), expected)
}

// done returns the first mistake. A field that nobody took is one too, because it would be lost.
func (l *lineParser) done(typ string) error {
	for i, f := range l.fields {
		if f.taken || l.err != nil {
			continue
		}
		for _, before := range l.fields[:i] {
			if bytes.Equal(before.name, f.name) {
				l.fail("the field %.40q comes twice, expected it once", f.name)
			}
		}
		l.fail("unexpected field %.40q in a line of type %s", f.name, typ)
	}
	return l.err
}

func (l *lineParser) find(name string) *rawField {
	for i := range l.fields {
		if f := &l.fields[i]; string(f.name) == name && !f.taken {
			return f
		}
	}
	return nil
}

// require fails if a field is missing. Call it before you take the field.
func (l *lineParser) require(name, expected string) {
	if l.find(name) == nil {
		l.fail("missing field %q, expected %s", name, expected)
	}
}

func (l *lineParser) take(name string) []byte {
	f := l.find(name)
	if f == nil || l.err != nil {
		return nil
	}
	f.taken = true
	return f.value
}

func (l *lineParser) isString(name string) bool {
	f := l.find(name)
	return f != nil && f.value[0] == '"'
}

// text returns a string, cleaned.
func (l *lineParser) text(name string) string {
	value := l.take(name)
	switch {
	case value == nil:
		return ""
	case value[0] != '"':
		l.wrong(name, value, "a string")
		return ""
	case bytes.IndexByte(value, '\\') < 0:
		return l.clean(string(value[1 : len(value)-1]))
	}
	var s string
	json.Unmarshal(value, &s) // it is a valid string
	return l.clean(s)
}

func (l *lineParser) clean(s string) string {
	cleaned := human.Clean(s)
	l.cleaned = l.cleaned || cleaned != s
	return cleaned
}

func (l *lineParser) bool(name string, missing bool) bool {
	value := l.take(name)
	if value == nil {
		return missing
	}
	if value[0] != 't' && value[0] != 'f' {
		l.wrong(name, value, "true or false")
	}
	return value[0] == 't'
}

func (l *lineParser) int(name string) int64 {
	value := l.take(name)
	if value == nil {
		return 0
	}
	n, err := strconv.ParseInt(string(digits(value)), 10, 64)
	if err != nil {
		l.wrong(name, value, "a whole number with at most 64 bits")
		return 0
	}
	return n
}

func (l *lineParser) uint(name string, most uint64) uint64 {
	value := l.take(name)
	if value == nil {
		return 0
	}
	n, err := strconv.ParseUint(string(digits(value)), 10, 64)
	if err != nil || n > most {
		l.wrong(name, value, fmt.Sprintf("a whole number from 0 to %d", most))
		return 0
	}
	return n
}

// digits returns the digits of a whole number. It may be in a string, or look like 1e+15 or 2.0, as other programs write it.
func digits(value []byte) []byte {
	if value[0] == '"' {
		return value[1 : len(value)-1]
	}
	if !bytes.ContainsAny(value, ".eE") {
		return value
	}
	f, err := strconv.ParseFloat(string(value), 64)
	if err != nil || f != math.Trunc(f) || math.Abs(f) > exactMax {
		return nil
	}
	return strconv.AppendInt(nil, int64(f), 10)
}

// decode decodes a list or an object.
func (l *lineParser) decode(name string, into any, expected string) {
	value := l.take(name)
	if len(value) > nestedMax {
		l.fail("%s: got %d bytes, expected at most %d", name, len(value), nestedMax)
	}
	if value == nil || l.err != nil {
		return
	}
	dec := json.NewDecoder(bytes.NewReader(value))
	dec.DisallowUnknownFields()
	err := dec.Decode(into)
	if _, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		l.wrong(name, value, expected)
	} else if err != nil {
		l.fail("%s: %.100s, expected %s", name, strings.TrimPrefix(err.Error(), "json: "), expected)
	}
}
