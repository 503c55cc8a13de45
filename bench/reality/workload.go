package main

import (
	"fmt"
	"strings"
	"time"

	"raftscope/replay/grammar"
)

// workload is one row of the comparison. Both clusters carry out the same
// lines, which are commands of raftscope's language. In them, LEADER, FOLLOWER
// and OTHER stand for the nodes that have these roles when the workload begins.
type workload struct {
	name    string
	about   string   // what happens, for the table
	options string   // of the cluster, in addition to common
	node    string   // whose log and disk the table describes: LEADER or FOLLOWER
	lines   []string // the commands
	atOnce  int      // how many of its real clusters may run at once without waiting for each other's processors; zero for all
}

// common are the options of every cluster. Executing a command and applying an
// entry take next to no time, because the real cluster only waits for its disks
// and its network.
const common = "cluster nodes=3 net=1ms..3ms disk=8ms..12ms exec=1us apply=1us"

const (
	leader   = "LEADER"
	follower = "FOLLOWER"
	other    = "OTHER"
)

// writesPerSecond is the rate of all steady writes.
const writesPerSecond = 50

// writes returns the lines of a client that writes at a steady rate. It does not
// wait for answers.
func writes(d time.Duration) []string {
	interval := time.Second / writesPerSecond
	line := fmt.Sprintf("write LEADER set x 1 ; advance %s", interval)
	return repeat(int(d/interval), line)
}

func repeat(n int, line string) []string {
	lines := make([]string, n)
	for i := range lines {
		lines[i] = line
	}
	return lines
}

// script joins single lines and groups of them.
func script(parts ...any) (lines []string) {
	for _, p := range parts {
		switch p := p.(type) {
		case string:
			lines = append(lines, p)
		case []string:
			lines = append(lines, p...)
		}
	}
	return lines
}

// workloads returns all rows of the first table, in order.
func workloads() []workload {
	all := []workload{
		{
			name: "steady", about: "50 writes a second for 10 s, no faults",
			node: leader, lines: writes(10 * time.Second),
		},
	}
	for _, ms := range []int{100, 400, 800} {
		all = append(all, slowDisk("leader-disk", leader, ms))
	}
	for _, ms := range []int{100, 400, 800} {
		all = append(all, slowDisk("follower-disk", follower, ms))
	}
	patient := slowDisk("follower-disk", follower, 800)
	patient.name += "-patient"
	patient.about += ", RPC timeout 10 s"
	patient.options = "rpc-timeout=10s"
	return append(all, patient,
		workload{
			name: "refused-write", about: "the follower's disk takes 100 ms longer, and after 2 s it refuses one write",
			node: follower, lines: script(
				"delay append FOLLOWER by=100ms",
				writes(2*time.Second), "fail append FOLLOWER count=1", writes(8*time.Second)),
		},
		workload{
			name: "slow-network", about: "a message takes 50 ms each way",
			options: "net=50ms", node: leader, lines: writes(10 * time.Second),
		},
		workload{
			name: "slow-snapshot", about: "after 2 s, the leader takes a snapshot that needs 5 s",
			node: leader, lines: script(
				"delay snapshot LEADER by=5s",
				writes(2*time.Second), "snapshot LEADER", writes(8*time.Second)),
		},
		workload{
			name: "install-during-snapshot", about: "a leader's snapshot arrives while the follower writes an older one of its own",
			options: "TrailingLogs=1", node: follower, lines: script(
				repeat(4, "write LEADER set x 1 wait"), "advance 200ms",
				"delay snapshot FOLLOWER by=3s count=1", "snapshot FOLLOWER", "advance 200ms",
				"cut FOLLOWER | LEADER OTHER",
				repeat(10, "write LEADER set x 1 wait"), "snapshot LEADER wait",
				"heal", "advance 5s"),
		},
		workload{
			name: "slow-install", about: "a follower restarts and needs a snapshot, and its disk takes 800 ms for one",
			options: "TrailingLogs=1", node: follower, lines: script(
				"stop FOLLOWER", repeat(10, "write LEADER set x 1 wait"), "snapshot LEADER wait",
				"delay snapshot FOLLOWER by=800ms", "restart FOLLOWER", writes(10*time.Second)),
		},
		workload{
			name: "cut-off-leader", about: "after 2 s, the leader is cut off for 3 s",
			node: leader, lines: script(
				writes(2*time.Second), "cut LEADER | FOLLOWER OTHER", writes(3*time.Second), "heal", "advance 3s"),
		},
		workload{
			name: "restart", about: "after 2 s, a follower stops for 3 s",
			node: follower, lines: script(
				writes(2*time.Second), "stop FOLLOWER", writes(3*time.Second), "restart FOLLOWER", writes(5*time.Second)),
		},
		workload{
			name: "slow-fsm", about: "the leader's state machine takes 100 ms for each entry, for 5 s of writes",
			node: leader, lines: script("delay fsm LEADER by=100ms", writes(5*time.Second)),
		},
		workload{
			name: "shutdown-under-load", about: "the leader's state machine takes 50 ms for each entry. After 2 s, the leader stops while the writes continue",
			node: leader, lines: script(
				"delay fsm LEADER by=50ms", writes(2*time.Second), "stop LEADER", writes(time.Second)),
		},
		workload{
			name: "group-commit", about: "64 clients write at once, and again when all have their answers, 100 times",
			node: leader, atOnce: 1, lines: repeat(100, "write LEADER set x 1 x64 wait"),
		},
	)
}

// slowDisk has a node's writes of entries take longer.
func slowDisk(name, node string, ms int) workload {
	return workload{
		name:  fmt.Sprintf("%s-%d", name, ms),
		about: fmt.Sprintf("the %s's disk takes %d ms longer for each write of entries", strings.ToLower(node), ms),
		node:  node, lines: script(fmt.Sprintf("delay append %s by=%dms", node, ms), writes(10*time.Second)),
	}
}

// cluster returns the cluster that the workload runs on.
func (w workload) cluster(seed int) (grammar.Cluster, error) {
	line := common
	for _, option := range strings.Fields(w.options) {
		name, _, _ := strings.Cut(option, "=")
		line = without(line, name) + " " + option
	}
	all, err := grammar.ParseLine(1, fmt.Sprintf("%s seed=%d", line, seed))
	if err != nil {
		return grammar.Cluster{}, fmt.Errorf("workload %s: %w", w.name, err)
	}
	return all[0].(grammar.Cluster), nil
}

// without removes an option from a cluster's line.
func without(line, name string) string {
	var kept []string
	for _, word := range strings.Fields(line) {
		if !strings.HasPrefix(word, name+"=") {
			kept = append(kept, word)
		}
	}
	return strings.Join(kept, " ")
}

// commands returns the commands, with nodes in the place of roles.
func (w workload) commands(roles *strings.Replacer) (commands []grammar.Command, err error) {
	for i, line := range w.lines {
		c, err := grammar.ParseLine(i+1, roles.Replace(line))
		if err != nil {
			return nil, fmt.Errorf("workload %s: %w", w.name, err)
		}
		commands = append(commands, c...)
	}
	return commands, nil
}
