// Package persisttest checks that package persist gets every field of a type.
package persisttest

import (
	"reflect"
	"testing"

	"raftscope/replay/persist"
)

// Options describe what reflection cannot find out.
type Options struct {
	Constants []any                  // pointers to use for their types, in place of new values
	Holds     map[reflect.Type][]any // for each interface, nil pointers of the types that it can hold
}

// Complete sets every field that a T can reach, saves and loads it, and names the fields that are lost. Pointers of one type
// are all equal, and must still be afterward.
func Complete[T any](t *testing.T, fields func(*T, *persist.Codec), opt Options) {
	t.Helper()
	var full, loaded T
	f := filler{Options: opt, t: t, pointers: map[reflect.Type]reflect.Value{}}
	for _, p := range opt.Constants {
		f.pointers[reflect.TypeOf(p)] = reflect.ValueOf(p)
	}
	f.fill(reflect.ValueOf(&full).Elem(), 0)

	image := persist.Save(func(c *persist.Codec) { fields(&full, c) })
	if err := persist.Load(image, func(c *persist.Codec) { fields(&loaded, c) }); err != nil {
		t.Fatal(err)
	}
	comparer{t, map[uintptr]uintptr{}}.compare("the value", reflect.ValueOf(full), reflect.ValueOf(loaded))
}

type filler struct {
	Options
	t        *testing.T
	pointers map[reflect.Type]reflect.Value
}

// fill gives v a value that is not zero. nth tells the elements of a slice or map apart.
func (f filler) fill(v reflect.Value, nth int) {
	typ := v.Type()
	v = reflect.NewAt(typ, v.Addr().UnsafePointer()).Elem() // also if it is not exported
	switch kind := v.Kind(); {
	case v.CanInt(), v.CanUint():
		v.Set(reflect.ValueOf(nth + 1).Convert(typ))
	case kind == reflect.Bool:
		v.SetBool(true)
	case kind == reflect.String:
		v.SetString(string(rune('a' + nth)))
	case kind == reflect.Pointer:
		v.Set(f.pointer(typ))
	case kind == reflect.Interface && f.Holds[typ] != nil:
		v.Set(f.pointer(reflect.TypeOf(f.Holds[typ][nth])))
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			f.fill(field, 0)
		}
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(typ, f.length(typ), f.length(typ)))
		fallthrough
	case kind == reflect.Array:
		for i := range v.Len() {
			f.fill(v.Index(i), i)
		}
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(typ))
		for i := range f.length(typ) {
			v.SetMapIndex(f.filled(typ.Key(), i), f.filled(typ.Elem(), i))
		}
	default:
		f.t.Fatalf("cannot fill a %s", typ)
	}
}

// length returns how many elements a slice or map needs to have one of each type.
func (f filler) length(container reflect.Type) int { return max(1, len(f.Holds[container.Elem()])) }

func (f filler) filled(typ reflect.Type, nth int) reflect.Value {
	v := reflect.New(typ).Elem()
	f.fill(v, nth)
	return v
}

func (f filler) pointer(typ reflect.Type) reflect.Value {
	if !f.pointers[typ].IsValid() {
		f.pointers[typ] = reflect.New(typ.Elem())
		f.fill(f.pointers[typ].Elem(), 0)
	}
	return f.pointers[typ]
}

type comparer struct {
	t      *testing.T
	copies map[uintptr]uintptr
}

func (c comparer) compare(field string, want, got reflect.Value) {
	if !got.IsValid() || got.IsZero() && !want.IsZero() {
		c.t.Errorf("%s is lost. Add it to the method persist", field)
		return
	}

	switch want.Kind() {
	case reflect.Pointer:
		first, seen := c.copies[want.Pointer()]
		c.copies[want.Pointer()] = got.Pointer()
		if seen && first != got.Pointer() {
			c.t.Errorf("%s points to a copy of its own", field)
		}
		if !seen && !want.Equal(got) {
			c.compare(field, want.Elem(), got.Elem())
		}
	case reflect.Interface:
		c.compare(field, want.Elem(), got.Elem())
	case reflect.Struct:
		for i := range want.NumField() {
			c.compare(want.Type().Name()+"."+want.Type().Field(i).Name, want.Field(i), got.Field(i))
		}
	case reflect.Slice, reflect.Array:
		for i := range want.Len() {
			c.compare(field, want.Index(i), got.Index(i))
		}
	case reflect.Map:
		for _, key := range want.MapKeys() {
			c.compare(field, want.MapIndex(key), got.MapIndex(key))
		}
	default:
		if !want.Equal(got) {
			c.t.Errorf("%s is %v, want %v", field, got, want)
		}
	}
}
