//go:build unix

package lint

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// fakeGo stands for the go command. It logs its calls, and fails in the first of the tests of the part random, and in shard 2/3.
const fakeGo = `#!/bin/sh
[ "$1" = env ] && exit
echo "$RAFTSCOPE_TESTS $*" >> "$(dirname "$0")/calls"
case "$RAFTSCOPE_TESTS $*" in *PointOfNoReturn* | 2/3*) exit 1 ;; esac
`

// runLong runs .ci/long with fakeGo.
func runLong(t *testing.T, args ...string) (status int, out, calls string) {
	t.Helper()
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Skip("the script needs bash")
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "go"), []byte(fakeGo), 0o700); err != nil {
		t.Fatal(err)
	}

	read(t, ".ci/long") // for the cache of go test
	cmd := exec.Command(bash, append([]string{".ci/long"}, args...)...)
	cmd.Env = append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"))
	said, _ := cmd.CombinedOutput()
	logged, _ := os.ReadFile(filepath.Join(dir, "calls"))
	return cmd.ProcessState.ExitCode(), string(said), string(logged)
}

func TestLongContinuesAfterAFailure(t *testing.T) {
	status, out, calls := runLong(t, "random", "2/3", "3/3", "crawl")
	results := regexp.MustCompile(`== results.*
random +FAILED +\d+ s +to repeat it: .ci/long random
2/3 +FAILED +\d+ s +to repeat it: .ci/long 2/3
3/3 +passed +\d+ s
crawl +passed +\d+ s
$`)
	if status != 1 || !results.MatchString(out) {
		t.Errorf("got status %d, expected 1 and the results of all parts:\n%s", status, out)
	}
	if strings.Count(calls, "\n") != 4 {
		t.Errorf("expected one call for each part, because a part ends at its first failure:\n%s", calls)
	}
}

func TestLongRunsEveryShard(t *testing.T) {
	_, listed, _ := runLong(t, "--list")
	shards := regexp.MustCompile(`(?m)^\d+/(\d+)$`).FindAllStringSubmatch(listed, -1)
	if len(shards) == 0 || shards[len(shards)-1][0] != shards[0][1]+"/"+shards[0][1] {
		t.Fatalf("the list lacks shards:\n%s", listed)
	}

	status, out, calls := runLong(t, "full")
	for _, shard := range shards {
		if !strings.Contains("\n"+calls, "\n"+shard[0]+" test") || status != 0 {
			t.Errorf("got status %d, expected shard %s to pass:\n%s", status, shard[0], out)
		}
	}
}

func TestLongRefusesUnknownParts(t *testing.T) {
	for _, part := range []string{"nothing", "4/3", "0/3"} {
		if status, out, calls := runLong(t, "crawl", part); status != 2 || calls != "" || strings.Count(out, "\n") != 1 {
			t.Errorf("%s: got status %d after the calls %q, expected 2 and one line:\n%s", part, status, calls, out)
		}
	}
}
