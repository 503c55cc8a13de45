package replace

import (
	"context"
	"os"

	"raftscope/internal/base/fsutil"
	"raftscope/replay/save"
)

// Options say what may be replaced.
type Options struct {
	Force   bool           // without it, File fails with fs.ErrExist if there is a file
	Removed save.Inventory // what the user has removed on purpose, so that the old file need not stay for it
	Reads   []string       // the inputs of the command, which stay even if they are named like an old file
	KeepAll bool           // no plain run takes the place of an earlier one, which a person may have typed

	// WhyKeep says why an old file that is no recording must stay, like Aside.Because, or returns "". If it is nil, none stays.
	WhyKeep func(path string) string
}

// File makes a file that appears at path when it is complete. write creates it under another name. The file need not be a recording.
// With Force, it follows a symbolic link. It fails like Check and fsutil.WriteFile.
func File(ctx context.Context, path string, opt Options, write func(draft string) error) (aside Aside, err error) {
	if opt.Force {
		path, err = fsutil.FollowLink(path)
		if err != nil {
			return Aside{}, err
		}
	}

	err = fsutil.WithDraft(path, opt.Force, func(draft string) error {
		if mayBeRecording(path) { // before the work, not after it
			if err := Check(ctx, path); err != nil {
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

// With is File for a draft that exists already, and a path from fsutil.FollowLink. If it fails, the draft stays.
func With(ctx context.Context, draft, path string, opt Options) (Aside, error) {
	written, err := readBack(draft)
	if err != nil {
		return Aside{}, err
	}
	if written != nil {
		defer written.Close()
	}

	info, err := os.Lstat(path)
	switch {
	case err != nil, !opt.Force: // a file that has appeared meanwhile stays
		return Aside{}, fsutil.Place(draft, path, false)
	case !info.Mode().IsRegular(), written == nil && opt.WhyKeep == nil && !mayBeRecording(path):
		return Aside{}, fsutil.Place(draft, path, true)
	}

	release, err := claim(ctx, path)
	defer release()
	if err != nil {
		return Aside{}, err
	}

	var lost replacementLoss
	switch { // any other file is what Force is for
	case mayBeRecording(path):
		lost = lossOf(ctx, written, path, opt.Removed)
	case opt.WhyKeep != nil:
		lost.because = opt.WhyKeep(path)
	}
	switch {
	case ctx.Err() != nil:
		return Aside{}, ctx.Err()
	case lost.because == "" && !lost.values:
		return Aside{}, fsutil.Place(draft, path, true)
	}

	// The claim moves with the draft, so the next replacement waits until the old files have their final names.
	releaseDraft, _ := fsutil.ClaimPath(draft)
	defer releaseDraft()

	name, err := setAside(draft, path)
	if err != nil {
		return Aside{}, err
	}
	aside := Aside{Path: name, Because: lost.because, HasValues: lost.values}
	if lost.isPlain && !opt.KeepAll {
		aside.supersede(path, opt.Reads)
	}
	return aside, nil
}
