package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

const shortLoad = "cluster seed=5 leader=n1\nrun until leader timeout=3s\nclient rate=20 set=1\nadvance 500ms\nexpect leader n1\n"

func tableOf(t *testing.T, wantStatus int, text string, args ...string) (table tableJSON) {
	t.Helper()
	status, out, errs := call(t.Context(), text, append([]string{"run", "--json"}, args...)...)
	if err := json.Unmarshal([]byte(out), &table); err != nil || status != wantStatus {
		t.Fatalf("status %d, %v\n%s%s", status, err, out, errs)
	}
	return table
}

func TestRunTable(t *testing.T) {
	tier.Slow(t)
	status, out, errs := call(t.Context(), shortLoad, "run", "-", "--with", "", "--with", "net=20ms..21ms")
	for _, want := range []string{"seeds 5 to 10", "add --seeds N", "1  as written", "Row 1 is better than row 2 in p50 and p99.", "real raft"} {
		if status != statusOK || !strings.Contains(out, want) {
			t.Fatalf("status %d, want %q in\n%s%s", status, want, out, errs)
		}
	}
}

func TestRunTableCountsWhatFails(t *testing.T) {
	table := tableOf(t, statusFailed, shortLoad, "-", "--seeds", "2", "--with", "leader=n2", "--with", "start=off")
	missed, stopped := table.Rows[0], table.Rows[1]
	if missed.Missed != 2 || missed.Stopped != 0 || missed.Figures["p50"].Median == nil || !strings.HasPrefix(missed.Runs[0].Missed, "line 5: ") {
		t.Errorf("with a failed expectation: %+v", missed)
	}
	if stopped.Stopped != 2 || len(stopped.Figures) > 0 || !strings.HasPrefix(stopped.Runs[1].Stopped, "line 2: ") {
		t.Errorf("with a timeout: %+v", stopped)
	}
}

// TestRunTableShowsEndlessInstalls: sizes and load alone keep a follower behind, unless the leader keeps enough entries.
func TestRunTableShowsEndlessInstalls(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	const text = "cluster leader=n1 bandwidth=1Gbit snapshot-size=500MB SnapshotThreshold=5 SnapshotInterval=1s\n" +
		"run until leader ; client rate=5 set=1 ; advance 1s ; stop n3 ; advance 6s ; restart n3 ; advance 25s"
	_, out, errs := call(t.Context(), text, "run", "-", "--seeds", "1", "--with", "TrailingLogs=2", "--with", "TrailingLogs=200")
	few, many, _ := strings.Cut(out, "\nTrailingLogs=200\n")
	onlyLags := strings.Contains(many, "n3 was up to") && !strings.Contains(many, "has installed")
	if !strings.Contains(out, "installs  behind") || !strings.Contains(few, "n3 has installed 5 snapshots") || !onlyLags || strings.Contains(out, "Writes waited") {
		t.Errorf("got\n%s%s", out, errs)
	}
}

// TestRunTableOpensItsWorstRun lets a shell read the command, and runs what raftscope would get.
func TestRunTableOpensItsWorstRun(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip(err)
	}
	t.Chdir(t.TempDir())
	const name, text = "-it's $a.txt", "run until leader # first\nwrite leader set k \"it's $x; \\\\n\" wait\nnote 100% done; or not\n"
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, arg := range []string{name, "-"} {
		row := tableOf(t, statusOK, text, "--seeds", "2", "--with", "nodes=5 net=2ms..9ms", "--", arg).Rows[0]
		got, err := exec.Command("sh", "-c", `raftscope() { printf '%s\0' "$@"; cat; }; `+row.Open).Output()
		words := strings.Split(string(got), "\x00")
		if err != nil || words[0] != "open" {
			t.Fatalf("%s: %q, %v", row.Open, got, err)
		}
		last := len(words) - 1
		_, out, errs := call(t.Context(), words[last], append([]string{"run"}, words[1:last]...)...)
		if digest := row.Runs[*row.Worst-1].Digest; digest == "" || !strings.HasSuffix(out, "digest "+digest+"\n") {
			t.Errorf("%s: want digest %s in\n%s%s", row.Open, digest, out, errs)
		}
	}
}

