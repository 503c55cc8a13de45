//go:build slow

package engine

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"raftscope/internal/testing/tier"
)

// The test runs itself again, in a process that has given up ptrace.
func TestAppWithoutPtrace(t *testing.T) {
	tier.Slow(t)
	const inner = "RAFTSCOPE_TEST_NO_PTRACE"
	if os.Getenv(inner) == "" {
		cmd := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), inner+"=1")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
		return
	}
	line := withApp(t)
	if err := forbidPtrace(); err != 0 {
		t.Skip("this kernel has no seccomp")
	}
	do(t, start(t, "cluster", SessionOptions{}), "run until leader")
	if support, _ := KnownSupport(); support.Shortfall() != "" {
		t.Errorf("without an app, got %q", support.Shortfall())
	}
	expectMapsAreBlamed(t, line)
	if support, _ := KnownSupport(); !strings.Contains(support.Shortfall(), "allow ptrace") {
		t.Errorf("with an app, got %q", support.Shortfall())
	}
}

// forbidPtrace makes ptrace fail on all threads, as in a container.
func forbidPtrace() unix.Errno {
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS},
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_PTRACE, Jf: 1},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EPERM)},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}

	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
	_, _, errno := unix.RawSyscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC, uintptr(unsafe.Pointer(&program)))
	return errno
}
