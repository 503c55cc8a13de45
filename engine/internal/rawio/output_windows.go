package rawio

import (
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"syscall"
)

// outputEnv is the handle of a child's output.
const outputEnv = "RAFTSCOPE_EVENTS"

// PassOutput makes a file the Output of a child. Unlike standard output, no other code of the child writes to it.
func PassOutput(cmd *exec.Cmd, f *os.File) error {
	h := syscall.Handle(f.Fd())
	cmd.SysProcAttr = &syscall.SysProcAttr{AdditionalInheritedHandles: []syscall.Handle{h}}
	cmd.Env = append(cmd.Environ(), fmt.Sprintf("%s=%d", outputEnv, h))
	return syscall.SetHandleInformation(h, syscall.HANDLE_FLAG_INHERIT, syscall.HANDLE_FLAG_INHERIT)
}

// HideOutput does nothing: on Windows, package exec only passes the handles that it is given.
func HideOutput() {}

func outputHandle() uintptr {
	h, _ := strconv.ParseUint(os.Getenv(outputEnv), 10, 64) // without one, the first write fails
	return uintptr(h)
}
