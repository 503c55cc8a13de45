package markdown

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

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

// SavePictures writes all pictures for a page that is printed, or none. show prints the page, once the pictures have their room on the
// disk. SavePictures fails like show or [fsutil.Set.Write].
func (r *Report) SavePictures(ctx context.Context, folder string, force bool, show func() error) error {
	set, err := r.pictureSet(ctx, folder, force)
	if err != nil {
		return err
	}
	set.Ready = show
	return r.write(set, folder, force)
}

// pictureSet draws the pictures for a page in a folder. With force, the earlier pictures of other notes are outdated.
func (r *Report) pictureSet(ctx context.Context, folder string, force bool) (set fsutil.Set, err error) {
	for _, p := range r.pictures {
		file, err := draw.PageFile(filepath.Join(folder, filepath.FromSlash(p.Path)), p.scene, force)
		if err = cmp.Or(err, context.Cause(ctx)); err != nil {
			return set, err
		}
		set.Files = append(set.Files, file)
	}

	ofNotes := filepath.Join(folder, r.notesFolder)
	if len(r.pictures) > 1 {
		set.Folders = []string{ofNotes}
	}
	if force {
		set.Outdated = draw.OutdatedPageFiles(ofNotes, func(string) bool { return true }, set.Files)
	}
	return set, nil
}

// write writes a set, and removes the folder of the notes if that has lost its last picture.
func (r *Report) write(set fsutil.Set, folder string, force bool) error {
	ofNotes := filepath.Join(folder, r.notesFolder)
	isOfNote := func(path string) bool { return filepath.Dir(path) == ofNotes }

	err := set.Write(force)
	if info, missing := os.Lstat(ofNotes); err == nil && missing == nil && info.IsDir() && slices.ContainsFunc(set.Outdated, isOfNote) {
		os.Remove(ofNotes) // only if it is empty
	}
	return err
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

// save writes all files, or none.
func (r *Report) save(ctx context.Context, path string, force bool) error {
	target, err := pageFile(path, force)
	if err != nil {
		return &fs.PathError{Op: "write", Path: path, Err: err}
	}

	folder := filepath.Dir(path)
	if _, err := os.Stat(folder); err != nil { // the folder of the notes must not create it
		return &fs.PathError{Op: "write", Path: path, Err: fsutil.WhyNotCreated(path, err)}
	}
	set, err := r.pictureSet(ctx, folder, force)
	if err != nil {
		return err
	}

	if old, err := fsutil.ReadHead(target, pageBytesMax); force && err == nil { // it may have been about another operation
		isOnPage := func(name string) bool { return report.Shows(string(old), name) }
		set.Outdated = append(set.Outdated, draw.OutdatedPageFiles(folder, isOnPage, set.Files)...)
	}
	set.Files = append(set.Files, fsutil.File{Path: target, Data: []byte(r.Page())})
	return r.write(set, folder, force)
}

// pageBytesMax is far more than any page has.
const pageBytesMax = 16 << 20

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
