package raftscope_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Somebody who unpacks a release has no repository, so each link of its README must lead into the archive.
func TestArchiveHasThePages(t *testing.T) {
	matches := func(path, pattern string) [][]string {
		text, err := os.ReadFile(path)
		found := regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1)
		if len(found) == 0 {
			t.Fatalf("nothing in %s matches %s: %v", path, pattern, err)
		}
		return found
	}
	pages := strings.Fields(matches("scripts/release.sh", `(?m)^pages=\((.*)\)$`)[0][1])
	for _, link := range matches("README.md", `(?:\]\(|src="|srcset=")([^)"#]+)`) {
		packed := slices.ContainsFunc(pages, func(page string) bool { return under(link[1], page) })
		if !packed && !strings.Contains(link[1], "://") {
			t.Errorf("README.md links to %s, which scripts/release.sh leaves out", link[1])
		}
	}
}
