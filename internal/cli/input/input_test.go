package input

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/recorder/wire"
)

// inSamples changes to a folder that has a path of each kind.
func inSamples(t *testing.T) {
	t.Helper()
	sample := func(path string) string {
		data, err := os.ReadFile("../../../testdata/" + path)
		if err != nil {
			t.Fatal(err)
		}
		return string(data)
	}
	const log = "2024-05-01T10:00:00.000Z [INFO]  raft: entering follower state: follower=\"Node at n1 [Follower]\" leader-address= leader-id=\n"
	server, db := sample("released/b6274385/servers/n1.rsc"), sample("stores/alpha.db")
	files := map[string]string{
		"run": sample("recordings/v1.rsc"), "cut.rsc": wire.Magic, "db.txt": db,
		"export.txt": sample("released/b6274385/cockpit.ndjson"), "trace.txt": sample("traces/dqlite.trace"),
		"story": "run until leader\n", "story.rsc": "step\n", "typo.txt": "run untl leader\n", "typo": "run untl leader\n",
		"empty.txt": "", "empty.rsc": "", "log.txt": log, "freeze": log, "404.rsc": "404 page not found\n",
		"long.rsc": strings.Repeat("x", ErrorTextMax+1), "a.zip": "PK\x03\x04", "quiet.log.1": "hello\n", "my.log.txt": "stpe\n",
		"line.txt": "\ufeffraftscope open rs1.abc\r\n  def\r\n", "host": "rs1.example.com is down\n",
		"recorded/n1": server, "recorded/n1.log": log, "both/n1": server, "both/raft.db": db, "runs/run.rsc": wire.Magic,
	}
	t.Chdir(t.TempDir())
	for path, text := range files {
		os.MkdirAll(filepath.Dir(path), 0o700)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	faults, _ := random.ParseFamilies(random.AllFamilies)
	search, err := explore.Open(explore.Options{Dir: "found", Length: time.Hour, Spec: explore.Spec{Faults: faults}})
	if err != nil {
		t.Fatal(err)
	}
	search.Close()
}

func TestKinds(t *testing.T) {
	inSamples(t)
	line := scenario.SharePrefix + "abc"
	for want, paths := range map[Kind][]string{
		Other:           {"typo", "empty.rsc", "long.rsc", "host", os.DevNull},
		Archive:         {"a.zip"},
		Missing:         {"none", "none.txt", "runs/election", Stdin, ""},
		Shipped:         {"election", "election.txt", "lessons/election"},
		ShareLine:       {line, "line.txt"},
		Folder:          {"recorded", "both", "runs"},
		ExploreFolder:   {"found"},
		Recording:       {"run", "cut.rsc"},
		ServerRecording: {"recorded/n1"},
		Database:        {"both/raft.db", "db.txt"},
		NDJSON:          {"export.txt"},
		Trace:           {"trace.txt"},
		Scenario:        {"story", "story.rsc"},
		Log:             {"log.txt", "quiet.log.1", "freeze"}, // which hides the shipped scenario
		BadScenario:     {"typo.txt", "empty.txt", "my.log.txt"},
		FailedDownload:  {"404.rsc"},
	} {
		for _, path := range paths {
			if got := Of(path); got != want || IsServer(path) != (want == ServerRecording) {
				t.Errorf("%q is of kind %d, want %d", path, got, want)
			}
		}
	}
}

func TestResolve(t *testing.T) {
	inSamples(t)
	for _, c := range []struct {
		args  string
		want  []Kind
		kind  Kind
		files string
	}{
		{"story", nil, Scenario, "story"},
		{"found", nil, ExploreFolder, "found"},
		{scenario.SharePrefix + "abc def", nil, ShareLine, scenario.SharePrefix + "abcdef"},
		{"recorded", nil, ServerRecording, "recorded/n1"},
		{"recorded", []Kind{Log}, Log, "recorded/n1.log"},
		{"both", nil, Database, "both/raft.db"},
		{"both", Runs, ServerRecording, "both/n1"},
		{"runs", nil, Recording, "runs/run.rsc"},
		{"a.zip", nil, Unreadable, ""},
		{"a.zip/run.rsc", nil, Unreadable, ""},
	} {
		r := new(Resolver)
		all, err := r.All(t.Context(), strings.Fields(c.args), c.want...)
		if r.Close(); err != nil || len(all) != 1 || all[0].Kind != c.kind || filepath.ToSlash(strings.Join(all[0].Files, " ")) != c.files {
			t.Errorf("%s: got %+v, %v, want %q of kind %d", c.args, all, err, c.files, c.kind)
		}
	}
}
