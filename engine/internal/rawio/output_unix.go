//go:build unix

package rawio

import (
	"os"
	"os/exec"
	"syscall"
)

// OutputFD is the descriptor of a child's output. Descriptor 3 is left to package forkproc.
const OutputFD = 4

// PassOutput makes a file the Output of a child. Unlike standard output, no other code of the child writes to it.
func PassOutput(cmd *exec.Cmd, f *os.File) error {
	files := make([]*os.File, OutputFD-syscall.Stderr)
	copy(files, cmd.ExtraFiles)
	files[len(files)-1] = f
	cmd.ExtraFiles = files
	return nil
}

// HideOutput keeps the programs that this process starts from inheriting its Output.
func HideOutput() { syscall.CloseOnExec(OutputFD) }

func outputHandle() uintptr { return OutputFD }
