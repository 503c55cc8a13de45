package diff

import (
	"raftscope/internal/grammar"
	"raftscope/sm"
)

// parting is the place where two runs stop being the same.
type parting struct {
	runs    [2]Run
	next    [2]int  // position of each run's first event that differs, or the run's length
	gap     [2]bool // events are missing right before next
	shared  bool    // some events before next are the same
	passive bool    // the runs differ before next, but only in events that were skipped
}

// part compares the runs from these positions on, without the events that skip reports.
func part(runs [2]Run, from [2]int, skip func(*sm.Event) bool) parting {
	p := parting{runs: runs, next: from, shared: from[0] > 0}
	for {
		last := p.next
		var e [2]sm.Event
		for s, r := range runs {
			for ; !p.ended(s); p.next[s]++ {
				if e[s] = r.View.Timeline().Event(p.next[s]); !skip(&e[s]) {
					break
				}
			}
		}
		p.passive = p.passive || p.next != last && !p.sameSince(last)
		if p.ended(0) || p.ended(1) || !sameEvent(e[0], e[1]) {
			for s, r := range runs {
				t := r.View.Timeline()
				p.gap[s] = !p.ended(s) && t.At(p.next[s]+1).Missing() > t.At(last[s]).Missing()
			}
			return p
		}
		p.next[0]++
		p.next[1]++
		p.shared = true
	}
}

// sameSince reports whether the events from these positions up to next are the same.
func (p *parting) sameSince(from [2]int) bool {
	n := p.next[0] - from[0]
	if n != p.next[1]-from[1] {
		return false
	}
	for i := range n {
		if !sameEvent(p.event(0, from[0]+i), p.event(1, from[1]+i)) {
			return false
		}
	}
	return true
}

// sameEvent is sm.SameEvent without the numbers of the events, which every skipped command shifts.
func sameEvent(a, b sm.Event) bool {
	a.Seq, a.Wall = b.Seq, b.Wall
	if a == b { // faster than two digests
		return true
	}
	if a.Text != b.Text && (sameText(a.Text, b.Text) || a.Type == sm.Command && sameCommand(a.Text, b.Text)) {
		a.Text = b.Text
	}
	return sm.SameEvent(a, b)
}

// sameCommand reports whether two commands do the same. The word wait only lets time pass.
func sameCommand(a, b string) bool {
	if withoutWait(a) == withoutWait(b) {
		return true
	}
	callA, payloadA := grammar.RecordedCall(a)
	callB, payloadB := grammar.RecordedCall(b)
	return callA != nil && callB != nil && callA.String() == callB.String() && sameText(payloadA, payloadB)
}

func withoutWait(text string) string {
	if c := grammar.WithoutWait(grammar.Recorded(text)); c != nil {
		return c.String()
	}
	return text
}

// isPassive reports whether an event is a note, or a command that does nothing to the cluster.
func isPassive(e *sm.Event) bool {
	return e.Type == sm.Note || e.Type == sm.Command && grammar.ClassOf(e.Text).Passive()
}

// isRemark reports whether an event is a note or a command, and not something that the cluster did.
func isRemark(e *sm.Event) bool { return e.Type == sm.Command || e.Type == sm.Note }

func (p *parting) event(s, i int) sm.Event { return p.runs[s].View.Timeline().Event(i) }

// ended reports whether run s has no more events.
func (p *parting) ended(s int) bool { return p.next[s] >= p.runs[s].View.Events() }

func (p *parting) same() bool { return p.ended(0) && p.ended(1) }

// at returns the time up to which both runs are the same.
func (p *parting) at() sm.Time {
	var at [2]sm.Time
	for s, r := range p.runs {
		switch {
		case p.ended(s):
			at[s] = r.View.Now()
		case p.gap[s]:
			at[s] = r.View.Timeline().At(p.next[s]).Now()
		default:
			at[s] = p.event(s, p.next[s]).At
		}
	}
	return min(at[0], at[1])
}

// command returns the position of the first command that acts in run s after the parting, or -1.
func (p *parting) command(s int) int {
	v := p.runs[s].View
	for i := p.next[s]; i < v.Events(); i++ {
		if v.Timeline().At(i+1).LastType() != sm.Command {
			continue
		}
		if e := p.event(s, i); !isPassive(&e) {
			return i
		}
	}
	return -1
}

// acts reports whether run s runs a command right at the parting.
func (p *parting) acts(s int) bool {
	if p.ended(s) || p.gap[s] {
		return false
	}
	e := p.event(s, p.next[s])
	return e.Type == sm.Command && e.At == p.at()
}
