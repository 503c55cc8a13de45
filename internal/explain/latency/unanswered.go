package latency

import (
	"fmt"

	"raftscope/internal/base/human"
)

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
