package markdown

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/draw"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
)

// End ends the name of a page.
const End = ".md"

// IsPage reports whether a file has the name of a page.
func IsPage(path string) bool { return strings.EqualFold(filepath.Ext(path), End) }

// Pictures returns the files of the pictures. The first one is that of the root, and the others are in the NotesFolder.
func (r *Report) Pictures() (paths []string) {
	for _, p := range r.pictures {
		paths = append(paths, p.Path)
	}
	return paths
}

// SavePictures writes the pictures for a page in a folder. It fails like draw.Save, with an *fs.PathError.
func (r *Report) SavePictures(ctx context.Context, folder string, force bool) error {
	for i, p := range r.pictures {
		path := filepath.Join(folder, filepath.FromSlash(p.Path))
		if isFirstNote := i == 1; isFirstNote {
			if err := os.MkdirAll(filepath.Dir(path), fsutil.FolderMode); err != nil {
				return err
			}
		}
		if _, err := draw.Save(path, p.scene, draw.Look{Theme: draw.Light}, force); err != nil || ctx.Err() != nil {
			return cmp.Or(err, context.Cause(ctx))
		}
	}
	return nil
}

// HasPictures reports whether the current folder may have pictures of an earlier report with a name.
func HasPictures(name string) bool {
	files, _ := os.ReadDir(".") // if that fails, so does writing there
	return slices.ContainsFunc(files, func(f fs.DirEntry) bool {
		isOfRoot := strings.HasPrefix(f.Name(), draw.Name(name, nil, "-")) && filepath.Ext(f.Name()) == ".png"
		return isOfRoot || f.Name() == NotesFolder(name)
	})
}

// Written says what Write has made.
type Written struct {
	About      string // the name of the operation
	Pictures   int
	NoCommands error // why the page cannot say how to reproduce the run, or nil
}

// Write makes the report about the worst problem of the recorded branch, which must have its run. The pictures are next to the page.
// If one of the files exists with other contents, and force is not set, it fails with fs.ErrExist in an *fs.PathError.
func Write(ctx context.Context, path string, force bool, src Source) (w Written, err error) {
	var survey report.Survey
	end := src.Work.Main().Run
	if err := window.Scan(ctx, end, func(p window.Part) error { return survey.Add(ctx, p) }); err != nil {
		return w, err
	}
	v, root, err := rootOf(ctx, end, survey.Picked.Operation)
	if err != nil {
		return w, err
	}
	r, err := New(ctx, v, root, &survey, src)
	if err != nil {
		return w, err
	}

	w = Written{About: root.Name(), Pictures: len(r.pictures), NoCommands: r.AddCommands(ctx)}
	if ctx.Err() != nil {
		return w, context.Cause(ctx)
	}
	return w, r.save(ctx, path, force)
}

// rootOf returns the machine that a survey has picked, or else the default one, in a view that can explain it.
func rootOf(ctx context.Context, end replay.View, picked cond.Ref) (v replay.View, root *replay.Machine, err error) {
	if picked == (cond.Ref{}) {
		if picked, err = report.DefaultRoot(ctx, end); err != nil {
			return v, nil, err
		}
	}
	if picked == (cond.Ref{}) {
		return v, nil, errors.New("there is no write or election to report yet")
	}

	if v, _, err = window.WithLifetime(ctx, end, picked); err != nil {
		return v, nil, err
	}
	if root = v.Find(picked).Machine; root == nil {
		return v, nil, fmt.Errorf("the events of %s are missing", picked)
	}
	return v, root, nil
}

// save writes all files. The page only appears once it has its pictures, and a page that is refused leaves none.
func (r *Report) save(ctx context.Context, path string, force bool) error {
	page := []byte(r.Page())
	savePictures := sync.OnceValue(func() error { return r.SavePictures(ctx, filepath.Dir(path), force) })

	target, err := pageFile(path, force)
	if err == nil {
		err = fsutil.WriteFile(target, force, func(draft string) error {
			if savePictures() != nil {
				return errPictures
			}
			return os.WriteFile(draft, page, fsutil.FileMode)
		})
	}

	switch {
	case errors.Is(err, errPictures), errors.Is(err, fs.ErrExist) && hasContents(path, page): // the same command was run before
		return savePictures()
	case err != nil:
		return &fs.PathError{Op: "write", Path: path, Err: err}
	}
	return nil
}

// errPictures stands for an error that names a picture, and not the page.
var errPictures = errors.New("cannot write the pictures")

func hasContents(path string, want []byte) bool {
	got, err := os.ReadFile(path)
	return err == nil && bytes.Equal(got, want)
}

// pageFile follows a symbolic link, but only to a page. So a report never takes the place of a recording.
func pageFile(path string, force bool) (string, error) {
	if !force {
		return path, nil
	}

	target, err := fsutil.FollowLink(path)
	if err == nil && !IsPage(target) {
		err = fmt.Errorf("it is a link to %s, expected a file that ends in %s", target, End)
	}
	return target, err
}
