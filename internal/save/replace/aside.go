package replace

import (
	"fmt"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/save"
)

// Aside is an old file that was kept. It is zero if there is none.
type Aside struct {
	Path       string
	Because    string // like "it has branch 2". It is empty if HasValues is the reason
	HasValues  bool   // it has more of the users' data than the new file
	Superseded bool   // it has taken the place of an earlier plain run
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
	return name, nil
}

// supersede moves a plain run that was just set aside from path over an earlier one, so that they do not pile up. It only replaces
// one file, and none of reads. Further plain runs are the user's own, or from a release that has promised to keep them.
func (a *Aside) supersede(path string, reads []string) {
	for _, earlier := range fsutil.Asides(path) {
		if fsutil.Overwrites(earlier, a.Path) || fsutil.Overwrites(earlier, reads...) {
			continue
		}

		if moved := moveOverPlainRun(a.Path, earlier); moved {
			a.Path = earlier
			a.Superseded = true
			return
		}
	}
}

// moveOverPlainRun renames a file if the target is an intact plain run that is neither read-only nor claimed.
func moveOverPlainRun(from, to string) (moved bool) {
	release, err := tryClaim(to)
	defer release()
	if err != nil {
		return false
	}

	earlier, err := save.Open(to)
	if err != nil {
		return false
	}
	defer earlier.Close()

	if !isPlain(earlier) || !earlier.Intact() {
		return false
	}
	return fsutil.Rename(from, to) == nil
}

// isPlain reports whether a recording is closed, and has no work of a person: no notes, branches, breakpoints or marks.
func isPlain(f *save.File) bool {
	return f.Complete() && f.Inventory().Empty() && len(f.Investigation.Conditions()) == 0
}
