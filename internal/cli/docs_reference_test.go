package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// TestDocsOfEnvironment checks that the pages exist to which the man page refers.
func TestDocsOfEnvironment(t *testing.T) {
	for _, v := range envVariables {
		if _, err := os.Stat("../../" + v.page); err != nil {
			t.Errorf("%v: %v", v.names, err)
		}
	}
}

// TestDocsReferenceScenarios runs each example of the scenario language in a cluster of its own.
func TestDocsReferenceScenarios(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	pages, err := filepath.Glob("../../docs/reference/*.md")
	if err != nil {
		t.Fatal(err)
	}
	block := regexp.MustCompile("(?ms)^```raftscope\n(.*?)^```$")
	ran := 0
	for _, page := range pages {
		for _, m := range block.FindAllStringSubmatch(readDoc(t, page), -1) {
			ran++
			if status, out, errs := call(t.Context(), m[1], "run", "-"); status != statusOK {
				t.Errorf("%s: status %d for\n%s\n%s%s", page, status, m[1], out, errs)
			}
		}
	}
	if ran == 0 {
		t.Error("the reference shows no scenario")
	}
}
