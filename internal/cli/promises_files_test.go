package cli

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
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

func TestPromiseStrippedRunIsTheSame(t *testing.T) {
	for _, release := range []string{fourthRelease, fifthRelease, sixthRelease} {
		succeeds(t, "diff", released(release, "recordings/options.rsc"), released(release, "recordings/stripped.rsc"))
	}
	succeeds(t, "diff", released(seventhRelease, "recordings/lose.rsc"), released(seventhRelease, "recordings/stripped.rsc"))
	succeeds(t, "diff", released(eighthRelease, "recordings/variables.rsc"), released(eighthRelease, "recordings/stripped.rsc"))
}

// A recording with a release's keyframes must look like a new file with the same events.
func TestPromiseKeyframes(t *testing.T) {
	tier.Slow(t)
	for _, old := range []string{
		released(fourthRelease, "recordings/windows.rsc"), released(sixthRelease, "recordings/windows.rsc"),
		released(seventhRelease, "recordings/windows.rsc"), released(eleventhRelease, "recordings/load.rsc"),
		released(twelfthRelease, "recordings/load.rsc"),
	} {
		dir := t.TempDir()
		events, fresh := filepath.Join(dir, "events.ndjson"), filepath.Join(dir, "fresh.rsc")
		succeeds(t, "export", "--to", "ndjson", old, "-o", events)
		succeeds(t, "import", "ndjson", events, "-o", fresh)
		if got, want := recordedDigest(t, fresh), recordedDigest(t, old); got != want {
			t.Fatalf("%s: got the digest %s, want %s", old, got, want)
		}

		for _, at := range []string{"3s", "4s", "6s", "12s"} {
			got := succeeds(t, "nodes", "--json", "--at", at, old)
			if want := succeeds(t, "nodes", "--json", "--at", at, fresh); got != want {
				t.Errorf("%s at %s: got\n%swant\n%s", old, at, got, want)
			}
		}
	}
}

func TestPromiseImportKeepsTheDigest(t *testing.T) {
	compressed, err := io.ReadAll(gunzipped(t, released(fourthRelease, "leader-write.ndjson.gz")))
	if err != nil {
		t.Fatal(err)
	}
	for want, exported := range map[string]string{
		"d672d5191279fd5a": string(compressed),
		"e7a95d344624fb36": releasedText(t, eleventhRelease, "exports/held.ndjson"),
		"4d78309ced20b543": releasedText(t, twelfthRelease, "exports/talk.ndjson"),
	} {
		imported := filepath.Join(t.TempDir(), "imported.rsc")
		if status, _, errs := call(t.Context(), exported, "import", "ndjson", "-", "-o", imported); status != statusOK {
			t.Fatalf("status %d: %s", status, errs)
		}
		if got := recordedDigest(t, imported); got != want {
			t.Errorf("got the digest %s, want %s", got, want)
		}
	}
}

func TestPromiseRecordingsKeepTheirDigests(t *testing.T) {
	for path, want := range map[string]string{
		released(tenthRelease, "homework/figure8.rsc"):          "74abdc2efda0fdfa",
		released(tenthRelease, "recordings/fate.rsc"):           "da188335f1c6928e",
		released(eleventhRelease, "recordings/held.rsc"):        "e7a95d344624fb36",
		released(eleventhRelease, "recordings/interrupted.rsc"): "bf0ee55c9df0171b",
		released(eleventhRelease, "recordings/load.rsc"):        "3c76b6a09d7b7ce7",
		released(eleventhRelease, "homework/three-crashes.rsc"): "f57b13b1dab80709",
		released(twelfthRelease, "recordings/talk.rsc"):         "4d78309ced20b543",
		released(twelfthRelease, "recordings/wipe.rsc"):         "8ffaf4bf9f62aee7",
		released(twelfthRelease, "recordings/load.rsc"):         "b1636c8b1c052c4e",
		released(twelfthRelease, "recordings/with.rsc"):         "36f9ad4652b9c5a8",
		released(twelfthRelease, "recordings/waiting-cut.rsc"):  "ca57ab3bebcf7c7c",
	} {
		if got := recordedDigest(t, path); got != want {
			t.Errorf("%s: got the digest %s, want %s", path, got, want)
		}
	}
}

// Only the sentences of a disk's notes say what it has cached and forgotten.
func TestPromiseNotesOfACache(t *testing.T) {
	for _, name := range []string{"power", "stripped"} {
		path := released(ninthRelease, "recordings/"+name+".rsc")
		for write, field := range map[string]string{"exec@3": `"lost": ?2967626\b`, "exec@4": `"cached": ?true`} {
			if out := succeeds(t, "tree", "--json", path, write); !regexp.MustCompile(field).MatchString(out) {
				t.Errorf("%s: the tree of %s lacks %s", name, write, field)
			}
		}

		if _, out, _ := command(t, "check", "--json", path); strings.Count(out, "lost power") < 5 {
			t.Errorf("%s: want five violations that name the power cut:\n%s", name, out)
		}
		if _, out, _ := command(t, "check", path); strings.Count(strings.Join(strings.Fields(out), " "), "Raft cannot prevent that") != 1 {
			t.Errorf("%s: want the broken assumption once:\n%s", name, out)
		}
	}
}

func TestPromiseViolationsStay(t *testing.T) {
	_, out, _ := command(t, "check", "--json", released(tenthRelease, "recordings/fate.rsc"))
	if violations := decode[struct{ Violations []any }](t, out).Violations; len(violations) != 5 {
		t.Errorf("got %d violations, want 5", len(violations))
	}
}

// In 0.8.0, this cut ended on its own command. The recording keeps that.
func TestPromiseRecordingKeepsACorrectedResult(t *testing.T) {
	path := released(eighthRelease, "recordings/until-text.rsc")
	succeeds(t, "check", path)
	before, _, heals := strings.Cut(succeeds(t, "events", path), "its condition holds")
	if !heals || strings.Contains(before, "set x 1") {
		t.Errorf("the events before the heal are\n%s", before)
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
	for release, want := range map[string]string{
		seventhRelease: "1 of 2", eighthRelease: "2 of 3", ninthRelease: "2 of 3", tenthRelease: "1 of 2", eleventhRelease: "0 of 3",
	} {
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
