package atomicwrite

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
	ext := filepath.Ext(path)
	stem := strings.TrimSuffix(path, ext) + ".new"
	for n, draft := 2, stem+ext; ; n++ {
		if _, err := os.Lstat(draft); err != nil {
			return draft
		}
		draft = fmt.Sprintf("%s-%d%s", stem, n, ext)
	}
}

// Replace moves a draft to the path that it was made for.
func Replace(draft, path string) error { return place(draft, path, true) }
