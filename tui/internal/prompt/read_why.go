package prompt

import (
	"slices"
	"strings"

	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
)

// WhyTopic is what a question is about.
type WhyTopic uint8

// The topics. If a question has words of several, the last one counts.
const (
	OnScreen WhyTopic = iota
	Leadership
	Failure
	Slowness
	LostElection
	WonElection
	Elections // the one that runs, or else the last one
	Winners   // of the next election
)

// WhyQuestion is what follows why.
type WhyQuestion struct {
	Topic WhyTopic
	Words []string // one of them may name a node
}

// topicWords are the words that name a topic.
var topicWords = [...]string{
	Leadership:   "leader leaders lead leads leading",
	Failure:      "fail fails failed failing failure error errors refused rejected lost lose",
	Slowness:     "slow slowly slower latency long lag lags lagging",
	LostElection: "", // it takes two words, see ReadQuestion
	WonElection:  "win wins won winner elected become became",
	Elections:    "election elections elect vote votes voted voters candidate campaign quorum leaderless",
	Winners:      "winners electable safe unsafe",
}

var questions = []words.Choice{
	{Text: "slow", Doc: "where the time of the writes went"},
	{Text: "leader", Doc: "who won the election, or why nobody does"},
	{Text: "winners", Doc: "who can win the next election, and what is safe"},
	{Text: "failed", Doc: "the last call that failed"},
}

// ReadQuestion reads any words, and finds their topic.
func ReadQuestion(r *grammar.Reader) (q WhyQuestion) {
	r.Offer(r.Peek(), questions...)
	for !r.Done() {
		word := strings.TrimSuffix(strings.TrimRight(r.Take().Text, "?!.,"), "'s")
		q.Words = append(q.Words, word)
		for topic, all := range topicWords {
			if slices.Contains(strings.Fields(all), strings.ToLower(word)) {
				q.Topic = max(q.Topic, WhyTopic(topic))
			}
		}
	}

	isNegated := q.has("no", "not", "nobody", "didn't", "can't", "cannot", "doesn't", "isn't")
	isAboutFuture := q.has("can", "could", "will", "would", "may", "might") && q.has("win", "lead", "leader", "elected")
	switch isElection := q.Topic >= WonElection || q.Topic == Leadership; {
	case q.Topic == Winners, isAboutFuture && !isNegated:
		q.Topic = Winners
	case q.has("lose") && q.Topic == Failure && !q.has("write", "entry", "data"), isElection && q.has("lose", "lost", "fail", "failed"):
		q.Topic = LostElection
	case q.Topic == WonElection && isNegated:
		q.Topic = LostElection
	case q.Topic == Elections && q.has("win", "won"):
		q.Topic = WonElection
	case q.has("down") && q.has("step", "steps", "stepped"):
		q.Topic = OnScreen
	}
	return q
}

func (q WhyQuestion) has(some ...string) bool {
	return slices.ContainsFunc(q.Words, func(word string) bool { return slices.Contains(some, strings.ToLower(word)) })
}
