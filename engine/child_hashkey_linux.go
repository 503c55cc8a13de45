package engine

import (
	"fmt"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"raftscope/internal/base/self"
)

// startWithHashKey starts a Go program whose large maps have the same order each time. The runtime derives its hash key
// from 16 bytes that the kernel puts on the stack (rand.go, randinit), so they are replaced before its first instruction.
// Where ptrace is forbidden, the program starts as usual, and hashKeyErr reports that. The thread must be locked.
func startWithHashKey(cmd *exec.Cmd) error {
	if hashKeyErr() != nil {
		return cmd.Start()
	}
	if err := startTraced(cmd); err != nil {
		return err
	}
	setHashKey(cmd.Process.Pid) // a process that has died is reported elsewhere
	unix.PtraceDetach(cmd.Process.Pid)
	return nil
}

// hashKeyErr says why the order of large maps differs between processes, or returns nil.
var hashKeyErr = sync.OnceValue(func() error {
	if err := attemptCall("ptrace"); err != nil {
		return fmt.Errorf("%w (%w)", errNoPtrace, err)
	}
	return nil
})

// tryHashKey sets the key of a process that never runs. The thread must be locked.
func tryHashKey() error {
	cmd, err := self.Command()
	if err != nil {
		return err
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := startTraced(cmd); err != nil {
		return err
	}

	err = setHashKey(cmd.Process.Pid)
	cmd.Process.Kill()
	cmd.Wait()
	return err
}

// startTraced starts a program, and stops it before its first instruction.
func startTraced(cmd *exec.Cmd) error {
	cmd.SysProcAttr.Ptrace = true
	if err := cmd.Start(); err != nil {
		return err
	}
	for unix.Waitid(unix.P_PID, cmd.Process.Pid, new(unix.Siginfo), unix.WSTOPPED|unix.WEXITED|unix.WNOWAIT, nil) == unix.EINTR {
		continue
	}
	return nil
}

func setHashKey(pid int) error {
	_, err := unix.PtracePokeData(pid, randomBytesOf(pid), []byte("any sixteen byte"))
	return err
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
