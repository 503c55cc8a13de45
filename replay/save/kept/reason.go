package kept

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// reasonFirst rewords an error of the system as "no space left on device: DIRECTORY". The user has not chosen the file's name,
// and a narrow screen cuts the end of a message. err may be nil.
func reasonFirst(err error) error {
	if e, ok := errors.AsType[*os.LinkError](err); ok {
		return diskError{e.Err, filepath.Dir(e.New)}
	}

	e, ok := errors.AsType[*fs.PathError](err)
	switch {
	case !ok:
		return err
	case e.Op == "mkdir":
		return diskError{e.Err, e.Path}
	}
	return diskError{e.Err, filepath.Dir(e.Path)}
}

// diskError is an error of the system in a folder.
type diskError struct {
	reason error
	folder string
}

func (e diskError) Error() string { return fmt.Sprintf("%v: %s", e.reason, e.folder) }
func (e diskError) Unwrap() error { return e.reason }

// IsDiskError reports whether an error of [Copy.Update] may go away on another disk.
func IsDiskError(err error) bool {
	_, is := errors.AsType[diskError](err)
	return is
}
