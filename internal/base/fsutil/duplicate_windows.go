package fsutil

import (
	"os"

	"golang.org/x/sys/windows"
)

// Duplicate opens an open file once more, even if it has no name. Closing either leaves the other open.
func Duplicate(file *os.File) (*os.File, error) {
	var handle windows.Handle
	process := windows.CurrentProcess()
	err := windows.DuplicateHandle(process, windows.Handle(file.Fd()), process, &handle, 0, false, windows.DUPLICATE_SAME_ACCESS)
	if err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(handle), file.Name()), nil
}
