package safefile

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
		{fmt.Sprint(Read("b", 3)), "[97 98 99] <nil>"},
		{fmt.Sprint(Read("b", 2)), "[] it has more than 2 bytes"},
		{fmt.Sprint(Read("a", 2)), "[] it is not a regular file"},
		{fmt.Sprint(Names(".", 2)), "[a b] false <nil>"},
		{fmt.Sprint(Names(".", 0)), "[] true <nil>"},
		{fmt.Sprint(Names("a", 2)), "[] false <nil>"},
		{fmt.Sprint(Names("b", 2)), "[] false it is not a folder"},
	} {
		if c[0] != c[1] {
			t.Errorf("%s, expected %s", c[0], c[1])
		}
	}
	if _, err := Read("nothing", 1); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%v, expected %v", err, fs.ErrNotExist)
	}
}
