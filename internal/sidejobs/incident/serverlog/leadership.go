package serverlog

import (
	"slices"
	"sort"
	"time"
)

// Leadership says who led, by time and without holes. Of a very long log, it only has the end.
type Leadership []Span

// Span is a time in which the lines give one answer to who led.
type Span struct {
	From, To time.Time
	Led      LeaderStatus
	Leaders  []string // if it is LedByServer. Only a split cluster or differing clocks give several
	Outage   bool     // nobody led, and that was no short election after a start, a transfer or an orderly stop

	Begin, End Line // at From and at To. End is zero if the logs end first
}

// LeaderStatus is an answer to who led.
type LeaderStatus uint8

// The answers.
const (
	LedByUnknown LeaderStatus = iota // the logs cannot show it
	LedByNobody                      // each server's log would show that it leads, or too few servers can have had a leader
	LedByServer
)

// During returns the spans that touch a time, including its two ends.
func (all Leadership) During(from, to time.Time) Leadership {
	rest := all[sort.Search(len(all), func(i int) bool { return !all[i].To.Before(from) }):]
	return rest[:sort.Search(len(rest), func(i int) bool { return rest[i].From.After(to) })]
}

// Has reports whether a server leads in any of the spans.
func (all Leadership) Has(server string) bool {
	return slices.ContainsFunc(all, func(s Span) bool { return slices.Contains(s.Leaders, server) })
}

// isComplete reports whether somebody leads, and no answer is missing from then on, except for as long as the clocks can differ.
func (all Leadership) isComplete() bool {
	first := slices.IndexFunc(all, func(s Span) bool { return s.Led == LedByServer })
	return first >= 0 && !slices.ContainsFunc(all[first:], func(s Span) bool { return s.Led == LedByUnknown && s.To.Sub(s.From) > maxError })
}

// leadership returns the spans since the last moment that was dropped.
func (c *chronicle) leadership() (all Leadership) {
	for p := range c.pieces() {
		next := c.spanOf(p)
		n := len(all)
		if n == 0 || !all[n-1].To.Equal(p.From) {
			all = append(all[:0], next)
			continue
		}

		last := &all[n-1]
		if last.Led == next.Led && last.Outage == next.Outage && slices.Equal(last.Leaders, next.Leaders) {
			last.To = next.To
			continue
		}
		last.End = next.Begin
		all = append(all, next)
	}
	return all
}

func (c *chronicle) spanOf(p claimInterval) Span {
	s := Span{From: p.From, To: p.To, Outage: p.Outage, Begin: p.line}
	for i, state := range p.States {
		if state == StateLeads {
			s.Leaders = append(s.Leaders, c.members[i].Name)
		}
	}

	switch {
	case p.Leader != "":
		s.Led = LedByServer
		s.Leaders = addNew(s.Leaders, p.Leader)
	case p.NoLeader:
		s.Led = LedByNobody
	}
	return s
}

// ledDuring returns a server that leads between the first and the last of some lines, or nothing.
func (c *chronicle) ledDuring(lines eventList) string {
	from, to := lines[0].At, lines.end()
	for _, s := range c.spans.During(from, to) {
		if s.Led == LedByServer && s.From.Before(to) && s.To.After(from) {
			return s.Leaders[0]
		}
	}
	return ""
}
