package scenario

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/history"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// memberOptions are clusters for membership changes.
var memberOptions = []string{
	"nodes=4 voters=3", "nodes=4", "nodes=3 voters=1", "nodes=5 voters=3 nonvoters=1", "nodes=6 voters=3", "nodes=3", "nodes=5 voters=2",
	"nodes=4 voters=3 PreVoteDisabled=true", "nodes=4 voters=3 ShutdownOnRemove=false", "nodes=5 voters=4 inflight=1",
	"nodes=4 voters=3 inflight=130 BatchApplyCh=true", "nodes=4 voters=3 net=10ms..80ms disk=5ms..60ms",
	"nodes=4 voters=3 HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=100ms",
	"nodes=4 voters=3 SnapshotThreshold=20 SnapshotInterval=500ms TrailingLogs=5", "nodes=4 voters=3 disk-mode=pipelined",
}

// newMemberStory writes a random scenario with membership changes and leadership transfers, under
// load and with faults. Some of its commands are refused.
func newMemberStory(seed uint64) (cluster grammar.Cluster, lines []string, err error) {
	s := &randomScenario{rnd: rand.New(rand.NewPCG(seed, 2))}
	all, err := grammar.ParseLine(1, fmt.Sprintf("cluster seed=%d %s", seed, memberOptions[int(seed)%len(memberOptions)]))
	if err != nil {
		return cluster, nil, err
	}
	cluster = all[0].(grammar.Cluster)
	s.nodes = cluster.Nodes
	s.say("run until leader timeout=60s")
	s.background()
	for range 14 {
		s.clients()
		s.say("advance %dus", 100+s.rnd.IntN(40000))
		for range 1 + s.rnd.IntN(2) {
			s.ask()
		}
		if s.rnd.IntN(3) == 0 {
			s.event()
		}
		if s.rnd.IntN(3) == 0 {
			s.say("heal")
		}
	}
	s.say("heal\nclient stop")
	for n := range s.nodes {
		s.say("restart n%d", n+1)
	}
	s.say("run until leader timeout=60s\nadvance 5s")
	return cluster, strings.Split(strings.Join(s.lines, "\n"), "\n"), nil
}

// ask changes the members or the leader.
func (s *randomScenario) ask() {
	n, wait := 1+s.rnd.IntN(s.nodes), s.pick("", "", " wait")
	switch s.rnd.IntN(9) {
	case 0, 1:
		s.say("add voter n%d%s", n, wait)
	case 2:
		s.say("add nonvoter n%d%s", n, wait)
	case 3:
		s.say("promote n%d%s", n, wait)
	case 4:
		s.say("demote n%d%s", n, wait)
	case 5:
		s.say("remove n%d%s", n, wait)
	case 6:
		s.say("transfer%s", wait)
	case 7:
		s.say("transfer n%d%s", n, wait)
	default:
		s.say("elect n%d%s", n, wait)
	}
}

// TestMemberStories runs random scenarios with membership changes. All runs must be equal and break
// no rule.
func TestMemberStories(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	done, refused := 0, 0
	for n := range *stories {
		seed := uint64(*firstStory + n)
		cluster, lines, err := newMemberStory(seed)
		if err != nil {
			t.Fatal(err)
		}
		first := ""
		for run := range *runs {
			digest, d, r, err := runMemberStory(cluster, lines)
			if err != nil {
				t.Fatalf("story %d: %v in\n%s\n%s", seed, err, cluster, strings.Join(lines, "\n"))
			}
			done, refused = done+d, refused+r
			if run == 0 {
				first = digest
			} else if digest != first {
				t.Errorf("story %d: run %d differs", seed, run+1)
			}
		}
	}
	t.Logf("%d commands carried out, %d refused or in vain", done, refused)
	if done < refused {
		t.Error("most was refused: this tests little")
	}
}

func runMemberStory(cluster grammar.Cluster, lines []string) (digest string, done, refused int, err error) {
	s, err := engine.Start(cluster, engine.SessionOptions{})
	if err != nil {
		return "", 0, 0, err
	}
	defer s.Close()
	for i, line := range lines {
		all, err := grammar.ParseLine(i+1, line)
		if err != nil {
			return "", 0, 0, err
		}
		for _, c := range all {
			var in *engine.CommandError
			switch err := s.Do(c); {
			case err == nil:
				done++
			case errors.As(err, &in):
				refused++
			default:
				return "", 0, 0, fmt.Errorf("%s: %w", line, err)
			}
		}
	}
	t := s.Timeline()
	if broken := t.BrokenRules(); len(broken) > 0 {
		return "", 0, 0, fmt.Errorf("rules broken: %+v", broken)
	}
	if v := history.CheckRun(context.Background(), t.View()); v.Result == history.NotLinearizable {
		return "", 0, 0, fmt.Errorf("%s", strings.Join(v.Lines(), "\n"))
	}
	return s.Digest().String(), done, refused, nil
}
