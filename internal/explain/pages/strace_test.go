package pages_test

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/pages"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var (
	traced = flag.String("strace", "", "compare with the system calls of this raftscope `binary`")
	seeds  = flag.Uint64("seeds", 40, "how many seeded runs of each kind to trace")
)

// tracedCall matches `pwrite64(7</tmp/x/n1/raft.db>, ""..., 4096, 16384`.
var tracedCall = regexp.MustCompile(`(\w+)\(\d+<[^>]*/([^/>]+)/raft\.db>([^)<\n]*)`)

var number = regexp.MustCompile(`\d+`)

// trace runs a scenario under strace. It returns the run, and the system calls on each node's raft.db, like "pwrite64 4096 16384".
func trace(t *testing.T, scenario string, flags ...string) (replay.View, map[string][]string) {
	log := filepath.Join(t.TempDir(), "strace")
	recording := log + ".rsc"
	cmd := exec.Command("strace", "-f", "--seccomp-bpf", "-qq", "-y", "-s0", "-e", "signal=none",
		"-e", "trace=pwrite64,fdatasync,fsync,ftruncate", "-o", log, *traced, "run", "--record", recording, "-")
	cmd.Args = append(cmd.Args, flags...)
	cmd.Stdin = strings.NewReader(scenario)
	out, _ := cmd.CombinedOutput()
	if status := cmd.ProcessState.ExitCode(); status != 0 && status != 1 { // a run may violate an invariant
		t.Fatalf("status %d: %s", status, out[max(0, len(out)-500):])
	}

	text, err := os.ReadFile(log)
	if err != nil {
		t.Fatal(err)
	}
	byNode := map[string][]string{}
	for _, m := range tracedCall.FindAllStringSubmatch(string(text), -1) {
		call := append([]string{m[1]}, number.FindAllString(m[3], -1)...)
		byNode[m[2]] = append(byNode[m[2]], strings.Join(call, " "))
	}
	return timelinetest.Recorded(t, recording).View(), byNode
}

// transactionsIn splits system calls after each meta page, and its sync if there is one.
func transactionsIn(calls []string) (all [][]string) {
	isMeta := func(call string) bool { return call == "pwrite64 4096 0" || call == "pwrite64 4096 4096" }
	for slices.ContainsFunc(calls, isMeta) {
		end := slices.IndexFunc(calls, isMeta) + 1
		if end < len(calls) && calls[end] == "fdatasync" {
			end++
		}
		all = append(all, calls[:end])
		calls = calls[end:]
	}
	return all
}

func systemCalls(t *pages.Transaction) (calls []string) {
	for _, step := range t.Steps() {
		switch step.Action {
		case pages.Write:
			calls = append(calls, fmt.Sprint("pwrite64 ", step.Page.Bytes(), step.Page.Offset()))
		case pages.Grow:
			calls = append(calls, fmt.Sprint("ftruncate ", t.SizeAfter))
		case pages.SyncSize:
			calls = append(calls, "fsync")
		default:
			calls = append(calls, "fdatasync")
		}
	}
	return calls
}

// compare fails unless each transaction that a run shows is the traced one, as far as normal keeps the calls.
func compare(t *testing.T, v replay.View, byNode map[string][]string, normal func([]string) []string) {
	r := repeater(t)
	equal := 0
	for _, node := range v.Roster() {
		real := transactionsIn(byNode[node])
		for _, op := range storeCalls(v, node) {
			result := resultOf(t, r, v, op)
			if result.Obstacle >= pages.Unrecorded {
				t.Fatalf("%s: %s", op.Name(), pages.SectionOf(v, op, result, false).Summary)
			}
			if op.Open() || result.Transaction == nil {
				continue
			}

			const firstID = 2 // an empty file has two meta pages
			at := int(result.Transaction.ID) - firstID + takenBack(v, op)
			if at >= len(real) {
				t.Fatalf("%s is transaction %d, but %s has only made %d", op.Name(), at+1, node, len(real))
			}
			got := normal(systemCalls(result.Transaction))
			if want := normal(real[at]); !slices.Equal(got, want) {
				t.Fatalf("%s %s on %s:\n got %q\nwant %q", op.Name(), op.Subject(), node, got, want)
			}
			equal++
		}
	}
	t.Logf("%d equal transactions", equal)
}

// takenBack counts the transactions that power cuts have undone before an operation. Their IDs are used again.
func takenBack(v replay.View, op replay.MachineView) (n int) {
	for _, cut := range v.Timeline().At(op.BornEvent()).PowerCuts() {
		if cut.Node != op.Node() {
			continue
		}

		n++ // the cluster has opened the file to see what it loses
		reached := map[sm.ID]bool{}
		for i := cut.Cache.Since; i < cut.Event; i++ {
			e := v.Timeline().Event(i)
			opens := e.Type == sm.Born && e.Kind == catalog.Node.Name()
			writes := (e.Key == catalog.AttrReal || e.Key == catalog.AttrWrote) && pages.IsStoreCall(v.Machine(e.Machine))
			if e.Node == cut.Node && (opens || writes) {
				reached[e.Machine] = true
			}
		}
		n += len(reached)
	}
	return n
}

var clusterLine = regexp.MustCompile(`(?m)^cluster\b`)

// measured turns file-size on. Without it, a busy node merges appends, and its file does not grow as in production.
func measured(scenario string) string {
	switch {
	case strings.Contains(scenario, " file-size=on"):
		return scenario
	case clusterLine.MatchString(scenario):
		return clusterLine.ReplaceAllString(scenario, "cluster file-size=on")
	}
	return "cluster file-size=on\n" + scenario
}

func TestWritesEqualStrace(t *testing.T) {
	if *traced == "" {
		t.Skip("needs -strace")
	}

	scenarios := map[string]string{}
	names, _ := fs.Glob(scenario.Shipped, "*.txt")
	for _, name := range names {
		text, _ := fs.ReadFile(scenario.Shipped, name)
		scenarios[name] = string(text)
	}
	for seed := range *seeds {
		scenarios[fmt.Sprint("disk", seed)] = diskTrouble(seed)
		scenarios[fmt.Sprint("lives", seed)] = scenariotest.Lives(seed)
	}

	for name, scenario := range scenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			v, byNode := trace(t, measured(scenario))
			compare(t, v, byNode, func(calls []string) []string { // in virtual time, a node only syncs its growth
				return slices.DeleteFunc(calls, func(call string) bool { return call == "fdatasync" })
			})
		})
	}
}

func TestSyncsEqualStrace(t *testing.T) {
	if *traced == "" {
		t.Skip("needs -strace")
	}

	const scenario = `cluster TrailingLogs=5
		run until leader ; client rate=100 set=1 calls=100 ; advance 1500ms
		snapshot leader wait ; cut leader for=5s ; write leader set lost 1 ; advance 5s
		run until logs equal and idle timeout=1m`
	v, byNode := trace(t, scenario, "--clock=wall")

	// A reader can make the file grow earlier, and changes the numbers of pages.
	growth := regexp.MustCompile(`^ftruncate \d+;fsync;`)
	offset := regexp.MustCompile(`(pwrite64 \d+) \d+`)
	compare(t, v, byNode, func(calls []string) []string {
		all := growth.ReplaceAllString(strings.Join(calls, ";"), "")
		return strings.Split(offset.ReplaceAllString(all, "$1"), ";")
	})
}
