package cli

// The tests TestPromise... keep the promises of docs/reference/compatibility.md, with files that the releases made.

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/cli/input"
	"raftscope/internal/testing/tier"
)

// The releases, by commit hash.
const (
	firstRelease  = "b9ca0549" // 0.1.0
	secondRelease = "b6274385" // 0.2.0
	thirdRelease  = "4fd448ac" // 0.3.0
	fourthRelease = "eb760cf2" // 0.4.0
	fifthRelease  = "40f5e4f1" // 0.5.0
	sixthRelease  = "173a02dd" // 0.6.0

	seventhRelease  = "044ce31e" // 0.7.0
	eighthRelease   = "78b971c1" // 0.8.0
	ninthRelease    = "3ec249a5" // 0.9.0
	tenthRelease    = "cbb8d1f6" // 1.0.0
	eleventhRelease = "541ecb44" // 1.1.0, the first that was built with Go 1.27
	twelfthRelease  = "cbfe7f7f" // 2.0.0
)

// recordingCounts says how many recordings each release has left, so that no test can miss one.
var recordingCounts = map[string]int{
	firstRelease: 17, secondRelease: 13, thirdRelease: 7, fourthRelease: 5, fifthRelease: 4, sixthRelease: 9,
	seventhRelease: 15, eighthRelease: 23, ninthRelease: 10, tenthRelease: 13, eleventhRelease: 6, twelfthRelease: 6,
}

// released returns the path of a file that a release made.
func released(release, name string) string {
	return filepath.Join("../../testdata/released", release, name)
}

// releasedRecordings returns the names of all recordings of a release.
func releasedRecordings(t *testing.T, release string) (names []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(released(release, "")), ".", func(name string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(name, input.RecordingEnd) {
			names = append(names, name)
		}
		return err
	})
	if err != nil || len(names) != recordingCounts[release] {
		t.Fatalf("%s has %d recordings, want %d: %v", release, len(names), recordingCounts[release], err)
	}
	return names
}

func releasedText(t *testing.T, release, name string) string {
	t.Helper()
	text, err := os.ReadFile(released(release, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// gunzipped opens a compressed file until the test ends.
func gunzipped(t *testing.T, path string) io.Reader {
	t.Helper()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	r, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// succeeds runs a command that must end with status 0, and returns its output.
func succeeds(t *testing.T, args ...string) string {
	t.Helper()
	status, out, errs := command(t, args...)
	if status != statusOK {
		t.Fatalf("%q: status %d\n%s%s", args, status, out, errs)
	}
	return out
}

// Each pair of command lines must print the same.
func TestPromiseFlagValues(t *testing.T) {
	file := released(firstRelease, "recordings/truncation.rsc")
	for _, tc := range []struct{ old, same, warning string }{
		{"tree --depth 0", "tree", ""},
		{"tree --depth 9999", "tree", ""},
		{"tree --at 1h", "tree", "--at: 1h is after the end"},
		{"logs --at 1h", "logs", "--at: 1h is after the end"},
		{"nodes --at 1h", "nodes", "--at: 1h is after the end"},
		{"events --at 1h", "events", "--at: 1h is after the end"},
		{"history --at 1h", "history", "--at: 1h is after the end"},
	} {
		want := succeeds(t, append(strings.Fields(tc.same), file)...)
		status, out, errs := command(t, append(strings.Fields(tc.old), file)...)
		if status != statusOK || out != want || want == "" || !strings.Contains(errs, tc.warning) || tc.warning == "" && errs != "" {
			t.Errorf("%s: status %d, errors %q, output\n%swant\n%s", tc.old, status, errs, out, want)
		}
	}
}

func TestPromiseDepthInScenario(t *testing.T) {
	scenario := "run until leader\nwrite leader set x 1 wait\nprint tree exec@1 --depth 0"
	if status, out, errs := call(t.Context(), scenario, "run", "--depth", "1", "-"); status != statusOK || !strings.Contains(out, "append-follower") {
		t.Errorf("status %d, want a tree with all levels\n%s%s", status, out, errs)
	}
}

func TestPromiseRecordingsOpenWhole(t *testing.T) {
	tier.Slow(t)
	for release := range recordingCounts {
		for _, name := range releasedRecordings(t, release) {
			checkOpensWhole(t, released(release, name))
		}
	}
}

func checkOpensWhole(t *testing.T, path string) {
	t.Helper()
	info := decode[struct {
		Complete     bool
		Events, Lost int
		Damage       []any
	}](t, succeeds(t, "info", "--json", path))
	if !info.Complete || info.Events == 0 || info.Lost > 0 || len(info.Damage) > 0 {
		t.Errorf("%s: %+v", path, info)
	}
	if events := strings.Count(succeeds(t, "events", "--json", path), "\n"); events != info.Events {
		t.Errorf("%s: the timeline has %d of %d events", path, events, info.Events)
	}
}

func TestPromiseImport(t *testing.T) {
	imported := filepath.Join(t.TempDir(), "imported.rsc")
	succeeds(t, "import", "ndjson", released(secondRelease, "cockpit.ndjson"), "-o", imported)
	if succeeds(t, "events", "--json", imported) != succeeds(t, "events", "--json", released(secondRelease, "recordings/cockpit.rsc")) {
		t.Error("the imported events differ from those that were exported")
	}
}

func TestPromiseExplore(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "search")
	if err := os.CopyFS(folder, os.DirFS(released(secondRelease, "explore"))); err != nil { // a merge locks the folder
		t.Fatal(err)
	}
	_, out, errs := command(t, "explore", "--merge", folder, "--out", filepath.Join(t.TempDir(), "all"), "--json")
	var got struct {
		Covered int
		Known   []struct{ Name string }
	}
	if err := json.Unmarshal([]byte(out), &got); err != nil || got.Covered != 3818 || len(got.Known) != 3 {
		t.Errorf("got %+v, want 3818 covered pairs and 3 known bugs: %v\n%s", got, err, errs)
	}
}
