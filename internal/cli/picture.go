package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/spf13/pflag"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/draw"
)

// checkNames refuses files that are no pictures, and --scale without a PNG.
func (f *drawFlags) checkNames(given *pflag.FlagSet) error {
	png := false
	for _, path := range f.files {
		isPNG, err := draw.IsPNG(path)
		if err != nil {
			return fmt.Errorf("--output: %w", err)
		}
		png = png || isPNG
	}
	if given.Changed("scale") && !png {
		return errors.New("--scale needs --output FILE.png")
	}
	return nil
}

// write writes the picture to all files, or else to standard output.
func (f *drawFlags) write(s streams, picture *draw.Scene) error {
	look := draw.Look{Theme: draw.Theme(slices.Index(draw.Themes[:], f.theme)), Scale: float64(f.scale)}
	if f.files == nil {
		_, err := s.out.Write(picture.SVG(look.Theme))
		return err
	}
	var set fsutil.Set
	warning := ""
	for _, path := range f.files {
		file, text, err := draw.File(path, picture, look, f.force)
		if err != nil {
			return err
		}
		set.Files, warning = append(set.Files, file), cmp.Or(warning, text)
	}
	if err := set.Write(f.force); err != nil {
		return existsAs("output", err)
	}
	if warning != "" {
		say(s.err, "%s", warning)
	}
	return nil
}

// existsAs words the error of a fsutil.Set for a flag, if it means that one of the files exists.
func existsAs(flag string, err error) error {
	if file, ok := errors.AsType[*fs.PathError](err); ok && errors.Is(err, fs.ErrExist) {
		return fsutil.ExistsError(flag, file.Path)
	}
	return err
}
