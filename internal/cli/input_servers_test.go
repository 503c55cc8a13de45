package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/skewtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// recordServers changes into a folder with n1.rsc, n2.rsc and n3.rsc. Their cluster takes 6 writes, rests for 8 s, and takes
// 4 more. Then n2 makes a mark. It returns the path of the recording of a simulated run.
func recordServers(t *testing.T) (simulated string) {
	simulated, err := filepath.Abs(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Write(2, 3)
		c.Sleep(8 * time.Second)
		c.Write(1, 4)
		c.Servers[1].Recorder().Mark("deploy \x1b[2J")
		c.Sleep(time.Second)
	})
	t.Chdir(filepath.Dir(paths[0]))
	return simulated
}

// succeed runs a command line that has no quotes, and expects no error and no warning.
func succeed(t *testing.T, line string) string {
	t.Helper()
	status, out, errs := command(t, strings.Fields(line)...)
	if status != 0 || errs != "" {
		t.Fatalf("%s: status %d, %s%s", line, status, errs, out)
	}
	return out
}

func decode[T any](t *testing.T, text string) (v T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &v); err != nil {
		t.Fatalf("%v in %s", err, text)
	}
	return v
}

// The files, their folder and the merged recording give the same answers.
func TestServersInEveryCommand(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	merged := succeed(t, "merge n3.rsc n1.rsc n2.rsc -o all.rsc")
	for _, want := range []string{"3 servers, 2000-01-01 00:00:00.000 to 00:00:", "10.0.0.2:8300  n2.rsc", "reference", "deploy", "raftscope replay all.rsc"} {
		if !strings.Contains(merged, want) || strings.Contains(merged, "\x1b") {
			t.Errorf("expected %q and no control character in:\n%s", want, merged)
		}
	}
	if info, err := os.Stat("all.rsc"); err != nil || runtime.GOOS != "windows" && info.Mode() != 0o600 {
		t.Errorf("the merged file: %v, %v", info, err)
	}
	for _, line := range []string{"tree %s", "tree %s exec@2", "slow %s", "events --json %s", "logs %s", "nodes %s --at 00:00:04", "history %s"} {
		want := succeed(t, fmt.Sprintf(line, "all.rsc"))
		for _, files := range []string{"n1.rsc n2.rsc n3.rsc", "."} {
			if got := succeed(t, fmt.Sprintf(line, files)); got != want || got == "" {
				t.Errorf("%s prints:\n%s\nexpected, as for the merged file:\n%s", fmt.Sprintf(line, files), got, want)
			}
		}
	}
	summary, _, _ := strings.Cut(merged, "Merged")
	for _, line := range []string{"check all.rsc", "check n1.rsc n2.rsc n3.rsc", "info all.rsc", "info n1.rsc n2.rsc n3.rsc"} {
		if got := succeed(t, line); !strings.HasPrefix(got, summary) {
			t.Errorf("%s prints:\n%s\nexpected at first:\n%s", line, got, summary)
		}
	}
	if got := succeed(t, "draw n1.rsc n2.rsc n3.rsc exec@1"); !strings.Contains(got, "n1.rsc and 2 more") {
		t.Errorf("the picture does not name the files: %.300s", got)
	}
	if status, _, errs := command(t, "report", "n1.rsc", "n2.rsc", "n3.rsc", "exec@1"); status != 0 || !strings.Contains(errs, "it happened on real servers") {
		t.Errorf("report: status %d, %s", status, errs)
	}
}

func TestServersClocks(t *testing.T) {
	recordServers(t)
	status, out, errs := command(t, "check", "--json", "n1.rsc", "n2.rsc", skewtest.Skew(t, "n3.rsc", 3*time.Second, 1000))
	if status != 0 || errs != "" {
		t.Fatalf("status %d, %s", status, errs)
	}
	j := decode[checkJSON](t, out).Join
	n1, n3 := j.Server("n1"), j.Server("n3")
	if off := (n3.Ahead - n1.Ahead - 3*time.Second).Abs(); off > 2*time.Millisecond || n3.Margin == 0 || n3.Drift-n1.Drift < 800 || n3.Drift-n1.Drift > 1200 {
		t.Errorf("expected n3 to be 3 s and 1000 ppm ahead: %+v", j.Servers)
	}
	if n3.Received == 0 || n3.Unlinked != 0 || len(j.Marks) != 1 || j.Marks[0].Node != "n2" {
		t.Errorf("got %+v", j)
	}
}

