package fsutil_test

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/base/fsutil"
)

// plant creates files like "out/a=text", and folders like "out/".
func plant(t *testing.T, root, list string) {
	t.Helper()
	for item := range strings.FieldsSeq(list) {
		path, text, isFile := strings.Cut(item, "=")
		var err error
		if path = filepath.Join(root, path); isFile {
			err = os.WriteFile(path, []byte(text), 0o600)
		} else {
			err = os.Mkdir(path, 0o700)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// planted returns everything in a folder, as a list for plant.
func planted(root string) string {
	var list []string
	fs.WalkDir(os.DirFS(root), ".", func(path string, d fs.DirEntry, _ error) error {
		if text, err := os.ReadFile(filepath.Join(root, path)); err == nil {
			list = append(list, path+"="+string(text))
		} else if path != "." {
			list = append(list, path+"/")
		}
		return nil
	})
	return strings.Join(list, " ")
}

func TestFolder(t *testing.T) {
	const written = "out/ out/a=new out/b=new"
	for _, c := range []struct {
		name              string
		before, meanwhile string
		force, fails      bool
		after, err        string
	}{
		{name: "new", after: written},
		{name: "empty", before: "out/", after: written},
		{name: "other files", before: "out/ out/c=mine", after: written + " out/c=mine"},
		{name: "taken", before: "out/ out/b=old", after: "out/ out/b=old", err: "b: file already exists"},
		{name: "forced", before: "out/ out/a=old out/b=old out/c=mine", force: true, after: written + " out/c=mine"},
		{name: "a file", before: "out=mine", force: true, after: "out=mine", err: "not a directory"},
		{name: "a folder inside", before: "out/ out/b/", force: true, after: "out/ out/b/", err: "b: not a regular file"},
		{name: "fails", fails: true, err: "full"},
		{name: "fails when forced", before: "out/ out/b=old", force: true, fails: true, after: "out/ out/b=old", err: "full"},
		{name: "cannot replace", before: "out/ out/b=old", meanwhile: "out/a/", force: true, after: "out/ out/a/ out/b=old", err: "a: not a regular file"},
		{name: "a file comes first", before: "out/", meanwhile: "out/b=theirs", after: "out/ out/b=theirs", err: "exists"},
		{name: "a folder comes first", meanwhile: "out/ out/c=theirs", force: true, after: "out/ out/c=theirs", err: " "},
	} {
		t.Run(c.name, func(t *testing.T) {
			root := t.TempDir()
			plant(t, root, c.before)
			err := fsutil.WriteFolder(filepath.Join(root, "out")+"/", []string{"a", "b"}, c.force, func(folder string) error {
				plant(t, folder, "a=new b=new")
				plant(t, root, c.meanwhile)
				if c.fails {
					return &fs.PathError{Op: "write", Path: filepath.Join(folder, "b"), Err: errors.New("full")}
				}
				return nil
			})
			if text := fmt.Sprint(err); (err == nil) != (c.err == "") || !strings.Contains(text, c.err) || strings.Contains(text, root) {
				t.Errorf("got the error %v, want %q", err, c.err)
			}
			if got := planted(root); got != c.after {
				t.Errorf("got %q, want %q", got, c.after)
			}
		})
	}
}

// An error about another file must not look like one about the new file.
func TestErrorOfAnotherFile(t *testing.T) {
	folder := t.TempDir()
	err := fsutil.WriteFile(filepath.Join(folder, "new"), false, func(string) error {
		_, err := os.ReadFile(filepath.Join(folder, "input"))
		return err
	})
	if err == nil || !strings.Contains(err.Error(), "input") {
		t.Errorf("got %v, expected an error that names the input", err)
	}
}
