package fsutil

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"testing"
)

func TestLimits(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := errors.Join(os.WriteFile("b", []byte("abc"), 0o600), os.Mkdir("a", 0o700)); err != nil {
		t.Fatal(err)
	}
	for _, c := range [][2]string{
		{fmt.Sprint(ReadRegular("b", 3)), "[97 98 99] <nil>"},
		{fmt.Sprint(ReadRegular("b", 2)), "[] it has more than 2 bytes"},
		{fmt.Sprint(ReadRegular("a", 2)), "[] it is not a regular file"},
		{fmt.Sprint(ReadNames(".", 2)), "[a b] false <nil>"},
		{fmt.Sprint(ReadNames(".", 0)), "[] true <nil>"},
		{fmt.Sprint(ReadNames("a", 2)), "[] false <nil>"},
		{fmt.Sprint(ReadNames("b", 2)), "[] false it is not a directory"},
	} {
		if c[0] != c[1] {
			t.Errorf("%s, expected %s", c[0], c[1])
		}
	}
	if _, err := ReadRegular("nothing", 1); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%v, expected %v", err, fs.ErrNotExist)
	}
}
