package tier

import (
	"flag"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// childVariable has the name of the test for which OwnProcess has started this process.
const childVariable = "RAFTSCOPE_TEST_PROCESS"

// OwnProcess lets a subtest run in parallel although it sets variables or changes the directory. It starts the test binary again
// for only that subtest, and takes over its result and its output. It returns true in that process, where the subtest continues:
//
//	if !tier.OwnProcess(t) {
//		return
//	}
func OwnProcess(t *testing.T) (isInside bool) {
	t.Helper()
	if os.Getenv(childVariable) == t.Name() {
		return true
	}
	t.Parallel()

	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	child := exec.CommandContext(t.Context(), self, childArgs(t.Name())...)
	child.Env = append(os.Environ(), childVariable+"="+t.Name())
	out, err := child.CombinedOutput()

	t.Output().Write(out)
	if err != nil {
		t.Errorf("its process has failed: %v", err)
	}
	return false
}

// childArgs returns the flags for a process that runs one subtest. The levels of -run below that subtest still apply.
func childArgs(name string) []string {
	levels := strings.Split(name, "/")
	for i, level := range levels {
		levels[i] = "^" + regexp.QuoteMeta(level) + "$"
	}
	if asked := strings.Split(flag.Lookup("test.run").Value.String(), "/"); len(asked) > len(levels) {
		levels = append(levels, asked[len(levels):]...)
	}

	args := []string{"-test.run=" + strings.Join(levels, "/")}
	if testing.Verbose() {
		args = append(args, "-test.v")
	}
	flag.Visit(func(f *flag.Flag) {
		if isOwn(f) || f.Name == "test.timeout" || f.Name == "test.skip" {
			args = append(args, "-"+f.Name+"="+f.Value.String())
		}
	})
	return args
}
