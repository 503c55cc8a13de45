package serverlog

import (
	"cmp"
	"iter"
	"slices"
	"sync"
	"time"
)

// thinnedFacts is what the finders of a cluster have learned from the order of lines that are now thinned: see find_chapters.go.
type thinnedFacts struct {
	spells map[string]*pastSpells
	mutex  sync.Mutex    // for that map: see serverSurvey
	scene  *clusterLines // of the last run

	winners termWinners
	clashed bool // a term has two winners
}

// keepLines makes lines remain as they are, although no finding cites them. So does the leadership that they belong to.
func keepLines(lines ...*Event) {
	for _, e := range lines {
		if e != nil {
			e.kept = true
		}
	}
}

// keepAsBounds keeps the lines between which a finder counts others.
func keepAsBounds(lines ...*Event) {
	for _, e := range lines {
		e.kept, e.bounds = true, true
	}
}

// lineMark is a fact about a line that follows from its neighbors.
type lineMark uint32

const (
	underLeader    lineMark = 1 << iota // a campaign between the repeats of a leader's line
	nearChange                          // a timeout around a change of the leader
	endsByTransfer                      // the end of a leadership that was transferred
	endsByLoss                          // or lost
	causesDeath                         // the line that says best why a process ended

	// A chronicle sets these.
	whileLeaving  // its server was asked to stop or to seal
	whileForming  // a request is refused while the servers start
	leftOver      // a failed request has outlived its purpose, and is part of no run
	inRun         // a failureRun counts the line
	beginsRun     // as its first one
	afterStop     // a supervisor's line about the end of an orderly stop
	showsLostData // its server lacks entries that it had
	showsMove     // its server's address is not the one in its configuration
	endsLate      // a leader steps down after another one has won, or a majority has left it
	beginsReign   // its server takes the role of leader
	endsReign     // or leaves it
)

// recall returns is, unless a line has lost its neighbors. Then it returns what it was told before that.
func (c *clusterLines) recall(e *Event, m lineMark, is bool) bool {
	if e.order >= c.history.settled {
		if e.marks &^= m; is {
			e.marks |= m
		}
	}
	return e.marks&m != 0
}

// spellRule says how to cut events into stretches.
type spellRule struct {
	name   string              // unique in a scene
	takes  func(*Event) bool   // optional: other events are ignored. That is faster than to select them first
	pause  time.Duration       // optional: a longer one ends a spell
	begins func(*Event) bool   // optional: such an event is the first of a spell
	ends   func(*Event) bool   // optional: such an event ends a spell, and belongs to none
	weight func(eventList) int // optional: 0 if a spell does not count. The default is its lines.
	spare  int                 // how many more than the heaviest spell are needed
}

// pastSpells is what remains of the spells of one rule.
type pastSpells struct {
	spans   [][2]int // the orders of the first and the last line of each
	dropped int
}

// spells returns the heaviest spell and the spare ones, and how many there are in all.
// Call it in every run, or it misses those of that chapter.
func (c *clusterLines) spells(lines eventList, rule spellRule) (spells []eventList, count int) {
	p := c.past.spellsOf(rule.name)
	var all []weighedSpell
	var newest *Event // the start of the last spell that begins in settling lines: it may still grow
	for spell := range rule.cut(lines, p.spans, c.history.settled) {
		w := weighedSpell{spell, spell.lines()}
		if rule.weight != nil {
			w.weight = rule.weight(spell)
		}
		if all = append(all, w); spell[0].order < c.history.settling {
			newest = spell[0]
		}
	}
	all = slices.DeleteFunc(all, func(w weighedSpell) bool { return w.weight == 0 && w.lines[0] != newest })
	slices.SortStableFunc(all, func(a, b weighedSpell) int { return cmp.Compare(b.weight, a.weight) })
	next := &pastSpells{dropped: p.dropped}
	for _, w := range all {
		if w.weight > 0 {
			spells = append(spells, w.lines)
		}
		switch {
		case w.lines[0].order >= c.history.settling:
		case len(next.spans) == 0, w.lines[0] == newest, !c.history.crowded && len(next.spans) <= rule.spare:
			keepAsBounds(w.lines[0], w.lines.last())
			next.spans = append(next.spans, [2]int{w.lines[0].order, w.lines.last().order})
		case w.weight > 0:
			next.dropped++
		}
	}
	slices.SortFunc(next.spans, func(a, b [2]int) int { return a[0] - b[0] })
	count = len(spells) + p.dropped
	*p = *next
	return spells[:min(len(spells), 1+rule.spare)], count
}

