package cli

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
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
	succeeds(t, "diff", released(seventhRelease, "recordings/lose.rsc"), released(seventhRelease, "recordings/stripped.rsc"))
	succeeds(t, "diff", released(eighthRelease, "recordings/variables.rsc"), released(eighthRelease, "recordings/stripped.rsc"))
}

// A recording with a release's keyframes must look like a new recording of the same scenario.
func TestPromiseKeyframes(t *testing.T) {
	needsReleasedRuns(t)
	checkKeyframes(t, fourthRelease, "4s", "12s")
	checkKeyframes(t, sixthRelease, "3s", "6s")
}

func TestPromiseKeyframesOfIndexVersion6(t *testing.T) {
	tier.Slow(t)
	needsReleasedRuns(t)
	checkKeyframes(t, seventhRelease, "3s", "6s")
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

func TestPromiseFailuresOfATest(t *testing.T) {
	for _, c := range []struct {
		test, merged string
		events       int
		text         string
	}{
		{"TestJam", "panic.rsc", 461, "the drawer is stuck on loquat"},
		{"TestRefund", "apply-error.rsc", 581, "no receipt for mirabelle"},
	} {
		for _, name := range []string{"gotest/till/" + c.test, "recordings/" + c.merged} {
			out := succeeds(t, "events", "--json", released(seventhRelease, name))
			if events := strings.Count(out, "\n"); events != c.events || !strings.Contains(out, c.text) {
				t.Errorf("%s: got %d events, want %d with %q", name, events, c.events, c.text)
			}
		}
	}
}

func TestPromiseAnswersOfATest(t *testing.T) {
	weigh := []string{"longan", "rambutan", "no jar of cherimoya", "pantry_test.go:93", "the shelf lacks soursop"}
	for name, want := range map[string]struct {
		events int
		texts  []string
	}{
		"gotest/pantry/TestWeigh":         {973, weigh},
		"recordings/answers.rsc":          {973, weigh},
		"recordings/answers-stripped.rsc": {973, []string{"first-node"}},
		"gotest/pantry/TestDrop":          {537, []string{"tamarillo"}},
		"gotest/pantry/TestWait":          {537, nil},
	} {
		out := succeeds(t, "events", "--json", released(eighthRelease, name))
		if events := strings.Count(out, "\n"); events != want.events {
			t.Errorf("%s: got %d events, want %d", name, events, want.events)
		}
		for _, text := range want.texts {
			if !strings.Contains(out, text) {
				t.Errorf("%s lacks %q", name, text)
			}
		}
	}
}

// A receipt allows --force to replace a backup, but only the very file that it describes.
func TestPromiseReceiptOfABackup(t *testing.T) {
	written := time.Unix(0, 1798882433737444053)
	for modified, isKept := range map[time.Time]bool{written: false, written.Add(time.Hour): true} {
		dir := t.TempDir()
		backup := filepath.Join(dir, "run.old.rsc")
		if err := errors.Join(os.CopyFS(dir, os.DirFS(released(eighthRelease, "backup"))), os.Chtimes(backup, modified, modified)); err != nil {
			t.Fatal(err)
		}
		if info, err := os.Stat(backup); err != nil || !info.ModTime().Equal(modified) {
			t.Skip("the file system does not keep nanoseconds")
		}

		if status, _, errs := call(t.Context(), "cluster seed=4", "run", "--record", filepath.Join(dir, "run.rsc"), "--force", "-"); status != statusOK {
			t.Fatalf("status %d: %s", status, errs)
		}
		if got, _ := os.ReadFile(backup); (string(got) == releasedText(t, eighthRelease, "backup/run.old.rsc")) != isKept {
			t.Errorf("the backup of %s must be kept: %t", modified, isKept)
		}
	}
}

// A loop needs one backup of its own. It spares one that a release has left, and those of real servers.
func TestPromiseForceKeepsBackups(t *testing.T) {
	tier.Slow(t)
	for _, servers := range []string{"panic.rsc", "server-logs.rsc"} {
		dir := t.TempDir()
		backup := releasedText(t, seventhRelease, "recordings/lose.rsc")
		current := releasedText(t, seventhRelease, "recordings/"+servers)
		for name, data := range map[string]string{"run.old.rsc": backup, "run.rsc": current} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(data), 0o600); err != nil {
				t.Fatal(err)
			}
		}

		for _, options := range []string{"seed=1", "clock=wall", "seed=2", "seed=3"} {
			status, _, errs := call(t.Context(), "cluster "+options, "run", "--record", filepath.Join(dir, "run.rsc"), "--force", "-")
			if status != statusOK {
				t.Fatalf("status %d: %s", status, errs)
			}
		}

		for name, want := range map[string]string{"run.old.rsc": backup, "run.old-2.rsc": current} {
			if got, _ := os.ReadFile(filepath.Join(dir, name)); string(got) != want {
				t.Errorf("%s: %s is lost", servers, name)
			}
		}
		if all, _ := filepath.Glob(filepath.Join(dir, "*.rsc")); len(all) != 4 {
			t.Errorf("%s: got %q, want four recordings", servers, all)
		}
	}
}

func TestPromiseProgressInALesson(t *testing.T) {
	for release, want := range map[string]string{seventhRelease: "1 of 2", eighthRelease: "2 of 3", ninthRelease: "2 of 3", tenthRelease: "1 of 2"} {
		state := t.TempDir()
		if err := os.CopyFS(state, os.DirFS(released(release, "home/state"))); err != nil {
			t.Fatal(err)
		}
		t.Setenv("XDG_STATE_HOME", state)
		if out := succeeds(t, "learn"); !strings.Contains(out, want) {
			t.Errorf("%s: want %s right answers:\n%s", release, want, out)
		}
	}
}
