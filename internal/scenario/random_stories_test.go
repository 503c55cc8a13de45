package scenario

import (
	"bytes"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/history"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// The tests only run a few random stories of each kind. .ci/long runs more of them.
var (
	stories    = flag.Int("stories", 2, "how many random stories of each kind to run")
	firstStory = flag.Int("first-story", 0, "seed of the first random story")
	runs       = flag.Int("runs", 2, "how often to run each of them")
)

// storyOptions are the clusters for random stories. Plain ones are the most common.
var storyOptions = []string{
	"", "", "", "BatchApplyCh=true", "inflight=1", "inflight=130", "PreVoteDisabled=true", "quiet=off", "MaxAppendEntries=2",
	"net=10ms..80ms disk=5ms..60ms", "disk-mode=pipelined", "net=10ms..80ms disk=5ms..60ms disk-mode=pipelined", "HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=100ms",
	"SnapshotThreshold=20 SnapshotInterval=500ms TrailingLogs=5",
}

// snapshotOptions are clusters that take many snapshots.
var snapshotOptions = []string{
	"SnapshotThreshold=20 SnapshotInterval=500ms TrailingLogs=5", "SnapshotThreshold=3 SnapshotInterval=20ms TrailingLogs=1",
	"SnapshotThreshold=5 SnapshotInterval=30ms TrailingLogs=0 net=10ms..80ms disk=5ms..60ms",
	"SnapshotThreshold=2 SnapshotInterval=10ms TrailingLogs=30 MaxAppendEntries=2",
}

// randomScenario writes a random scenario with clients, cuts, stops, crashes and restarts. At the end,
// everything heals.
type randomScenario struct {
	rnd   *rand.Rand
	nodes int
	down  []int
	lines []string
	calls int

	snapshots bool // nodes take snapshots
}

func newStory(seed uint64, clusters []string) string {
	s := &randomScenario{rnd: rand.New(rand.NewPCG(seed, 1)), nodes: []int{3, 1, 2, 3, 5, 3, 9}[seed%7]}
	options := clusters[s.rnd.IntN(len(clusters))]
	s.say("cluster nodes=%d seed=%d %s", s.nodes, seed, options)
	s.snapshots = strings.Contains(options, "Snapshot")
	s.say("run until leader timeout=60s")
	s.background()
	for range 12 {
		s.clients()
		s.say("advance %dus", 100+s.rnd.IntN(40000))
		s.event()
	}
	s.say("heal")
	slices.Sort(s.down)
	for _, n := range s.down {
		s.say("restart n%d", n)
	}
	s.say("client rate=1 calls=1\nclient stop") // so that client stop works, whether or not others are running
	for n := range s.nodes {                    // otherwise replication could be stuck: see findings/stuck-replication
		s.say("crash n%d\nrestart n%d", n+1, n+1)
	}
	s.say("run until leader timeout=120s\nrun until answered timeout=120s\nrun until leader timeout=120s\nwrite leader set last 1 wait")
	s.say("run until logs equal timeout=120s\nrun until idle timeout=120s\nadvance 2s\nexpect logs equal\nexpect states equal")
	return strings.Join(s.lines, "\n") + "\n"
}

func (s *randomScenario) say(format string, args ...any) {
	s.lines = append(s.lines, fmt.Sprintf(format, args...))
}

func (s *randomScenario) clients() {
	for range 20 {
		s.calls++
		node, key := 1+s.rnd.IntN(s.nodes), s.calls%7
		switch s.rnd.IntN(5) {
		case 0:
			s.say("write n%d incr c%d%s", node, key, s.manner(5))
		case 1:
			s.say("write n%d append s%d x%s", node, key, s.manner(5))
		case 2:
			s.say("write n%d del k%d%s", node, key, s.manner(50))
		case 3:
			s.say("read n%d get k%d%s", node, key, s.pick("", "", " retry"))
		default:
			s.say("write n%d set k%d v%d%s", node, key, s.calls, s.manner(50))
		}
	}
}

// manner returns an option of a write, mostly none.
func (s *randomScenario) manner(times int) string {
	return s.pick("", "", "", " retry", "", "", fmt.Sprintf(" x%d", 2+s.rnd.IntN(times)), fmt.Sprintf(" x%d retry", 2+s.rnd.IntN(times)))
}

func (s *randomScenario) pick(all ...string) string { return all[s.rnd.IntN(len(all))] }

// background starts one or two background clients.
func (s *randomScenario) background() {
	for range s.rnd.IntN(3) {
		s.say("client rate=%d keys=%d set=%d incr=%d get=%d del=2 cas=5 append=3 retry=%s node=%s calls=%d", 1+s.rnd.IntN(100), 1+s.rnd.IntN(5),
			1+s.rnd.IntN(50), s.rnd.IntN(20), s.rnd.IntN(30), s.pick("on", "off"), s.pick("leader", "leader", "n1"), 20+s.rnd.IntN(300))
	}
}

func (s *randomScenario) event() {
	n := 1 + s.rnd.IntN(s.nodes)
	isDown := slices.Contains(s.down, n)
	if s.snapshots && !isDown && s.rnd.IntN(4) == 0 {
		s.say("snapshot n%d wait", n)
		return
	}
	switch s.rnd.IntN(7) {
	case 0, 1:
		s.cut()
	case 2:
		s.say("heal")
	case 3, 4:
		if !isDown && len(s.down) <= s.nodes/2 {
			s.down = append(s.down, n)
			s.say("%s n%d\nadvance %dms", []string{"stop", "crash"}[s.rnd.IntN(2)], n, 1+s.rnd.IntN(600))
		}
	case 5:
		if isDown {
			s.down = slices.DeleteFunc(s.down, func(d int) bool { return d == n })
			s.say("restart n%d", n)
		}
	default:
		s.say("advance %dms", 10+s.rnd.IntN(3000))
	}
}

func (s *randomScenario) cut() {
	order := s.rnd.Perm(s.nodes)
	side := 1 + s.rnd.IntN(max(1, s.nodes/2))
	if side >= s.nodes {
		return
	}
	names := func(of []int) (text string) {
		for _, n := range of {
			text += fmt.Sprintf(" n%d", n+1)
		}
		return text
	}
	s.say("cut%s %s%s", names(order[:side]), []string{"|", ">"}[s.rnd.IntN(2)], names(order[side:]))
}

// TestStories runs random scenarios. All runs must be equal, break no rule, and end with equal
// nodes.
func TestStories(t *testing.T) {
	tier.FullOnly(t)
	testStories(t, *stories, storyOptions)
}

// TestSnapshotStories is TestStories with many snapshots.
func TestSnapshotStories(t *testing.T) {
	tier.FullOnly(t)
	testStories(t, (*stories+2)/3, snapshotOptions)
}

func testStories(t *testing.T, stories int, clusters []string) {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	for n := range stories {
		seed := uint64(*firstStory + n)
		text := newStory(seed, clusters)
		f, err := grammar.ParseFile(fmt.Sprintf("story-%d", seed), strings.NewReader(text))
		if err != nil {
			t.Fatalf("%v in\n%s", err, text)
		}
		var parted bytes.Buffer
		verdict, err := Run(t.Context(), f, io.Discard, Options{})
		equal := false
		if err == nil {
			equal, err = Verify(t.Context(), f, verdict, *runs, &parted, Options{})
		}
		switch {
		case err != nil:
			t.Errorf("story %d: %v", seed, err)
		case !equal:
			t.Errorf("story %d:\n%s", seed, parted.String())
		case verdict.History.Result != history.Linearizable:
			t.Errorf("story %d: %s", seed, strings.Join(verdict.History.Lines(), "\n"))
		case !verdict.OK():
			t.Errorf("story %d: %d expectations failed, %d violations", seed, verdict.Failed, verdict.Violations)
		}
	}
}
