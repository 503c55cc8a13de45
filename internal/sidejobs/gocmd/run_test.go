package gocmd

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/engine/record/ledger"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// wantWrites checks how many applied writes a recording has.
func (s shop) wantWrites(path string, want int) {
	s.Helper()
	v := servertest.Join(s, path).View()
	got := 0
	for _, write := range v.ByKind(catalog.Exec) {
		if v.Outcome(write).Fate == replay.FateApplied {
			got++
		}
	}
	if got != want {
		s.Errorf("%s has %d applied writes, want %d", path, got, want)
	}
}

// wantOneCluster checks that stderr is the lines for one cluster, and returns its directory.
func (s shop) wantOneCluster(stderr, sentence string) string {
	s.Helper()
	line := regexp.MustCompile(`^raftscope: ` + sentence + `\.\n(?:.*\n){1,3}raftscope:   To open its cluster, type: raftscope replay --worst ['"]?(.*?)['"]?\n$`)
	match := line.FindStringSubmatch(stderr)
	if match == nil {
		s.Fatalf("want the line for %q, got:\n%s", sentence, stderr)
	}
	return match[1]
}

// wantRecords checks that a test records with the given flags, and returns stderr.
func (s shop) wantRecords(flags ...string) string {
	s.Helper()
	dir := s.keep()
	_, stderr := s.run(0, append([]string{"test", "./node", "-run", "Passes"}, flags...)...)
	s.wantWrites(filepath.Join(dir, "node/TestPasses/passes.rsc"), 1)
	return stderr
}

func TestTests(t *testing.T) {
	tier.Slow(t)
	s := newShop(t)
	t.Setenv("GOPROXY", "off")

	// The second run is from the cache, and neither leaves a file.
	s.run(0, "test", "./node", "-run", "Passes|Leaks")
	stdout, stderr := s.run(0, "test", "./node", "-run", "Passes|Leaks")
	s.wantText(stdout, "(cached)")
	if left, _ := os.ReadDir(s.temp); len(left) > 0 || stderr != "" {
		t.Errorf("passed tests have left %v, and said %q", left, stderr)
	}

	_, stderr = s.run(1, "test", "./node", "-run", "Passes|Parallel")
	s.wantOneCluster(stderr, `TestParallel/bad failed at node_test.go:34: "on purpose"`)
	kept, _ := filepath.Glob(filepath.Join(s.temp, "raftscope-test-*"))
	s.wantRecordings(strings.Join(kept, " "), "node/TestParallel.bad/bad.rsc")

	_, stderr = s.run(1, "test", "./node", "-run", "Passes|DiesOfPanic")
	s.wantWrites(filepath.Join(s.wantOneCluster(stderr, "TestDiesOfPanic panicked at node_test.go:58, at an unknown moment"), "panics.rsc"), 1)

	_, stderr = s.run(1, "test", "./node", "-run", "Passes|DiesElsewhere")
	s.wantWrites(filepath.Join(s.wantOneCluster(stderr, "TestDiesElsewhere did not finish"), "elsewhere.rsc"), 1)

	dir := s.keep()
	s.run(0, "test", "./node", "-run", "Passes|Leaks")
	s.run(1, "test", "./node", "-skip", "Dies|Leaks")
	const restarted = "node/TestRestart/host_1-1002ddb5.rsc"
	s.wantRecordings(dir, "node/TestLeaksNothing/a.rsc", "node/TestOwnLabels/labeled.rsc", "node/TestParallel.bad/bad.rsc",
		"node/TestParallel.good/good.rsc", "node/TestPasses-2/passes.rsc", "node/TestPasses/passes.rsc", restarted,
		"node/TestTwoClusters-2/same.rsc", "node/TestTwoClusters/same.rsc")
	s.wantWrites(filepath.Join(dir, restarted), 2)
}

func TestProgram(t *testing.T) {
	tier.Slow(t)
	s := newShop(t)
	t.Setenv("GOPROXY", "off")
	t.Setenv("GOFLAGS", "-mod=mod -buildvcs=false") // lets the go command write go.mod
	t.Chdir(s.temp)

	program := filepath.Join(t.TempDir(), "shop.exe")
	s.run(0, "build", "-C", s.dir, "-o", program)
	start := func() string {
		out, err := exec.Command(program).CombinedOutput()
		s.check(err)
		return string(out)
	}
	start()
	s.wantRecordings(s.temp)

	t.Setenv(ledger.RecordEnv, filepath.Join(program, "no directory"))
	s.wantText(start(), `raftscope: cannot record "n1"`)

	t.Setenv(ledger.RecordEnv, "relative")
	stdout, _ := s.run(0, "-C", s.dir, "run", "main.go", "-o", "x.go")
	s.wantText(stdout, `/main.go:15 ["-o" "x.go"] input`)
	s.wantRecordings(s.temp, "relative/n1.rsc", "relative/n2.rsc")
	s.wantWrites("relative/n2.rsc", 1) // the program ends at once, without a shutdown
}

