//go:build slow

package cli

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/debugger"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

func TestShare(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	dir := t.TempDir()
	whole, bare, damaged := filepath.Join(dir, "whole.rsc"), filepath.Join(dir, "bare.rsc"), filepath.Join(dir, "damaged.rsc")
	command(t, "run", "--record", whole, "truncation")
	command(t, "run", "--record", bare, "--payload", "off", "truncation")

	status, out, errs := command(t, "share", whole, "--at", "1.5s")
	line, ok := strings.CutPrefix(out, "raftscope open ")
	if status != statusOK || errs != "" || !ok || strings.Count(out, "\n") != 1 {
		t.Fatalf("status %d, output %q, errors %q", status, out, errs)
	}
	story, err := scenario.ParseShareLine(line)
	if err != nil {
		t.Fatal(err)
	}
	s, err := story.Play(t.Context(), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if s.Now() != 1_500_000_000 {
		t.Errorf("the line ends at %d", s.Now())
	}

	data, err := os.ReadFile(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	data[len(data)/2]++
	if err := os.WriteFile(damaged, data, 0o600); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		bare: "without --payload", damaged: "missing", keptRecording: "the commands give another run",
	} {
		if status, out, errs := command(t, "share", path); status != statusInput || out != "" || !strings.Contains(errs, want) {
			t.Errorf("%s: status %d, output %q, errors %q", path, status, out, errs)
		}
	}

	r, err := readRecording(t.Context(), []string{keptRecording}, readFlags{}, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	r.header.Versions["raftscope"] = "v0.0.1"
	if _, err := debugger.RunOrigin(r.header).Share(t.Context(), r.view); err == nil || !strings.Contains(err.Error(), "use raftscope v0.0.1 built with go1.26") {
		t.Errorf("another version: %v", err)
	}
}
