// Package protobuf encodes messages of Protocol Buffers field by field, without generated code.
package protobuf

import (
	"slices"

	"google.golang.org/protobuf/encoding/protowire"

	"raftscope/internal/base/human"
)

// Field is the number of a field.
type Field = protowire.Number

// Message is the encoding of the fields that were added so far.
type Message []byte

// Uint adds a varint. That is also the encoding of an enum, and of an int64 in two's complement.
func (m *Message) Uint(f Field, v uint64) {
	*m = protowire.AppendVarint(protowire.AppendTag(*m, f, protowire.VarintType), v)
}

// Fixed adds a fixed64.
func (m *Message) Fixed(f Field, v uint64) {
	*m = protowire.AppendFixed64(protowire.AppendTag(*m, f, protowire.Fixed64Type), v)
}

// Bytes adds bytes, or a message that is already encoded.
func (m *Message) Bytes(f Field, b []byte) {
	*m = protowire.AppendBytes(protowire.AppendTag(*m, f, protowire.BytesType), b)
}

// Text adds a string, after [human.Clean]. Readers refuse invalid UTF-8, and some print strings to a terminal.
func (m *Message) Text(f Field, s string) {
	*m = protowire.AppendString(protowire.AppendTag(*m, f, protowire.BytesType), human.Clean(s))
}

// Nested adds a message with the fields that fill adds to m.
func (m *Message) Nested(f Field, fill func()) {
	*m = protowire.AppendTag(*m, f, protowire.BytesType)
	start := len(*m)
	fill()
	var size [10]byte
	*m = slices.Insert(*m, start, protowire.AppendVarint(size[:0], uint64(len(*m)-start))...)
}
