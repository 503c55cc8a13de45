// Package persist saves a graph of Go values as bytes, and loads it again in the same build. It is no file format.
//
// One function lists the fields of a type for both directions, so they cannot disagree:
//
//	func (v *vote) persist(c *persist.Codec) {
//		persist.Ints(c, &v.term, &v.seq)
//		persist.Strings(c, &v.who)
//	}
//
// Package persisttest finds the fields that such a list lacks.
package persist

import (
	"encoding/binary"
	"errors"
	"fmt"
)

// Fields passes all fields of a value to a codec.
type Fields func(*Codec)

// Image is a saved value.
type Image struct {
	Data  []byte
	Blobs [][]byte // none is empty; see Codec.Blob
}

// errMismatch means that an image is not one of the value that is loaded.
var errMismatch = errors.New("the saved state does not fit its type")

// Codec either saves the fields that it gets, or loads them.
type Codec struct {
	image  Image // what is saved so far, or left to load
	loads  bool
	failed bool

	numbers map[any]uint64 // of the pointers that are saved, from 1
	loaded  []any          // the same pointers, in order
}

// Save returns the image of a value.
func Save(value Fields) Image {
	c := &Codec{numbers: map[any]uint64{}}
	value(c)
	return c.image
}

// Load overwrites a value with an image. After errMismatch, the value is unusable.
func Load(from Image, value Fields) error {
	c := &Codec{image: from, loads: true}
	value(c)
	if c.failed || len(c.image.Data) > 0 || len(c.image.Blobs) > 0 {
		return errMismatch
	}
	return nil
}

// fail makes all later fields load as zero.
func (c *Codec) fail() {
	c.failed = true
	c.image = Image{}
}

// number saves n and returns it, or returns the number that it loads.
func (c *Codec) number(n uint64) uint64 {
	if !c.loads {
		c.image.Data = binary.AppendUvarint(c.image.Data, n)
		return n
	}

	n, size := binary.Uvarint(c.image.Data)
	if size <= 0 {
		c.fail()
		return 0
	}
	c.image.Data = c.image.Data[size:]
	return n
}

// length is number for a count of items that follow. Each takes at least a byte.
func (c *Codec) length(n int) int {
	count := c.number(uint64(n))
	if c.loads && count > uint64(len(c.image.Data)) {
		c.fail()
		return 0
	}
	return int(count)
}

// flag is number for a bool.
func (c *Codec) flag(set bool) bool {
	Bools(c, &set)
	return set
}

// Blob handles bytes that never change. The value and all its images share them, so a store can tell by their address that it
// already has them.
func (c *Codec) Blob(field *[]byte) {
	hasBytes := c.flag(len(*field) > 0)
	switch {
	case !hasBytes:
		set(c, field, nil)
	case !c.loads:
		c.image.Blobs = append(c.image.Blobs, *field)
	case len(c.image.Blobs) == 0:
		c.fail()
	default:
		*field = c.image.Blobs[0]
		c.image.Blobs = c.image.Blobs[1:]
	}
}

// set assigns a loaded value. Saving writes nothing, because other goroutines may be reading parts of the value.
func set[T any](c *Codec, field *T, to T) {
	if c.loads {
		*field = to
	}
}

// Bools handles up to 64 flags.
func Bools(c *Codec, fields ...*bool) {
	var bits uint64
	for i, field := range fields {
		if *field {
			bits |= 1 << i
		}
	}

	bits = c.number(bits)
	for i, field := range fields {
		set(c, field, bits&(1<<i) != 0)
	}
}

type integer interface {
	~int | ~int64 | ~uint8 | ~uint32 | ~uint64
}

// Int handles one number, such as an element of a Slice.
func Int[T integer](field *T, c *Codec) { set(c, field, T(c.number(uint64(*field)))) }

// Ints handles numbers of one type.
func Ints[T integer](c *Codec, fields ...*T) {
	for _, field := range fields {
		Int(field, c)
	}
}

// String handles one text, such as an element of a Slice.
func String(field *string, c *Codec) {
	n := c.length(len(*field))
	if !c.loads {
		c.image.Data = append(c.image.Data, *field...)
		return
	}

	*field = string(c.image.Data[:n])
	c.image.Data = c.image.Data[n:]
}

// Strings handles texts.
func Strings(c *Codec, fields ...*string) {
	for _, field := range fields {
		String(field, c)
	}
}

// Array handles elements whose number is fixed.
func Array[T any](c *Codec, all []T, element func(*T, *Codec)) {
	for i := range all {
		element(&all[i], c)
	}
}

// Slice handles a slice. It tells nil from empty, and so does Map.
func Slice[S ~[]T, T any](c *Codec, field *S, element func(*T, *Codec)) {
	isNil := c.flag(*field == nil)
	if isNil {
		set(c, field, nil)
		return
	}

	n := c.length(len(*field))
	if c.loads {
		*field = make(S, n)
	}
	Array(c, *field, element)
}

// Map handles a map.
func Map[K comparable, V any](c *Codec, field *map[K]V, key func(*K, *Codec), value func(*V, *Codec)) {
	isNil := c.flag(*field == nil)
	if isNil {
		set(c, field, nil)
		return
	}

	n := c.length(len(*field))
	if !c.loads {
		for k, v := range *field {
			key(&k, c)
			value(&v, c)
		}
		return
	}

	*field = make(map[K]V, n)
	for range n {
		var k K
		var v V
		key(&k, c)
		value(&v, c)
		(*field)[k] = v
	}
}

// Pointer handles a pointer to a value that is no part of another one. Equal pointers stay equal, so there may be cycles.
func Pointer[T any](c *Codec, field **T, target func(*T, *Codec)) {
	if c.loads {
		*field = loadPointer(c, target)
		return
	}

	n, isSaved := c.numbers[*field]
	if isSaved || *field == nil {
		c.number(n)
		return
	}
	c.numbers[*field] = c.number(uint64(len(c.numbers) + 1))
	target(*field, c)
}

func loadPointer[T any](c *Codec, target func(*T, *Codec)) *T {
	n := c.number(0)
	switch {
	case n == 0:
		return nil
	case n > uint64(len(c.loaded)):
		p := new(T)
		c.loaded = append(c.loaded, p)
		target(p, c)
		return p
	}

	p, fits := c.loaded[n-1].(*T)
	if !fits {
		c.fail()
	}
	return p
}

// To returns Pointer for the elements of a Slice or a Map.
func To[T any](target func(*T, *Codec)) func(**T, *Codec) {
	return func(field **T, c *Codec) { Pointer(c, field, target) }
}

// Case handles an interface if that holds a certain type, and reports whether it does.
type Case[I any] func(*I, *Codec) bool

// Holding returns the Case for a *T.
func Holding[I, T any](target func(*T, *Codec)) Case[I] {
	return func(field *I, c *Codec) bool {
		p, holds := any(*field).(*T)
		holds = c.flag(holds)
		if holds {
			Pointer(c, &p, target)
			set(c, field, any(p).(I))
		}
		return holds
	}
}

// Interface handles an interface. Saving panics if it has none of the cases.
func Interface[I any](c *Codec, field *I, cases ...Case[I]) {
	for _, handle := range cases {
		if done := handle(field, c); done {
			return
		}
	}

	if !c.loads {
		panic(fmt.Sprintf("persist: no case for %T", *field))
	}
	c.fail()
}
