package rundiff

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"raftscope/recorder/strip"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// divergence is the place where two runs stop being the same.
type divergence struct {
	runs    [2]NamedRun
	places  [2]runPosition // at each run's first event that differs, or at its end
	gap     [2]bool        // events are missing right before that
	shared  bool           // some events before it are the same
	passive bool           // the runs differ before it, but only in events that were skipped
	isCut   [2]bool        // see comparedSpan
}

// findDivergence compares the runs from these positions on, without the events that skip reports. It fails like window.Events.
func findDivergence(ctx context.Context, runs [2]NamedRun, from [2]int, skip func(*sm.Event) bool) (divergence, error) {
	p := divergence{runs: runs, shared: from[0] > 0}
	readers := [2]*eventReader{newReader(ctx, runs[0].View, from[0]), newReader(ctx, runs[1].View, from[1])}
	a, b := readers[0], readers[1]
	defer a.events.Close()
	defer b.events.Close()
	var skipped [2][]sm.Event
	for {
		missing := [2]uint64{a.missing, b.missing}
		for s, r := range readers {
			for skipped[s] = skipped[s][:0]; !r.ended && skip(&r.event); r.advance() {
				skipped[s] = append(skipped[s], r.event)
			}
		}
		p.passive = p.passive || !slices.EqualFunc(skipped[0], skipped[1], sameEvent)
		if a.ended || b.ended || !sameEvent(a.event, b.event) {
			for s, r := range readers {
				p.places[s], p.gap[s] = r.runPosition, !r.ended && r.missingWith(r.next+1) > missing[s]
			}
			return p, cmp.Or(ctx.Err(), a.events.Err(), b.events.Err())
		}
		a.advance()
		b.advance()
		p.shared = true
	}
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
	return sm.SameEvent(a, b) || strip.Alike(a, b)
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

// ended reports whether run s has no more events.
func (p *divergence) ended(s int) bool { return p.places[s].ended }

func (p *divergence) same() bool { return p.ended(0) && p.ended(1) }

// at returns the time up to which both runs are the same.
func (p *divergence) at() sm.Time {
	var at [2]sm.Time
	for s, r := range p.runs {
		switch {
		case p.ended(s):
			at[s] = r.View.Now()
		case p.gap[s]:
			at[s] = p.places[s].now
		default:
			at[s] = p.places[s].event.At
		}
	}
	return min(at[0], at[1])
}

// command returns the first command that acts in run s after the parting.
func (p *divergence) command(s int) (c window.CommandEvent, ok bool) {
	for _, c := range window.Commands(p.runs[s].View, p.places[s].next) {
		if !grammar.ClassOf(c.Text).Passive() {
			return c, true
		}
	}
	return c, false
}

// acts reports whether run s runs a command right at the parting.
func (p *divergence) acts(s int) bool {
	if p.ended(s) || p.gap[s] {
		return false
	}
	e := p.places[s].event
	return e.Type == sm.Command && e.At == p.at()
}

// runPosition is a position in a run, with the events on both sides of it.
type runPosition struct {
	next    int
	event   sm.Event // at next, unless the run has ended
	ended   bool
	now     sm.Time // of the events before next
	missing uint64  // among them
}

// eventReader reads the events of a run of any length, one at a time.
type eventReader struct {
	runPosition
	events *window.EventCursor
	end    int
}

// newReader returns a reader at a position. The caller must close its events.
func newReader(ctx context.Context, v replay.View, from int) *eventReader {
	r := &eventReader{runPosition{next: max(0, from-1)}, window.NewCursor(ctx, v.Timeline()), v.Events()}
	if r.read(); from > 0 {
		r.advance()
	}
	return r
}

func (r *eventReader) advance() {
	r.next++
	r.now, r.missing = max(r.now, r.event.At), r.missingWith(r.next)
	r.read()
}

// missingWith returns how many events are missing before event, if it is the nth one.
func (p *runPosition) missingWith(n int) uint64 { return p.event.Seq - min(p.event.Seq, uint64(n)) }

func (r *eventReader) read() {
	if r.next < r.end {
		r.event = r.events.Event(r.next)
	}
	r.ended = r.next >= r.end || r.events.Err() != nil
}

// whole is how many bytes of each text a recording keeps if it has all of its payload.
const whole = math.MaxInt

// uncut returns the beginning of a text and its full length. See recorder.Payload.
func uncut(text string) (begin string, length int) {
	c, _ := strip.ParseClipped(text)
	return c.Kept, c.Bytes
}

// withoutTag returns the label of an entry without its keyed hash, which says nothing about another recording.
func withoutTag(label string) string {
	if c, cut := strip.ParseClipped(label); cut {
		return c.String()
	}
	return label
}

// sameText reports whether two texts are equal, as far as the recordings have kept them.
func sameText(a, b string) bool {
	a, m := uncut(a)
	b, n := uncut(b)
	return m == n && (strings.HasPrefix(a, b) || strings.HasPrefix(b, a))
}
