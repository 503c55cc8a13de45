package app

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"time"
	"unsafe"
)

// The limits of a state that is compared.
const (
	FieldsMax = 50_000
	bytesMax  = 16 << 20 // of paths and values

	stepsMax = 20 * FieldsMax // values visited, with or without fields
	pathMax  = 16 << 10       // bytes. It bounds the depth of the recursion
)

// stateWalker turns values into fields. It reuses its buffers, since the cluster's process rarely collects garbage.
// The hash is a sum, so it needs no sorting, and does not depend on the order of a map.
type stateWalker struct {
	layouts map[reflect.Type]*typeLayout
	local   map[string]bool         // paths to set aside
	ignore  []*ignorePattern        // paths to leave out
	open    map[typedPointer]string // the paths of values that are being read. Other pointers to them become references

	path         []byte
	text         []byte
	fields       []stateField
	hash         uint64
	aside        []FieldChange // the values at local paths, in New
	unseen       string        // describes a handle
	trees        int           // how many nodes of trees contain the current value
	steps, bytes int
}

type typedPointer struct {
	to unsafe.Pointer
	as reflect.Type
}

func pointerOf(v reflect.Value) typedPointer { return typedPointer{v.UnsafePointer(), v.Type()} }

func newWalker() *stateWalker {
	return &stateWalker{layouts: map[reflect.Type]*typeLayout{}, open: map[typedPointer]string{}}
}

var answers = struct {
	sync.Mutex
	*stateWalker
}{stateWalker: newWalker()}

// Flatten reads what Apply has returned. An error stands for its text. A value beyond the limits has one field that says so.
func Flatten(answer any) State {
	if answer == nil {
		return State{}
	}
	answers.Lock()
	defer answers.Unlock()
	if answers.read(&answer); answers.full() {
		answers.read("too large to compare")
	}
	return answers.state()
}

// read replaces the walker's fields with those of a value.
func (w *stateWalker) read(value any) {
	clear(w.open)
	*w = stateWalker{layouts: w.layouts, local: w.local, ignore: w.ignore, open: w.open, path: w.path[:0], text: w.text[:0], fields: w.fields[:0]}
	w.walk(reflect.ValueOf(value))
}

func (w *stateWalker) full() bool {
	return len(w.fields) > FieldsMax || w.bytes+len(w.text) > bytesMax || w.steps > stepsMax
}

// state returns a copy of what was read.
func (w *stateWalker) state() State {
	w.sort(w.fields)
	return State{string(w.text), slices.Clone(w.fields), w.hash}
}

func (w *stateWalker) sort(fields []stateField) {
	slices.SortFunc(fields, func(a, b stateField) int {
		if order := bytes.Compare(w.text[a.start:a.middle], w.text[b.start:b.middle]); order != 0 {
			return order
		}
		return bytes.Compare(w.text[a.middle:a.end], w.text[b.middle:b.end])
	})
}

func (w *stateWalker) layout(t reflect.Type) *typeLayout {
	l := w.layouts[t]
	if l == nil {
		l = layoutOf(t)
		w.layouts[t] = l
	}
	return l
}

// add adds a field at the current path.
func (w *stateWalker) add(value []byte) {
	if w.ignores() {
		return
	}
	if w.local[string(w.path)] {
		w.aside = append(w.aside, FieldChange{Path: string(w.path), New: string(value)})
		return
	}
	start := len(w.text)
	if w.text = append(w.text, w.path...); len(w.path) == 0 {
		w.text = append(w.text, rootPath...)
	}
	middle := len(w.text)
	w.text = append(w.text, value...)
	w.fields = append(w.fields, stateField{uint32(start), uint32(middle), uint32(len(w.text)), w.trees > 0})
	w.hash += hashField(w.text[start:], middle-start)
}

func (w *stateWalker) addText(text string) { w.walk(reflect.ValueOf(text)) }

