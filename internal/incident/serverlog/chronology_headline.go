package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// Headline restates the worst time in the chronology, and its end. It is empty if the story has none.
func (s *Story) Headline() string {
	ch := s.Chronology
	if ch == nil {
		return ""
	}
	return sentences(s.worstTime(), s.endState())
}

func (s *Story) worstTime() string {
	ch := s.Chronology
	o := ch.Worst
	switch {
	case o == nil && ch.LongestElection >= rowMin:
		return sentences(fmt.Sprintf("The logs show no leader for up to %s after a start or an orderly stop, and no other outage.",
			human.Lasting(ch.LongestElection)), s.longestAbsence())
	case o == nil:
		return sentences(sayIf(ch.LastLeader != "", "The logs show no outage."), s.longestAbsence())
	}

	length := "for " + human.Lasting(o.Duration())
	switch {
	case o.Ongoing && o.Duration() < time.Second:
		length = "until they end"
	case o.Duration() < time.Millisecond:
		length = "for a moment"
	case o.Ongoing:
		length = "until they end " + human.Lasting(o.Duration()) + " later"
	}
	text := fmt.Sprintf("At %s, %s. Then the logs show no leader %s.", s.timeText(o.From), o.cause.Text, length)

	if ch.Outages > 1 {
		text += fmt.Sprintf(" That is one of %s.", human.Count(ch.Outages, "outage"))
	}
	return sentences(text, sayIf(!o.Ongoing && ch.Outages == 1, s.longestAbsence()))
}

// absence is a time in which a server was away, until it came back or was removed.
type absence struct {
	server string
	from   time.Time
	length time.Duration
	states []string
}

func (ch *Chronology) absencesOf(server string) (all []absence) {
	var open absence
	hasWorked := false
	for _, p := range ch.beforeShutdown() {
		state := ch.stateIn(&p, server)
		if state.works() || state == StateRemoved {
			if open.length >= briefFailure {
				all = append(all, open)
			}
			hasWorked = true
			open = absence{}
			continue
		}

		if !hasWorked || open.states == nil && !state.isAway() {
			continue
		}
		if open.states == nil {
			open = absence{server: server, from: p.From, states: []string{string(state)}}
		}
		if p.Duration() >= rowMin {
			open.states = addNew(open.states, string(state))
		}
		open.length = p.To.Sub(open.from)
	}
	return all
}

func (s *Story) longestAbsence() string {
	var all []absence
	for _, name := range s.Chronology.Servers {
		all = append(all, s.Chronology.absencesOf(name)...)
	}
	if all == nil {
		return ""
	}

	longest := slices.MaxFunc(all, func(a, b absence) int { return cmp.Compare(a.length, b.length) })
	times := len(s.Chronology.absencesOf(longest.server))
	return fmt.Sprintf("From %s, %s is %s for %s%s.", s.timeText(longest.from), longest.server, strings.Join(longest.states, " or "),
		human.Lasting(longest.length), sayIf(times > 1, fmt.Sprintf(", which is one of %d such times", times)))
}

// beforeShutdown returns the rows without those of a final shutdown, unless there are no others.
func (ch *Chronology) beforeShutdown() []Period {
	n := slices.IndexFunc(ch.Rows, func(p Period) bool { return !p.From.Before(ch.Shutdown) })
	if ch.Shutdown.IsZero() || n <= 0 {
		return ch.Rows
	}
	return ch.Rows[:n]
}

// endState names the last leader, and the servers that do not work in the last row.
func (s *Story) endState() string {
	ch := s.Chronology
	rows := ch.beforeShutdown()
	last := rows[len(rows)-1]

	var clauses []string
	for _, state := range []State{StateDown, StateStopped, StateSealed, StateStarting, StateUnreachable, StateCutOff, StateRemoved, StateSilent} {
		names := slices.DeleteFunc(slices.Clone(ch.Servers), func(name string) bool { return ch.stateIn(&last, name) != state })
		if len(names) > 0 {
			clauses = append(clauses, list(names)+human.Pick(len(names), " is ", " are ")+string(state))
		}
	}

	leader := ""
	switch {
	case last.Outage:
	case ch.LastLeader != "":
		leader = "The last leader is " + ch.LastLeader + "."
	case ch.Worst == nil:
		leader = "No server leads in these lines."
	}

	states := strings.Join(clauses, ", and ")
	switch endsInShutdown := len(rows) < len(ch.Rows); {
	case endsInShutdown && states != "":
		return sentences(leader, "The logs end with an orderly shutdown. Before it, "+states+".")
	case endsInShutdown:
		return sentences(leader, "The logs end with an orderly shutdown.")
	}
	return sentences(leader, sayIf(states != "", "At the end, "+states+"."))
}