func TestRowsFitTheConfigOfAnApp(t *testing.T) {
	base := grammar.DefaultCluster()
	base.App = app.Register(app.App{Name: "rows", Config: func(c *raft.Config) { c.TrailingLogs, c.LeaderLeaseTimeout = 7, time.Second }}, nil)
	for options, want := range map[string]string{
		"TrailingLogs=8":         "<nil>",
		"TrailingLogs=10240":     "App.Config sets TrailingLogs to 7",
		"HeartbeatTimeout=600ms": "LeaderLeaseTimeout (1s) to be at most",
	} {
		if _, err := (clusterVariant{options: options}).cluster(base); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", options, err, want)
		}
	}
}

func TestRunTableRefuses(t *testing.T) {
	for args, want := range map[string]string{
		"run --with= --with bandwidth=100Mb": "--with bandwidth=100Mb: ",
		"run --with bandwidth=0Mbit":         "--with bandwidth=0Mbit: ",
		"run --with TrailingLog=1":           `Did you mean "TrailingLogs"?`,
		"run --with HeartbeatTimeout=100ms":  "--with HeartbeatTimeout=100ms: expected LeaderLeaseTimeout (500ms) to be at most",
		"run --with nodes=1":                 "--with nodes=1: stdin:2:7: ",
		"run --with seed=1":                  "--with seed=1: expected no seed=",
		"run --with clock=wall":              "--with clock=wall: a table needs virtual time",
		"run --with app=nosuch":              "--with app=nosuch: this program does not have the app",
		"run --seeds 0":                      "from 1 to 1000",
		"run --seeds 2 --record run.rsc":     "--record is for a single run",
		"run --with= --verify 2":             "--verify is for a single run",
		"run --seeds 2 --seed 3":             "--seed and --seeds do not work together",
		"run --seed 3 --with= --with=":       "a single run takes only one",
		"run --nodes 5":                      "type --with nodes=5",
		"open --with nodes=1":                "--with nodes=1: stdin:2:7: ",
		"open --seed 2 " + keptRecording:     "--seed and --with need a scenario",
	} {
		status, out, errs := call(t.Context(), "step\ncrash n3", append(strings.Fields(args), "-")...)
		if line, _, _ := strings.Cut(errs, "\n"); status != statusInput || out != "" || !strings.Contains(line, want) {
			t.Errorf("%s: status %d, %q, want %q", args, status, out+errs, want)
		}
	}
}

func TestWithWarnsOfMisfits(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ with, line, want string }{
		{"TrailingLogs=100", "reload TrailingLogs=5", `in line 2, "reload all TrailingLogs=5" replaces TrailingLogs=100`},
		{"SnapshotInterval=5s", "reload leader SnapshotInterval=1s", "replaces SnapshotInterval=5s"},
		{"TrailingLogs=5", "reload TrailingLogs=5 SnapshotThreshold=9", ""},
		{"nodes=5", "cut n1 | n2 n3", "leaves n4 and n5 connected to both sides"},
		{"nodes=4", "cut n1 > n2 n3 for=1s", "leaves n4 connected to both sides"},
		{"nodes=5", "cut leader for=1s", ""},
		{"nodes=5", "cut n1", ""},
		{"leader=n2", "crash n1", `in line 2, "crash n1" was about the leader, but here n2 leads`},
		{"leader=n2 nodes=5", "crash n2 for=1s", "was not about the leader, but here n2 leads"},
		{"leader=n2", "drop append-rpc n1>n2", "hits the other direction"},
		{"leader=n2", "crash leader ; restart n1", "is about n1, but here n2 has taken its place"},
		{"leader=n2", "crash leader ; crash n3", ""},
	} {
		for _, way := range []string{"--seed", "--seeds"} {
			status, _, errs := call(t.Context(), "cluster leader=n1 ; run until leader\n"+c.line, "run", "-", way, "1", "--with", c.with)
			if status != statusOK || !strings.Contains(errs, c.want) || (errs == "") != (c.want == "") {
				t.Errorf("%s with %s and %s: got status %d and %q, want %q", c.line, c.with, way, status, errs, c.want)
			}
		}
	}
}

func TestWithRunsAScenarioOnlyAfterNamingItsFiles(t *testing.T) {
	tier.Slow(t)
	files := filepath.Join(t.TempDir(), "files")
	call(t.Context(), "run until leader ; advance 1s", "run", "-", "--files", files)
	text := "cluster leader=n1 start=off\nforge n3 from=" + filepath.Join(files, "n3") + "\nstart n1 ; start n2 ; run until leader ; crash n1"
	_, _, errs := call(t.Context(), text, "run", "-", "--with", "leader=n2")
	if _, after, _ := strings.Cut(errs, "outside its directory"); !strings.Contains(after, "was about the leader") {
		t.Errorf("got %q", errs)
	}
}
