package source

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// The limits of a tree. raft has about 80 files with 0.6 MB.
const (
	treeFilesMax = 2000
	treeBytesMax = 32 << 20
)

// clutter is what tools add to a checkout.
var clutter = []string{".git", ".jj", ".idea", ".vscode", ".DS_Store", "vendor"}

// moduleFiles holds the files of a module by their paths in it, with slashes. So what is shown is what was verified.
type moduleFiles map[string][]byte

// readTree reads the files that belong to raft's module. Like the go command, it leaves out links and nested modules.
func readTree(dir string) (moduleFiles, error) {
	if _, err := os.Stat(filepath.Join(dir, "raft.go")); err != nil {
		return nil, err
	}
	t, size := moduleFiles{}, 0
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		skip := slices.Contains(clutter, entry.Name())
		if entry.IsDir() {
			if _, err := os.Stat(filepath.Join(dir, name, "go.mod")); err == nil || skip {
				return fs.SkipDir
			}
		}
		if skip || !entry.Type().IsRegular() {
			return nil
		}
		t[name], err = read(filepath.Join(dir, name))
		if size += len(t[name]); size > treeBytesMax || len(t) > treeFilesMax {
			return fmt.Errorf("%s is too large", dir)
		}
		return err
	})
	return t, err
}

// sum returns the checksum that go.sum has for these files as "module@version".
func (t moduleFiles) sum(module string) string {
	h := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(t)) {
		fmt.Fprintf(h, "%x  %s/%s\n", sha256.Sum256(t[name]), module, name)
	}
	return "h1:" + base64.StdEncoding.EncodeToString(h.Sum(nil))
}

// withoutCR undoes what git does to line ends on Windows.
func (t moduleFiles) withoutCR() moduleFiles {
	plain := moduleFiles{}
	for name, text := range t {
		plain[name] = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n"))
	}
	return plain
}
