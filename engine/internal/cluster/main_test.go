package cluster

import (
	"os"
	"runtime"
	"testing"
)

func TestMain(m *testing.M) {
	runtime.MemProfileRate = 0 // profiling draws random numbers
	os.Exit(m.Run())
}
