package raftscope_test

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// Somebody who unpacks a release has no repository. The manual's links and go commands only work
// there if the archive leaves nothing out.
func TestArchiveHasTheSource(t *testing.T) {
	script, err := os.ReadFile("scripts/release.sh")
	if err != nil {
		t.Fatal(err)
	}
	if !regexp.MustCompile(`(?m)^\s*git .* archive (.*\\\n)*.* HEAD$`).Match(script) {
		t.Error("scripts/release.sh does not archive all of HEAD")
	}
	if attributes, err := os.ReadFile(".gitattributes"); err != nil || strings.Contains(string(attributes), "export-ignore") {
		t.Errorf(".gitattributes leaves files out of the archive, or cannot be read: %v", err)
	}
}
