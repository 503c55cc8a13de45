package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// ledText returns the spans that last at least half a second: "? a nobody b".
func ledText(s *Story) string {
	var all []string
	for _, span := range s.Leadership {
		if span.To.Sub(span.From) >= time.Second/2 {
			all = append(all, cmp.Or(strings.Join(span.Leaders, "+"), sayIf(span.Led == LedByNobody, "nobody"), "?"))
		}
	}
	return strings.Join(slices.Compact(all), " ")
}

// stuck is the campaigns of b, one every two seconds, in which a and c fail with an error.
func stuck(from, to int, err string) (lines string) {
	for at := from; at < to; at += 2 {
		lines += fmt.Sprintf("; %d b retries; %[1]d b campaigns 3; %[1]d.1 b asks a %s; %[1]d.1 b asks c %[2]s", at, err)
	}
	return lines
}

// lingering is the failed heartbeats of a, one a second, to a follower that has been failing for long.
func lingering(from, to int) (lines string) {
	for at := from; at < to; at++ {
		lines += fmt.Sprintf("; %d a ERROR failed to heartbeat to: peer=b:1 backoff time=500ms error=EOF", at)
	}
	return lines
}

func TestWhoLed(t *testing.T) {
	const (
		works  = "0 a follows; 0 b follows; 0 c follows; 1 a wins 2 2; 1 a leads; 1 a pipes b; 2 a pipes c"
		missed = works + "; 10 b misses a; 10 b campaigns 3"
		remove = ` a INFO updating configuration: command=RemoveServer server-id=b servers="[{Suffrage:Voter ID:a Address:a:1}]"`
	)
	for name, c := range map[string]struct{ lines, want string }{
		"the others refuse connections":     {missed + stuck(12, 30, "connection refused"), "? a ? nobody"},
		"the others may lead on":            {missed + stuck(12, 30, "timeout"), "? a ?"},
		"the next term follows":             {missed + stuck(12, 30, "timeout") + "; 30 b wins 3 2; 35 b pipes a", "? a ? b"},
		"a leader without a log in between": {missed + "; 30 b misses d; 31 b wins 4 2; 35 b pipes a", "? a ? b"},
		"a paused leader wakes": {
			missed + stuck(12, 18, "timeout") + "; 18 a DEBUG failed to contact: server-id=b time=9s; 18 a quits; 20 b wins 3 2; 25 b pipes a", "? a nobody b"},
		"only its own log shows a pause": {"1 a leads; 5 a pipes b; 30 a quits", "a ?"},
		"it runs until it steps down":    {"1 a leads; 5 a pipes b; 30 a waits b 0.5s; 30 a quits; 30 a follows", "a"},
		"a removed server campaigns":     {works + "; 5" + remove + "; 10 b misses a; 12 b retries; 12 a refuses b a; 12 a snapshots", "? a"},
		"and finds the leader dead":      {works + "; 5" + remove + stuck(12, 30, "connection refused"), "? a ? nobody"},
		"heartbeats outlast a step-down": {"1 a waits b 1s; 2 a waits b 2s; 2 a quits" + lingering(3, 9), "a ?"},
		"the logs begin in a pause":      {"1 b misses a; 1.1 b wins 3 2; 3 a DEBUG failed to contact: server-id=b time=9s; 3 a quits; 20 b pipes a", "b"},
		"warnings far apart":             {"1 a waits b 1s; 2 a waits b 2s; 60 a waits b 1s; 61 a waits b 2s", "a ? a"},
		"a first timeout without INFO":   {"1 a misses; 1 b misses; 60 b lacks", "?"},
	} {
		t.Run(name, func(t *testing.T) {
			s := sketch(t, c.lines)
			if got := ledText(s); got != c.want {
				t.Errorf("got %q, expected %q\n%s", got, c.want, textOf(t, s))
			}
			for i, span := range s.Leadership {
				if span.Begin.Number == 0 || i > 0 && (s.Leadership[i-1].End != span.Begin || !s.Leadership[i-1].To.Equal(span.From)) {
					t.Errorf("span %d lacks its line, or does not continue the one before it: %+v", i, span)
				}
			}
		})
	}
}

