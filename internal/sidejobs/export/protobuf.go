package export

import (
	"slices"

	"google.golang.org/protobuf/encoding/protowire"

	"raftscope/internal/base/human"
)

// ProtoField is the number of a field.
type ProtoField = protowire.Number

// ProtoMessage is the encoding of the fields that were added so far.
type ProtoMessage []byte

// Uint adds a varint. That is also the encoding of an enum, and of an int64 in two's complement.
func (m *ProtoMessage) Uint(f ProtoField, v uint64) {
	*m = protowire.AppendVarint(protowire.AppendTag(*m, f, protowire.VarintType), v)
}

// Fixed adds a fixed64.
func (m *ProtoMessage) Fixed(f ProtoField, v uint64) {
	*m = protowire.AppendFixed64(protowire.AppendTag(*m, f, protowire.Fixed64Type), v)
}

// Bytes adds bytes, or a message that is already encoded.
func (m *ProtoMessage) Bytes(f ProtoField, b []byte) {
	*m = protowire.AppendBytes(protowire.AppendTag(*m, f, protowire.BytesType), b)
}

// Text adds a string, after [human.Clean]. Readers refuse invalid UTF-8, and some print strings to a terminal.
func (m *ProtoMessage) Text(f ProtoField, s string) {
	*m = protowire.AppendString(protowire.AppendTag(*m, f, protowire.BytesType), human.Clean(s))
}

// Nested adds a message with the fields that fill adds to m.
func (m *ProtoMessage) Nested(f ProtoField, fill func()) {
	*m = protowire.AppendTag(*m, f, protowire.BytesType)
	start := len(*m)
	fill()
	var size [10]byte
	*m = slices.Insert(*m, start, protowire.AppendVarint(size[:0], uint64(len(*m)-start))...)
}
