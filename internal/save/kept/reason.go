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
		return fmt.Errorf("%w: %s", e.Err, filepath.Dir(e.New))
	}

	e, ok := errors.AsType[*fs.PathError](err)
	switch {
	case !ok:
		return err
	case e.Op == "mkdir":
		return fmt.Errorf("%w: %s", e.Err, e.Path)
	}
	return fmt.Errorf("%w: %s", e.Err, filepath.Dir(e.Path))
}
