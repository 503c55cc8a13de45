// Package golden compares what tests get with files that are kept in the repository, and
// finds the scenarios among these.
package golden

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the files that tests compare with")

// Update says whether tests write the kept files instead of comparing with them.
func Update() bool { return *update }

// Same compares a text with the file at path. With -update it writes the file. A file in
// selects.txt is left to the reference release of Go.
func Same(t testing.TB, path, got string) {
	t.Helper()
	if !Reference() && dependsOnSelect(path) {
		t.Logf("%s is only compared with %s", path, reference)
		return
	}
	if *update {
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(got), 0o666)); err != nil {
			t.Error(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err == nil && got != string(want) {
		err = fmt.Errorf("%s differs in %s", path, Difference(got, string(want)))
	}
	if err != nil {
		t.Errorf("%v\nIf what the test got is right, write the file with: go test -run '%s' -update", err, t.Name())
	}
}

// Difference returns the first line in which two texts differ.
func Difference(got, want string) string {
	g, w := strings.Split(got, "\n"), strings.Split(want, "\n")
	line := func(lines []string, i int) string {
		if i < len(lines) {
			return fmt.Sprintf("%q", lines[i])
		}
		return "the end"
	}
	i := 0
	for i < min(len(g), len(w)) && g[i] == w[i] {
		i++
	}
	return fmt.Sprintf("line %d:\n got %s\nwant %s", i+1, line(g, i), line(w, i))
}
