package cli

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"raftscope/engine"
	"raftscope/internal/testing/tier"
)

// filterEnv makes the test binary install one of filters, for itself and its children.
const filterEnv = "RAFTSCOPE_TEST_FILTER"

const refuse = unix.SECCOMP_RET_ERRNO | uint32(unix.EPERM)

// filter answers a system call with an action, if its first argument has all bits of flags.
type filter struct {
	call, flags, action uint32
	says                string // the row of raftscope version
}

var filters = map[string]filter{
	"kill-ptrace":   {unix.SYS_PTRACE, 0, unix.SECCOMP_RET_KILL_PROCESS, "large maps +no: needs ptrace .a seccomp filter forbids it."},
	"refuse-ptrace": {unix.SYS_PTRACE, 0, refuse, "large maps +no: needs ptrace .operation not permitted."},
	"kill-clone":    {unix.SYS_CLONE, unix.CLONE_PARENT, unix.SECCOMP_RET_KILL_PROCESS, "time travel +no: needs clone .a seccomp filter forbids it."},
	"refuse-clone":  {unix.SYS_CLONE, unix.CLONE_PARENT, refuse, "time travel +no: needs clone .operation not permitted."},
}

func init() {
	if f, ok := filters[os.Getenv(filterEnv)]; ok {
		os.Unsetenv(filterEnv)
		f.install()
	}
}

func (f filter) install() {
	const call, firstArgument = 0, 16 // offsets in seccomp_data
	const load, ifEqual = unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K
	code := []unix.SockFilter{
		{Code: load, K: call},
		{Code: ifEqual, K: f.call, Jf: 4},
		{Code: load, K: firstArgument},
		{Code: unix.BPF_ALU | unix.BPF_AND | unix.BPF_K, K: f.flags},
		{Code: ifEqual, K: f.flags, Jf: 1},
		{Code: unix.BPF_RET, K: f.action},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW},
	}
	program := unix.SockFprog{Len: uint16(len(code)), Filter: &code[0]}

	unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) // init runs on one thread
	_, _, errno := unix.RawSyscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		panic(errno)
	}
}

func TestSeccompFiltersAreNamedAndSurvived(t *testing.T) {
	tier.Slow(t)
	for name, f := range filters {
		t.Run(name, func(t *testing.T) {
			if f.call == unix.SYS_CLONE && !engine.CanCheckpoint {
				t.Skip("this build makes no checkpoints on " + runtime.GOARCH)
			}
			o := stories(t)
			program := o.Programs["raftscope"]
			version := exec.CommandContext(t.Context(), program.Path, "version")
			version.Env = append(append(os.Environ(), program.Env...), filterEnv+"="+name)
			if out, err := version.Output(); err != nil || !regexp.MustCompile(f.says).Match(out) {
				t.Errorf("version ended with %v, and says:\n%s", err, out)
			}

			playStory(t, o, fmt.Sprintf(`
size 120x36
env %s=%s
start raftscope
expect 'w write'
keys : 'write leader set x 1 x300 wait ; advance 10s ; crash n3 ; note done' enter
expect 'noted at'
keys u
expect 'Press U to redo'
signal TERM
exit 143
sh 'raftscope run truncation'
`, filterEnv, name))
		})
	}
}

func TestVersionSaysYesWithoutAFilter(t *testing.T) {
	tier.Slow(t)
	out := succeeds(t, "version")
	if hasCheckpoints := regexp.MustCompile("time travel +yes").MatchString(out); hasCheckpoints != engine.CanCheckpoint {
		t.Errorf("version says:\n%s", out)
	}
}
