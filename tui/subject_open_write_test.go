package tui

import (
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// atRisk returns a cockpit whose subject is a write that only the leader n1 has.
func atRisk(t *testing.T) *cockpit {
	return seven(t, 120, 36).types("advance 100ms").keys("w", "enter", "s", "s")
}

func (c *cockpit) isOn(subject sm.ID) {
	c.t.Helper()
	if got := c.scene().Subject; got != subject {
		c.t.Fatalf("the subject is %d, expected %d:\n%s", got, subject, c.screen())
	}
}

func TestScreenStaysOnAnOpenWrite(t *testing.T) {
	const stored = "hold message n1>all ; advance 10ms ; "
	for _, fault := range []string{"cut n1 | n2 n3", "freeze n1", stored + "crash n1", "crash n2 ; crash n3"} {
		t.Run(fault, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			c := atRisk(t)
			write := c.scene().Subject
			c.types(fault).keys("s").isOn(write)

			for range 8 {
				if !isUnsettled(c.at(), c.subject()) {
					break
				}
				c.types("advance 1s").isOn(write)
			}

			control := atRisk(t).keys("f").types(fault).types("advance 8s")
			if !facts.IsKind(control.subject(), catalog.Election) {
				t.Errorf("without an open write, expected an election:\n%s", control.screen())
			}
		})
	}
}

func TestNotableKeysLeaveAnOpenWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := atRisk(t)
	write := c.scene().Subject
	c.types("cut n1 | n2 n3").keys("e", "e").shows("won the election")
	c.keys("backspace", "backspace").isOn(write)
}

func TestUndoKeepsTheSubject(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster seed=1", 120, 36, "run until leader", "advance 100ms")
	c.keys(strings.Fields("w enter w enter w enter s s s s backspace down enter X enter f")...)
	second := c.at().Exec(2).ID()
	c.keys("u").isOn(second)
	c.keys("U").types("root truncate@last").keys("u").isOn(second)
}

func TestBackspaceReturnsToTheSamePlace(t *testing.T) {
	for _, way := range []struct{ to, away string }{
		{"j j", "enter"},
		{"tab j", "enter"},
		{"tab j", "d"},
		{"2 k", "enter"},
		{"backspace l l j", "enter"},
		{"backspace l l j", "enter d"},
		{"backspace l l j", "d"},
		{"j j", "O"},
	} {
		t.Run(way.to+", "+way.away, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			c := atRisk(t).keys("f").keys(strings.Fields(way.to)...)
			want := c.screen()

			away := strings.Fields(way.away)
			c.keys(away...).screen()
			for range away {
				c.keys("backspace")
			}
			if got := c.screen(); got != want {
				t.Errorf("got\n%s\nexpected\n%s", got, want)
			}
		})
	}
}
