package envelope

import (
	"bytes"
	"encoding/json"
	"iter"
	"strconv"
	"time"
)

// openJSON opens a line in hclog's JSON format. Log shippers can change the order of its keys.
func (o *Opener) openJSON(prefix, object []byte) (Line, bool) {
	var l Line
	for key, value := range members(object) {
		switch string(key) {
		case "@module":
			l.Logger = unquote(value)
		case "@message":
			l.Message = unquote(value)
		}
		if l.Logger != nil && l.Message != nil {
			break
		}
	}
	if len(l.Message) == 0 || !IsRafts(l.Logger) && !o.Wanted(l.Message) {
		return Line{}, false
	}
	l.readPrefix(prefix)
	o.text = append(o.text[:0], l.Message...)
	separator := ": "
	for key, value := range members(object) {
		switch {
		case string(key) == "@level":
			l.Level = levelOf(unquote(value))
		case string(key) == "@timestamp":
			stamp, _ := readStamp(unquote(value))
			l.Time = better(l.Time, stamp)
		case !bytes.HasPrefix(key, []byte("@")):
			o.text = append(append(append(o.text, separator...), key...), '=')
			o.text, separator = appendValue(o.text, value), " "
		}
	}
	l.Message = o.text
	return l, true
}

// appendValue appends a JSON value as hclog's text format has it. The only objects in raft's lines are
// servers, and raft itself, which has no exported fields.
func appendValue(to, value []byte) []byte {
	switch value[0] {
	case '"':
		if !bytes.ContainsAny(value, ` \=`) {
			return append(to, unquote(value)...)
		}
		return strconv.AppendQuote(to, string(unquote(value)))
	case '{':
		var suffrage, id, address []byte
		for key, v := range members(value) {
			switch string(key) {
			case "Suffrage":
				suffrage = v
			case "ID":
				id = unquote(v)
			case "Address":
				address = unquote(v)
			}
		}
		if id != nil {
			word := "Nonvoter"
			if string(suffrage) == "0" {
				word = "Voter"
			}
			return strconv.AppendQuote(to, "{"+word+" "+string(id)+" "+string(address)+"}")
		}
	}
	return append(to, value...)
}

// isCarrier reports whether a line is a JSON object that may carry another line.
func isCarrier(raw []byte) bool {
	return bytes.HasPrefix(raw, []byte(`{"`)) && !bytes.HasPrefix(raw, []byte(`{"@`))
}

// openCarrier opens a line of Docker's json-file driver, or of journalctl -o json.
func (o *Opener) openCarrier(object []byte) (Line, bool) {
	var inner, host []byte
	var outer Stamp
	for key, value := range members(object) {
		switch string(key) {
		case "log", "MESSAGE":
			inner = value
		case "@message":
			return o.openJSON(nil, object)
		case "_HOSTNAME":
			host = value
		case "time":
			outer, _ = readStamp(unquote(value))
		case "__REALTIME_TIMESTAMP":
			if micros, err := strconv.ParseUint(string(unquote(value)), 10, 52); err == nil {
				outer = Stamp{Time: time.UnixMicro(int64(micros)).UTC(), Form: Zoned}
			}
		}
	}
	l, ok := o.open(bytes.TrimSuffix(unquote(inner), []byte("\n")))
	l.Time = better(outer, l.Time)
	if len(l.Host) == 0 {
		l.Host = unquote(host)
	}
	return l, ok
}

// members yields the keys and the raw values of a JSON object, up to the first that is malformed or cut off.
// No value is empty. It is several times faster than encoding/json, and its caller can stop early.
func members(object []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		for rest := object; len(rest) > 0 && rest[0] != '}'; {
			var key, value []byte
			if key, rest = cutValue(rest[1:]); len(key) == 0 || rest[0] != ':' {
				return
			}
			if value, rest = cutValue(rest[1:]); len(value) == 0 || !yield(unquote(key), value) {
				return
			}
		}
	}
}

// cutValue cuts text at the colon, comma or brace that ends its first value. Without one, there is no value.
func cutValue(text []byte) (value, rest []byte) {
	depth := 0
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			for i++; i < len(text) && text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
		case depth == 0 && (c == ':' || c == ',' || c == '}'):
			return bytes.TrimSpace(text[:i]), text[i:]
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
	}
	return nil, nil
}

// unquote returns the contents of a JSON string, or nil if value is not one.
func unquote(value []byte) []byte {
	if len(value) < 2 || value[0] != '"' {
		return nil
	}
	if bytes.IndexByte(value, '\\') < 0 {
		return value[1 : len(value)-1]
	}
	var s string
	if json.Unmarshal(value, &s) != nil {
		return nil
	}
	return []byte(s)
}
