package scenario

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/history"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// commandsPerStory is the number of commands in a story.
const commandsPerStory = 40

// played is the result of a story.
type played struct {
	digest  string
	stats   engine.Stats
	refused int
	kept    *replay.Timeline
}

// player runs a story.
type player struct {
	t    *testing.T
	r    *scenarioRunner
	said error // the error of the last command
}

// playStory runs a story. At the end, all faults heal and the nodes must converge.
func playStory(t *testing.T, cluster string, text []string, pause time.Duration) (p played) {
	t.Helper()
	line, err := grammar.ParseLine(1, cluster)
	if err != nil {
		t.Fatal(err)
	}
	c := line[0].(grammar.Cluster)
	s, err := engine.Start(c, engine.SessionOptions{Pause: pause})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	pl := &player{t: t, r: &scenarioRunner{ctx: context.Background(), session: s, file: &grammar.File{Name: "story"}, w: &transcript{w: io.Discard}}}
	for _, line := range text {
		p.refused += pl.do(line)
	}
	for _, line := range []string{"client stop", "delete all", "clear all", "release all", "heal"} {
		pl.do(line)
	}
	for n := range c.Nodes {
		pl.do(fmt.Sprintf("disk n%d heal", n+1))
		pl.do(fmt.Sprintf("thaw n%d", n+1))
		pl.do(fmt.Sprintf("restart n%d", n+1))
	}
	pl.do("advance 12s")
	for n := range c.Nodes { // its full disk can have crashed it after the heal
		pl.do(fmt.Sprintf("restart n%d", n+1))
	}
	pl.restartStuck()
	end := []string{"run until leader", "run until answered timeout=5m", "write leader set last 1 wait"}
	if !strings.Contains(cluster, "Snapshot") { // no event shows the contents of an installed snapshot
		end = append(end, "run until states equal", "run until logs equal")
	}
	for _, line := range append(end, "advance 12s") {
		if pl.do(line) > 0 {
			t.Errorf("%q was refused at the end: %v", line, pl.said)
		}
	}
	tl := s.Timeline()
	for _, v := range tl.BrokenRules() {
		if !slices.Contains(known, v.Rule) {
			t.Errorf("at %s %s", human.Seconds(v.At), v)
		}
	}
	if held := tl.View().Held(); len(held) > 0 {
		t.Errorf("%d are held for ever, the first: %s", len(held), held[0].Machine.Name())
	}
	if v := history.CheckRun(context.Background(), tl.View()); !v.OK() {
		t.Error(strings.Join(v.Lines(), "\n"))
	}
	return played{digest: s.Digest().String(), stats: s.Status().Stats, refused: p.refused, kept: tl}
}

// known are rules that unmodified raft breaks in random stories
// (testdata/scenarios/findings/stuck-follower.txt).
var known = []string{rules.CachedLastEntry}

// restartStuck restarts followers that refuse all entries because their disk failed between a
// truncation and the following append. That is a bug in raft
// (testdata/scenarios/findings/stuck-follower.txt).
func (p *player) restartStuck() {
	tl := p.r.session.Timeline()
	stuck := map[string]bool{}
	for i := range tl.Events() {
		e := tl.Event(i)
		if e.Type == sm.Log && tl.Now()-e.At < sm.Time(12*time.Second) && strings.HasPrefix(e.Text, "failed to get log entry") {
			stuck[e.Node] = true
		}
	}
	for _, node := range tl.View().Nodes() {
		// The same for a leader whose replication has deadlocked (stuck-replication.txt).
		if w, ok := tl.View().Waits(node); ok && w.Stuck {
			stuck[w.Leader] = true
		}
	}
	for _, node := range slices.Sorted(maps.Keys(stuck)) {
		for _, line := range []string{"stop ", "restart "} {
			p.do(line + node)
		}
	}
	p.do("advance 3s")
}

// do runs a line. It returns 1 if it was refused.
func (p *player) do(line string) int {
	p.t.Helper()
	cmds, err := grammar.ParseLine(1, line)
	if err != nil || len(cmds) != 1 {
		p.t.Fatalf("%q: %v", line, err)
	}
	again, err := grammar.ParseLine(1, cmds[0].String())
	if err != nil || len(again) != 1 || again[0].String() != cmds[0].String() {
		p.t.Errorf("%q prints as %q, which parses to %v, %v", line, cmds[0], again, err)
	}
	var refused *engine.CommandError
	err = p.r.command(cmds[0])
	p.said = err
	switch {
	case errors.As(err, &refused):
		return 1
	case err != nil:
		p.t.Fatalf("%q: %v", line, err)
	}
	return 0
}

// pauseLongest is the longest random pause in all runs of a story but the first. Real time must
// have no effect.
const pauseLongest = 200 * time.Microsecond

// TestRandomCommands runs random commands. Nothing may hang, panic or break a rule, the history
// must be linearizable, all runs must be equal, and each instant must have a sentence.
func TestRandomCommands(t *testing.T) {
	tier.SlowSweep(t)
	for n := range *stories {
		seed := uint64(*firstStory + n)
		c, cluster := newCommander(seed)
		text := c.story(commandsPerStory)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Sample(t, n)
			defer func() {
				if t.Failed() {
					t.Logf("the story:\n%s\n%s", cluster, strings.Join(text, "\n"))
				}
			}()
			first := playStory(t, cluster, text, 0)
			if t.Failed() || race.Enabled { // Go's scheduler is random there
				return
			}
			checkSentences(t, first.kept)
			for n := 2; n <= *runs; n++ {
				if again := playStory(t, cluster, text, pauseLongest); again.digest != first.digest {
					t.Errorf("run %d parts at %s", n, difference(t.Context(), first.kept, again.kept))
				}
			}
			most := 40 + 25*c.nodes
			if g := first.stats.Goroutines; g > most {
				t.Errorf("%d goroutines are left, expected at most %d", g, most)
			}
			if f := first.stats.Files; f > 20+6*c.nodes {
				t.Errorf("%d files are open", f)
			}
			if first.refused > commandsPerStory*3/4 {
				t.Logf("%d of %d commands were refused", first.refused, commandsPerStory)
			}
		})
	}
}
