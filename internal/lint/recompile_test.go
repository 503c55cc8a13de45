//go:build slow

package lint

import (
	"os/exec"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// A test inside a package changes that package. So Go compiles and vets again each importer that the external tests need.
func TestQuickTierRecompilesLittle(t *testing.T) {
	tier.Slow(t)
	const importersMax = 3

	list := exec.CommandContext(t.Context(), "go", "list", "-tags=", "-test", "-deps", "-f", "{{if .ForTest}}{{.ForTest}} {{.ImportPath}}{{end}}", "./...")
	list.Stderr = t.Output()
	out, err := list.Output()
	if err != nil || len(out) == 0 {
		t.Fatalf("go list printed %d bytes: %v", len(out), err)
	}

	importers := map[string][]string{}
	for line := range strings.Lines(string(out)) {
		tested, variant, _ := strings.Cut(line, " ")
		compiled, _, _ := strings.Cut(variant, " ")
		if strings.TrimSuffix(compiled, "_test") != tested {
			importers[tested] = append(importers[tested], compiled)
		}
	}

	for tested, again := range importers {
		if len(again) > importersMax {
			t.Errorf("the tests of %s compile %v again. Make its internal tests external, or give them the build tag slow", tested, again)
		}
	}
}
