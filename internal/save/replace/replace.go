package replace

import (
	"context"
	"errors"
	"fmt"
	"os"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/save"
)

// ErrBusy means that a recorder or another replacement has claimed the file.
var ErrBusy = errors.New("the file is being recorded or saved")

// Options say what may be replaced.
type Options struct {
	Force   bool           // without it, File fails with fs.ErrExist if there is a file
	Removed save.Inventory // what the user has removed on purpose, so that the old file need not stay for it
}

// Aside is an old file that was kept. It is zero if there is none.
type Aside struct {
	Path    string
	Because string // like "it has branch 2"
}

// String returns the sentence for the user, or "".
func (a Aside) String() string {
	if a.Path == "" {
		return ""
	}
	return fmt.Sprintf("the old file is now %s, because %s", human.ShellWord(a.Path), a.Because)
}

// File makes a file that appears at path when it is complete. write creates it under another name. The file need not be a recording.
// File fails like Check and fsutil.WriteFile.
func File(ctx context.Context, path string, opt Options, write func(draft string) error) (aside Aside, err error) {
	err = fsutil.WithDraft(path, opt.Force, func(draft string) error {
		if mayBeRecording(path) { // before the work, not after it
			if err := Check(path); err != nil {
				return err
			}
		}
		if err := write(draft); err != nil {
			return err
		}

		aside, err = With(ctx, draft, path, opt)
		return err
	})
	return aside, err
}

// Check fails with save.ErrReadOnly or ErrBusy if no recording may replace the file at a path.
func Check(path string) error {
	release, err := claim(path)
	release()
	return err
}

// With is File for a draft that exists already. If it fails, the draft stays.
func With(ctx context.Context, draft, path string, opt Options) (Aside, error) {
	written, err := readBack(draft)
	if err != nil {
		return Aside{}, err
	}

	info, err := os.Lstat(path)
	switch {
	case err != nil, !opt.Force: // a file that has appeared meanwhile stays
		return Aside{}, fsutil.Place(draft, path, false)
	case !info.Mode().IsRegular(), written == nil && !mayBeRecording(path): // a link is replaced, and not its target
		return Aside{}, fsutil.Place(draft, path, true)
	}

	release, err := claim(path)
	defer release()
	if err != nil {
		return Aside{}, err
	}

	because := ""
	if mayBeRecording(path) { // anything else is what Force is for
		because = whyKeep(ctx, written, path, opt.Removed)
	}
	switch {
	case ctx.Err() != nil:
		return Aside{}, ctx.Err()
	case because == "":
		return Aside{}, fsutil.Place(draft, path, true)
	}
	return setAside(draft, path, because)
}

// setAside gives the old file another name, and puts the draft in its place.
func setAside(draft, path, because string) (Aside, error) {
	name, err := fsutil.SetAside(path)
	if err != nil {
		return Aside{}, fmt.Errorf("cannot keep the old file: %w", err)
	}

	if err := fsutil.Place(draft, path, true); err != nil {
		if fsutil.Overwrites(name, path) {
			os.Remove(name)
		} else {
			os.Rename(name, path)
		}
		return Aside{}, err
	}
	return Aside{Path: name, Because: because}, nil
}

// claim keeps other replacements away from the file at a path, and fails like Check. release is never nil.
func claim(path string) (release func(), err error) {
	release = func() {}
	info, err := os.Lstat(path)
	switch {
	case err != nil, !info.Mode().IsRegular():
		return release, nil
	case info.Mode().Perm()&0o222 == 0:
		return release, save.ErrReadOnly
	}

	release, err = fsutil.ClaimPath(path)
	if err != nil {
		return release, ErrBusy
	}
	return release, nil
}
