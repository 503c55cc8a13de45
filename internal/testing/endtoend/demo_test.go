//go:build unix && slow

package endtoend

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

// The demo delays each append of the leader, for some writes.
const (
	diskDelay     = 100 * time.Millisecond
	delayedWrites = 60
)

func TestDemo(t *testing.T) {
	tier.FullOnly(t)
	p := build(t)
	for name, flags := range map[string][]string{
		"four lines, killed follower": nil,
		"rec.Apply, killed leader":    {"-details", "-kill-leader"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := p.demo(t, flags...)
			r := p.read(t, d.dir)
			t.Run("check", d.testCheck)
			t.Run("writes", func(t *testing.T) { d.testWrites(t, r) })
			t.Run("links", func(t *testing.T) { d.testLinks(t, r) })
			t.Run("slow", d.testSlow)
			t.Run("merge", d.testMerge)
			t.Run("cockpit", func(t *testing.T) { d.testCockpit(t, r) })
			t.Run("wrong clocks", func(t *testing.T) { d.testWrongClocks(t, r) })
		})
	}
}

func (d *demo) testCheck(t *testing.T) {
	if out := d.ask(t, "check", d.dir); !strings.Contains(out, "no invariant is broken") {
		t.Error(out)
	}
	var info struct{ Violations int } // moves that a machine's kind does not allow
	if d.askJSON(t, &info, "info", d.dir); info.Violations != 0 {
		t.Errorf("info counts %d violations", info.Violations)
	}
}

// The recording has exactly the writes that the clients saw succeed. The only exception is the end of the killed server's first life:
// it may have answered without recording, or recorded without answering.
func (d *demo) testWrites(t *testing.T, r run) {
	recorded := r.answered()
	var lastRecorded, lastAcked int // indexes in that life
	for w, entry := range recorded {
		if w.server == d.killed && entry.life == 1 {
			lastRecorded = max(lastRecorded, w.index)
			if slices.Contains(d.acks, w) {
				lastAcked = max(lastAcked, w.index)
			}
		}
	}
	restart := d.restart(t, r).entries()[0].index() // it had all entries that it has acknowledged before this one

	const inFlight = 4 // one write for each client
	lost := 0
	for _, w := range d.acks {
		switch {
		case recorded[w] != nil:
		case w.server == d.killed && w.index > lastRecorded-inFlight && w.index < restart:
			lost++
		default:
			t.Errorf("%s has acknowledged entry %d, but the recording does not say so", w.server, w.index)
		}
	}
	for w, entry := range recorded {
		if !slices.Contains(d.acks, w) && !(w.server == d.killed && entry.life == 1 && w.index > lastAcked-inFlight) {
			t.Errorf("the recording says that %s has acknowledged entry %d, but no client saw that", w.server, w.index)
		}
	}
	t.Logf("%d writes are acknowledged. The kill has lost the record of %d.", len(d.acks), lost)
	if len(d.acks) < 300 {
		t.Error("the demo has not written enough")
	}
}

// Each delivery of entries comes from a request with the same entries, unless the sender was killed before it recorded that.
func (d *demo) testLinks(t *testing.T, r run) {
	restart := d.restart(t, r)
	linked := 0
	for _, m := range r.deliveries() {
		from, _, _ := strings.Cut(m.subject, ">")
		if len(m.causes) == 0 {
			if from != d.killed || m.born > restart.born {
				t.Errorf("%s (%s, %s) has no sender", m.name, m.subject, m.label)
			}
			continue
		}
		linked++
		if sent := m.causes[0]; sent.node != from || sent.subject != m.subject || sent.label != m.label || sent.born > m.born {
			t.Errorf("%s (%s, %s at %v) comes from %s (%s, %s at %v)", m.name, m.subject, m.label, m.born, sent.name, sent.subject, sent.label, sent.born)
		}
	}
	if linked < 50 {
		t.Errorf("only %d deliveries are linked", linked)
	}
}

// restart returns the first request that brings entries to the killed server after its restart.
func (d *demo) restart(t *testing.T, r run) *machine {
	for _, m := range r.deliveries() {
		if m.node == d.killed && m.life == 2 {
			return m
		}
	}
	t.Fatalf("%s gets no entries after its restart", d.killed)
	return nil
}

func (d *demo) testSlow(t *testing.T) {
	type item struct{ Text string }
	var slow struct {
		Outcome struct{ Items []item }
		Slowest []struct {
			Waits []struct {
				For, Node string
				Took      time.Duration
			}
		}
	}
	d.askJSON(t, &slow, "slow", d.dir, "--top", "10000")
	delayed := 0
	for _, write := range slow.Slowest {
		for _, w := range write.Waits {
			if w.For == "disk" && w.Node == d.slowed && w.Took >= diskDelay {
				delayed++
			}
		}
	}
	if delayed < delayedWrites/2 { // some may have ended on another leader
		t.Errorf("%d writes have waited %v for %s's disk, want about %d", delayed, diskDelay, d.slowed, delayedWrites)
	}

	// The outcome and the table name the biggest cause. On a very busy computer, that is rightly something else.
	took := slices.Sorted(slices.Values(d.took))
	if took[len(took)/2] > diskDelay/2 || took[len(took)-delayedWrites-20] > diskDelay || took[len(took)-1] > 5*diskDelay {
		t.Log("The cause is not checked, because the clients saw other delays too.")
		return
	}

	// The outage after a kill is worse, so the first lines need not have this item.
	want := "Writes waited for " + d.slowed + "'s disk ("
	if !slices.ContainsFunc(slow.Outcome.Items, func(x item) bool { return strings.Contains(x.Text, want) }) {
		t.Errorf("the outcome does not say %q: %v", want, slow.Outcome.Items)
	}
	if row := regexp.MustCompile(d.slowed + `'s disk ([5-9]\d|100) %`); !row.MatchString(d.said) {
		t.Errorf("no row of the table matches %s", row)
	}
}

func (d *demo) testMerge(t *testing.T) {
	merged := filepath.Join(t.TempDir(), "all.rsc")
	d.ask(t, "merge", d.dir, "-o", merged)
	d.ask(t, "check", merged)
	for _, command := range []string{"events", "slow", "logs"} {
		if d.ask(t, command, "--json", merged) != d.ask(t, command, "--json", d.dir) {
			t.Errorf("%s says something else about the merged recording", command)
		}
	}
}
