package otlp

import (
	"encoding/hex"
	"encoding/json/jsontext"
	"strconv"
)

// jsonLines is OTLP's JSON encoding, with one batch in each line as the specification of the file exporter wants it. IDs are in hex,
// enums are numbers, and 64-bit integers are strings.
//
// Each element of a list is followed by a comma, and [endList] removes the last one.
type jsonLines struct{}

func (jsonLines) appendBatch(b []byte, groups []*nodeSpans) []byte {
	b = append(b, `{"resourceSpans":[`...)
	for _, g := range groups {
		b = appendAttributes(append(b, `{"resource":{`...), g.resource)
		b = append(b, `},"scopeSpans":[{"scope":{"name":"`+scopeName+`"},"spans":[`...)
		b = append(endList(append(b, g.spans...)), `}]},`...)
	}
	return append(endList(b), "}\n"...)
}

func (jsonLines) appendSpan(b []byte, s *span) []byte {
	b = appendIDs(b, s.trace, s.id)
	if s.parent != (spanID{}) {
		b = appendHex(append(b, `,"parentSpanId":`...), s.parent[:])
	}
	b = appendQuoted(append(b, `,"name":`...), s.name)
	b = appendCount(b, `,"kind":`, int(s.kind))
	b = appendNanos(append(b, `,"startTimeUnixNano":`...), s.start)
	b = appendNanos(append(b, `,"endTimeUnixNano":`...), s.end)
	b = appendAttributes(append(b, ','), s.attributes)
	b = appendCount(b, `,"droppedAttributesCount":`, s.droppedAttributes)
	if len(s.events) > 0 {
		b = append(b, `,"events":[`...)
		for _, e := range s.events {
			b = appendNanos(append(b, `{"timeUnixNano":`...), e.at)
			b = append(appendQuoted(append(b, `,"name":`...), e.name), "},"...)
		}
		b = endList(b)
	}
	b = appendCount(b, `,"droppedEventsCount":`, s.droppedEvents)
	if len(s.links) > 0 {
		b = append(b, `,"links":[`...)
		for i := range s.links {
			l := &s.links[i]
			b = append(appendAttributes(append(appendIDs(b, l.trace, l.span), ','), l.attributes[:]), "},"...)
		}
		b = endList(b)
	}
	if s.failed {
		b = appendQuoted(append(b, `,"status":{"message":`...), s.message)
		b = append(appendCount(b, `,"code":`, statusError), '}')
	}
	return append(b, "},"...)
}

// appendIDs begins the object of a span or a link.
func appendIDs(b []byte, trace traceID, span spanID) []byte {
	b = appendHex(append(b, `{"traceId":`...), trace[:])
	return appendHex(append(b, `,"spanId":`...), span[:])
}

func appendAttributes(b []byte, attributes []spanAttribute) []byte {
	b = append(b, `"attributes":[`...)
	for _, a := range attributes {
		b = appendQuoted(append(b, `{"key":`...), a.key)
		if a.IsText {
			b = appendQuoted(append(b, `,"value":{"stringValue":`...), a.Text)
		} else {
			b = append(strconv.AppendInt(append(b, `,"value":{"intValue":"`...), a.Num, 10), '"')
		}
		b = append(b, "}},"...)
	}
	return endList(b)
}

func endList(b []byte) []byte {
	if b[len(b)-1] == ',' {
		b = b[:len(b)-1]
	}
	return append(b, ']')
}

// appendCount appends a member unless it is zero, the default.
func appendCount(b []byte, key string, n int) []byte {
	if n == 0 {
		return b
	}
	return strconv.AppendInt(append(b, key...), int64(n), 10)
}

func appendNanos(b []byte, at uint64) []byte {
	return append(strconv.AppendUint(append(b, '"'), at, 10), '"')
}

func appendHex(b, id []byte) []byte { return append(hex.AppendEncode(append(b, '"'), id), '"') }

func appendQuoted(b []byte, s string) []byte {
	b, _ = jsontext.AppendQuote(b, s) // the text is clean, so it is UTF-8
	return b
}
