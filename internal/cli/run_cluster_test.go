package cli

import (
	"strings"
	"testing"
)

func TestRunPointsClusterFlagsToWith(t *testing.T) {
	if status, _, errs := command(t, "run", "--nodes", "5", "truncation"); status != statusInput || !strings.Contains(errs, "type --with nodes=5") {
		t.Errorf("status %d, %q", status, errs)
	}
	_, help, _ := command(t, "run", "--help")
	for flag, want := range map[string]bool{"--nodes": false, "cluster flags": false, "--seed N": true, "--clock": true} {
		if strings.Contains(help, flag) != want {
			t.Errorf("the help shows %s: %t, want %t", flag, !want, want)
		}
	}
}
