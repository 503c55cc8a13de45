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

// SetAside gives a file the name run.old.rsc, or else run.old-2.rsc and so on, and returns that name. If the file system has
// hard links, the file also keeps its old name, so that path is never empty before its replacement arrives.
func SetAside(path string) (aside string, err error) {
	aside = freeName(path, ".old")
	return aside, moveNew(path, aside)
}

// freeName returns an unused name next to path, with a tag before its extension.
func freeName(path, tag string) string {
	ext := filepath.Ext(path)
	stem := strings.TrimSuffix(path, ext) + tag
	for n, name := 2, stem+ext; ; n++ {
		if _, err := os.Lstat(name); err != nil {
			return name
		}
		name = fmt.Sprintf("%s-%d%s", stem, n, ext)
	}
}

// Place moves a draft to the path that it was made for. Without force, it fails with fs.ErrExist if there is a file.
func Place(draft, path string, force bool) error {
	if err := place(draft, path, force); err != nil {
		return err
	}

	os.Remove(draft) // a hard link has left it
	return nil
}
