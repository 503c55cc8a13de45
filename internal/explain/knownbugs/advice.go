package knownbugs

import (
	"slices"

	"raftscope/internal/source"
)

// Advice says what to do with a violation that no finding explains. raft is the version that has made the run.
func Advice(raft string) string {
	if raft == source.LocalCopy {
		return "Raft is a local copy, so your change may be the cause. Try this scenario on unchanged raft."
	}
	return "It may be a bug in raft, or a mistake in raftscope. Please report it to raftscope first, with the scenario. CONTRIBUTING.md says how."
}

// SuspectsCopy reports whether a local copy of raft may have caused one of the violations.
func SuspectsCopy(raft string, all []Diagnosis) bool {
	return raft == source.LocalCopy && slices.ContainsFunc(all, func(d Diagnosis) bool { return d.Class.New() && !d.Class.InApp() })
}
