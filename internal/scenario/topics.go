package scenario

import (
	"io/fs"
	"strings"
)

// Topic is a group of scenarios, in the order in which to read them.
type Topic struct {
	Title     string
	Scenarios []string // names, without .txt
}

// Topics has every scenario that ships with the program once. Newcomers begin
// with the first topic.
var Topics = []Topic{
	{"Begin here", []string{
		"election",
		"leader-write",
		"replicated-write",
		"lost-write",
		"truncation",
		"figure8-overwritten",
	}},
	{"Crashes and lost writes", []string{
		"leader-crash-before",
		"leader-crash-after",
		"leader-crash-committed",
		"figure8-committed",
		"old-term",
		"figure7",
		"follower-batch",
		"restart-replay",
		"slow-replay",
		"data-on-disk",
		"stress",
	}},
	{"Clients", []string{
		"clients",
		"told-error-applied",
		"background",
		"linearizable",
		"stale-read",
		"commit-timeout",
		"enqueue-timeout",
		"batching",
	}},
	{"Elections", []string{
		"split-vote",
		"candidates",
		"disruptive",
		"disruptive-prevote",
		"sticky-leader",
		"late-timeout",
	}},
	{"Slow or broken networks", []string{
		"message-faults",
		"late-duplicate",
		"one-way",
		"backoff",
		"new-address",
		"loopback-address",
		"freeze",
		"paused-leader",
	}},
	{"Slow or broken disks", []string{
		"hold-quorum",
		"hold-follower",
		"slow-leader-disk",
		"disk-errors",
		"disk-cannot-grow",
		"disk-full",
		"power-cut",
		"forgotten-vote",
		"overwritten",
		"truncation-pipelined",
		"disk-queue",
	}},
	{"Snapshots", []string{
		"snapshot-install",
		"trailing-logs",
		"snapshot-errors",
		"snapshot-twice",
		"file-growth",
		"free-list",
	}},
	{"Sizes and settings", []string{
		"wide-network",
		"large-snapshot",
		"large-entries",
	}},
	{"Membership and leadership transfer", []string{
		"new-node",
		"nonvoter",
		"remove-leader",
		"remove-dead-node",
		"config-rollback",
		"change-after-election",
		"even-cluster",
		"two-nodes",
		"dead-voters",
		"transfer-idle",
		"transfer",
		"transfer-fails",
	}},
	{"Recovery and backups", []string{
		"outage",
		"recover",
		"recover-split",
		"restore-backup",
	}},
	{"Bugs in hashicorp/raft", []string{
		"stuck-install",
		"torn-vote",
		"wrong-commit",
		"empty-commit",
		"stale-entries",
		"borrowed-term",
		"falling-term",
		"long-lease",
		"late-answer",
		"nonvoter-read",
		"late-snapshot",
		"snapshot-race",
		"failed-install",
		"lost-restore",
		"stuck-follower",
		"stuck-replication",
		"stuck-transfer",
		"snapshot-loop",
		"leader-overwrites",
		"leftover-entries",
		"emptied-log",
		"phantom-configuration",
		"hung-disk",
		"trailing-zero",
		"unknown-candidate",
		"stuck-removal",
		"remembered-leader",
	}},
	{"Using raftscope", []string{
		"breakpoints",
		"truncations",
	}},
}

// Question returns the question that the scenario NAME.txt answers: its first
// line. It is empty if there is no such scenario.
func Question(name string) string {
	text, _ := fs.ReadFile(Shipped, name+".txt")
	line, _, _ := strings.Cut(string(text), "\n")
	return strings.TrimPrefix(line, "# ")
}
