package runtimeseed

import (
	"errors"
	"testing"
)

func TestSetMutexClockSaysWhyItFails(t *testing.T) {
	missing := func(string) (from, to uintptr) { return 0, 0 }
	unmapped := func(string) (from, to uintptr) { return 0x2000, 0x2010 }
	for _, dryRun := range []bool{true, false} {
		if SetMutexClock(missing, dryRun) == nil {
			t.Error("got no error without the function")
		}
		if err := SetMutexClock(unmapped, dryRun); !errors.Is(err, ErrNoMprotect) {
			t.Errorf("got %v, expected that mprotect refuses", err)
		}
	}
}
