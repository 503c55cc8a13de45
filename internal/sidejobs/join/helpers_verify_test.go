package join

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/base/nodename"
	"raftscope/sm"
)

// order checks what Step promises, for any files.
type order struct {
	t       testing.TB
	now     sm.Time
	current map[string]*Stretch
	sent    map[Sender]bool
}

func newOrder(t testing.TB) *order {
	return &order{t: t, current: map[string]*Stretch{}, sent: map[Sender]bool{}}
}

func (o *order) check(s Step) {
	if s.At < o.now {
		o.t.Fatalf("the time falls from %d to %d", o.now, s.At)
	}
	if o.now = s.At; s.Phase == Waits {
		return
	}
	node := s.Stretch.Node
	if s.Phase == Begins && o.current[node] == nil && nodename.Valid(node) {
		o.current[node] = s.Stretch
	} else if s.Phase == Begins || o.current[node] != s.Stretch {
		o.t.Fatalf("a step of %q is outside of its stretch: %+v", node, s)
	}
	if s.Phase == Ends {
		delete(o.current, node)
	}
	if c, ok := s.Call.(calls.Send); ok {
		o.sent[Sender{s.Stretch, c.Op}] = true
	}
	if s.Sender != (Sender{}) && !o.sent[s.Sender] {
		o.t.Fatalf("%+v comes before its Send, or that is linked twice", s.Call)
	}
	delete(o.sent, s.Sender)
}

// seen is what a test has seen in the steps of a world.
type seen struct {
	at        map[calls.Op]time.Duration // of each Send and Receive
	linked    map[calls.Op]bool          // by Receive
	missed    int                        // Receives without a link, whose Send is in the files
	idle      int                        // those of them that are heartbeats or empty
	off       time.Duration              // the largest error in the delay of a linked request
	beyond    time.Duration              // how far such an error exceeds the margins of both servers
	stretches []string
}

func (s seen) endings() string { return strings.Join(s.stretches, ", ") }

var endingNames = [...]string{"unknown", "shut down", "died", "off", "sampled", "dropped", "missing", "long", "closed", "silent"}

// verify fails if a link is wrong, or if the steps could not have happened.
func (w *world) verify(r *Run) seen {
	t, o := w.t, newOrder(w.t)
	t.Helper()
	got := seen{at: map[calls.Op]time.Duration{}, linked: map[calls.Op]bool{}}
	unlinked, answered := map[calls.Op]calls.Request{}, map[calls.Op]bool{}
	margins := map[string]time.Duration{}
	for _, s := range r.Servers() {
		margins[s.Node] = s.Margin
	}
	for s, err := range r.Steps(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		o.check(s)
		at := time.Duration(s.At)
		switch c := s.Call.(type) {
		case calls.Send:
			got.at[c.Op] = at
		case calls.Receive:
			got.at[c.Op] = at
			switch send := w.sendOf[c.Op]; s.Sender.Op {
			case 0:
				unlinked[c.Op] = c.Request
			case send:
				got.linked[c.Op] = true
				off := (at - got.at[send] - (w.times[c.Op] - w.times[send])).Abs()
				got.off, got.beyond = max(got.off, off), max(got.beyond, off-margins[s.Stretch.Node]-margins[s.Sender.Stretch.Node])
			default:
				t.Fatalf("%+v at %v is linked to the Send at %v, want that at %v", c, w.times[c.Op], w.times[s.Sender.Op], w.times[send])
			}
		case calls.Answer:
			if answered[c.Op] = c.Err == ""; got.linked[c.Op] && answered[w.sendOf[c.Op]] {
				t.Fatalf("the sender had the answer to the request at %v before the receiver gave it", w.times[c.Op])
			}
		}
		if s.Phase == Ends {
			got.stretches = append(got.stretches, fmt.Sprint(s.Stretch.Node, " ", endingNames[s.Stretch.Ending]))
		}
	}
	if len(o.current) > 0 {
		t.Fatalf("%d stretches have no end", len(o.current))
	}
	for op, req := range unlinked {
		if _, ok := got.at[w.sendOf[op]]; ok {
			got.missed++
			if isIdle(req) {
				got.idle++
			}
		}
	}
	return got
}
