package otlp

import (
	"encoding/binary"

	"google.golang.org/protobuf/encoding/protowire"
)

// protobuf is the binary encoding. The field numbers are those in trace.proto, resource.proto and common.proto of
// opentelemetry-proto. A batch is both a TracesData and an ExportTraceServiceRequest, and so are several batches in a row.
type protobuf struct{}

func (protobuf) appendBatch(b []byte, groups []*group) []byte {
	for _, g := range groups {
		b = appendMessage(b, 1, func(b []byte) []byte { // resource_spans
			b = appendMessage(b, 1, func(b []byte) []byte { return appendKeyValues(b, 1, g.resource) }) // resource
			return appendMessage(b, 2, func(b []byte) []byte {                                          // scope_spans
				b = appendMessage(b, 1, func(b []byte) []byte { return appendString(b, 1, scopeName) }) // scope
				return append(b, g.spans...)
			})
		})
	}
	return b
}

func (protobuf) appendSpan(b []byte, s *span) []byte {
	return appendMessage(b, 2, func(b []byte) []byte {
		b = appendBytes(b, 1, s.trace[:])
		b = appendBytes(b, 2, s.id[:])
		if s.parent != (spanID{}) {
			b = appendBytes(b, 4, s.parent[:])
		}
		b = appendString(b, 5, s.name)
		b = appendVarint(b, 6, uint64(s.kind))
		b = appendTime(b, 7, s.start)
		b = appendTime(b, 8, s.end)
		b = appendKeyValues(b, 9, s.attributes)
		if s.droppedAttributes > 0 {
			b = appendVarint(b, 10, uint64(s.droppedAttributes))
		}
		for _, e := range s.events {
			b = appendMessage(b, 11, func(b []byte) []byte { return appendString(appendTime(b, 1, e.at), 2, e.name) })
		}
		if s.droppedEvents > 0 {
			b = appendVarint(b, 12, uint64(s.droppedEvents))
		}
		for i := range s.links {
			l := &s.links[i]
			b = appendMessage(b, 13, func(b []byte) []byte {
				return appendKeyValues(appendBytes(appendBytes(b, 1, l.trace[:]), 2, l.span[:]), 4, l.attributes[:])
			})
		}
		if s.failed {
			b = appendMessage(b, 15, func(b []byte) []byte { return appendVarint(appendString(b, 2, s.message), 3, statusError) })
		}
		return b
	})
}

func appendKeyValues(b []byte, field protowire.Number, attributes []attribute) []byte {
	for _, a := range attributes {
		b = appendMessage(b, field, func(b []byte) []byte {
			return appendMessage(appendString(b, 1, a.key), 2, func(b []byte) []byte { // AnyValue
				if a.IsText {
					return appendString(b, 1, a.Text)
				}
				return appendVarint(b, 3, uint64(a.Num))
			})
		})
	}
	return b
}

// appendMessage appends a field with the message that fill appends. Most messages are short, so it reserves one byte for the length,
// and moves the message if that is not enough.
func appendMessage(b []byte, field protowire.Number, fill func([]byte) []byte) []byte {
	b = append(protowire.AppendTag(b, field, protowire.BytesType), 0)
	start := len(b)
	b = fill(b)
	size := len(b) - start
	if more := protowire.SizeVarint(uint64(size)) - 1; more > 0 {
		b = append(b, make([]byte, more)...)
		copy(b[start+more:], b[start:])
	}
	binary.PutUvarint(b[start-1:], uint64(size))
	return b
}

func appendBytes(b []byte, field protowire.Number, value []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(b, field, protowire.BytesType), value)
}

func appendString(b []byte, field protowire.Number, s string) []byte {
	return protowire.AppendString(protowire.AppendTag(b, field, protowire.BytesType), s)
}

func appendVarint(b []byte, field protowire.Number, n uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(b, field, protowire.VarintType), n)
}

func appendTime(b []byte, field protowire.Number, at uint64) []byte {
	return protowire.AppendFixed64(protowire.AppendTag(b, field, protowire.Fixed64Type), at)
}
