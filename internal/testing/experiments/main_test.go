package experiments

import (
	"errors"
	"flag"
	"os"
	"strconv"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

var (
	firstSeed = flag.Int("from", 0, "the seed of the first cluster")
	seedCount = flag.Int("seeds", 32, "how many clusters each experiment tries")
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// eachCluster runs an experiment in one subtest for each seed. If that fails, it prints the scenario.
func eachCluster(t *testing.T, experiment func(*testing.T, cluster)) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			c := drawCluster(seed)
			t.Cleanup(func() {
				if t.Failed() {
					t.Log("the scenario:\n" + c.scenario())
				}
			})
			experiment(t, c)
		})
	}
}

// run returns the end of the cluster's run, which is in one timeline.
func (c cluster) run(t *testing.T) replay.View {
	t.Helper()
	return runScenario(t, c.scenario())
}

// runScenario saves the cost of a transcript. It skips the commands that a node refuses, because an earlier fault may have
// taken that node down.
func runScenario(t *testing.T, text string) replay.View {
	t.Helper()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	file, err := grammar.ParseFile("experiment", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	session, err := engine.Start(file.Cluster, engine.SessionOptions{Whole: true})
	if err != nil {
		t.Fatal(err)
	}
	defer session.Close()
	for _, command := range file.Commands() {
		if _, isCluster := command.(grammar.Cluster); isCluster {
			continue
		}
		err := session.Do(command)
		if refusal, ok := errors.AsType[*engine.CommandError](err); ok && !refusal.TimedOut() {
			t.Logf("%s: %v", command, err)
		} else if err != nil {
			t.Fatalf("%s: %v", command, err)
		}
	}
	if err := session.Close(); err != nil {
		t.Fatal(err)
	}
	return session.Timeline().View().Later(session.Status().At)
}
