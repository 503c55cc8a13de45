package scenario

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

var jumps = flag.Int("jumps", 4, "how many jumps back TestJumpsBack makes in each story")

// TestJumpsBack resumes random stories at random moments. Each jump must reach the digest of that
// moment. Every fourth one acts there, and the later jumps start from that branch. Each jump
// is made twice: from the beginning, and with checkpoints. The story continues on the second one.
func TestJumpsBack(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	all, retries, copies := 0, 0, 0
	for n := range *stories {
		seed := uint64(*firstStory + 200_000 + n)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Sample(t, n)
			c, cluster := newCommander(seed)
			opt := engine.SessionOptions{Checkpoints: engine.NewCheckpoints()}
			defer opt.Checkpoints.Close()
			opt.Checkpoints.Every, opt.Checkpoints.Patience = 2*time.Millisecond, tier.Patience()
			s, err := engine.Start(enginetest.Cluster(t, cluster), opt)
			if err != nil {
				t.Fatal(err)
			}
			run := act(t, s, c.story(commandsPerStory))
			for i := range *jumps {
				at := run.Timeline().At(c.rnd.IntN(run.Events() + 1))
				if c.rnd.IntN(4) == 0 { // between two events
					now := sm.Time(c.rnd.Int64N(int64(run.Now()) + 1))
					at = run.Timeline().AtTime(now).Later(now)
				}
				plain, s := jump(t, at, engine.SessionOptions{}), jump(t, at, opt)
				plain.Close()
				if got, want := stateOf(s), stateOf(plain); got != want {
					t.Errorf("after %d events, a copy has %s, expected %s", at.Events(), got, want)
				}
				all, retries = all+1, retries+plain.Tries()+s.Tries()-2
				if s.Skipped() > 0 {
					copies++
				}
				if i%4 == 1 && s.Timeline().Events() > run.Events()/2 {
					run = act(t, s, c.story(commandsPerStory/4))
				}
				s.Close()
			}
		})
	}
	t.Logf("%d jumps, %d retries, %d from a checkpoint", all, retries, copies)
	if engine.CanCheckpoint && (copies < all/2 || retries > 1+all/20) {
		t.Errorf("only %d of %d jumps began at a checkpoint, with %d retries", copies, all, retries)
	}
}

// stateOf returns what a session knows apart from its events.
func stateOf(s *engine.Session) string {
	st := s.Status()
	text, _ := json.Marshal([]any{st.Rules, st.Breaks, st.Stop, st.Stats.RunCounts})
	return string(text)
}

// act runs commands and closes the session. It returns the run.
func act(t *testing.T, s *engine.Session, lines []string) replay.View {
	defer s.Close()
	p := &player{t: t, r: &scenarioRunner{ctx: context.Background(), session: s, file: &grammar.File{Name: "story"}, w: &transcript{w: io.Discard}}}
	for _, line := range lines {
		if !strings.HasPrefix(line, "print ") {
			p.do(line)
		}
	}
	return s.Timeline().View().Later(s.Now())
}

// jump resumes a run, and checks where the session stands.
func jump(t *testing.T, at replay.View, opt engine.SessionOptions) *engine.Session {
	t.Helper()
	j, err := engine.JournalOf(at)
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Resume(t.Context(), j, opt)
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
