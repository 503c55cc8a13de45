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
	Led      Led
	Leaders  []string // if it is LedByServer. Only a split cluster or differing clocks give several
	Outage   bool     // nobody led, and that was no short election after a start, a transfer or an orderly stop

	Begin, End Line // at From and at To. End is zero if the logs end first
}

// Led is an answer to who led.
type Led uint8

// The answers.
const (
	LedByUnknown Led = iota // the logs cannot show it
	LedByNobody             // each server's log would show that it leads, or too few servers can have had a leader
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

// isComplete reports whether somebody leads, and no answer is missing from then on, except for as long as an election takes.
func (all Leadership) isComplete() bool {
	first := slices.IndexFunc(all, func(s Span) bool { return s.Led == LedByServer })
	return first >= 0 && !slices.ContainsFunc(all[first:], func(s Span) bool { return s.Led == LedByUnknown && s.To.Sub(s.From) > maxError })
}

// spansMax limits the memory for a long log.
const spansMax = 4096

// addSpans continues the spans with moments that no later line can change.
func (c *chronicle) addSpans(moments []*moment) {
	var leaders []string
	for _, now := range moments {
		n := len(c.spans)
		if now.spanned || n > 0 && now.at.Before(c.spans[n-1].From) {
			continue
		}
		now.spanned = true

		leaders = c.appendLeaders(leaders[:0], now)
		next := Span{From: now.at, To: c.end, Begin: now.line.Line}
		if len(leaders) > 0 {
			next.Led = LedByServer
		} else if now.vacancy != nil {
			next.Led = LedByNobody
			next.Outage = now.vacancy.counts
		}

		if n > 0 {
			last := &c.spans[n-1]
			if last.Led == next.Led && last.Outage == next.Outage && slices.Equal(last.Leaders, leaders) {
				last.To = c.end
				continue
			}
			last.To = next.From
			last.End = next.Begin
		}

		if n == spansMax {
			c.spans = slices.Delete(c.spans, 0, spansMax/4)
		}
		next.Leaders = append(next.Leaders, leaders...)
		c.spans = append(c.spans, next)
	}
}

func (c *chronicle) appendLeaders(names []string, now *moment) []string {
	if now.leader != nil && now.leader.column < 0 {
		names = append(names, now.leader.Name)
	}
	for i, state := range now.states {
		if state == StateLeads {
			names = append(names, c.members[i].Name)
		}
	}
	return names
}

// ledDuring returns a server that leads between the first and the last of some lines, or nothing.
func (c *chronicle) ledDuring(lines events) string {
	from, to := lines[0].At, lines.end()
	for _, s := range c.spans.During(from, to) {
		if s.Led == LedByServer && s.From.Before(to) && s.To.After(from) {
			return s.Leaders[0]
		}
	}
	return ""
}
