package random

import (
	"io"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// serverFiles writes the data folders of four servers into the working directory. One has no vote, and one is behind.
func serverFiles(t *testing.T) (dir string) {
	t.Chdir(t.TempDir())
	file, err := grammar.ParseFile("servers", strings.NewReader(`cluster names=ant,bee,cat,dog nonvoters=1 TrailingLogs=2
		run until leader ; write leader set old 1 x5 wait ; run until states equal
		crash dog ; write leader set old 2 wait ; snapshot leader wait`))
	if err == nil {
		_, err = scenario.Run(t.Context(), file, io.Discard, scenario.Options{Files: "servers"})
	}
	if err != nil {
		t.Fatal(err)
	}
	return "servers"
}

func TestTrialsStartFromFiles(t *testing.T) {
	tier.Slow(t)
	needsSameSchedule(t)
	dir := serverFiles(t)
	opt, err := Options{From: []string{dir}}.prepare(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	// These actions want another cluster and another start.
	families := []Family{forgedFamily, oneVoterFamily}
	tr := newTrial(t.Context(), &opt, families, rand.New(rand.NewPCG(1, 1)))
	if _, err := tr.run(); err != nil {
		t.Fatal(err)
	}
	var script strings.Builder
	for _, cmd := range tr.script {
		script.WriteString(cmd.String() + "\n")
	}
	voters, nonvoters := tr.cluster.Members()
	read := grammar.FilesRead(tr.script)
	if len(voters) != 3 || len(nonvoters) != 1 || len(read) != 4 || strings.Contains(script.String(), "terms=") {
		t.Fatalf("the trial does not start from the four servers:\n%s", &script)
	}
	t.Chdir(filepath.Join(dir, "ant")) // the scenario finds the files from anywhere
	if got, want := replayed(t, script.String()).Node("ant"), tr.view().Node("ant"); got != want || got.Commit < 8 {
		t.Errorf("the script gives %+v, the trial had %+v", got, want)
	}
}

func TestBadFiles(t *testing.T) {
	for want, opt := range map[string]Options{
		"nodes cannot be set": {From: []string{"."}, Cluster: grammar.DefaultCluster(), Given: []string{"nodes"}},
		"expected a raft.db":  {From: []string{t.TempDir()}},
		"none.db":             {From: []string{"none.db"}},
	} {
		if err := opt.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, expected %q", err, want)
		}
	}
}
