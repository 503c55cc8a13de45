package payload

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"reflect"
	"slices"
	"strconv"
	"time"
)

// Limits of one answer. What is beyond them is neither shown nor compared. They also end cycles.
const (
	valuesMax = 4096
	depthMax  = 16
	bytesMax  = 1 << 20 // of all its strings
)

// Partial begins the text of an answer that is beyond those limits.
const Partial = "(only a part) "

// Answer returns a text and a hash for what FSM.Apply has returned. The text is printable, and empty for nil. What the mode does not
// read appears as its type, like <*kv.Result>. Equal answers have equal hashes, also in different processes. See [Hash].
func (m Mode) Answer(index uint64, answer any) (text string, hash uint32) {
	p := valuePrinter{mode: m, sum: uint32(index)}
	if answer != nil {
		p.dynamic(reflect.ValueOf(answer))
	}
	if p.isCut {
		p.text = append([]byte(Partial), p.text...)
	}
	return p.String(), cmp.Or(p.sum, 1)
}

// valuePrinter writes a value much like a Go literal.
type valuePrinter struct {
	mode Mode
	text []byte // only its beginning
	sum  uint32 // of all of it

	values, depth, bytes int  // so far
	isCut                bool // a limit has left something out
}

func (p *valuePrinter) String() string { return shorten(string(p.text), answerMax) }

func (p *valuePrinter) hash(s string) { p.sum = crc32.Update(p.sum, crc32.IEEETable, []byte(s)) }

func (p *valuePrinter) write(s string) {
	p.hash(s)
	if len(p.text) <= answerMax {
		p.text = append(p.text, s...)
	}
}

func (p *valuePrinter) leaveOut() {
	p.write(ellipsis)
	p.isCut = true
}

// room returns how many of some more bytes the printer may read.
func (p *valuePrinter) room(bytes int) int {
	left := bytesMax - p.bytes
	p.isCut = p.isCut || bytes > left
	return min(bytes, left)
}

// dynamic writes the value in an interface.
func (p *valuePrinter) dynamic(v reflect.Value) {
	if message, ok := p.mode.messageOf(v); ok {
		p.write("error(")
		p.quote(message)
		p.write(")")
		return
	}

	p.hash(v.Type().String())
	if isError(v) && p.reads(v) { // its type says more than its fields
		p.write(v.Type().String() + "(")
		defer p.write(")")
	}
	p.value(v)
}

// reads reports whether the printer may look into a value.
func (p *valuePrinter) reads(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer, reflect.Uintptr: // addresses differ between nodes
		return false
	case reflect.Pointer:
		return p.mode == Deep || v.IsNil() || isLibraryError(v)
	case reflect.Slice:
		return p.mode == Deep || v.Len() == 0
	case reflect.Map:
		return p.mode == Deep && v.Len() <= valuesMax && keyOrder(v.Type().Key()) != nil
	}
	return !isTime(v) || v.CanInterface()
}

func (p *valuePrinter) value(v reflect.Value) {
	p.values++
	p.depth++
	defer func() { p.depth-- }()

	switch kind := v.Kind(); {
	case p.depth > depthMax:
		p.leaveOut()
	case !p.reads(v) && kind == reflect.Slice:
		p.write(fmt.Sprintf("<%s of %d>", v.Type(), v.Len()))
	case !p.reads(v):
		p.write("<" + v.Type().String() + ">")
	case isTime(v): // its fields also have a zone and a monotonic clock, which a snapshot changes
		p.write(v.Convert(timeType).Interface().(time.Time).UTC().Format(time.RFC3339Nano))
	case kind == reflect.Interface, kind == reflect.Pointer:
		p.target(v)
	case kind == reflect.Struct:
		p.fields(v)
	case kind == reflect.Map:
		p.pairs(v)
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		p.quote(string(v.Bytes()[:p.room(v.Len())]))
	case kind == reflect.Slice, kind == reflect.Array:
		p.list("[", "]", v.Len(), func(i int) { p.value(v.Index(i)) })
	case kind == reflect.String:
		p.quote(v.String())
	default:
		p.write(scalar(v))
	}
}

// target writes what an interface or a pointer holds.
func (p *valuePrinter) target(v reflect.Value) {
	switch {
	case v.IsNil():
		p.write("nil")
	case v.Kind() == reflect.Interface:
		p.dynamic(v.Elem())
	default:
		p.value(v.Elem())
	}
}

// fields writes a struct. If it has exported fields, the others are mostly bookkeeping, as in a protobuf message. So those that
// are zero only go into the hash.
func (p *valuePrinter) fields(v reflect.Value) {
	hidesZeros := hasExportedField(v.Type())
	start := len(p.text) + len("{")
	end := start // of the text that stays

	p.list("{", "}", v.NumField(), func(i int) {
		if end == start { // no separator comes before the first field that stays
			p.cutText(start)
		}

		field := v.Type().Field(i)
		p.write(field.Name + ": ")
		p.value(v.Field(i))

		isPrivate := !field.IsExported() && !field.Anonymous // an embedded struct can have exported fields
		if hidesZeros && isPrivate && v.Field(i).IsZero() {
			p.cutText(end)
		} else {
			end = len(p.text)
		}
	})
}

// cutText takes back the text after some bytes, and leaves the hash as it is.
func (p *valuePrinter) cutText(size int) { p.text = p.text[:min(len(p.text), size)] }

func hasExportedField(t reflect.Type) bool {
	for i := range t.NumField() {
		if t.Field(i).IsExported() {
			return true
		}
	}
	return false
}

func (p *valuePrinter) pairs(v reflect.Value) {
	keys := v.MapKeys()
	slices.SortFunc(keys, keyOrder(v.Type().Key()))
	p.list("{", "}", len(keys), func(i int) {
		p.value(keys[i])
		p.write(": ")
		p.value(v.MapIndex(keys[i]))
	})
}

func (p *valuePrinter) list(opening, closing string, n int, item func(i int)) {
	p.write(opening)
	for i := range n {
		if i > 0 {
			p.write(", ")
		}
		if p.values >= valuesMax {
			p.leaveOut()
			break
		}
		item(i)
	}
	p.write(closing)
}

func (p *valuePrinter) quote(s string) {
	s = s[:p.room(len(s))]
	p.bytes += len(s)

	shown := min(len(s), answerMax)
	p.write(strconv.Quote(s[:shown]))
	p.hash(s[shown:])
}

// scalar formats a number or a bool. Package fmt would call its String method.
func scalar(v reflect.Value) string {
	switch {
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat():
		return strconv.FormatFloat(v.Float(), 'g', -1, v.Type().Bits())
	case v.CanComplex():
		return strconv.FormatComplex(v.Complex(), 'g', -1, v.Type().Bits())
	}
	return strconv.FormatBool(v.Bool())
}

// keyOrder returns an order of a map's keys that is the same on each node, or nil.
func keyOrder(key reflect.Type) func(a, b reflect.Value) int {
	switch zero := reflect.Zero(key); {
	case key.Kind() == reflect.String:
		return func(a, b reflect.Value) int { return cmp.Compare(a.String(), b.String()) }
	case zero.CanInt():
		return func(a, b reflect.Value) int { return cmp.Compare(a.Int(), b.Int()) }
	case zero.CanUint() && key.Kind() != reflect.Uintptr:
		return func(a, b reflect.Value) int { return cmp.Compare(a.Uint(), b.Uint()) }
	}
	return nil
}

var timeType = reflect.TypeFor[time.Time]()

func isTime(v reflect.Value) bool {
	return v.Kind() == reflect.Struct && v.Type().ConvertibleTo(timeType)
}
