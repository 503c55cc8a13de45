package runtimeseed

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

// quietAtInit is the number of draws that were left, during initialization, until one fills a cache.
var quietAtInit = func() (n int) {
	for cheaprand()&1023 != 0 {
		n++
	}
	return n
}()

// Without package early, this fails in 199 runs of 200.
func TestInitializationFillsNoCache(t *testing.T) {
	if runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
		t.Skip("the runtime may have another generator here")
	}
	if quietAtInit < 5500 {
		t.Errorf("draw %d would have filled a cache, expected none of 5500", quietAtInit)
	}
}

func TestEarlyComesFirst(t *testing.T) {
	self := exec.Command(os.Args[0], "-test.list=^$")
	self.Env = append(os.Environ(), "GODEBUG=inittrace=1")
	out, err := self.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	_, later, _ := strings.Cut(string(out), "init raftscope/engine/internal/runtimeseed/early ")
	if !strings.Contains(later, "init os ") { // which fmt needs
		t.Errorf("expected package early before os:\n%s", out)
	}
}