func (p *thinnedFacts) spellsOf(rule string) *pastSpells {
	p.mutex.Lock()
	defer p.mutex.Unlock()

	p.spells[rule] = cmp.Or(p.spells[rule], &pastSpells{})
	return p.spells[rule]
}

// weighedSpell is a spell with its weight.
type weighedSpell struct {
	lines  eventList
	weight int
}

// heaviest returns the first result of spells, or nil.
func (c *clusterLines) heaviest(lines eventList, rule spellRule) eventList {
	if spells, _ := c.spells(lines, rule); spells != nil {
		return spells[0]
	}
	return nil
}

// cut yields the spells by time. Settled lines only belong to those with the given spans.
func (rule spellRule) cut(lines eventList, spans [][2]int, settled int) iter.Seq[eventList] {
	return func(yield func(eventList) bool) {
		spell := make(eventList, 0, len(lines)) // all spells share this array
		var end time.Time
		for len(lines) > 0 {
			e := lines[0]
			lines = lines[1:]
			if rule.takes != nil && !rule.takes(e) {
				continue
			}

			begins := false
			for e.order < settled && len(spans) > 0 && spans[0][1] < e.order {
				spans = spans[1:]
				begins = true
			}
			next := settled // the first order that can be in a spell
			if len(spans) > 0 {
				next = min(next, spans[0][0])
			}

			outside := e.order < next || rule.ends != nil && rule.ends(e)
			if len(spell) > 0 && (outside || begins || e.order >= settled && rule.breaksAt(e, end)) {
				if !yield(slices.Clip(spell)) {
					return
				}
				spell = spell[len(spell):]
			}

			if e.order < next {
				lines = lines.from(next)
			} else if !outside {
				spell = append(spell, e)
				end = later(end, e.Until)
			}
		}
		if len(spell) > 0 {
			yield(slices.Clip(spell))
		}
	}
}

// breaksAt reports whether a line begins a new spell, if the spell so far lasts until end.
func (rule spellRule) breaksAt(e *Event, end time.Time) bool {
	followsPause := rule.pause > 0 && e.At.Sub(end) > rule.pause
	return followsPause || rule.begins != nil && rule.begins(e)
}

// anyReign reports whether a leadership passes a test, also in later runs.
func (c *clusterLines) anyReign(test func(*leaderReign) bool) bool {
	i := slices.IndexFunc(c.reigns, test)
	if i >= 0 {
		keepLines(c.reigns[i].start())
	}
	return i >= 0
}

// termWinners remembers who has won which terms, in a bit for each.
type termWinners struct {
	pages  map[uint64][]winnerPage // by term / 64
	count  int
	forgot bool
}

type winnerPage struct {
	leader string
	terms  uint64
}

// maxWinnerPages is enough for 8 million terms in a row.
const maxWinnerPages = 1 << 17

// add reports whether another server has won the term too.
func (w *termWinners) add(leader string, term uint64) (clash bool) {
	if w.pages == nil || len(w.pages) > maxWinnerPages {
		w.pages, w.forgot = map[uint64][]winnerPage{}, w.pages != nil
	}
	pages, bit, own := w.pages[term/64], uint64(1)<<(term%64), -1
	for i, p := range pages {
		if p.leader == leader {
			own = i
		} else if p.terms&bit != 0 {
			clash = true
		}
	}
	if own < 0 {
		own, pages = len(pages), append(pages, winnerPage{leader: leader})
		w.pages[term/64] = pages
	}
	if pages[own].terms&bit == 0 {
		pages[own].terms |= bit
		w.count++
	}
	return clash
}

// addWinners records the winners of new terms. At the first term with two, it makes sure that the finders get both.
func (c *clusterLines) addWinners() {
	p := c.past
	for _, r := range c.reigns {
		if r.term == 0 || r.start().order < c.history.settled || !p.winners.add(r.leader, r.term) || p.clashed {
			continue
		}
		p.clashed, c.history.clashes[r.term] = true, true
		if !slices.ContainsFunc(c.reigns, func(rival *leaderReign) bool { return rival.term == r.term && rival.leader != r.leader }) {
			c.history.lacks = true
		}
	}
}
