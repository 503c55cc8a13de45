//go:build slow

package cli

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
)

const (
	busyCluster = "cluster leader=n1\nrun until leader; client rate=200 set=1 concurrency=8; "
	notDecided  = "not decided whether anything is stuck"
)

// recordAndDamage writes whole.rsc and damaged.rsc into a new working directory.
func recordAndDamage(t *testing.T, scenario string, damage func([]byte) []byte) {
	t.Helper()
	t.Chdir(t.TempDir())
	status, _, errs := call(t.Context(), scenario, "run", "--record", "whole.rsc", "-")
	if status != statusOK {
		t.Fatal(errs)
	}

	data, err := os.ReadFile("whole.rsc")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile("damaged.rsc", damage(data), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestLostAnswersAreNotStuck(t *testing.T) {
	tier.Slow(t)
	recordAndDamage(t, busyCluster+"advance 3s", func(data []byte) []byte {
		data[len(data)/4] ^= 0x55
		return data
	})
	claims := []string{"stuck at", "is stuck;", `"stuck":`, "overdue", "been waiting", "no response for", "answer yet", "all ok", "about to commit"}

	for line, want := range map[string]string{
		"check damaged.rsc":        notDecided,
		"check --json damaged.rsc": `"stuck_undecided": true`,
		"slow damaged.rsc":         "without a response in the recording",
		"slow --json damaged.rsc":  `"stuck_undecided": true`,
		"report damaged.rsc":       notDecided,
	} {
		status, out, errs := command(t, strings.Fields(line)...)
		wantStatus := statusOK
		if strings.HasPrefix(line, "check") {
			wantStatus = statusInput
		}
		if status != wantStatus || !strings.Contains(out, want) {
			t.Errorf("%s: status %d, want %q in\n%s%s", line, status, want, out, errs)
		}
		for _, claim := range claims {
			if strings.Contains(strings.ToLower(out), claim) {
				t.Errorf("%s says %q:\n%s", line, claim, out)
			}
		}
	}

	command(t, "export", "damaged.rsc", "--to", "html", "-o", "page.html")
	page, err := os.ReadFile("page.html")
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(page, []byte(notDecided)) || bytes.Contains(bytes.ToLower(page), []byte("stuck at the end")) {
		t.Error("the page does not leave it undecided whether anything is stuck")
	}
}

// lateFrame returns the offset of a frame of events in the second half of a recording.
// A fixed offset could be in any part of a frame, because the events' wall times change the sizes.
func lateFrame(data []byte) int {
	return bytes.LastIndex(data[:len(data)*3/4], []byte(wire.FrameMagic))
}

// Only events that are known to be lost leave it undecided, and those at the end count too. A frame's header says how many it has.
func TestCheckDecidesStuckUnlessEventsAreLost(t *testing.T) {
	tier.Slow(t)
	const stuckFollower = busyCluster + "hold append n3; advance 4s"
	for name, c := range map[string]struct {
		damage    func([]byte) []byte
		isDecided bool
	}{
		"cut inside its events": {func(data []byte) []byte { return data[:lateFrame(data)+wire.FrameHeaderLen+1] }, false},
		"cut inside a header":   {func(data []byte) []byte { return data[:lateFrame(data)+wire.FrameHeaderLen-1] }, true},
		"cut inside its index":  {func(data []byte) []byte { return data[:len(data)-1] }, true},
	} {
		t.Run(name, func(t *testing.T) {
			recordAndDamage(t, stuckFollower, c.damage)

			_, out, _ := command(t, "check", "damaged.rsc")
			if strings.Contains(out, "stuck at the end") != c.isDecided || strings.Contains(out, notDecided) == c.isDecided {
				t.Errorf("check says:\n%s", out)
			}
		})
	}
}
