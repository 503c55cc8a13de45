package engine

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func TestBuildsAreToldApart(t *testing.T) {
	filler := strings.Repeat("\x00", 40<<10)
	unread := iotest.ErrReader(io.ErrClosedPipe)
	seen := map[string]string{}
	for name, program := range map[string]io.Reader{
		"ELF":           io.MultiReader(strings.NewReader("\x7fELF Go\x00\x00a/b/c/d"+filler), unread),
		"another ELF":   io.MultiReader(strings.NewReader("\x7fELF Go\x00\x00a/b/c/e"+filler), unread),
		"Mach-O":        io.MultiReader(strings.NewReader("\xff Go build ID: \"a/b/c/f\"\n"+filler), unread),
		"no ID":         strings.NewReader(filler + "1"),
		"again, no ID":  strings.NewReader(filler + "2"),
		"a constant ID": strings.NewReader("Go\x00\x00redacted" + filler + "3"),
		"the same ID":   strings.NewReader("Go\x00\x00redacted" + filler + "4"),
	} {
		hash, err := hashProgram(program)
		if err != nil || len(hash) != 16 || seen[hash] != "" {
			t.Errorf("%s: got %q like %q, %v", name, hash, seen[hash], err)
		}
		seen[hash] = name
	}
	if hash, err := Build(); err != nil || hash != Versions()[BuildKey] {
		t.Errorf("got %q and %v, but the versions are %v", hash, err, Versions())
	}
}
