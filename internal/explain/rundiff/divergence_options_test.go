//go:build slow

package rundiff

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// mockApp is registered before TestMain, so the cluster's process has it too.
var mockApp = app.Register(app.App{
	Name:    "mock",
	New:     func(_, _ string) (raft.FSM, error) { return new(raft.MockFSM), nil },
	Command: func(*rand.Rand) []byte { return []byte("nothing") },
	State:   func(fsm raft.FSM) any { return fsm.(*raft.MockFSM).Logs() },
}, nil)

// otherValues has a second value for each option of a cluster.
var otherValues = map[string]string{
	"nodes":         "5",
	"names":         "ash,elm,oak",
	"voters":        "2",
	"nonvoters":     "1",
	"leader":        "n3",
	"app":           mockApp,
	"clock":         "wall",
	"seed":          "99",
	"schedule":      "1",
	"net":           "10ms..20ms",
	"disk":          "10ms..20ms",
	"bandwidth":     "1Mbit",
	"disk-rate":     "1MB/s",
	"snapshot-size": "5MB",
	"disk-mode":     "pipelined",
	"snapshot-disk": "shared",
	"fsm":           "disk",
	"fsm-batch":     "on",
	"log-store":     "monotonic",
	"log-cache":     "8",
	"exec":          "5ms",
	"apply":         "5ms",
	"fsm-snapshot":  "200ms",
	"rpc-timeout":   "50ms",
	"retransmit":    "off",
	"inflight":      "1",
	"quiet":         "off",
	"file-size":     "on",
	"start":         "off",

	"ProtocolVersion":          "2",
	"HeartbeatTimeout":         "600ms",
	"ElectionTimeout":          "2s",
	"CommitTimeout":            "20ms",
	"MaxAppendEntries":         "1",
	"BatchApplyCh":             "true",
	"ShutdownOnRemove":         "false",
	"TrailingLogs":             "100",
	"SnapshotInterval":         "300ms",
	"SnapshotThreshold":        "100",
	"LeaderLeaseTimeout":       "200ms",
	"LogLevel":                 "WARN",
	"NoSnapshotRestoreOnStart": "true",
	"PreVoteDisabled":          "true",
	"NoLegacyTelemetry":        "true",
}

// eventful gives most options something to change: calls, snapshots, a follower that falls behind, and a restart.
const eventful = `run until leader
partition follower for 2s
client rate=200 calls=16
advance 4s
restart leader
advance 3s`

// otherCommands replaces eventful for the options that cannot run it, or need a certain fault.
var otherCommands = map[string]string{
	"app":   "run until leader\nclient calls=2\nadvance 1s", // a snapshot of MockFSM would break a rule
	"clock": "run until leader\nwrite leader set a 1 wait",
	"start": "advance 3s",
}

// neededOptions has what both runs need for an option to have an effect.
var neededOptions = map[string]string{"retransmit": "rpc-timeout=10s retransmit=on"}

func TestRunsThatDifferInOneOption(t *testing.T) {
	tier.SlowSweep(t)
	const seeds = 2
	for i, o := range grammar.Options() {
		value, ok := otherValues[o.Name]
		if !ok {
			t.Errorf("otherValues lacks the option %s", o.Name)
			continue
		}
		t.Run(o.Name, func(t *testing.T) {
			tier.Sample(t, i)
			for seed := range tier.Size(seeds) {
				base := grammar.Recorded(fmt.Sprint("cluster SnapshotInterval=1s SnapshotThreshold=5 TrailingLogs=2 seed=", i+seed, " ", neededOptions[o.Name]))
				other, err := base.(grammar.Cluster).With(o.Name + "=" + value)
				if err != nil {
					t.Fatal(err)
				}
				t.Log(other)
				commands := "\n" + cmp.Or(otherCommands[o.Name], eventful)
				option := o.Name + "=" + o.Value(other)
				compareInAllWays(t, run(t, base.String()+commands), run(t, other.String()+commands), option)
			}
		})
	}
}

// These runs part where one has an attribute, and the other the birth of a snapshot.
func TestRunsThatPartAtASnapshot(t *testing.T) {
	tier.Slow(t)
	const (
		cluster  = "cluster leader=n1 SnapshotInterval=1s SnapshotThreshold=5 "
		option   = "fsm-snapshot=200ms"
		commands = "\nrun until leader\nwrite n1 set a 1 x10 wait\nadvance 4s"
	)
	compareInAllWays(t, run(t, cluster+commands), run(t, cluster+option+commands), option)
}

// compareInAllWays compares two runs with and without their payload. Each comparison must name b's option.
func compareInAllWays(t *testing.T, a, b replay.View, option string) {
	t.Helper()
	strippedA := withPayload(t, a, recorder.PayloadPrefix(0))
	strippedB := withPayload(t, b, recorder.PayloadPrefix(0))
	for _, d := range []*Diff{of(b, strippedB), of(strippedB, b)} {
		if !d.Same() {
			t.Errorf("a run differs from its stripped copy:\n%s", d.Text(120, seeAll))
		}
	}
	for _, x := range []NamedRun{{Name: "a", View: a}, {Name: "stripped a", View: strippedA}} {
		for _, y := range []NamedRun{{Name: "b", View: b}, {Name: "stripped b", View: strippedB}} {
			forth, back := reportOf(t, x, y, option), reportOf(t, y, x, option)
			if !strings.Contains(strings.Join(forth.B.Options, " "), option) {
				t.Errorf("%s has the options %q, want %s", y.Name, forth.B.Options, option)
			}
			if !reflect.DeepEqual(forth.A, back.B) || !reflect.DeepEqual(forth.B, back.A) {
				t.Errorf("where %s and %s part depends on their order:\n%+v\n%+v", x.Name, y.Name, forth, back)
			}
		}
	}
}

// reportOf checks that the text and the JSON of two runs name the option in which they differ.
func reportOf(t *testing.T, a, b NamedRun, option string) DiffJSON {
	t.Helper()
	d := mustOf(a, b)
	fits(t, d)
	if text := d.Text(200, seeAll); d.Same() || !strings.Contains(text, option) {
		t.Errorf("want a difference in %s:\n%s", option, text)
	}
	report := d.JSON()
	if text, err := json.Marshal(report); err != nil || !strings.Contains(string(text), option) {
		t.Errorf("want a difference in %s: %v\n%s", option, err, text)
	}
	return report
}
