package scenario

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm"
)

// runToShare returns the run of some commands.
func runToShare(t *testing.T, commands string) *replay.Timeline {
	t.Helper()
	return runIn(t, "cluster seed=7", commands)
}

func runIn(t *testing.T, cluster, commands string) *replay.Timeline {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	s, err := engine.Start(enginetest.Cluster(t, cluster), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, cmd := range enginetest.Commands(t, commands) {
		if err := s.Do(cmd); err != nil && !errors.As(err, new(*engine.CommandError)) {
			t.Fatal(err)
		}
	}
	s.Close()

	// Like a recording, the copy does not know its cluster, so only the events say what the commands mean.
	return windowtest.Roll(t, s.Timeline(), math.MaxInt, nil).Newest()
}

func lineOf(t *testing.T, v replay.View) (string, error) {
	t.Helper()
	j, err := engine.JournalOf(v)
	if err != nil {
		t.Fatal(err)
	}
	return ShareLine(t.Context(), j, engine.SessionOptions{})
}

func parseShared(t *testing.T, word string) *SharedRun {
	t.Helper()
	s, err := ParseShareLine(word)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// playShared plays a story, and checks that Out gets exactly the events of the session, also later ones.
func playShared(t *testing.T, story *SharedRun) error {
	t.Helper()
	out := &prefixDigester{covers: eventsMax}
	s, err := story.Play(t.Context(), engine.SessionOptions{Out: out})
	if s == nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Do(enginetest.Commands(t, "advance 1s")[0]); err != nil {
		t.Error(err)
	}
	if out.digest != s.Digest() {
		t.Errorf("Out got %d events, expected those %d of the session", out.seen, s.Timeline().Events())
	}
	return err
}

// TestLines shares ordinary sessions. Their digests change with the engine, so -update writes them.
func TestLines(t *testing.T) {
	tier.Slow(t)
	steps := func(n int) string { return strings.Repeat("step ; ", n) }
	var all strings.Builder
	for _, commands := range []string{
		"run until leader",
		"run until leader ; write n3 set x 1 ; " + steps(12) + "finish exec@last",
		"run until leader ; write n3 set x 1 ; " + steps(30) + "hold append n2 ; write n3 set y 2 ; " + steps(20) + "release all ; finish exec@last ; " +
			"cut n3 | n1 n2 ; write n3 set lost 1 ; advance 2s ; write leader set z 1 ; " + steps(25) + "heal ; run until logs equal",
		"run until leader ; write leader set x 1 wait ; truncate ; crash n2 ; crash n2 ; client rate=20 ; " + strings.Repeat("advance 640ms ; ", 9),
	} {
		tl := runToShare(t, commands)
		line, err := lineOf(t, tl.At(tl.Events()*9/10))
		if err != nil {
			t.Fatal(err)
		}
		story := parseShared(t, line)
		if err := playShared(t, story); err != nil {
			t.Error(err)
		}
		// The characters themselves depend on the compressor of this release of Go.
		if len(line) > 250 {
			t.Errorf("got %d characters: %s", len(line), line)
		}
		t.Log(len(line), line)
		fmt.Fprintf(&all, "%d events, digest %08x\n%s\n%s\n\n", story.events, story.digest, story.Cluster, strings.Join(story.Commands(), "\n"))
	}
	golden.Same(t, "testdata/lines.golden", all.String())
}

func TestOtherDigest(t *testing.T) {
	tier.Slow(t)
	line, err := lineOf(t, runToShare(t, "run until leader").View())
	if err != nil {
		t.Fatal(err)
	}
	story := parseShared(t, line)
	story.digest++
	if err := playShared(t, story); !errors.Is(err, engine.ErrDiverged) {
		t.Errorf("got %v", err)
	}
}

// A recording can be cut off in the middle of an instant.
func TestHalfAnInstant(t *testing.T) {
	whole, half := runToShare(t, "run until leader"), replay.NewTimeline()
	var events []sm.Event
	for i := range whole.Events() - 1 {
		events = append(events, whole.Event(i))
	}
	if err := errors.Join(half.AddKinds(engine.KindSpecs()), half.Append(events)); err != nil {
		t.Fatal(err)
	}
	line, err := lineOf(t, half.View())
	if err != nil {
		t.Fatal(err)
	}
	if err := playShared(t, parseShared(t, line)); err != nil {
		t.Error(err)
	}
}

func TestRunsThatDoNotFit(t *testing.T) {
	rnd, noise := rand.New(rand.NewPCG(1, 2)), "note "
	for range 300 {
		noise += fmt.Sprintf("%x", rnd.Uint64())
	}
	for commands, want := range map[string]string{noise: "expected at most 2000", "forge n1 from=my.db": "reads the file my.db"} {
		_, err := lineOf(t, runToShare(t, commands).View())
		if err == nil || !strings.Contains(err.Error(), want) || !strings.HasSuffix(err.Error(), "Send the recording instead") {
			t.Errorf("%.30s: got %v", commands, err)
		}
	}
}

func TestPlayIsCanceled(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	// The story would take hours, so Play only returns if it stops the cluster.
	s, err := parseShared(t, packedToken{text: "cluster\n1000*advance 24h"}.word()).Play(ctx, engine.SessionOptions{})
	if s != nil || !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v", err)
	}
}

func TestTooManyEvents(t *testing.T) {
	d := prefixDigester{seen: eventsMax}
	if err := d.Take(make([]sm.Event, 1)); !errors.Is(err, errTooLong) {
		t.Errorf("during the story: %v", err)
	}
	if d.over = true; d.Take(make([]sm.Event, 1)) != nil {
		t.Error("the limit still applies after the story")
	}
}
