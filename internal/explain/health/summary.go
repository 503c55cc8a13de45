package health

import (
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
)

// Text is an incident in words.
type Text struct {
	Line string // what happened, without a capital or a period
	When string // empty if Line or More says that
	More string // further sentences
}

// TextOf words an incident.
func TextOf(v replay.View, x Incident) Text {
	word := wordings[x.Kind]
	if word == nil {
		return Text{Line: x.Restated}
	}
	t := word(v, x)
	return Text{human.Clean(t.Line), t.When, human.Clean(t.More)}
}

// String returns all of a text, without a capital or a final period.
func (t Text) String() string {
	if t.When != "" {
		t.Line += " (" + t.When + ")"
	}
	return strings.TrimSuffix(narrate.JoinSentences(human.Sentence(t.Line), t.More), ".")
}

var wordings = map[Kind]func(replay.View, Incident) Text{
	Flapping:   flappingText,
	Failover:   failover,
	TwoLeaders: twoLeaders,
	Down:       down,
}

// IncidentJSON is an incident with its words.
type IncidentJSON struct {
	Incident
	Text string `json:"text"`
}

// IncidentsJSON words every incident.
func IncidentsJSON(v replay.View, all Incidents) (list []IncidentJSON) {
	for _, x := range all {
		list = append(list, IncidentJSON{x, TextOf(v, x).String()})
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

func when(v replay.View, x Incident) string {
	if x.Open {
		return "since " + moment(v, x.From)
	}
	return strings.TrimSuffix(moment(v, x.From), " s") + "–" + moment(v, x.To)
}

// tense picks the words for an incident that is over, or for one that is not.
func tense(x Incident, past, present string) string {
	if x.Open {
		return present
	}
	return past
}

func lasting(d sm.Time) string { return human.Lasting(time.Duration(d)) }

// about returns what the cockpit says about a machine.
func about(v replay.View, m *replay.Machine) string {
	h, why := narrate.DescribeSpelledOut(v, m, nil)
	return narrate.JoinSentences(h.Text, h.More, why)
}
