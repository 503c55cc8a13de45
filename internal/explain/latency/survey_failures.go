package latency

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// ErrorGroup is the writes that got the same error.
type ErrorGroup struct {
	Error   string `json:"error"`             // empty for all errors beyond the first errorsMax different ones
	Unknown bool   `json:"unknown"`           // their clients cannot know whether they are applied
	Retried bool   `json:"retried,omitempty"` // they are attempts after which the client tried again
	Writes  int    `json:"writes"`
	Bursts

	fates FateCounts // unless Retried
}

// errorsMax is how many different errors a Survey tells apart. A store can put anything into its errors.
const errorsMax = 32

type failureKey struct {
	err              string
	unknown, retried bool
}

// failedWrites has the writes of an [ErrorGroup].
type failedWrites struct {
	failureKey
	writeGroup
}

// addFailure adds an attempt that got an error, and returns the position of that error.
func (t *writeTally) addFailure(key failureKey, w finishedWrite) int {
	same := func(f failedWrites) bool { return f.failureKey == key }
	if len(t.failures) >= errorsMax && !slices.ContainsFunc(t.failures, same) {
		key.err = ""
	}
	i := slices.IndexFunc(t.failures, same)
	if i < 0 {
		i, t.failures = len(t.failures), append(t.failures, failedWrites{failureKey: key})
	}
	t.failures[i].add(w)
	return i
}

// FateNames has the name of each facts.WriteFate.
var FateNames = [len(facts.FailedWrites{})]string{
	facts.AppliedAnyway: "applied anyway", facts.CommittedAnyway: "committed anyway", facts.Undecided: replay.FateUndecided,
	facts.NotRecorded: replay.FateUnknown, facts.Lost: replay.FateLost, facts.NeverStored: replay.FateNeverStored,
}

// FateCounts is how many failed writes have each facts.WriteFate.
type FateCounts [len(FateNames)]int

// String returns a clause like "1 was applied anyway and 2 were lost".
func (c FateCounts) String() string {
	var parts []string
	for fate, n := range c {
		if n > 0 {
			parts = append(parts, fateClause(facts.WriteFate(fate), human.Thousands(n), n))
		}
	}
	return human.JoinAnd(parts)
}

// fateClause says that n writes have a fate. subject stands for them.
func fateClause(fate facts.WriteFate, subject string, n int) string {
	switch fate {
	case facts.Undecided: // a count does not know which of them are safe
		return subject + human.Pick(n, " is", " are") + " not committed yet"
	case facts.NotRecorded:
		return "the fate of " + subject + " is not recorded"
	}
	return subject + human.Pick(n, " was ", " were ") + FateNames[fate]
}

// sentence continues a text about n writes. It is empty if no fate is counted.
func (c FateCounts) sentence(n int) string {
	if c == (FateCounts{}) {
		return ""
	}
	if ofAll := slices.Index(c[:], n); ofAll >= 0 && facts.WriteFate(ofAll) != facts.NotRecorded {
		return fateClause(facts.WriteFate(ofAll), human.Pick(n, " It", " They"), n) + "."
	}
	return " Of these, " + c.String() + "."
}

// ErrorOf returns what the client of a failed write was told.
func ErrorOf(write replay.MachineView) string {
	return cmp.Or(write.Text(catalog.AttrTold), "no answer")
}

// NeverAnswered says in sentences that raft has shut down with writes in its queues. It is empty if it has not.
func (s *Summary) NeverAnswered() string {
	if s.Never == 0 {
		return ""
	}
	return fmt.Sprintf("%s will never get a response: raft shut down with %s in its queues at %s.%s",
		human.Plural(s.Never, "write"), human.Pick(s.Never, "it", "them"), s.neverAt.whenEnded(), s.neverFates.sentence(s.Never))
}

// Fates returns what became of the writes whose final answer was an error.
func (s *Summary) Fates() (all FateCounts) {
	for _, f := range s.Failures {
		for fate, n := range f.fates {
			all[fate] += n
		}
	}
	return all
}
