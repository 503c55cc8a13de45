//go:build !unix

package engine

import (
	"os/exec"

	"golang.org/x/sys/windows"
)

func ownGroup(*exec.Cmd) {}

func alive(pid int) bool {
	process, err := windows.OpenProcess(windows.SYNCHRONIZE, false, uint32(pid))
	if err != nil {
		return false
	}
	defer windows.CloseHandle(process)
	state, _ := windows.WaitForSingleObject(process, 0)
	return state != windows.WAIT_OBJECT_0
}
