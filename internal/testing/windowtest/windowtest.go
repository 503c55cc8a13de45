// Package windowtest makes long runs out of short ones, with tiny windows.
package windowtest

import (
	"path/filepath"
	"strconv"
	"testing"

	"raftscope/replay"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Faults is a scenario of about 150,000 events, with snapshots, a crash, a slow disk, a partition and retries.
const Faults = `cluster SnapshotInterval=2s SnapshotThreshold=100 TrailingLogs=300
run until leader
client rate=40 set=1
advance 5s
crash n1
advance 6s
restart n1
advance 8s
delay append on n2 by 300ms count=3
advance 3s
cut leader
advance 4s
heal
advance 12s
`

// Tiny makes all windows of the test and of its child processes this many events long, and gives them an empty cache. Such a test
// cannot run in parallel.
func Tiny(t testing.TB, events int) {
	t.Setenv(window.SizeEnv, strconv.Itoa(events))
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
}

// Whole is Tiny for windows that no run fills.
func Whole(t testing.TB) { Tiny(t, 1<<28) }

// Roll returns a whole run as a long one. retired may be nil.
func Roll(t testing.TB, whole *replay.Timeline, size int, retired func(window.Part) error) *window.Run {
	t.Helper()
	return RollWith(t, whole, window.AppenderOptions{Size: size, Retired: retired})
}

// RollWith is Roll with any options.
func RollWith(t testing.TB, whole *replay.Timeline, opt window.AppenderOptions) *window.Run {
	t.Helper()
	r := window.NewAppender(opt)
	var kinds []sm.KindSpec
	for _, k := range whole.Kinds() {
		kinds = append(kinds, sm.KindSpec{Name: k.Name(), Doc: k.Doc(), States: k.States()})
	}
	if err := r.AddKinds(kinds); err != nil {
		t.Fatal(err)
	}
	for events := range whole.View().Batches() {
		if err := r.AppendPart(events); err != nil {
			t.Fatal(err)
		}
	}
	r.EndInstant()
	r.Timeline().AdvanceTo(whole.Now())
	r.Timeline().SetEnd(whole.Now())
	if err := r.Store(); err != nil {
		t.Fatal(err)
	}
	return r.Run()
}

// Save returns the path of a new recording of a run. It only has an index if the run is long.
func Save(t testing.TB, run *replay.Timeline) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "run.rsc")
	if err := save.Write(t.Context(), path, run.View(), save.Options{}); err != nil {
		t.Fatal(err)
	}
	return path
}
