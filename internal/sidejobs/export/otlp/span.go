package otlp

import (
	"encoding/binary"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
)

// These limits and export.ListMax keep the largest span below batchMax, even in JSON with every character escaped.
const (
	nameMax       = 64   // bytes of a name, key or role
	nodeMax       = 256  // bytes of the name of a node or a recording
	textMax       = 1024 // bytes of a value
	attributesMax = 64
)

// span has the fields of OTLP's message Span that raftscope uses. Its texts are clean, see [cut].
type span struct {
	trace      traceID
	id, parent spanID // parent is zero for a root
	name       string
	kind       spanKind
	start, end uint64 // nanoseconds since 1970
	attributes []spanAttribute
	events     []spanEvent
	links      []spanLink
	failed     bool
	message    string // why it failed

	droppedAttributes, droppedEvents int
}

type (
	traceID [16]byte
	spanID  [8]byte
)

// spanKind has the numbers of OTLP's enum SpanKind.
type spanKind uint8

const (
	internal spanKind = 1
	server   spanKind = 2
	client   spanKind = 3
)

// statusError is STATUS_CODE_ERROR in OTLP's enum StatusCode.
const statusError = 2

// scopeName is the name of the instrumentation scope of all spans.
const scopeName = "raftscope"

type spanAttribute struct {
	key string
	replay.Value
}

func text(key, s string) spanAttribute {
	return spanAttribute{key, replay.Value{Text: cut(s, textMax), IsText: true}}
}

func number(key string, n int64) spanAttribute { return spanAttribute{key, replay.Value{Num: n}} }

type spanEvent struct {
	at   uint64
	name string
}

type spanLink struct {
	trace      traceID
	span       spanID
	attributes [2]spanAttribute
}

// add adds an attribute. OTLP forbids two with the same key, so a second one counts as dropped.
func (s *span) add(a spanAttribute) {
	if len(s.attributes) == attributesMax || slices.ContainsFunc(s.attributes, func(old spanAttribute) bool { return old.key == a.key }) {
		s.droppedAttributes++
		return
	}
	s.attributes = append(s.attributes, a)
}

// addText adds an attribute unless its value is empty.
func (s *span) addText(key, value string) {
	if value != "" {
		s.add(text(key, value))
	}
}

// cut returns at most size bytes of valid UTF-8 without control characters. A collector refuses a whole batch for one invalid byte.
func cut(s string, size int) string {
	const more = "…"
	if s = human.Clean(s); len(s) > size {
		return strings.ToValidUTF8(s[:size-len(more)], "") + more
	}
	return s
}

// idGenerator derives the IDs of traces and spans from numbers. They must look random, because back ends sample and shard by them.
type idGenerator struct{ high, low, span uint64 }

func (k idGenerator) traceID(root uint64) (id traceID) {
	binary.BigEndian.PutUint64(id[:], mix(k.high+root))
	binary.BigEndian.PutUint64(id[8:], mix(k.low+root))
	return id
}

func (k idGenerator) spanID(n uint64) (id spanID) {
	binary.BigEndian.PutUint64(id[:], mix(k.span+n))
	return id
}

// mix is the finalizer of SplitMix64. It maps different numbers to different ones, except that it avoids zero, which is no valid ID.
func mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return max(x^x>>31, 1)
}
