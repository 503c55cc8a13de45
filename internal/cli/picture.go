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
	warning := ""
	for _, path := range f.files {
		text, err := draw.Save(path, picture, look, f.force)
		if errors.Is(err, fs.ErrExist) {
			return fsutil.ExistsError("output", path)
		}
		if err != nil {
			return err
		}
		warning = cmp.Or(warning, text)
	}
	if warning != "" {
		say(s.err, "%s", warning)
	}
	return nil
}
