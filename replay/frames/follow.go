package frames

import "fmt"

// Follow looks for frames that were written since the last call. An incomplete frame at the end is
// not damage: a later call may find the rest. Follow fails with ErrShrunk if frames were cut off,
// and with ErrReplaced if this is no longer the same recording.
func (f *File) Follow() error {
	// The old file may grow until it is replaced, so its size is only final if it is read afterwards.
	moved := f.src.moved()
	size, err := f.src.length()
	switch {
	case err != nil:
		return err
	case size < f.end:
		return ErrShrunk
	case size == f.size:
		return moved
	}
	sum, err := f.sumHeader()
	if err != nil {
		return err
	}
	if sum != f.headerSum {
		return fmt.Errorf("%w: the file now has another recording", ErrReplaced)
	}
	f.size = size
	found, err := f.walkOn()
	for _, info := range found {
		f.add(info)
	}
	return err
}
