package replay_test

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sourcesThatRecord has, for each field of replay.Records, the sources for which it is true.
var sourcesThatRecord = map[string]string{
	"Raft":          "unknown simulation wall servers",
	"Roles":         "unknown simulation wall servers dqlite",
	"Writes":        "unknown simulation wall servers dqlite dqlite-without-roles other",
	"CommitIndexes": "unknown simulation wall",
	"Arrivals":      "unknown simulation wall",
	"Faults":        "unknown simulation wall",
	"FSMResults":    "servers",
	"ProcessPauses": "servers",
	"LogsAsFound":   "servers",

	"Gaps":          "servers dqlite dqlite-without-roles",
	"MissingEnds":   "dqlite dqlite-without-roles",
	"InferredState": "dqlite dqlite-without-roles",
	"UnseenClients": "servers",
	"SummaryLabels": "servers",

	"Repeatable":          "unknown simulation",
	"RunsBetweenCommands": "wall",
	"Dates":               "servers logs",
	"TimesOfDay":          "logs",

	"SimulatedNetwork":   "simulation wall",
	"WritesOutliveCrash": "wall",
	"ExternalNodes":      "servers dqlite dqlite-without-roles",
	"AppTransport":       "servers",
	"BatchedWrites":      "servers",
}

func expectRecords(t *testing.T, run *replay.Timeline, source string) {
	t.Helper()
	for field, value := range reflect.ValueOf(run.Records()).Fields() {
		sources, ok := sourcesThatRecord[field.Name]
		if !ok {
			t.Errorf("sourcesThatRecord lacks %s", field.Name)
		}
		if want := slices.Contains(strings.Fields(sources), source); value.Bool() != want {
			t.Errorf("%s is %t, want %t for the source %q", field.Name, value.Bool(), want, source)
		}
	}
}

const (
	releasedSimulation = "../testdata/released/044ce31e/recordings/lose.rsc"
	releasedServers    = "../testdata/released/b6274385/recordings/merged.rsc"
	wallClockRecording = "../testdata/recordings/steps/wall-write.rsc"
)

func TestRecordsOfEachSource(t *testing.T) {
	for _, c := range []struct {
		name, source string
		run          *replay.Timeline
	}{
		{"simulation", "simulation", timelinetest.Recorded(t, releasedSimulation)},
		{"redacted simulation", "simulation", timelinetest.Recorded(t, "../testdata/released/044ce31e/recordings/stripped.rsc")},
		{"wall clock", "wall", timelinetest.Recorded(t, wallClockRecording)},
		{"joined servers", "servers", timelinetest.Recorded(t, releasedServers)},
		{"trace", "dqlite", timelineOfTrace(t, "../testdata/traces/dqlite-cluster.trace")},
		{"trace without roles", "dqlite-without-roles", timelineOfTrace(t, "../testdata/traces/dqlite.trace")},
		{"server logs", "logs", timelinetest.Recorded(t, "../testdata/released/044ce31e/recordings/server-logs.rsc")},
		{"application's own probes", "unknown", timelinetest.Large(t, 100)},
		{"application's own kinds", "other", timelinetest.Walked(t, timelinetest.OwnKind, timelinetest.RandomWalk(timelinetest.OwnKind, 1))},
	} {
		t.Run(c.name, func(t *testing.T) { expectRecords(t, c.run, c.source) })
	}
}

func timelineOfTrace(t *testing.T, path string) *replay.Timeline {
	t.Helper()
	l := load.From(load.Trace(path))
	if err := l.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l.Timeline()
}

func TestFirstEventDecidesRecords(t *testing.T) {
	for source, path := range map[string]string{"simulation": releasedSimulation, "wall": wallClockRecording, "servers": releasedServers} {
		t.Run(source, func(t *testing.T) {
			recorded := timelinetest.Recorded(t, path)
			events := make([]sm.Event, recorded.Events())
			for i := range events {
				events[i] = recorded.Event(i)
			}

			expectRecords(t, replay.NewTimeline(), "unknown")
			expectRecords(t, timelineWithJoinedKinds(t, nil), "unknown")
			expectRecords(t, timelineWithJoinedKinds(t, events[:1]), source)
			expectRecords(t, timelineWithJoinedKinds(t, events[1:]), "unknown") // as in a file whose beginning is damaged
		})
	}
}

func timelineWithJoinedKinds(t *testing.T, events []sm.Event) *replay.Timeline {
	t.Helper()
	run := replay.NewTimeline()
	if err := errors.Join(run.AddKinds(catalog.JoinedSpecs()), run.Append(events)); err != nil {
		t.Fatal(err)
	}
	return run
}
