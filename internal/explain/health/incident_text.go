package health

import (
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
)

// TextOf restates an incident, without a final period. It gives no reasons: the outcome and the table have those.
func TextOf(v replay.View, x Incident) string {
	switch x.Kind {
	case Flapping:
		return tense(x, "leaders kept", "leaders keep") + " stepping down, " + human.Times(x.Count) + " in " + lasting(x.Took())
	case Failover:
		return human.Clean(changeText(v, x.Change))
	case TwoLeaders:
		return "two nodes acted as leader for " + human.Duration(x.Took())
	case Down:
		return human.Clean(downtimeText(v, x.Downtime))
	}
	return strings.TrimSuffix(x.Restated, ".")
}

func changeText(v replay.View, c LeaderChange) string {
	text := c.Old + " led"
	if c.Ending != "" {
		text = "the leader " + c.Old + " " + ended(v, c.Ending, c.From)
	}

	switch {
	case c.New == "":
		return text
	case c.Elected:
		return text + ", and " + c.New + " won an election at " + moment(v, c.To)
	}
	return text + ", and " + c.New + " led by " + moment(v, c.To)
}

func downtimeText(v replay.View, d Downtime) string {
	text := d.Node + " " + ended(v, d.Ending, d.From)
	if d.Back {
		text += ", and restarted at " + moment(v, d.To)
	}
	return text
}

// ended words an ending. The recording of a real server ends before its crash.
func ended(v replay.View, how EndReason, at sm.Time) string {
	if how == Crashed && v.Timeline().Joined() {
		return string(how) + " after " + moment(v, at)
	}
	return string(how) + " at " + moment(v, at)
}

// IncidentJSON is an incident with its words.
type IncidentJSON struct {
	Incident
	Text string `json:"text"`
}

// IncidentsJSON words every incident.
func IncidentsJSON(v replay.View, all Incidents) (list []IncidentJSON) {
	for _, x := range all {
		list = append(list, IncidentJSON{x, TextOf(v, x)})
	}
	return list
}

// moment returns a time in the run: "3.330 s", or a time of day if the run comes from server logs.
func moment(v replay.View, at sm.Time) string {
	if v.Records().TimesOfDay {
		return v.Timeline().Calendar().Short(at)
	}
	return human.Rounded(at, 3)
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
