package cli

// The tests TestPromise... keep the promises of docs/reference/compatibility.md, with files that the releases made.

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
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
	fifthRelease  = "40f5e4f1" // 0.5.0, with the Go names and the digests of 0.4.0
	sixthRelease  = "173a02dd" // 0.6.0, with the digests of 0.4.0

	seventhRelease = "044ce31e" // 0.7.0, with the Go names of 0.6.0
	eighthRelease  = "78b971c1" // 0.8.0
	ninthRelease   = "3ec249a5" // 0.9.0
	tenthRelease   = "cbb8d1f6" // 1.0.0, with the Go names of 0.9.0
)

var allReleases = []string{firstRelease, secondRelease, thirdRelease, fourthRelease, sixthRelease, eighthRelease, ninthRelease}

// released returns the path of a file that a release made.
func released(release, name string) string {
	return filepath.Join("../../testdata/released", release, name)
}

// releasedFiles returns the paths that match the patterns. There must be n.
func releasedFiles(t *testing.T, n int, release string, patterns ...string) (paths []string) {
	t.Helper()
	for _, pattern := range patterns {
		found, _ := filepath.Glob(released(release, pattern))
		paths = append(paths, found...)
	}
	if len(paths) != n {
		t.Fatalf("%s has %d files like %q, want %d", release, len(paths), patterns, n)
	}
	return paths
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

func TestPromiseCommandsAndFlags(t *testing.T) {
	flagLine := regexp.MustCompile(`(?m)^ {2,6}(?:-(\w), )?--([\w-]+)`)
	root := newRoot(streams{})
	root.InitDefaultHelpCmd()
	for _, release := range []string{firstRelease, secondRelease} { // the others have left no help
		help, err := io.ReadAll(gunzipped(t, released(release, "help.txt.gz")))
		if err != nil {
			t.Fatal(err)
		}
		flags := 0
		for page := range strings.SplitSeq("\n"+string(help), "\n=====") {
			name, text, _ := strings.Cut(page, "\n")
			c, _, err := root.Find(strings.Fields(name))
			if err != nil || c == root && name != "" {
				t.Errorf("%s: the command %s is gone", release, name)
				continue
			}
			c.InitDefaultHelpFlag()
			for _, m := range flagLine.FindAllStringSubmatch(text, -1) {
				flags++
				if f := c.Flag(m[2]); f == nil || m[1] != "" && f.Shorthand != m[1] {
					t.Errorf("%s: %s has lost %s", release, c.CommandPath(), strings.TrimSpace(m[0]))
				}
			}
		}
		if flags < 100 {
			t.Errorf("%s: found only %d flags in its help", release, flags)
		}
	}
}

// Each pair of command lines must print the same.
func TestPromiseFlagValues(t *testing.T) {
	file := released(firstRelease, "recordings/truncation.rsc")
	for _, tc := range []struct{ old, same, warning string }{
		{"tree --depth 0", "tree", ""},
		{"tree --depth 9999", "tree", ""},
		{"events --filter state:durable", "events --filter state:stored", ""},
		{"events --filter move:durable>committed", "events --filter move:stored>committed", ""},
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
	paths := append(releasedFiles(t, 17, firstRelease, "recordings/*.rsc"), releasedFiles(t, 13, secondRelease, "*/*.rsc")...)
	paths = append(paths, releasedFiles(t, 7, thirdRelease, "*/*.rsc")...)
	paths = append(paths, releasedFiles(t, 5, fourthRelease, "*/*.rsc")...)
	paths = append(paths, releasedFiles(t, 4, fifthRelease, "*/*.rsc")...)
	paths = append(paths, releasedFiles(t, 9, sixthRelease, "*/*.rsc", "gotest/*/*/*.rsc")...)
	paths = append(paths, releasedFiles(t, 15, seventhRelease, "*/*.rsc", "gotest/*/*/*.rsc")...)
	paths = append(paths, releasedFiles(t, 20, eighthRelease, "*/*.rsc", "gotest/*/TestWeigh/*.rsc", "gotest/*/TestDrop/*.rsc")...)
	paths = append(paths, releasedFiles(t, 10, ninthRelease, "*/*.rsc")...)
	paths = append(paths, releasedFiles(t, 8, tenthRelease, "recordings/*.rsc", "recorded/*.rsc", "kept/*.rsc", "homework/*.rsc")...)
	for _, path := range paths {
		var info struct {
			Complete     bool
			Events, Lost int
			Damage       []any
		}
		if err := json.Unmarshal([]byte(succeeds(t, "info", "--json", path)), &info); err != nil {
			t.Fatal(err)
		}
		if !info.Complete || info.Events == 0 || info.Lost > 0 || len(info.Damage) > 0 {
			t.Errorf("%s: %+v", path, info)
		}
		if events := strings.Count(succeeds(t, "events", "--json", path), "\n"); events != info.Events {
			t.Errorf("%s: the timeline has %d of %d events", path, events, info.Events)
		}
	}
}

// The same seed gives another run than in the first release, so its scenarios only have to parse. What a search found
// can depend on the picks of Go's select.
func TestPromiseScenariosParse(t *testing.T) {
	for _, path := range append(releasedFiles(t, 53, firstRelease, "scenarios/*.txt"), releasedFiles(t, 6, secondRelease, "explore/*/*.txt")...) {
		if _, err := input.ReadScenario(path, nil); err != nil {
			t.Error(err)
		}
	}
}

func TestPromiseScenariosHold(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	for _, path := range releasedFiles(t, 41, secondRelease, "story.txt", "scenarios/*.txt", "scenarios/*/*.txt") {
		t.Run(filepath.Base(path), func(t *testing.T) { succeeds(t, "run", path) })
	}
}

func TestPromiseHomework(t *testing.T) {
	needsEqualRuns(t)
	for _, lesson := range []string{"two-facts", released(secondRelease, "homework/two-facts.txt")} {
		if out := succeeds(t, "learn", "--check", lesson, released(secondRelease, "homework/two-facts.rsc")); !strings.Contains(out, "solved with 2 actions") {
			t.Errorf("%s: %s", lesson, out)
		}
	}
}

// In that release, stop did not call Raft.Shutdown, and a crash released held requests. The check runs the recording again.
func TestPromiseHomeworkWithOldMeanings(t *testing.T) {
	needsEqualRuns(t)
	for _, dir := range []string{"stop", "held"} {
		if out := succeeds(t, "learn", "--check", released(secondRelease, dir+"/lesson.txt"), released(secondRelease, dir+"/homework.rsc")); !strings.Contains(out, "solved with 2 actions") {
			t.Error(out)
		}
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
