package serverlog

import (
	"slices"
	"time"
)

// storyHeadline is what the first lines say. chronology_sentences.go words it.
type storyHeadline struct {
	kind    headlineKind
	finding *Finding      // of headEpisode
	cause   headlineCause // of headCause
	missing missingEvidence

	runs   []runGroup      // of failures, unless an episode describes them
	causes []headlineCause // that follow the sentences
}

// headlineKind says what the first sentence is about.
type headlineKind uint8

const (
	headEpisode   headlineKind = iota // a partition, failing replication, or a restored backup
	headOutage                        // the worst time without a leader
	headCause                         // a problem that has led to no known outage
	headFailures                      // runs of failed requests, if no other problem explains them
	headState                         // which requests failed, and how the logs end: only the directories have a problem, and it is no cause
	headUndecided                     // there is no problem, but evidence is missing
	headAllClear
)

// incidentEpisode is an incident that the times without a leader do not describe.
type incidentEpisode struct {
	from, to time.Time // of its first line, and of its last one or of answer
	servers  []string  // that are cut off, or the leader
	peers    []string  // that they fail to reach
	answer   *Event    // that ends it, or nil

	failure *Event // a typical failure to replicate
	certain bool   // a line tells how many voters there are
}

// includes reports whether a time lies between the episode's first line and its last one.
func (p *incidentEpisode) includes(at time.Time) bool {
	return !at.Before(p.from.Add(-resolution)) && !at.After(p.to.Add(resolution))
}

// missingEvidence is the evidence whose lack rules out an all-clear.
type missingEvidence struct {
	logs   []string // servers without one
	levels []string // servers whose logs lack raft's INFO lines
	partly bool     // each of those logs has some
	files  bool     // one was not read, or not all of it
	leader bool     // it is unknown at some time after the first one, or always
}

func (m missingEvidence) any() bool { return m.logs != nil || m.levels != nil || m.files || m.leader }

// headline chooses what the story begins with. It needs a chronology.
func (s *Story) headline() storyHeadline {
	ch := s.Chronology
	h := storyHeadline{finding: s.mainEpisode(), missing: s.missing()}
	h.causes = s.causes(h.finding)
	if h.finding == nil {
		h.runs = ch.mainRuns()
	}

	fault := slices.IndexFunc(h.causes, func(c headlineCause) bool { return !c.isCaveat })
	problem := slices.IndexFunc(s.Findings, func(f Finding) bool { return f.Severity == Problem && !slices.Contains(caveats, f.Topic) })

	switch {
	case h.finding != nil:
		h.kind = headEpisode
	case ch.Worst != nil:
		h.kind = headOutage
	case fault >= 0:
		h.kind = headCause
		h.cause = h.causes[fault]
		h.causes = slices.Delete(h.causes, fault, fault+1)
	case problem >= 0 && h.runs != nil && followsFromFailures(s.Findings[problem].Topic):
		h.kind = headFailures
	case problem >= 0:
		h.kind = headCause
		h.cause = headlineCause{text: s.Findings[problem].Headline}
	case len(s.StoreProblems) > 0:
		h.kind = headState
	case h.missing.any() || len(h.causes) > 0:
		h.kind = headUndecided
	default:
		h.kind = headAllClear
	}
	return h
}

// followsFromFailures reports whether the problems of a topic say less than a run of failed requests does.
func followsFromFailures(t Topic) bool {
	return t == TopicCampaigns || t == TopicUnreachable || !t.precedes(TopicRequests)
}

// mainEpisode returns the finding whose episode explains the worst outage or matters more, or nil.
func (s *Story) mainEpisode() *Finding {
	worst := s.Chronology.Worst
	for _, topic := range []Topic{TopicRestore, TopicReplication, TopicPartition} {
		for i := range s.Findings {
			f := &s.Findings[i]
			if f.Topic != topic || f.episode == nil || s.Server(f.episode.servers[0]).untimed {
				continue
			}
			if worst == nil || f.outranks(worst) {
				return f
			}
		}
	}
	return nil
}

func (f *Finding) outranks(o *Outage) bool {
	switch p := f.episode; f.Topic {
	case TopicRestore:
		return !o.Ongoing && o.Duration() <= longFailure
	case TopicReplication:
		return !o.Ongoing && o.Duration() <= p.to.Sub(p.from)
	default:
		outlasts := p.answer != nil && o.Ongoing
		return p.includes(o.From) && !outlasts
	}
}

func (s *Story) missing() (m missingEvidence) {
	m.logs = s.Chronology.withoutLogs
	m.files = slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.Topic == TopicUnread })
	if i := slices.IndexFunc(s.Findings, func(f Finding) bool { return f.Topic == TopicLevels }); i >= 0 {
		m.levels = s.Findings[i].Servers
		m.partly = !slices.ContainsFunc(m.levels, func(name string) bool { return !s.Server(name).Shows.Info })
	}
	endsVacant := s.Chronology.lastVacancy != nil && s.Chronology.Shutdown.IsZero()
	m.leader = !s.Leadership.isComplete() || endsVacant || s.Chronology.overrides.term > 0
	return m
}
