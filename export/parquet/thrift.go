package parquet

import "encoding/binary"

// thrift is an unfinished struct in Thrift's compact protocol (doc/specs/thrift-compact-protocol.md in github.com/apache/thrift).
// Its methods work like append. Each takes the ID of a field, which must be 1 to 15 higher than the last one.
type thrift struct {
	b  []byte
	id byte
}

// The types of fields, and of the elements of lists.
const (
	thriftTrue   = 1
	thriftI32    = 5
	thriftI64    = 6
	thriftBinary = 8
	thriftList   = 9
	thriftStruct = 12
)

func (t thrift) field(id, typ byte) thrift { return thrift{append(t.b, (id-t.id)<<4|typ), id} }

func (t thrift) list(id, typ byte, n int) thrift {
	t = t.field(id, thriftList)
	if t.b = append(t.b, byte(min(n, 15))<<4|typ); n >= 15 {
		t.b = binary.AppendUvarint(t.b, uint64(n))
	}
	return t
}

func (t thrift) yes(id byte) thrift              { return t.field(id, thriftTrue) }
func (t thrift) i32(id byte, n int) thrift       { return t.field(id, thriftI32).putInt(int64(n)) }
func (t thrift) i64(id byte, n int64) thrift     { return t.field(id, thriftI64).putInt(n) }
func (t thrift) text(id byte, s string) thrift   { return t.field(id, thriftBinary).putText(s) }
func (t thrift) nested(id byte, s thrift) thrift { return t.field(id, thriftStruct).putStruct(s) }

func (t thrift) i32s(id byte, all ...int) thrift {
	t = t.list(id, thriftI32, len(all))
	for _, n := range all {
		t = t.putInt(int64(n))
	}
	return t
}

func (t thrift) texts(id byte, all ...string) thrift {
	t = t.list(id, thriftBinary, len(all))
	for _, s := range all {
		t = t.putText(s)
	}
	return t
}

func (t thrift) structs(id byte, all ...thrift) thrift {
	t = t.list(id, thriftStruct, len(all))
	for _, s := range all {
		t = t.putStruct(s)
	}
	return t
}

// end returns the finished struct.
func (t thrift) end() []byte { return append(t.b, 0) }

func (t thrift) putInt(n int64) thrift     { return thrift{binary.AppendVarint(t.b, n), t.id} }
func (t thrift) putStruct(s thrift) thrift { return thrift{append(t.b, s.end()...), t.id} }

func (t thrift) putText(s string) thrift {
	return thrift{append(binary.AppendUvarint(t.b, uint64(len(s))), s...), t.id}
}
