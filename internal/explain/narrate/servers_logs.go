package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// derivedLine describes the birth of a line, or a change of role.
func derivedLine(m replay.MachineView, e *sm.Event) string {
	switch m.Kind().Model() {
	case catalog.LoggedLine:
		return human.Clip(m.Label(), clauseMax) + Around(", ", Repeats(m), "") + " (" + Source(m) + ")"
	case catalog.LoggedServer:
		if e.Type != sm.Born {
			return serverWords(m)
		}
	}
	return ""
}

// Source says where a line of a derived run is: "consul.log:12", or "after consul.log:12" for a gap.
func Source(line replay.MachineView) string {
	if line.State() == catalog.LineGap {
		return "after " + line.Subject()
	}
	return line.Subject()
}

// Repeats says how often a line of a derived run was logged: "12 times until 16:39:53.998". It is empty if that was once.
func Repeats(line replay.MachineView) string {
	n := line.Now().Number(catalog.AttrRepeats)
	if n < 2 {
		return ""
	}
	return itoa(n) + " times until " + line.Calendar().Short(sm.Time(line.Now().Number(catalog.AttrUntil)))
}

func derivedLabel(m replay.MachineView) MachineLabel {
	switch m.Kind().Model() {
	case catalog.LoggedStory:
		return MachineLabel{What: "server logs"}
	case catalog.LoggedServer:
		return MachineLabel{What: strings.ToLower(m.StateName())}
	case catalog.LoggedLine:
		return MachineLabel{What: catalog.ParseLine(m.Node(), m.Label()).Sentence}
	case catalog.LoggedFinding:
		return MachineLabel{What: "finding"}
	}
	return MachineLabel{What: m.Label()}
}

// serverWords says which role a server has.
func serverWords(m replay.MachineView) string {
	switch m.State() {
	case catalog.ServerFollower:
		return m.Node() + " is a follower"
	case catalog.ServerCandidate:
		return m.Node() + " is a candidate" + termAfter(" for ", m)
	case catalog.ServerLeader:
		return m.Node() + " leads" + termAfter(" in ", m)
	case catalog.ServerStopped:
		return m.Node() + " has stopped"
	}
	return "The role of " + m.Node() + " is unknown"
}

// Clock says what is known about the clock of a server in a derived run. It is empty if the server has no log.
func Clock(of *replay.Machine) string {
	m, server := of.AtBirth(), of.Node()
	if m.Text(catalog.AttrFiles) == "" {
		return ""
	}
	ahead, _ := m.Attr(catalog.AttrAhead)
	by, way, moved := human.Duration(sm.Time(max(ahead.Num, -ahead.Num))), " ahead of", " earlier"
	if ahead.Num < 0 {
		way, moved = " behind", " later"
	}
	margin := human.Duration(sm.Time(m.Number(catalog.AttrMargin)))
	switch of := m.Text(catalog.AttrClockOf); {
	case of == server:
		return "Other clocks are compared with that of " + server + "."
	case of != "" && ahead.Num == 0:
		return "The clock of " + server + " agrees with that of " + of + ", give or take " + margin + "."
	case of != "":
		return "The clock of " + server + " is " + by + way + " that of " + of + ", give or take " + margin + ". Its lines are shown that much" + moved + "."
	case ahead.Num != 0:
		return "The lines do not decide the clock offset of " + server + ". They are shown " + by + moved + ", so that no effect comes before its cause."
	}
	return "The lines do not decide the clock offset of " + server + ". They are shown with their own times."
}

// Clocks is Clock for several servers. One sentence covers those about whose clocks nothing is known.
func Clocks(servers []*replay.Machine) (all []string) {
	var undecided []string
	for _, of := range servers {
		m := of.AtBirth()
		if _, moved := m.Attr(catalog.AttrAhead); !moved && m.Text(catalog.AttrClockOf) == "" {
			undecided = append(undecided, of.Node())
		} else if m.Text(catalog.AttrClockOf) != of.Node() {
			all = append(all, Clock(of))
		}
	}
	if len(undecided) > 0 {
		all = append(all, "The lines do not decide the clock offset of "+human.JoinAnd(undecided)+". They are shown with their own times.")
	}
	return all
}
