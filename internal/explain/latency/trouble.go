package latency

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// troublesMax is how many sentences Troubles has of each sort.
const troublesMax = 3

// errorMax is how many characters of an error a sentence has.
const errorMax = 80

// Troubles says in sentences why writes failed, when real servers had no leader, and which were down. Of each sort, it
// has only the largest. short renames the nodes.
func (s *Summary) Troubles(short func(node string) string) []string {
	if s.Never > 0 {
		return append([]string{s.neverSentence()}, s.troubles(short)...)
	}
	return s.troubles(short)
}

func (s *Summary) neverSentence() string {
	return fmt.Sprintf("%s will never get an answer: raft shut down with %s in its queues at %s. Such a write may still be applied.",
		human.Plural(s.Never, "write"), human.Pick(s.Never, "it", "them"), s.neverAt.When())
}

func (s *Summary) troubles(short func(node string) string) []string {
	all := largest(s.LeaderChanges, "leader change", func(c LeaderChange) (int64, string) { return int64(c.gap()), c.sentence(short) })
	all = append(all, largest(s.Failures, "error", func(f Failure) (int64, string) { return int64(f.Writes), f.sentence() })...)
	return append(all, largest(s.Downtimes, "downtime", func(d Downtime) (int64, string) { return int64(d.To - d.From), d.sentence(short) })...)
}

// largest returns the sentences of the largest things in their order, and one that counts the others.
func largest[T any](things []T, noun string, describe func(T) (size int64, sentence string)) (sentences []string) {
	sizes, texts, order := make([]int64, len(things)), make([]string, len(things)), make([]int, len(things))
	for i, x := range things {
		order[i] = i
		sizes[i], texts[i] = describe(x)
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(sizes[b], sizes[a]) })
	order = order[:min(len(order), troublesMax)]
	slices.Sort(order)
	for _, i := range order {
		sentences = append(sentences, texts[i])
	}
	if more := len(things) - len(order); more > 0 {
		sentences = append(sentences, "Not listed: "+human.Plural(more, "more "+noun)+". slow --json has them all.")
	}
	return sentences
}

func (c LeaderChange) sentence(short func(string) string) string {
	old, next := short(c.Old), short(c.New)
	switch {
	case c.New == "":
		return fmt.Sprintf("The leader %s %s at %s. No recorded server has led since then.", old, c.Ending, moment(c.From))
	case c.Ending == "" && c.Elected:
		return fmt.Sprintf("%s won an election at %s. Before that, %s led.", next, moment(c.To), old)
	case c.Ending == "":
		return fmt.Sprintf("There was an election before %s: %s led first, and then %s.", moment(c.To), old, next)
	case !c.Elected:
		return fmt.Sprintf("The leader %s %s at %s. By %s, %s led.", old, c.Ending, moment(c.From), moment(c.To), next)
	}
	return fmt.Sprintf("There was no leader for %s, because %s %s at %s. Then %s won the election.", human.Duration(c.gap()), old, c.Ending, moment(c.From), next)
}

func (f Failure) sentence() string {
	err, outcome := "other errors", ""
	if f.Error != "" {
		err = fmt.Sprintf("%q", human.Clip(f.Error, errorMax))
	}
	if f.Unknown {
		outcome = " Such a write may still be applied."
	}
	return fmt.Sprintf("%s got %s at %s.%s", human.Plural(f.Writes, "write"), err, f.When(), outcome)
}

func (d Downtime) sentence(short func(string) string) string {
	text := fmt.Sprintf("%s %s at %s", short(d.Node), d.Ending, moment(d.From))
	switch {
	case !d.Back:
		return text + "."
	case d.Behind:
		return text + ", was back at " + moment(d.To) + ", and has not caught up."
	case d.CaughtUp == 0:
		return text + ", and was back at " + moment(d.To) + "."
	}
	return text + ", was back at " + moment(d.To) + ", and had caught up at " + moment(d.CaughtUp) + "."
}

// SlowReason says why the cause in SlowHeadline delayed the writes, if there is more to say. short renames the nodes.
func (s *Summary) SlowReason(short func(node string) string) string {
	if len(s.Slow) == 0 {
		return ""
	}
	most := s.Slow[0]
	if most.Resource == OnApplyQueue {
		return "The slow writes spent " + human.Duration(most.applied/sm.Time(most.Writes)) + " in their own FSM.Apply, on average. Before that, the state machine had other work."
	}
	if 2*most.onFollower <= most.Writes {
		return ""
	}
	// A slow follower costs nothing as long as the others are a majority.
	for _, d := range s.Downtimes {
		until := max(d.To, d.CaughtUp)
		if d.Behind {
			until = most.Worst.To
		}
		overlap := min(until, most.Worst.To) - max(d.From, most.Worst.From)
		if d.Node == most.Node || 2*overlap <= most.Worst.To-most.Worst.From {
			continue
		}
		state := "down"
		if d.To < min(until, most.Worst.To) {
			state = "down or behind"
		}
		if most.Node == "" {
			return short(d.Node) + " was " + state + " during the slow writes."
		}
		return "Commits had to wait for " + short(most.Node) + ", because " + short(d.Node) + " was " + state + "."
	}
	return ""
}
