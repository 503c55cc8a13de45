package runtimeseed

import (
	"reflect"
	"testing"
)

// thread has the fields of the runtime's m that this package needs.
type thread[Draws, Turns any] struct {
	_            uintptr
	p            uintptr
	chacha8      Draws
	cheaprand    Turns
	pcvalueCache struct{ inUse int }
}

// A runtime that has changed one generator must not cost the other, and is never written blindly.
func TestLookAtOtherRuntimes(t *testing.T) {
	processor := reflect.TypeOf(struct{ _, schedtick uint32 }{})
	for _, c := range []struct {
		name string
		m, p any
		want Reach
	}{
		{"a state of 64 bits", thread[chacha8, uint64]{p: 1, chacha8: chacha8{}, cheaprand: 1, pcvalueCache: struct{ inUse int }{}}, processor, Everything},
		{"Go 1.27", thread[chacha8, uint32]{}, processor, Everything},
		{"another generator for selects", thread[chacha8, [2]uint32]{}, processor, Timeouts},
		{"another scheduler", thread[chacha8, uint32]{}, nil, Timeouts},
		{"another generator for math/rand", thread[[4]uint64, uint32]{}, processor, OwnTimeouts},
		{"another generator of the same size", thread[[38]uint64, uint32]{}, processor, OwnTimeouts},
		{"no type information", nil, nil, OwnTimeouts},
	} {
		p, _ := c.p.(reflect.Type)
		if got := look(reflect.TypeOf(c.m), p).reach(); got != c.want {
			t.Errorf("%s: got reach %d, want %d", c.name, got, c.want)
		}
	}
}
