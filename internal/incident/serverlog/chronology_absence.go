package serverlog

import (
	"cmp"
	"slices"
	"time"
)

// absence is a time in which a server was away, until it came back or was removed.
type absence struct {
	server string
	from   time.Time
	length time.Duration
	states []string
	times  int // how often the server was away in all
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
			open.states = addNew(open.states, state.phrase())
		}
		open.length = p.To.Sub(open.from)
	}
	return all
}

// longestAbsence returns nil if no server was away and came back.
func (ch *Chronology) longestAbsence() *absence {
	var all []absence
	for _, name := range ch.Servers {
		all = append(all, ch.absencesOf(name)...)
	}
	if all == nil {
		return nil
	}

	longest := slices.MaxFunc(all, func(a, b absence) int { return cmp.Compare(a.length, b.length) })
	longest.times = len(ch.absencesOf(longest.server))
	return &longest
}

// restarts returns the server of each start that follows an orderly stop, and of each that follows no line about an end.
func (ch *Chronology) restarts() (orderly, abrupt []string) {
	stopped := map[string]bool{}
	for _, c := range ch.Events {
		switch {
		case c.variant&startsUnannounced != 0:
			abrupt = append(abrupt, c.Server)
		case c.Kind == ChangeStart && stopped[c.Server]:
			orderly = append(orderly, c.Server)
		}

		if c.Kind == ChangeStart || c.Kind == ChangeStop || c.Kind == ChangeDeath {
			stopped[c.Server] = c.Kind == ChangeStop
		}
	}
	return orderly, abrupt
}

// beforeShutdown returns the rows without those of a final shutdown, unless there are no others.
func (ch *Chronology) beforeShutdown() []Period {
	n := slices.IndexFunc(ch.Rows, func(p Period) bool { return !p.From.Before(ch.Shutdown) })
	if ch.Shutdown.IsZero() || n <= 0 {
		return ch.Rows
	}
	return ch.Rows[:n]
}
