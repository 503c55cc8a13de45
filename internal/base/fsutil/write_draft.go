package fsutil

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Draft returns a free name next to path, for a file that is worth keeping even if it never replaces the one at path: run.new.rsc, or
// else run.new-2.rsc and so on. It returns path itself if there is no file to protect.
func Draft(path string) string {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return path
	}
	return freeName(path, ".new")
}

const asideTag = ".old"

// SetAside gives a file the name run.old.rsc, or else run.old-2.rsc and so on, and returns that name. If the file system has
// hard links, the file also keeps its old name, so that path is never empty before its replacement arrives.
func SetAside(path string) (aside string, err error) {
	aside = freeName(path, asideTag)
	return aside, moveNew(path, aside)
}

// Asides returns the regular files that have one of SetAside's names for a path, in the order of their numbers.
func Asides(path string) (found []string) {
	const gapMax = 100 // the user may have deleted some
	for n, last := 1, 0; n-last <= gapMax; n++ {
		name := taggedName(path, asideTag, n)
		if info, err := os.Lstat(name); err == nil && info.Mode().IsRegular() {
			found = append(found, name)
			last = n
		}
	}
	return found
}

// freeName returns the first taggedName that is unused.
func freeName(path, tag string) string {
	for n := 1; ; n++ {
		name := taggedName(path, tag, n)
		if _, err := os.Lstat(name); err != nil {
			return name
		}
	}
}

// taggedName puts a tag before the extension of a path, with a number unless that is 1.
func taggedName(path, tag string, n int) string {
	if n > 1 {
		tag = fmt.Sprintf("%s-%d", tag, n)
	}
	ext := filepath.Ext(path)
	return strings.TrimSuffix(path, ext) + tag + ext
}

// Place moves a draft to the path that it was made for. Without force, it fails with fs.ErrExist if there is a file.
func Place(draft, path string, force bool) error {
	if err := place(draft, path, force); err != nil {
		return err
	}

	if Overwrites(draft, path) { // a hard link has left it. After a rename, the name may be another writer's
		Remove(draft)
	}
	return nil
}
