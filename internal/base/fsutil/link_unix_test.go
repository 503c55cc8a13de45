//go:build unix

package fsutil_test

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/base/fsutil"
)

func TestFollowLink(t *testing.T) {
	t.Chdir(t.TempDir())
	plant(t, ".", "a/ a/b/ a/run=old")
	printed, err := os.Create("printed")
	if err != nil {
		t.Fatal(err)
	}
	defer printed.Close()
	defer func(old *os.File) { os.Stderr = old }(os.Stderr)
	os.Stderr = printed

	for _, c := range []struct{ link, to, want, refusal string }{
		{link: "plain", to: "a/run", want: "a/run"},
		{link: "a/b/chain", to: "../../plain", want: "a/run"},
		{link: "folder", to: "a/b", want: "folder"},
		{link: "folder/up", to: "../run", want: "a/run"},
		{link: "dangling", to: "folder/../new", want: "a/new"},
		{link: "device", to: os.DevNull, want: "device"},
		{link: "lost", to: "none/run", refusal: "the directory does not exist"},
		{link: "loop", to: "loop", refusal: "too many levels"},
		{link: "stderr", to: "printed", refusal: "standard error"},
	} {
		if err := os.Symlink(c.to, c.link); err != nil {
			t.Fatal(err)
		}
		got, err := fsutil.FollowLink(c.link)
		isOtherError := err != nil && !strings.Contains(err.Error(), c.refusal)
		if got != c.want || isOtherError {
			t.Errorf("%+v: got %q and %v", c, got, err)
		}
	}

	for _, link := range []string{"device", "folder"} {
		if err := fsutil.WriteBytes(link, true, nil); err == nil {
			t.Errorf("the link to a %s is replaced", link)
		}
	}

	err = fsutil.WriteFolder(".", []string{"plain"}, true, func(folder string) error {
		plant(t, folder, "plain=new")
		return nil
	})
	if err == nil {
		t.Error("a link in a folder is replaced")
	}
}
