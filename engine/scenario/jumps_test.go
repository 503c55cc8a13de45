package scenario

import (
	"context"
	"flag"
	"fmt"
	"io"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/engine/grammar"
	"raftscope/internal/enginetest"
	"raftscope/internal/race"
	"raftscope/replay"
	"raftscope/sm"
)

var jumps = flag.Int("jumps", 4, "how many jumps back TestJumpsBack makes in each story")

// TestJumpsBack resumes random stories at random moments. Each jump must reach the digest of that
// moment. Every fourth one acts there, and the later jumps start from that branch.
func TestJumpsBack(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	all, retries := 0, 0
	for n := range *stories {
		seed := uint64(*firstStory + 200_000 + n)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c, cluster := newCommander(seed)
			s, err := engine.Start(enginetest.Cluster(t, cluster), engine.SessionOptions{})
			if err != nil {
				t.Fatal(err)
			}
			run := act(t, s, c.story(commandsPerStory))
			for i := range *jumps {
				at := run.Timeline().At(c.rnd.IntN(run.Events() + 1))
				if c.rnd.IntN(4) == 0 { // between two events
					time := sm.Time(c.rnd.Int64N(int64(run.Now()) + 1))
					at = run.Timeline().AtTime(time).Later(time)
				}
				s := jump(t, at)
				all, retries = all+1, retries+s.Tries()-1
				if i%4 == 1 && s.Timeline().Events() > run.Events()/2 {
					run = act(t, s, c.story(commandsPerStory/4))
				}
				s.Close()
			}
		})
	}
	t.Logf("%d jumps, %d retries", all, retries)
}

// act runs commands and closes the session. It returns the run.
func act(t *testing.T, s *engine.Session, lines []string) replay.View {
	defer s.Close()
	p := &player{t: t, r: &runner{ctx: context.Background(), session: s, file: &grammar.File{Name: "story"}, w: newTranscript(io.Discard)}}
	for _, line := range lines {
		if !strings.HasPrefix(line, "print ") {
			p.do(line)
		}
	}
	return s.Timeline().View().Later(s.Now())
}

// jump resumes a run, and checks where the session stands.
func jump(t *testing.T, at replay.View) *engine.Session {
	t.Helper()
	j, err := engine.JournalOf(at)
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Resume(t.Context(), j, engine.SessionOptions{})
	if err != nil {
		t.Fatalf("after %d events: %v", at.Events(), err)
	}
	var want sm.Digest
	for events := range j.Past().Batches() {
		for i := range events {
			want.Add(&events[i])
		}
	}
	if s.Status().Digest != want.String() || s.Digest() != want || s.Timeline().Events() != j.Past().Events() || s.Now() != at.Now() {
		t.Errorf("after %d events at %d: got %d events at %d with the digest %s, expected %d with %s",
			at.Events(), at.Now(), s.Timeline().Events(), s.Now(), s.Status().Digest, j.Past().Events(), want)
	}
	return s
}
