package knownbugs

// RaftBug is a known bug in hashicorp/raft.
type RaftBug struct {
	Name  string   `json:"name"`  // also the name of its scenario
	Title string   `json:"title"` // what goes wrong, in one line
	Rules []string `json:"rules"` // the first rules that it explains in its scenario, in this order
	Place string   `json:"place"` // file and function in raft, like "raft.go, appendEntries"
	Cause string   `json:"cause"` // a few sentences, in Markdown

	// explains reports whether the bug's mechanism is in the events, leads to a violation, and has done the damage
	// that Title names. It must not ask which fault was injected: then it would hide other bugs that the same fault triggers.
	explains func(*violationContext) bool
}

// All returns the findings. Those that can lose or change data come first.
func All() []RaftBug {
	return []RaftBug{
		wrongCommit, emptyCommit, staleEntries, borrowedTerm, tornVote, phantomConfiguration, failedInstall, lostRestore,
		fallingTerm, leftoverEntries, emptiedLog, lateSnapshot, leaderOverwrites, stuckFollower, snapshotRace, snapshotLoop, stuckInstall,
		trailingZero, stuckReplication, stuckTransfer, hungDisk, unknownCandidate, stuckRemoval, rememberedLeader,
		longLease, lateAnswer, nonvoterRead,
	}
}

// Named returns the finding with this name.
func Named(name string) (f RaftBug, ok bool) {
	for _, f := range All() {
		if f.Name == name {
			return f, true
		}
	}
	return f, false
}
