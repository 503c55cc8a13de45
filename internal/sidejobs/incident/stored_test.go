package incident_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/sidejobs/incident"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/tier"
)

const n1Leads = "cluster nodes=3\ncampaign n1; run until leader n1; write n1 set x 1 wait; advance 5s\n"

// keepLines removes the lines of a log that fail a test.
func keepLines(t *testing.T, path string, keep func(line string) bool) {
	data, err := os.ReadFile(path)
	must(t, err)
	lines := slices.DeleteFunc(slices.Collect(strings.Lines(string(data))), func(line string) bool { return !keep(line) })
	write(t, path, []byte(strings.Join(lines, "")))
}

func isLoud(line string) bool {
	return strings.Contains(line, "[WARN]") || strings.Contains(line, "[ERROR]")
}

func before(second int) func(string) bool {
	return func(line string) bool { return line < fmt.Sprintf("2000-01-01T00:00:%02d", second) }
}

func open(t *testing.T, paths ...string) *incident.Incident {
	t.Helper()
	in, err := incident.Open(t.Context(), paths, nil)
	must(t, err)
	return in
}

func headlineOf(in *incident.Incident) string {
	page := in.Story.Page()
	return page.Headline + " " + page.More
}

// Each case is opened without its directories too, as a control.
func TestDirectoriesOverruleLogs(t *testing.T) {
	tier.Slow(t)
	all := func(string) bool { return true }
	for name, c := range map[string]struct {
		run, logs   string
		keep        func(line string) bool
		alone, both string
	}{
		"they agree": {"transfer wait; advance 1s", "n1 n2 n3", all, "no outage. The last leader is n", "no outage. The last leader is n"},
		"only the old leader's log": {"crash n1; advance 9s", "n1", all,
			"The last leader is n1.", "The last leader is unknown: the data directories show that a server won term 3"},
		"the logs are older": {"crash n2; crash n3; advance 20s; restart n2; advance 9s", "n1 n2 n3", before(20),
			"a leader until the logs end", "a leader until the logs end|won term 3, after the last line"},
		"the others elect a leader": {"cut n1 | n2 n3; advance 20s", "n1", all, "cannot rule one out", "a server won term 3 at 00:00:0"},
		"a removal is lost": {"cut n1 | n2 n3; remove n3; advance 100ms; crash n1; campaign n2; advance 9s", "n1", all,
			"proposed to remove n3", "has n3, although a leader proposed a removal"},
		"a removal is not logged": {"crash n3; advance 5s; remove n3 wait; advance 1s", "n1", isLoud, "n3", "no longer has n3"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			collect(t, "all", n1Leads+c.run)
			var logs []string
			for server := range strings.FieldsSeq(c.logs) {
				logs = append(logs, "all/"+server+".log")
				keepLines(t, "all/"+server+".log", c.keep)
			}

			if got := headlineOf(open(t, logs...)); !strings.Contains(got, c.alone) || strings.Contains(got, "directories") {
				t.Errorf("the logs alone give %q, expected %q", got, c.alone)
			}

			in := open(t, append(logs, "all/n1", "all/n2", "all/n3")...)
			for part := range strings.SplitSeq(c.both, "|") {
				if got := headlineOf(in); !strings.Contains(got, part) {
					t.Errorf("got %q, expected %q", got, part)
				}
			}
			if c.alone != c.both && in.Story.FindsNoFault() {
				t.Error("a finding still gives an all-clear")
			}
		})
	}
}

// An all-clear needs a run without a problem, and all of its evidence.
func TestAllClearNeedsAllEvidence(t *testing.T) {
	tier.Slow(t)
	losses := []func(server string){
		func(server string) { must(t, os.Remove(server+".log")) },
		func(server string) { write(t, server+".log", []byte("nothing about consensus\n")) },
		func(server string) { keepLines(t, server+".log", isLoud) },
		func(server string) { write(t, server+".log.1.xz", []byte("\xfd7zXZ\x00\x00\x04")) },
		func(server string) { write(t, server+"/raft.db", make([]byte, 1<<15)) },
	}

	for i, c := range []struct {
		run     string
		healthy bool
	}{
		{"", true},
		{"transfer wait; advance 1s", true},
		{"cut n1 > n3; advance 3s; heal; advance 9s", true},
		{"crash n2; advance 5s", false},
		{"disk n2 full; write n1 set x 2; advance 1s", false},
		{"snapshot n1; advance 1s; restore from=n1 wait; advance 1s", false},
		{"drop append-rpc n1>n2; drop append-rpc n1>n3; write n1 set x 2; advance 50ms", true},                                    // a write is in flight
		{"drop append-rpc n1>n2; drop append-rpc n1>n3; write n1 set x 2; advance 1100ms; write n1 set x 3; advance 50ms", false}, // only the directories show it
	} {
		whole := filepath.Join(t.TempDir(), "all")
		collect(t, whole, n1Leads+c.run)

		for seed := range 1 + len(losses) + tier.Size(4) {
			dir := t.TempDir()
			must(t, os.CopyFS(dir, os.DirFS(whole)))
			rnd := rand.New(rand.NewPCG(uint64(i), uint64(seed)))
			lost := min((seed+len(losses)-1)/len(losses), 2) // none, then each one alone, then pairs
			for n, server := range rnd.Perm(3)[:lost] {
				losses[(seed+n*rnd.IntN(len(losses)))%len(losses)](filepath.Join(dir, fmt.Sprint("n", server+1)))
			}

			in := open(t, dir)
			text := headlineOf(in)
			isClear := strings.Contains(text, "no outage") || strings.Contains(text, "no other outage")
			hasProblem := slices.ContainsFunc(in.Cluster.Findings, evidence.Finding.IsProblem) ||
				slices.ContainsFunc(in.Story.Findings, func(f serverlog.Finding) bool { return f.Severity == serverlog.Problem })
			if isClear && hasProblem || isClear != (c.healthy && lost == 0) {
				t.Errorf("%q, seed %d: got %s", c.run, seed, text)
			}
		}
	}
}

func TestUnreadableFilesAreNotCalledAbsent(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	collect(t, "all", n1Leads)
	write(t, "all/n2/raft.db", make([]byte, 1<<15))
	write(t, "all/n3/raft.db", make([]byte, 1<<15))

	for path, want := range map[string]string{"all": "n3 are unreadable or not here", "all/n1": "n3 are not here"} {
		if got := open(t, path).Cluster.Report(t.Context(), 400); !strings.Contains(got, want) {
			t.Errorf("expected %q in\n%s", want, got)
		}
	}
}