// The warnings are part of the run, so a merged file repeats them.
func TestServersWarnings(t *testing.T) {
	recordServers(t)
	data, err := os.ReadFile("n3.rsc")
	if err == nil {
		data[len(data)/2] ^= 1
		err = os.WriteFile("n3.rsc", data, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{"merge n2.rsc n3.rsc -o some.rsc", "nodes n2.rsc n3.rsc", "nodes some.rsc", "check some.rsc", "info --json some.rsc"} {
		status, out, errs := command(t, strings.Fields(line)...)
		want := statusOK
		if strings.HasPrefix(line, "check") { // it is not decided
			want = statusInput
		}
		if status != want || !strings.Contains(errs, "there is no recording of n1") || !strings.Contains(errs, "n3.rsc is damaged") || strings.Contains(out, "n3.rsc is damaged") != strings.Contains(line, "json") {
			t.Errorf("%s: status %d, %s%s", line, status, errs, out)
		}
	}
}

func TestServersCut(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	for flags, want := range map[string]int{
		"": 10, "--from -4s": 4, "--from 4s": 4, "--to 4s": 6, "--to -5s": 6, "--from 00:00:04 --to 00:05": 4,
		"--from 23:59 --to 2000-01-01T00:00:04": 6, "--from 3s --to 6s": 0,
	} {
		os.Remove("part.rsc")
		succeed(t, "merge . -o part.rsc "+flags)
		for _, line := range []string{"slow --json part.rsc", "slow --json . " + flags} {
			if got := decode[struct{ OK int }](t, succeed(t, line)).OK; got != want {
				t.Errorf("%s with %q: %d writes, expected %d", line, flags, got, want)
			}
		}
	}
}

// A hint works if you paste it.
func TestServersHint(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	_, _, errs := command(t, "tree", "n1.rsc", "n2.rsc", "n3.rsc", "exec@7", "--from", "-4s")
	hint := regexp.MustCompile(`type: raftscope events --filter "(.*)" (.*)`).FindStringSubmatch(errs)
	if hint == nil {
		t.Fatalf("no hint in %q", errs)
	}
	if status, out, errs := command(t, append([]string{"events", "--filter", hint[1]}, strings.Fields(hint[2])...)...); status != 0 || strings.Count(out, "\n") != 4 {
		t.Errorf("%s: status %d, expected 4 writes: %s%s", hint[0], status, errs, out)
	}
}

func TestServersInAFolderWithAFailedDownload(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	succeed(t, "merge . -o all.rsc")
	if err := os.WriteFile("n4.rsc", []byte("404 page not found\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, out, errs := command(t, "check", "."); !strings.Contains(errs, "n4.rsc is not a recording") || strings.Contains(out, " times") {
		t.Errorf("expected a warning about n4.rsc, and no counts: %s%s", errs, out)
	}
	if got, want := succeed(t, "tree all.rsc write 2"), succeed(t, "tree all.rsc exec@2"); got != want {
		t.Errorf("write 2 is\n%s\nand exec@2 is\n%s", got, want)
	}
}

func TestServersBadInput(t *testing.T) {
	tier.Slow(t)
	simulated, err := os.ReadFile(recordServers(t))
	if err != nil {
		t.Fatal(err)
	}
	other := servertest.Record(t, servertest.Options{IDs: []string{"a", "b"}}, func(c *servertest.Cluster) { c.Write(1, 1) })
	for _, err := range []error{
		os.Mkdir("empty", 0o700), os.Mkdir("runs", 0o700), os.WriteFile("runs/run.rsc", simulated, 0o600),
		os.WriteFile("notes.md", []byte("some words\n"), 0o600), os.Link("n1.rsc", "same.rsc"),
		os.Mkdir(".failed", 0o700), os.WriteFile(".failed/n4.rsc", []byte("404 page not found\n"), 0o600),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	succeed(t, "merge n1.rsc same.rsc n1.rsc n2.rsc n3.rsc -o all.rsc")
	before, _ := filepath.Glob("*")
	for line, want := range map[string]string{
		"tree n1.rsc n2.rsc n4.rsc":                 "open recording n4.rsc: ",
		"slow n1.rsc n4":                            "open recording n4: ",
		"slow n1.rsc notes.md":                      "notes.md: not a raftscope recording",
		"slow n1.rsc OTHER":                         "add --cluster N",
		"check n1.rsc OTHER --cluster 3":            "2 clusters",
		"slow all.rsc --cluster 1":                  "only the recordings of servers",
		"check n1.rsc all.rsc":                      "all.rsc is the recording of a whole run",
		"open n1.rsc all.rsc":                       "all.rsc is the recording of a whole run",
		"slow all.rsc runs/run.rsc":                 "all.rsc and runs/run.rsc are recordings of whole runs",
		"slow empty":                                "the directory empty has no recordings",
		"slow n1.rsc runs":                          "runs is the recording of a whole run",
		"slow all.rsc --from 5m":                    "--from: there is nothing after 5m, the run ends at",
		"slow .failed/n4.rsc":                       `but the text "404 page not found"`,
		"slow n1.rsc .failed/n4.rsc":                "curl -f",
		"slow .failed":                              "n4.rsc only has the name of one",
		"slow . --from 5m":                          "--from: there is nothing after 5m, the recordings go from 2000-01-01 00:00:00 to 2000-01-01 00:00:",
		"slow . --to 23:00":                         "--to: there is nothing before 23:00",
		"slow . --from 2s --to 1s":                  "expected --from before --to",
		"nodes . --at 12:00":                        "--at: there is nothing at 12:00",
		"resume n1.rsc n2.rsc":                      "only a simulated one can run again. To print it, type: raftscope events n1.rsc n2.rsc",
		"resume all.rsc":                            "only a simulated one can run again",
		"share .":                                   "only a simulated one can run again",
		"share all.rsc":                             "only a simulated one can run again",
		"diff n1.rsc n2.rsc":                        "diff only compares simulated ones",
		"diff runs/run.rsc all.rsc":                 "diff only compares simulated ones",
		"run n1.rsc":                                "To print it, type: raftscope events n1.rsc",
		"n1.rsc n2.rsc":                             "To print it, type: raftscope events n1.rsc n2.rsc",
		"merge all.rsc -o x.rsc":                    "already a whole run",
		"merge n4.rsc -o x.rsc":                     "open recording n4.rsc: ",
		"merge n1.rsc OTHER -o x.rsc":               "cluster",
		"merge . -o all.rsc":                        "all.rsc already exists. To overwrite it, add --force",
		"merge . -o n1.rsc --force":                 "n1.rsc is the recording of a server",
		"merge n1.rsc -o n2.rsc --force":            "n2.rsc is the recording of a server",
		"merge n1.rsc notes.md -o notes.md --force": "notes.md: not a raftscope recording",
		"merge . -o none/x.rsc":                     "write none/x.rsc: the directory does not exist",
		"merge . -o empty --force":                  "write empty: not a regular file",
	} {
		args := strings.Fields(line)
		if i := slices.Index(args, "OTHER"); i >= 0 {
			args[i] = other[0]
		}
		if status, out, errs := command(t, args...); status != 2 || out != "" || strings.Count(errs, "\n") != 1 || !strings.Contains(errs, want) {
			t.Errorf("%s: status %d, %q%s, expected one line with %q", line, status, errs, out, want)
		}
	}
	if after, _ := filepath.Glob("*"); !slices.Equal(after, before) {
		t.Errorf("the files are %v, expected %v", after, before)
	}
}

// recordLoners changes into a directory with the servers a and b, which have each bootstrapped alone. They take 1 and 2 writes.
func recordLoners(t *testing.T) {
	t.Chdir(t.TempDir())
	for i, id := range []string{"a", "b"} {
		paths := servertest.Record(t, servertest.Options{IDs: []string{id}}, func(c *servertest.Cluster) { c.Write(1, 1+i) })
		if err := os.Rename(paths[0], id+".rsc"); err != nil {
			t.Fatal(err)
		}
	}
}

func TestServersThatNeverJoined(t *testing.T) {
	recordLoners(t)
	succeed(t, "merge . --cluster 2 -o second.rsc")
	succeed(t, "export second.rsc --to recording --payload off -o stripped.rsc")
	for line, want := range map[string]int{"check .": 2, "slow . --cluster 1": 1, "check second.rsc": 1, "check stripped.rsc": 1, "check a.rsc": 0} {
		if out := succeed(t, line); strings.Count(out, "a and b never joined") != want {
			t.Errorf("%s: expected the finding %d times in:\n%s", line, want, out)
		}
	}
	if got := decode[struct{ OK int }](t, succeed(t, "slow --json . --cluster 2")).OK; got != 2 {
		t.Errorf("the second cluster has %d writes, expected 2", got)
	}
}

// sourceFunc is a load.Source.
type sourceFunc func(context.Context, load.Sink) error

func (f sourceFunc) Read(ctx context.Context, to load.Sink) error { return f(ctx, to) }

// If a merge stops half way, the old file stays, and no new one is left.
func TestMergeInterrupted(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	if err := os.WriteFile("old.rsc", []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	before, _ := filepath.Glob("*")
	in := &runFiles{servers: []string{"n1.rsc"}}
	_, err := merge(t.Context(), sourceFunc(func(ctx context.Context, to load.Sink) error {
		return cmp.Or(in.source(false, nil).Read(ctx, to), context.Canceled)
	}), false, "old.rsc", true, io.Discard)
	old, _ := os.ReadFile("old.rsc")
	if after, _ := filepath.Glob("*"); err != context.Canceled || string(old) != "old" || !slices.Equal(after, before) {
		t.Errorf("%v, the files are %v, and the old one has %.20q", err, after, old)
	}
}

func TestFullTimelineSaysWhatToDo(t *testing.T) {
	run := replay.NewTimeline()
	if err := run.AddKinds(catalog.JoinedSpecs()); err != nil {
		t.Fatal(err)
	}
	if err := run.Append([]sm.Event{{Seq: 1, Type: sm.Born, Machine: 1, Kind: catalog.Join.Name()}}); err != nil {
		t.Fatal(err)
	}
	paths := []string{"n1.rsc", "my n2.rsc"}
	got := (&runFiles{paths: paths, servers: paths}).explainOverflow(replay.ErrFull, run)
	if !strings.HasSuffix(got.Error(), "To choose a part, add --from and --to") {
		t.Errorf("got %v", got)
	}
}
