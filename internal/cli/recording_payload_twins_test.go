package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

// Both writes of this run are "add c 1", and both became entry 3 of term 2.
func TestTwinsDifferWithoutPayloads(t *testing.T) {
	whole := released(ninthRelease, "recordings/until-fate.rsc")
	stripped := filepath.Join(t.TempDir(), "stripped.rsc")
	succeeds(t, "export", whole, "--to", "recording", "--payload", "off", "-o", stripped)

	for _, path := range []string{whole, stripped} {
		for write, isLost := range map[string]bool{"exec@1": true, "exec@2": false} {
			if out := succeeds(t, "tree", path, write); strings.Contains(out, "is lost") != isLost {
				t.Errorf("%s: %s must be lost: %t\n%s", path, write, isLost, out)
			}
		}
	}
}
