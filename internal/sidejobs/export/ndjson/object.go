package ndjson

import (
	"bytes"
	"encoding/json"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/export"
)

// objectBuilder is a JSON object without its last brace. The names of its fields need no escapes.
type objectBuilder []byte

func (o objectBuilder) field(name string) objectBuilder {
	before := byte(',')
	if len(o) == 0 {
		before = '{'
	}
	return append(append(append(o, before, '"'), name...), '"', ':')
}

func (o *objectBuilder) raw(name string, value []byte) { *o = append(o.field(name), value...) }
func (o *objectBuilder) bool(name string, value bool)  { *o = strconv.AppendBool(o.field(name), value) }
func (o *objectBuilder) text(name, value string)       { *o = appendString(o.field(name), value) }

func (o *objectBuilder) int(name string, n int64) {
	if isExact(n) {
		*o = strconv.AppendInt(o.field(name), n, 10)
	} else {
		o.text(name, strconv.FormatInt(n, 10))
	}
}

func (o *objectBuilder) uint(name string, n uint64) {
	if n <= exactMax {
		o.int(name, int64(n))
	} else {
		o.text(name, strconv.FormatUint(n, 10))
	}
}

func isExact(n int64) bool { return -exactMax <= n && n <= exactMax }

// someText leaves out an empty text.
func (o *objectBuilder) someText(name, value string) {
	if value != "" {
		o.text(name, value)
	}
}

// someInt leaves out zero.
func (o *objectBuilder) someInt(name string, n int64) {
	if n != 0 {
		o.int(name, n)
	}
}

// machine writes kind#id, or #id if the machine is unknown. The name of a kind needs no escapes.
func (o *objectBuilder) machine(name string, m export.Ref) {
	b := append(o.field(name), '"')
	if m.Known() {
		b = append(b, m.Kind.Name()...)
	}
	*o = append(strconv.AppendUint(append(b, '#'), uint64(m.ID), 10), '"')
}

// appendString appends s as a JSON string that cannot control a terminal.
func appendString(b []byte, s string) []byte {
	for i := range len(s) {
		if c := s[i]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			return append(b, encode(s)...)
		}
	}
	return append(append(append(b, '"'), s...), '"')
}

// encode returns a string, or a map of them, as JSON that cannot control a terminal.
func encode(texts any) []byte {
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	enc.Encode(texts) // strings cannot fail
	return human.CleanJSON(bytes.TrimSpace(out.Bytes()))
}
