package otlp

import "strings"

// batchMax is the size of the largest batch, in bytes. It is below these default limits: 1 MiB for a line in
// the collector's file receiver and for a request through nginx, 4 MiB for gRPC, and 20 MiB for the collector's HTTP receiver.
const batchMax = 1_000_000

// Batch is one encoded message with spans. Batches in a row make a file.
type Batch struct {
	Body  []byte // only valid during the call that gets it
	Spans int
}

// spanEncoding turns spans into bytes.
type spanEncoding interface {
	appendSpan(b []byte, s *span) []byte
	appendBatch(b []byte, groups []*nodeSpans) []byte
}

// nodeSpans is the part of a batch that belongs to one node.
type nodeSpans struct {
	resource []spanAttribute
	spans    []byte // encoded
}

// spanBatcher collects spans by node, and passes them on before they exceed batchMax.
type spanBatcher struct {
	encoding spanEncoding
	resource func(node string) []spanAttribute
	out      func(Batch) error

	groups      []*nodeSpans // in the order of their first spans
	byNode      map[string]*nodeSpans
	size, spans int
	span, body  []byte // buffers
}

// groupMax is more than a group needs in addition to its spans, in bytes.
const groupMax = 2048

func (b *spanBatcher) add(node string, s *span) error {
	b.span = b.encoding.appendSpan(b.span[:0], s)
	if b.size+groupMax+len(b.span) > batchMax {
		if err := b.flush(); err != nil {
			return err
		}
	}
	g := b.byNode[node]
	if g == nil {
		node = strings.Clone(node)
		g = &nodeSpans{resource: b.resource(node)}
		b.byNode[node], b.groups, b.size = g, append(b.groups, g), b.size+groupMax
	}
	g.spans = append(g.spans, b.span...)
	b.size += len(b.span)
	b.spans++
	return nil
}

func (b *spanBatcher) flush() error {
	b.body = b.encoding.appendBatch(b.body[:0], b.groups)
	batch := Batch{b.body, b.spans}
	clear(b.byNode)
	b.groups, b.size, b.spans = nil, 0, 0
	return b.out(batch)
}
