package fsutil_test

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/base/fsutil"
)

func TestSetIsWrittenWholeOrNotAtAll(t *testing.T) {
	const (
		old     = "a=old img/ img/1=old img/2=old page=old"
		written = "a=new img/ img/1=new page=new"
	)
	for _, c := range []struct {
		name              string
		before, meanwhile string
		force, fails      bool
		after, err        string
	}{
		{name: "new", after: written},
		{name: "again", before: written, after: written},
		{name: "forced", before: old, force: true, after: written},
		{name: "taken", before: old, after: old, err: "page: file already exists"},
		{name: "one is taken", before: "img/ img/1=mine", after: "img/ img/1=mine", err: "1: file already exists"},
		{name: "no folder", before: "img=mine", force: true, after: "img=mine", err: "write "},
		{name: "fails", fails: true, err: "full"},
		{name: "fails when forced", before: old, force: true, fails: true, after: old, err: "full"},
		{name: "the last one is taken meanwhile", meanwhile: "page=theirs", after: "page=theirs", err: "exists"},
		{name: "cannot replace", before: "img/ img/2=old page=old", meanwhile: "a/", force: true, after: "a/ img/ img/2=old page=old", err: "a: not a regular file"},
	} {
		t.Run(c.name, func(t *testing.T) {
			root := t.TempDir()
			plant(t, root, c.before)
			set := fsutil.Set{Folders: []string{filepath.Join(root, "img")}, Outdated: []string{filepath.Join(root, "img", "2")}}
			for _, name := range []string{"a", "img/1", "page"} {
				set.Files = append(set.Files, fsutil.File{Path: filepath.Join(root, name), Data: []byte("new")})
			}
			set.Ready = func() error {
				if plant(t, root, c.meanwhile); c.fails {
					return errors.New("full")
				}
				return nil
			}

			if err := set.Write(c.force); (err == nil) != (c.err == "") || !strings.Contains(fmt.Sprint(err), c.err) {
				t.Errorf("got the error %v, want %q", err, c.err)
			}
			if got := planted(root); got != c.after {
				t.Errorf("got %q, want %q", got, c.after)
			}
		})
	}
}
