// Package summary words the incidents of a run. Every view takes its sentences about them from here. They are safe to print.
package summary

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/narrate/headlines"
	"raftscope/replay"
	"raftscope/sm"
)

// Text is an incident in words.
type Text struct {
	Clause string // a few words for a headline
	Line   string // what happened and why, without a capital or a period; Of defaults it to Clause
	When   string // empty if Line or More says that
	More   string // further sentences
	Sequel string // replaces all of these after a sentence that has the node's crash; empty if it cannot
}

// Of words an incident.
func Of(v replay.View, x incidents.Incident) Text {
	word := wordings[x.Kind]
	if word == nil {
		return Text{}
	}
	t := word(v, x)
	return Text{human.Clean(t.Clause), human.Clean(cmp.Or(t.Line, t.Clause)), t.When, human.Clean(t.More), human.Clean(t.Sequel)}
}

// String returns all of a text, without a capital or a final period.
func (t Text) String() string {
	if t.When != "" {
		t.Line += " (" + t.When + ")"
	}
	return strings.TrimSuffix(headlines.JoinSentences(human.Sentence(t.Line), t.More), ".")
}

var wordings = map[incidents.Kind]func(replay.View, incidents.Incident) Text{
	incidents.Flapping:        flapping,
	incidents.Stall:           stall,
	incidents.Failover:        failover,
	incidents.FullBatch:       fullBatch,
	incidents.Retries:         retries,
	incidents.TwoLeaders:      twoLeaders,
	incidents.Down:            down,
	incidents.Lag:             lag,
	incidents.AppliedTwice:    appliedTwice,
	incidents.LostWrites:      lostWrites,
	incidents.FailedWrites:    failedWrites,
	incidents.Unanswered:      unanswered,
	incidents.StaleReads:      staleReads,
	incidents.SlowWrites:      slowWrites,
	incidents.Deadlock:        deadlock,
	incidents.Installs:        installs,
	incidents.FailedSnapshots: failedSnapshots,
	incidents.FailedRequests:  failedRequests,
	incidents.Requests:        requests,
	incidents.Removals:        removals,
}

// nouns count the incidents that are not listed. Of other kinds, there are never many.
var nouns = map[incidents.Kind]string{
	incidents.Flapping:  "time with changing leaders",
	incidents.Stall:     "stall",
	incidents.Failover:  "leader change",
	incidents.FullBatch: "time with full requests",
	incidents.Retries:   "time with retries",
	incidents.Down:      "downtime",
	incidents.Lag:       "lag",
}

// Clause sums up one or more incidents of the same kind for a headline.
func Clause(v replay.View, same incidents.List) string {
	x := Longest(same)
	switch times := human.Times(len(same)); {
	case len(same) == 1:
	case x.Kind == incidents.Failover:
		return "the leader changed " + times
	case x.Kind == incidents.Stall:
		return "writes stopped " + times + " for up to " + lasting(x.Took())
	case x.Kind == incidents.Down:
		if slices.ContainsFunc(same, func(other incidents.Incident) bool { return other.Node != x.Node }) {
			x.Node = "nodes"
		}
		return human.Clean(x.Node) + " " + string(x.Downtime.Ending) + " " + times
	case x.Kind == incidents.Retries, x.Kind == incidents.Flapping:
		x.Count = 0
		for _, other := range same {
			x.Count += other.Count
		}
	}
	return Of(v, x).Clause
}

// Longest returns the longest of one or more incidents.
func Longest(all incidents.List) incidents.Incident { return slices.MaxFunc(all, byLength) }

func byLength(a, b incidents.Incident) int { return cmp.Compare(a.Took(), b.Took()) }

// JSON is an incident with its words.
type JSON struct {
	incidents.Incident
	Text string `json:"text"`
}

// ToJSON words every incident.
func ToJSON(v replay.View, all incidents.List) (list []JSON) {
	for _, x := range all {
		list = append(list, JSON{x, Of(v, x).String()})
	}
	return list
}

// moment returns a time in the run: "3.330 s", or a time of day if the run comes from server logs.
func moment(v replay.View, at sm.Time) string {
	if t := v.Timeline(); t.Derived() {
		return t.Calendar().Short(at)
	}
	return human.Rounded(at, 3)
}

func when(v replay.View, x incidents.Incident) string {
	if x.Open {
		return "since " + moment(v, x.From)
	}
	return strings.TrimSuffix(moment(v, x.From), " s") + "–" + moment(v, x.To)
}

// tense picks the words for an incident that is over, or for one that is not.
func tense(x incidents.Incident, past, present string) string {
	if x.Open {
		return present
	}
	return past
}

func lasting(d sm.Time) string { return human.Lasting(time.Duration(d)) }

// were returns "1 write was" or "2 writes were".
func were(n int, noun string) string { return human.Count(n, noun) + human.Pick(n, " was", " were") }

// about returns what the cockpit says about a machine.
func about(v replay.View, m *replay.Machine) string {
	h, why := headlines.Describe(v, m, nil)
	return headlines.JoinSentences(h.Text, h.More, why)
}

// NotListed counts the incidents of a kind that a summary has no room for.
func NotListed(kind incidents.Kind, n int) string {
	what := nouns[kind]
	noun, _, _ := strings.Cut(what, " with ")
	return "not listed: " + human.Count(n, "more "+noun) + what[len(noun):] + ". slow --json has them all"
}
