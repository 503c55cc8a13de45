package runtimeseed

import (
	"runtime"
	"testing"
)

// TestQuiet: between SetAside and PutBack, nothing is added to the runtime's type cache. Normally
// that happens at one draw in 1024.
func TestQuiet(t *testing.T) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	s := New(1, 0)
	s.SetAside()
	defer s.PutBack()
	for n := range 6000 {
		if cheaprand()&1023 == 0 {
			t.Fatalf("draw %d adds to the cache", n)
		}
	}
}
