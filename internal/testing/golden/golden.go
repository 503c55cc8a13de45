// Package golden compares what tests get with files that are kept in the repository, and
// finds the scenarios among these.
package golden

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/aymanbagabas/go-udiff"
)

var update = flag.Bool("update", false, "write the files that tests compare with")

// Update says whether tests write the kept files instead of comparing with them.
func Update() bool { return *update }

// Same compares a text with the file at path. With -update it writes the file.
func Same(t testing.TB, path, got string) {
	t.Helper()
	if *update {
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(got), 0o666)); err != nil {
			t.Error(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err == nil && got != string(want) {
		err = fmt.Errorf("%s differs:%s", path, Difference(got, string(want)))
	}
	if err != nil {
		t.Errorf("%v\nIf what the test got is right, write the file with: go test -run '%s' -update", err, t.Name())
	}
}

// diffLinesMax keeps one failure from burying the others.
const diffLinesMax = 200

// Difference returns a unified diff from want to got. It begins on a new line.
func Difference(got, want string) string {
	lines := strings.Split(strings.TrimSuffix(udiff.Unified("want", "got", want, got), "\n"), "\n")
	if more := len(lines) - diffLinesMax; more > 0 {
		lines = append(lines[:diffLinesMax], fmt.Sprintf("and %d more lines", more))
	}
	for i, line := range lines {
		lines[i] = visible(line)
	}
	return "\n" + strings.Join(lines, "\n")
}

// visible quotes the text of a line in a diff, if a terminal would hide a part of it.
func visible(line string) string {
	if line == "" {
		return line
	}
	sign, text := line[:1], line[1:]
	if strings.HasSuffix(text, " ") || strings.ContainsFunc(text, unicode.IsControl) || !utf8.ValidString(text) {
		return sign + strconv.Quote(text)
	}
	return line
}
