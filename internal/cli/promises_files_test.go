package cli

import (
	"encoding/json"
	"io"
	"path/filepath"
	"strings"
	"testing"
)

// recordedDigest returns the digest that a complete recording has stored.
func recordedDigest(t *testing.T, path string) string {
	t.Helper()
	var info infoJSON
	if err := json.Unmarshal([]byte(succeeds(t, "info", "--json", path)), &info); err != nil || !info.Complete {
		t.Fatalf("%s: got %+v, %v", path, info, err)
	}
	return info.Digest
}

// options.txt has the short forms of its release. A share line has only their standard forms.
func TestPromiseShortFormsKeepTheirMeaning(t *testing.T) {
	needsReleasedRuns(t)
	for _, release := range []string{fourthRelease, sixthRelease} {
		want := recordedDigest(t, released(release, "recordings/options.rsc"))
		if out := succeeds(t, "run", released(release, "options.txt")); !strings.HasSuffix(out, " digest "+want+"\n") {
			t.Errorf("want the digest %s:\n%s", want, out)
		}
	}
}

// In 0.5.0, the short cut of options.txt lost its messages.
func TestPromiseOptionRestoresALossyCut(t *testing.T) {
	needsReleasedRuns(t)
	old := " digest " + recordedDigest(t, released(fifthRelease, "recordings/options.rsc")) + "\n"
	scenario := releasedText(t, fifthRelease, "options.txt")

	for options, isOld := range map[string]bool{"rpc-timeout=10s retransmit=off": true, "rpc-timeout=10s": false} {
		status, out, errs := call(t.Context(), strings.Replace(scenario, "rpc-timeout=10s", options, 1), "run", "-")
		if status != statusOK || strings.HasSuffix(out, old) != isOld {
			t.Errorf("%s: status %d, and 0.5.0 had the%s%s%s", options, status, old, out, errs)
		}
	}
}

func TestPromiseStrippedRunIsTheSame(t *testing.T) {
	for _, release := range []string{fourthRelease, fifthRelease, sixthRelease} {
		succeeds(t, "diff", released(release, "recordings/options.rsc"), released(release, "recordings/stripped.rsc"))
	}
}

// A recording with a release's keyframes must look like a new recording of the same scenario.
func TestPromiseKeyframes(t *testing.T) {
	needsReleasedRuns(t)
	checkKeyframes(t, fourthRelease, "4s", "12s")
	checkKeyframes(t, sixthRelease, "3s", "6s")
}

func checkKeyframes(t *testing.T, release string, moments ...string) {
	t.Helper()
	old, fresh := released(release, "recordings/windows.rsc"), filepath.Join(t.TempDir(), "windows.rsc")
	succeeds(t, "run", "--record", fresh, released(release, "windows.txt"))
	if got, want := recordedDigest(t, fresh), recordedDigest(t, old); got != want {
		t.Fatalf("got the digest %s, want %s", got, want)
	}
	for _, at := range moments {
		got := succeeds(t, "nodes", "--json", "--at", at, old)
		if want := succeeds(t, "nodes", "--json", "--at", at, fresh); got != want {
			t.Errorf("at %s: got\n%swant\n%s", at, got, want)
		}
	}
}

func TestPromiseImportKeepsTheDigest(t *testing.T) {
	exported, err := io.ReadAll(gunzipped(t, released(fourthRelease, "leader-write.ndjson.gz")))
	if err != nil {
		t.Fatal(err)
	}
	imported := filepath.Join(t.TempDir(), "imported.rsc")
	if status, _, errs := call(t.Context(), string(exported), "import", "ndjson", "-", "-o", imported); status != statusOK {
		t.Fatalf("status %d: %s", status, errs)
	}
	if got, want := recordedDigest(t, imported), releasedDigests(t, fourthRelease)["leader-write"]; got != want {
		t.Errorf("got the digest %s, want %s", got, want)
	}
}

// raftscope go test leaves a recording of each server, without compression.
func TestPromiseRecordingsOfATestJoin(t *testing.T) {
	dir := released(sixthRelease, "gotest/counter/TestThreeWrites")
	if events := strings.Count(succeeds(t, "events", "--json", dir), "\n"); events != 721 {
		t.Errorf("got %d events, want 721", events)
	}
	if out := succeeds(t, "slow", dir); !strings.Contains(out, "3 writes: 3 ok. Refused writes are not recorded.") {
		t.Errorf("want the three writes of the test:\n%s", out)
	}
	succeeds(t, "check", dir)
}
