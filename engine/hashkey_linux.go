package engine

import (
	"fmt"
	"os"
	"os/exec"
	"unsafe"

	"golang.org/x/sys/unix"
)

// startWithHashKey starts a Go program whose large maps have the same order each time. The runtime derives its hash key
// from 16 bytes that the kernel puts on the stack (rand.go, randinit), so they are replaced before its first instruction.
// Where ptrace is forbidden, the program starts as usual, and stopMonitor reports that. The thread must be locked.
func startWithHashKey(cmd *exec.Cmd) error {
	unstarted := *cmd
	cmd.SysProcAttr.Ptrace = true
	if cmd.Start() != nil {
		*cmd = unstarted
		cmd.SysProcAttr.Ptrace = false
		return cmd.Start()
	}
	pid := cmd.Process.Pid
	for unix.Waitid(unix.P_PID, pid, new(unix.Siginfo), unix.WSTOPPED|unix.WEXITED|unix.WNOWAIT, nil) == unix.EINTR {
		continue
	}
	if at := randomBytesOf(pid); at != 0 {
		unix.PtracePokeData(pid, at, []byte("any sixteen byte"))
	}
	unix.PtraceDetach(pid) // a process that has died is reported elsewhere
	return nil
}

// randomBytesOf returns the address that a process has as AT_RANDOM, or zero.
func randomBytesOf(pid int) uintptr {
	const atRandom = 25
	type entry struct{ key, value uintptr }
	raw, _ := os.ReadFile(fmt.Sprintf("/proc/%d/auxv", pid))
	for _, e := range unsafe.Slice((*entry)(unsafe.Pointer(unsafe.SliceData(raw))), len(raw)/int(unsafe.Sizeof(entry{}))) {
		if e.key == atRandom {
			return e.value
		}
	}
	return 0
}