func TestMissingLevelComesFirst(t *testing.T) {
	const stamp, timeout = "2025-03-09T10:00:00.000Z ", "raft: Election timeout reached, restarting election\n"
	for log, want := range map[string]string{
		stamp + "[WARN]  agent.server." + timeout: "start Consul with -log-level=info",
		stamp + "[WARN]  nomad." + timeout:        "start Nomad with -log-level=INFO",
		stamp + "[WARN]  storage." + timeout:      "start Vault with -log-level=info",
		"[WARN]  " + timeout:                      "Config.LogLevel",
		follows + stamp + "[WARN]  " + timeout:    "",
	} {
		first, _, _ := strings.Cut(textOf(t, storyIn(t, log)), "\n\n")
		first = strings.Join(strings.Fields(first), " ")
		if !strings.Contains(first, want) || strings.Contains(first, "no INFO") != (want != "") {
			t.Errorf("%q begins with %q, expected %q", log, first, want)
		}
	}
}

// By default, these programs hide raft's INFO lines, and say themselves who leads.
func TestApplicationsNameTheLeader(t *testing.T) {
	const rqlite = `[rqlited] 2025/03/09 10:00:00 rqlited starting, version v10.0.0
[store] 2025/03/09 10:00:00 opening store with node ID NAME, listening on NAME:4002
`
	const weed = `I0309 10:00:00.000000 master.go:1 current: NAME:9333 peers:a:9333,b:9333
I0309 10:00:00.000000 master.go:2 Start Seaweed Master 30GB 4.00 at NAME:9333
I0309 10:00:00.100000 master.go:3 Start Seaweed Master 30GB 4.00 grpc server at NAME:19333
`
	for setting, c := range map[string]struct {
		start, a, b, address string
		complains            bool
	}{
		"-raft-log-level=INFO": {rqlite, `[raft] 2025/03/09 10:00:02 [WARN]  heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=
[store] 2025/03/09 10:00:02 this node (ID=a, addr=a:4002) is now Leader
[store] 2025/03/09 10:00:30 stepping down from leadership, transferring to any available node
[store] 2025/03/09 10:00:30 Leader is now unknown
[store] 2025/03/09 10:00:31 node b at b:4002 is now Leader
`, `[raft] 2025/03/09 10:00:01 [WARN]  no known peers, aborting election
[store] 2025/03/09 10:00:02 node a at a:4002 is now Leader
[transport] 2025/03/09 10:00:30 TimeoutNowRequest received on this node (b:4002) from node a at a:4002
[store] 2025/03/09 10:00:30 this node (ID=b, addr=b:4002) is now Leader
[store] 2025/03/09 10:00:31 a snapshot is due
`, "b:4002", false},

		"-v=2": {weed, `I0309 10:00:02.000000 raft_hashicorp.go:4 is leader true change event:  => a:9333.19333
I0309 10:00:30.000000 raft_hashicorp.go:4 is leader false change event: a:9333.19333 =>
E0309 10:00:50.000000 master_grpc_server.go:5 topo leader: leader not selected yet
`, `I0309 10:00:30.200000 raft_hashicorp.go:4 is leader true change event:  => b:9333.19333
I0309 10:01:00.000000 volume_growth.go:6 a volume is added
`, "b:19333", true},
	} {
		s, err := readFiles(t, Options{}, "a.log", strings.ReplaceAll(c.start, "NAME", "a")+c.a, "b.log", strings.ReplaceAll(c.start, "NAME", "b")+c.b)
		if err != nil {
			t.Fatal(err)
		}

		knowsServers := len(s.Servers) == 2 && s.Servers[1].Address == c.address
		knowsTrouble := s.Chronology.Outages == 0 && (topicsOfProblems(s) != nil) == c.complains
		if ledText(s) != "? a b" || !knowsServers || !knowsTrouble || !strings.Contains(s.Overview(TextOptions{Width: 80}), setting) {
			t.Errorf("got %s and\n%s", ledText(s), textOf(t, s))
		}
	}
}
