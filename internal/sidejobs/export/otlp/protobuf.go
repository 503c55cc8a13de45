package otlp

import "raftscope/internal/sidejobs/export"

// protoEncoding is the binary encoding. The field numbers are those in trace.proto, resource.proto and common.proto of
// opentelemetry-proto. A batch is both a TracesData and an ExportTraceServiceRequest, and so are several batches in a row.
type protoEncoding struct{}

func (protoEncoding) appendBatch(b []byte, groups []*nodeSpans) []byte {
	m := export.ProtoMessage(b)
	for _, g := range groups {
		m.Nested(1, func() { // resource_spans
			m.Nested(1, func() { addKeyValues(&m, 1, g.resource) }) // resource
			m.Nested(2, func() {                                    // scope_spans
				m.Nested(1, func() { m.Text(1, scopeName) }) // scope
				m = append(m, g.spans...)
			})
		})
	}
	return m
}

func (protoEncoding) appendSpan(b []byte, s *span) []byte {
	m := export.ProtoMessage(b)
	m.Nested(2, func() {
		m.Bytes(1, s.trace[:])
		m.Bytes(2, s.id[:])
		if s.parent != (spanID{}) {
			m.Bytes(4, s.parent[:])
		}
		m.Text(5, s.name)
		m.Uint(6, uint64(s.kind))
		m.Fixed(7, s.start)
		m.Fixed(8, s.end)
		addKeyValues(&m, 9, s.attributes)
		if s.droppedAttributes > 0 {
			m.Uint(10, uint64(s.droppedAttributes))
		}
		for _, e := range s.events {
			m.Nested(11, func() {
				m.Fixed(1, e.at)
				m.Text(2, e.name)
			})
		}
		if s.droppedEvents > 0 {
			m.Uint(12, uint64(s.droppedEvents))
		}
		for i := range s.links {
			m.Nested(13, func() {
				m.Bytes(1, s.links[i].trace[:])
				m.Bytes(2, s.links[i].span[:])
				addKeyValues(&m, 4, s.links[i].attributes[:])
			})
		}
		if s.failed {
			m.Nested(15, func() { // status
				m.Text(2, s.message)
				m.Uint(3, statusError)
			})
		}
	})
	return m
}

func addKeyValues(m *export.ProtoMessage, field export.ProtoField, attributes []spanAttribute) {
	for _, a := range attributes {
		m.Nested(field, func() {
			m.Text(1, a.key)
			m.Nested(2, func() { // AnyValue
				if a.IsText {
					m.Text(1, a.Text)
				} else {
					m.Uint(3, uint64(a.Num))
				}
			})
		})
	}
}
