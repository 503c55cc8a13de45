package servertest

import (
	"testing"

	"raftscope/internal/sidejobs/join"
	"raftscope/replay"
	"raftscope/replay/load"
)

// Join joins the recordings of servers into one run.
func Join(t testing.TB, paths ...string) *replay.Timeline {
	t.Helper()
	l := load.From(join.Recordings{Paths: paths})
	if err := l.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l.Timeline()
}
