package repo

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// Strings returns the string literals of the product below some directories, each with a file that has it.
func Strings(t testing.TB, dirs ...string) map[string]string {
	t.Helper()
	all := map[string]string{}
	visit := func(path string, _ fs.DirEntry, err error) error {
		if filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(path, -1, len(source)), source, nil, 0)
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			if text, err := strconv.Unquote(literal); err == nil {
				all[text] = path
			}
		}
		return err
	}
	for _, dir := range dirs {
		if err := filepath.WalkDir(filepath.Join(Root, dir), visit); err != nil {
			t.Fatal(err)
		}
	}
	return all
}
