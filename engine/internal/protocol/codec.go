package protocol

import (
	"encoding/binary"
	"errors"
	"reflect"
	"strings"
)

// Reports are sent at moments that real time decides. The encoders of Go's library have pools and caches that raft or a user's
// app may share, and filling those draws random numbers. So reports have an encoding of their own, which keeps no state.
//
// A number is a varint. A string, a slice or a pointer begins with its length, and a struct is its fields in order.

// errMalformed means that a payload is no report of this program.
var errMalformed = errors.New("it is malformed. Was the program replaced while it ran?")

// Encode returns the payload of a report's frame.
func (r Report) Encode() []byte { return appendValue(nil, reflect.ValueOf(r)) }

// DecodeReport is the inverse of Report.Encode. Empty slices become nil, and strings become valid UTF-8.
func DecodeReport(payload []byte) (Report, error) {
	var r Report
	d := reportDecoder{rest: payload}
	d.value(reflect.ValueOf(&r).Elem())
	if d.failed || len(d.rest) > 0 {
		return Report{}, errMalformed
	}
	return r, nil
}

// appendValue panics on a kind that no report has.
func appendValue(b []byte, v reflect.Value) []byte {
	switch v.Kind() {
	case reflect.Bool:
		return appendBool(b, v.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return binary.AppendUvarint(b, uint64(v.Int()))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return binary.AppendUvarint(b, v.Uint())
	case reflect.String:
		b = binary.AppendUvarint(b, uint64(v.Len()))
		return append(b, v.String()...)
	case reflect.Pointer:
		b = appendBool(b, !v.IsNil())
		if v.IsNil() {
			return b
		}
		return appendValue(b, v.Elem())
	case reflect.Slice:
		b = binary.AppendUvarint(b, uint64(v.Len()))
		for i := range v.Len() {
			b = appendValue(b, v.Index(i))
		}
		return b
	case reflect.Struct:
		for i := range v.NumField() {
			b = appendValue(b, v.Field(i))
		}
		return b
	}
	panic("a report cannot hold a " + v.Type().String())
}

func appendBool(b []byte, set bool) []byte {
	if set {
		return append(b, 1)
	}
	return append(b, 0)
}

// reportDecoder reads what appendValue has written. After a failure, it only reads zeros.
type reportDecoder struct {
	rest   []byte
	failed bool
}

// value sets v, which must be zero.
func (d *reportDecoder) value(v reflect.Value) {
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(d.number() != 0)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(int64(d.number()))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		v.SetUint(d.number())
	case reflect.String:
		v.SetString(d.text())
	case reflect.Pointer:
		if d.number() != 0 {
			v.Set(reflect.New(v.Type().Elem()))
			d.value(v.Elem())
		}
	case reflect.Slice:
		n := d.length()
		v.Grow(n)
		v.SetLen(n)
		for i := range n {
			d.value(v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			d.value(v.Field(i))
		}
	}
}

func (d *reportDecoder) number() uint64 {
	n, size := binary.Uvarint(d.rest)
	if size <= 0 {
		d.fail()
		return 0
	}
	d.rest = d.rest[size:]
	return n
}

// length returns a number of elements. Each takes at least one byte, which bounds what a wrong length can allocate.
func (d *reportDecoder) length() int {
	n := d.number()
	if n > uint64(len(d.rest)) {
		d.fail()
		return 0
	}
	return int(n)
}

// text replaces invalid UTF-8, because the errors of a user's app end up on the screen.
func (d *reportDecoder) text() string {
	n := d.length()
	raw := d.rest[:n]
	d.rest = d.rest[n:]
	return strings.ToValidUTF8(string(raw), "\uFFFD")
}

func (d *reportDecoder) fail() {
	d.failed = true
	d.rest = nil
}
