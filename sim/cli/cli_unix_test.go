//go:build unix

package cli_test

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
	"raftscope/sim"
	"raftscope/sim/cli"
)

// programEnv makes the test binary one of the programs of the stories.
const programEnv = "STORY_PROGRAM"

func TestMain(m *testing.M) {
	name := os.Getenv(programEnv)
	app := sim.App{
		Name:     name,
		New:      func(node, _ string) (raft.FSM, error) { return &tally{node, map[string]int{}}, nil },
		Command:  func(r *rand.Rand) []byte { return fmt.Appendf(nil, "add k%d %d", r.IntN(3), 1+r.IntN(9)) },
		Describe: func(c []byte) string { return strings.Replace(string(c), "add ", "plus ", 1) },
	}
	switch name {
	case "":
		os.Exit(m.Run())
	case "counter":
		counterMain()
	case "hidden":
		sim.Use(sim.App{New: planted.Unseen().New, Command: planted.Unseen().Command})
	case "tally":
		sim.Use(app)
	}
	os.Args[0] = name
	cli.Main()
}

// tally only goes wrong on commands that are never drawn.
type tally struct {
	node   string
	Counts map[string]int
}

func (t *tally) Apply(l *raft.Log) any {
	var op, key string
	var n int
	fmt.Sscan(string(l.Data), &op, &key, &n)
	switch op {
	case "add":
		t.Counts[key] += n
	case "set":
		t.Counts[key] = n
	case "skew":
		if t.node == "n3" {
			t.Counts[key] += n
		}
	case "fill":
		for i := range n {
			t.Counts[fmt.Sprint(key, i)] = 1
		}
	default:
		panic(key)
	}
	return "did-" + key
}

func (t *tally) Snapshot() (raft.FSMSnapshot, error) {
	data, err := json.Marshal(t.Counts)
	return snapshot(data), err
}

func (t *tally) Restore(r io.ReadCloser) error {
	clear(t.Counts)
	return json.NewDecoder(r).Decode(&t.Counts)
}

type snapshot []byte

func (s snapshot) Release() {}

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		return err
	}
	return sink.Close()
}

func TestStories(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("its screens follow from the seed, and under the race detector runs are not equal")
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	o := tuitest.Options{Programs: map[string]tuitest.Program{}}
	for _, name := range []string{"raftscope", "tally", "hidden"} {
		o.Programs[name] = tuitest.Program{Path: self, Env: []string{programEnv + "=" + name}}
	}

	stories := "*.txtar"
	if tier.Quick() {
		stories = "load.txtar"
	}
	tuitest.Run(t, filepath.Join("testdata", stories), o)
}