// walk adds the fields of v. Nil and empty values have none, so they are equal.
func (w *stateWalker) walk(v reflect.Value) {
	if len(w.path) > pathMax {
		w.steps += stepsMax
	}
	w.steps++
	if w.ignores() || !v.IsValid() || w.full() {
		return
	}
	if isScalar(v.Kind()) {
		if v.Kind() == reflect.String {
			w.bytes += v.Len()
		}
		var buffer [valueMax + 32]byte
		w.add(appendScalar(buffer[:0], v))
		return
	}
	l := w.layout(v.Type())
	if v.Kind() == reflect.Struct || v.Kind() == reflect.Array || l.form == stringer {
		v = addressable(v)
	}
	switch l.form {
	case plain:
		w.walkKind(v, l)
	case machinery:
	case handle:
		w.noteHandle(v)
	case instant:
		var buffer [48]byte
		w.add(v.Addr().Interface().(*time.Time).UTC().AppendFormat(buffer[:0], time.RFC3339Nano))
	case stringer:
		w.addText(fmt.Sprint(v.Addr().Interface()))
	case atomicValue:
		if load := v.Addr().MethodByName("Load"); load.IsValid() {
			w.walk(load.Call(nil)[0])
		}
	default:
		w.walkContainer(v, l)
	}
}

func (w *stateWalker) walkKind(v reflect.Value, l *typeLayout) {
	switch v.Kind() {
	case reflect.Interface:
		w.walkInterface(v)
	case reflect.Struct:
		w.walkStruct(v, l)
	case reflect.Array, reflect.Slice:
		w.walkSequence(v)
	case reflect.Pointer, reflect.Map:
		if v.IsNil() || !w.enter(v) {
			return
		}
		if v.Kind() == reflect.Map {
			w.walkMap(v)
		} else {
			w.walk(v.Elem())
		}
		delete(w.open, pointerOf(v))
	}
}

// enter opens a pointer or map. If it is open already, enter adds a reference, and returns false.
func (w *stateWalker) enter(v reflect.Value) bool {
	if path, ok := w.open[pointerOf(v)]; ok {
		w.add([]byte("&" + cmp.Or(path, rootPath)))
		return false
	}
	w.bytes += len(w.path)
	w.open[pointerOf(v)] = string(w.path)
	return true
}

// walkInterface adds the dynamic type only where it carries meaning. Decoders change it, from int to float64 for example.
func (w *stateWalker) walkInterface(v reflect.Value) {
	if v.IsNil() {
		return
	}
	if err, ok := v.Interface().(error); ok {
		w.add(appendQuoted([]byte("error "), fmt.Sprint(err))) // Sprint survives a nil pointer
		return
	}
	before := len(w.fields)
	w.walk(v.Elem())
	inner := reflect.Indirect(v.Elem())
	if inner.Kind() == reflect.Struct && inner.Type().Name() != "" && w.layout(inner.Type()).form == plain && (v.NumMethod() > 0 || len(w.fields) == before) {
		end := w.pushName("(type)")
		w.add([]byte(inner.Type().Name()))
		w.path = w.path[:end]
	}
}

// walkStruct holds the struct's locks if they are free, since the state machine may have goroutines. Waiting could stop virtual time.
func (w *stateWalker) walkStruct(v reflect.Value, l *typeLayout) {
	for _, i := range l.locks {
		switch lock := fieldOf(v, i).Addr().Interface().(type) {
		case *sync.Mutex:
			if lock.TryLock() {
				defer lock.Unlock()
			}
		case *sync.RWMutex:
			if lock.TryRLock() {
				defer lock.RUnlock()
			}
		}
	}
	for _, m := range l.members {
		end := w.pushName(m.name)
		w.walk(fieldOf(v, m.index))
		w.path = w.path[:end]
	}
}

