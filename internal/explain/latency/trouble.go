package latency

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// troublesMax is how many errors Troubles lists.
const troublesMax = 3

// errorMax is how many characters of an error a sentence has.
const errorMax = 80

// Troubles says in sentences why writes failed. It has only the most frequent errors.
func (s *Summary) Troubles() (all []string) {
	if s.Never > 0 {
		all = append(all, s.neverSentence())
	}
	for _, f := range s.Failures[:min(len(s.Failures), troublesMax)] {
		all = append(all, f.sentence())
	}
	if more := len(s.Failures) - troublesMax; more > 0 {
		all = append(all, "Not listed: "+human.Plural(more, "more error")+". slow --json has them all.")
	}
	return all
}

func (s *Summary) neverSentence() string {
	return fmt.Sprintf("%s will never get an answer: raft shut down with %s in its queues at %s.%s",
		human.Plural(s.Never, "write"), human.Pick(s.Never, "it", "them"), s.neverAt.whenEnded(), s.neverFates.sentence(s.Never))
}

func (f Failure) sentence() string {
	err := "other errors"
	if f.Error != "" {
		err = fmt.Sprintf("%q", human.Clip(f.Error, errorMax))
	}
	if f.Retried {
		return fmt.Sprintf("Clients retried after %s got %s at %s.", human.Plural(f.Writes, "attempt"), err, f.whenEnded())
	}
	return fmt.Sprintf("%s got %s at %s.%s", human.Plural(f.Writes, "write"), err, f.whenEnded(), f.fates.sentence(f.Writes))
}

// SlowReason says why the cause in SlowHeadline delayed the writes, if there is more to say.
func (s *Summary) SlowReason() string {
	if len(s.Slow) == 0 || s.Slow[0].Resource != OnApplyQueue {
		return ""
	}
	most := s.Slow[0]
	own := most.waits.of(OnApply).total() / sm.Time(most.Writes)
	return "The writes that the FSM queue slowed down spent " + human.Duration(own) + " in their own FSM.Apply, on average."
}