func TestFaults(t *testing.T) {
	tier.Slow(t)
	s := newShop(t)
	t.Setenv("GOPROXY", "off")
	for _, c := range []struct {
		args   string
		status int
		want   string
	}{
		{"vet", 2, "expected build, run or test"},
		{"build ./plain", 2, "nothing to record: there is no raft.NewRaft in ./plain"},
		{"run example.com/x@latest", 2, "cannot record PACKAGE@VERSION"},
		{"build -C " + s.temp, 2, "there is no go.mod"},
		{"build ./broken", 1, "broken.go:5:26: undefined: missing"},
		{"build ./garbled", 1, "syntax error"},
		{"build ./missing", 1, "directory not found"},
		{"build -nonsense", 2, "flag provided but not defined: -nonsense"},
		{"test -h", 2, "usage: go test"},
	} {
		_, stderr := s.run(c.status, strings.SplitN(c.args, " ", 3)...)
		s.wantText(stderr, c.want)
	}
}

func TestCoverage(t *testing.T) {
	tier.FullOnly(t)
	s := newShop(t)
	profile := filepath.Join(t.TempDir(), "profile")
	s.plainGo("test", "./node", "-run", "Passes", "-coverprofile", profile)
	want := blocks(s.read(profile))

	s.wantRecords("-coverprofile", profile)
	if got := blocks(s.read(profile)); got != want {
		t.Errorf("the profile has\n%s\nwant\n%s", got, want)
	}
}

// blocks returns a profile without its counts, which depend on timing.
func blocks(profile string) string {
	return regexp.MustCompile(`(?m) \d+$`).ReplaceAllString(profile, "")
}

func TestOwnOverlayAndModfile(t *testing.T) {
	tier.FullOnly(t)
	s := newShop(t)
	s.write("other.mod", s.read("go.mod"))
	s.write("other.sum", s.read("go.sum"))
	s.write("go.mod", "module shop\n")
	s.write("other.txt", strings.Replace(s.read("node/node_test.go"), `"passes"`, `"overlaid"`, 1))
	s.write("overlay.json", `{"Replace": {"node/node_test.go": "other.txt"}}`)
	t.Setenv("GOFLAGS", "-modfile=other.mod")

	dir := s.keep()
	s.run(0, "test", "./node", "-run", "Passes", "-overlay", "overlay.json")
	s.wantRecordings(dir, "node/TestPasses/overlaid.rsc")
}

func TestWorkspace(t *testing.T) {
	tier.FullOnly(t)
	s := newShop(t)
	s.write("node/go.mod", strings.Replace(s.read("go.mod"), "module shop", "module shop/node", 1))
	s.write("node/go.sum", s.read("go.sum"))
	s.plainGo("work", "init", ".", "node")
	s.plainGo("list", "-deps", "-test", ".", "./node") // it may write go.work.sum
	s.wantRecords()

	dir := s.keep()
	s.run(0, "run", ".")
	s.wantRecordings(dir, "n1.rsc", "n2.rsc")
}

func TestVendor(t *testing.T) {
	tier.FullOnly(t)
	s := newShop(t)
	s.plainGo("mod", "vendor")
	s.wantText(s.wantRecords("-vet=all"), "skips go vet") // GOFLAGS may turn it off

	profile := filepath.Join(t.TempDir(), "profile")
	s.wantRecords("-coverpkg=shop/...", "-coverprofile", profile)
	if strings.Contains(s.read(profile), recorderDir) {
		t.Errorf("the recorder counts for the coverage:\n%s", s.read(profile))
	}
}

func TestRace(t *testing.T) {
	tier.FullOnly(t)
	s := newShop(t)
	if s.plainGo("env", "CGO_ENABLED") != "1" {
		t.Skip("the race detector needs cgo")
	}
	stdout, stderr := s.run(1, "test", "-race", "./node", "-skip", "Dies")
	s.wantText(stderr, "TestParallel/bad failed")
	if strings.Contains(stdout, "DATA RACE") {
		t.Error(stdout)
	}
}

// These releases need the module proxy.
func TestOldReleases(t *testing.T) {
	tier.FullOnly(t)
	const loops = `package node_test
import "testing"
func TestPassesWithOldLoops(t *testing.T) {
	var all []*int
	for i := 0; i < 2; i++ { all = append(all, &i) }
	if all[0] != all[1] { t.Error("the language has changed") }
}`
	for release, want := range map[string]string{
		"v1.2.0":  "raised github.com/hashicorp/raft from v1.2.0 to " + raftRaised,
		"v1.3.11": "",
		"v1.6.0":  "",
	} {
		t.Run(release, func(t *testing.T) {
			s := newShop(t)
			s.write("node/loops_test.go", loops)
			s.write("go.mod", fmt.Sprintf("module shop\ngo 1.16\nrequire %s %s\n", raftPath, release))
			s.plainGo("mod", "tidy")

			stderr := s.wantRecords()
			if !strings.Contains(stderr, want) || want == "" && stderr != "" {
				t.Errorf("it says %q, want %q", stderr, want)
			}

			s.plainGo("mod", "vendor")
			_, stderr = s.run(2, "build")
			s.wantText(stderr, "vendor")
		})
	}
}