func (w *stateWalker) walkSequence(v reflect.Value) {
	switch {
	case v.Len() == 0:
	case v.Type().Elem().Kind() == reflect.Uint8:
		w.addText(unsafe.String(unsafe.SliceData(v.Bytes()), v.Len()))
	case w.isGraph(v):
		w.walkGraph(v)
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Interface: // it may contain itself
		if w.enter(v) {
			w.walkIndexes(v)
			delete(w.open, pointerOf(v))
		}
	default:
		w.walkIndexes(v)
	}
}

func (w *stateWalker) walkIndexes(v reflect.Value) {
	for i := 0; i < v.Len() && !w.full(); i++ {
		w.element(w.pushIndex(i), v.Index(i))
	}
}

func (w *stateWalker) walkMap(v reflect.Value) {
	if v.Len() == 0 {
		return
	}
	if w.isGraph(v) {
		w.walkGraph(v)
		return
	}
	key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
	for pairs := v.MapRange(); pairs.Next() && !w.full(); {
		key.SetIterKey(pairs)
		value.SetIterValue(pairs)
		w.element(w.pushKey(key), value)
	}
}

// element adds an element of a collection, and cuts the path back to end.
func (w *stateWalker) element(end int, v reflect.Value) {
	before := len(w.fields) + len(w.aside)
	w.walk(v)
	w.endElement(end, before)
}

// endElement gives an element without fields one, since its presence is state.
func (w *stateWalker) endElement(end, before int) {
	if len(w.fields)+len(w.aside) == before {
		w.add([]byte("{}"))
	}
	w.path = w.path[:end]
}

// pushName extends the path, and returns where it ended before. So do pushIndex and pushKey.
func (w *stateWalker) pushName(name string) (end int) {
	if end = len(w.path); end > 0 {
		w.path = append(w.path, '.')
	}
	w.path = append(w.path, name...)
	return end
}

func (w *stateWalker) pushIndex(i int) (end int) {
	end = len(w.path)
	w.path = append(strconv.AppendInt(append(w.path, '['), int64(i), 10), ']')
	return end
}

func (w *stateWalker) pushKey(key reflect.Value) (end int) {
	end = len(w.path)
	w.path = append(w.path, '[')
	if key.Kind() == reflect.Interface {
		key = key.Elem()
	}
	if isScalar(key.Kind()) {
		w.path = append(appendScalar(w.path, key), ']')
		return end
	}
	// Read the key like a value, and move its fields into the path.
	fields, text, hash := len(w.fields), len(w.text), w.hash
	w.walk(key)
	w.sort(w.fields[fields:])
	for i, f := range w.fields[fields:] {
		if i > 0 {
			w.path = append(w.path, ',')
		}
		w.path = append(w.path, w.text[f.middle:f.end]...)
	}
	if !w.full() {
		w.fields, w.text, w.hash = w.fields[:fields], w.text[:text], hash
	}
	w.path = append(w.path, ']')
	return end
}

// noteHandle keeps the first handle in the order of paths.
func (w *stateWalker) noteHandle(v reflect.Value) {
	if v.Kind() != reflect.Struct && v.IsZero() {
		return
	}
	if v.Type() == reflect.TypeFor[os.File]() {
		if f := v.Addr().Interface().(*os.File); v.IsZero() || f == os.Stdout || f == os.Stderr || f.Name() == os.DevNull {
			return
		}
	}
	if text := fmt.Sprintf("%s (%s)", cmp.Or(string(w.path), rootPath), v.Type()); w.unseen == "" || text < w.unseen {
		w.unseen = text
	}
}

func addressable(v reflect.Value) reflect.Value {
	if v.CanAddr() {
		return v
	}
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}

// fieldOf returns a field of an addressable struct, as if it were exported.
func fieldOf(v reflect.Value, i int) reflect.Value { return exported(v.Field(i)) }

func exported(f reflect.Value) reflect.Value {
	if !f.IsValid() || f.CanInterface() || isScalar(f.Kind()) {
		return f
	}
	return reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Elem()
}
