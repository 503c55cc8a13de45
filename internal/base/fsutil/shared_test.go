package fsutil_test

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"testing"

	"raftscope/internal/base/fsutil"
)

// Only Windows makes this hard. .ci/systems runs it there.
func TestOpenFileKeepsItsContents(t *testing.T) {
	write := func(force bool) error { return fsutil.WriteBytes("run", force, []byte("new")) }
	setAside := func() error {
		_, err := fsutil.SetAside("run")
		return err
	}

	for _, c := range []struct {
		name   string
		change func() error
		want   string
	}{
		{"replaced twice", func() error { return errors.Join(write(true), write(true)) }, "run=new"},
		{"renamed", func() error { return fsutil.Rename("run", "other") }, "other=old"},
		{"removed", func() error { return errors.Join(fsutil.Remove("run"), write(false)) }, "run=new"},
		{"set aside", func() error { return errors.Join(setAside(), write(true)) }, "run=new run.old=old"},
		{"set aside and replaced", func() error { return errors.Join(setAside(), write(true), fsutil.Rename("run", "run.old")) }, "run.old=new"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			plant(t, ".", "run=old")
			file, err := fsutil.OpenShared("run")
			if err != nil {
				t.Fatal(err)
			}

			if err := c.change(); err != nil {
				t.Error(err)
			}
			if text, err := io.ReadAll(file); string(text) != "old" {
				t.Errorf("the reader gets %q and %v", text, err)
			}

			file.Close()
			if got := planted("."); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestMissingFile(t *testing.T) {
	t.Chdir(t.TempDir())
	plant(t, ".", "run=old")

	_, unopened := fsutil.OpenShared("none")
	for _, err := range []error{unopened, fsutil.Remove("none"), fsutil.Rename("none", "run")} {
		if !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("got %v, want %v", err, fs.ErrNotExist)
		}
	}
	if got := planted("."); got != "run=old" {
		t.Errorf("got %q", got)
	}
}

func TestOnlyAWriterClaimsAFile(t *testing.T) {
	t.Chdir(t.TempDir())
	claim := func() error {
		release, err := fsutil.ClaimPath("run")
		release()
		return err
	}
	writer, err := os.Create("run")
	if err != nil {
		t.Fatal(err)
	}
	reader, err := fsutil.OpenShared("run")
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()

	release, _ := fsutil.Claim(writer)
	if err := claim(); !errors.Is(err, fsutil.ErrLocked) {
		t.Errorf("with a writer: got %v, want %v", err, fsutil.ErrLocked)
	}

	release()
	writer.Close()
	if err := claim(); err != nil {
		t.Errorf("with a reader: %v", err)
	}
}
