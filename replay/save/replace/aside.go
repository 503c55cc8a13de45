package replace

import (
	"context"
	"fmt"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/replay/save"
)

// Aside is an old file that was kept. It is zero if there is none.
type Aside struct {
	Path       string
	Because    string // like "it has branch 2". It is empty if HasValues is the reason
	HasValues  bool   // it has more of the users' data than the new file
	Superseded bool   // it has taken the place of an earlier plain run
	Expendable bool   // the next plain run takes its place
}

// String returns the sentences for the user, or "".
func (a Aside) String() string {
	if a.Path == "" {
		return ""
	}

	const values = "has the keys and values that the new file leaves out"
	text := fmt.Sprintf("the old file is now %s, because %s", human.ShellWord(a.Path), a.Because)
	switch {
	case a.Because == "":
		text += "it " + values
	case a.HasValues:
		text += ". It also " + values
	}

	if a.Superseded {
		text += ". It replaces the earlier run of that name"
	}
	if a.Expendable {
		text += ". To keep it when you next use --force, rename it"
	}
	return text
}

// setAside gives the old file an unused name, and puts the draft in its place.
func setAside(draft, path string) (name string, err error) {
	fsutil.InheritAccess(draft, path) // without hard links, Place comes too late for that
	name, err = fsutil.SetAside(path)
	if err != nil {
		return "", fmt.Errorf("cannot keep the old file: %w", err)
	}

	if err := fsutil.Place(draft, path, true); err != nil {
		if fsutil.Overwrites(name, path) {
			fsutil.Remove(name)
		} else {
			fsutil.Rename(name, path)
		}
		return "", err
	}

	voidReceipt(path, name)
	return name, nil
}

// supersede moves a plain run that was just set aside from path over the one before, so that they do not pile up. It only replaces
// the file that has the receipt, unless that is one of reads.
func (a *Aside) supersede(path string, reads []string) {
	proof := readReceipt(path)
	for _, earlier := range fsutil.Asides(path) {
		isNeeded := fsutil.Overwrites(earlier, a.Path) || fsutil.Overwrites(earlier, reads...)
		if proof.names(earlier) && !isNeeded {
			a.moveOver(earlier, proof)
		}
	}

	a.Expendable = writeReceipt(path, a.Path) == nil // if it fails, this backup stays, which loses nothing
}

// moveOver takes the place of an earlier backup, if that is unchanged, and neither read-only nor claimed.
func (a *Aside) moveOver(earlier string, proof backupReceipt) {
	release, err := tryClaim(earlier)
	defer release()
	if err != nil || !proof.proves(earlier) {
		return
	}

	if err := fsutil.Rename(a.Path, earlier); err == nil {
		a.Path = earlier
		a.Superseded = true
	}
}

// isPlain reports whether a recording is a closed run of the embedded cluster, and has no work of a person: no typed commands, notes,
// branches, breakpoints or marks.
func isPlain(ctx context.Context, f *save.File) bool {
	isFromCockpit := f.Investigation.View > 0 // so no other file has its commands
	hasWork := isFromCockpit || !f.Inventory().Empty() || len(f.Investigation.Conditions()) > 0
	return f.Complete() && !hasWork && f.IsEmbedded(ctx)
}
