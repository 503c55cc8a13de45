package mutant

import (
	"bytes"
	"flag"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

var keep = flag.String("keep", "", "write the copy of raft into this new directory, to build with it by hand")

func TestChangesFitTheirLines(t *testing.T) {
	dir := *keep
	if dir == "" {
		dir = t.TempDir()
	}
	flag, err := Module(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Log("go build", flag)
	for _, c := range slices.Concat(Classic(), variables()) {
		source, err := os.ReadFile(filepath.Join(dir, "raft", c.file))
		if err == nil {
			_, err = parser.ParseFile(token.NewFileSet(), c.file, source, 0)
		}
		if err != nil {
			t.Fatal(err)
		}
		if line := bytes.Split(source, []byte("\n"))[c.line-1]; !bytes.Contains(line, []byte(`"`+c.Name+`"`)) {
			t.Errorf("%s is not in %s:%d: %s", c.Name, c.file, c.line, line)
		}
	}
}
