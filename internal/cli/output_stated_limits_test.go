package cli

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
)

func TestRedactedExportSaysWhatItKeeps(t *testing.T) {
	t.Chdir(t.TempDir())
	succeeds(t, "run", "--record", "run.rsc", "leader-write")
	for payload, want := range map[string]bool{"off": true, "prefix=3": true, "whole": false} {
		line := "export run.rsc --to ndjson --payload " + payload
		_, _, forPipe := command(t, strings.Fields(line+" -o -")...)
		for _, said := range []string{forPipe, succeed(t, line+" -o run.ndjson --force")} {
			if strings.Contains(said, "Not redacted: notes") != want {
				t.Errorf("%s says %q", line, said)
			}
		}
	}
}

func TestExportCountsOperationsWithoutTheirEnds(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	var lines strings.Builder
	lines.WriteString(`{"type":"header"}` + "\n")
	lines.WriteString(`{"type":"kind","name":"job","states":[{"name":"running","flags":["initial"],"next":["done"]},{"name":"done","flags":["final"]}]}` + "\n")
	for i := range 1<<17 + 1 {
		fmt.Fprintf(&lines, `{"type":"born","at":0,"machine":"job#%d","to":"running"}`+"\n", i+1)
	}
	answers(t, lines.String()+`{"type":"end"}`, "import ndjson - -o run.rsc", "")

	answers(t, "", "export run.rsc --to csv -o tables", "the export shows 65,537 as running")
	if all := answers(t, "", "export run.rsc --to recording -o copy.rsc", ""); strings.Contains(all, "as running") {
		t.Errorf("a copy has all events, but it says: %s", all)
	}
}

func TestCheckSaysThatAllServersStartedEmpty(t *testing.T) {
	for _, isWiped := range []bool{false, true} {
		paths := servertest.Record(t, servertest.Options{IDs: []string{"a"}}, func(c *servertest.Cluster) {
			c.Write(1, 2)
			s := c.Leader()
			s.Stop()
			c.Sleep(time.Second)
			if isWiped {
				s.ReplaceDisk()
			}
			s.Start()
			s.Raft().BootstrapCluster(raft.Configuration{Servers: []raft.Server{s.Member()}}).Error() // it fails on the old disk
			c.Write(1, 1)
		})
		t.Chdir(filepath.Dir(paths[0]))
		all := answers(t, "", "check .", "no invariant is broken")
		if strings.Contains(all, "a later cluster has the IDs of cluster 1, but none of its data") != isWiped {
			t.Errorf("wiped: %t, and it says: %s", isWiped, all)
		}
	}
}
