package diff

import (
	"cmp"
	"fmt"
	"strconv"

	"raftscope/replay"
	"raftscope/replay/frames"
)

// Text returns the diff as lines of at most width characters, without colors. It is at least 40
// characters wide. It shows the first differences and counts the others, so even huge runs give only
// a few pages.
func (d *Diff) Text(width int) string {
	var t table
	t.say(d.parting.sentence())
	if !d.Same() && d.effect.same() {
		t.say("Only the commands differ. The cluster does the same in both.")
	}
	for _, caveat := range d.caveats() {
		t.say(caveat)
	}
	if d.effect.same() {
		return t.text(width)
	}
	t.say("")
	t.add("", func(s int) string { return d.runs[s].Name })
	t.rule()
	t.add("length", func(s int) string {
		v := d.runs[s].View
		return replay.Plural(v.Events(), "event") + ", " + seconds(v.Now())
	})
	if d.parting.shared {
		t.add("first change", d.firstChange)
	}
	t.say("")
	t.add("writes", func(s int) string { return Writes(d.runs[s].View) })
	if d.reads(0)+d.reads(1) > 0 {
		t.add("reads", func(s int) string { return count(d.reads(s)) })
	}
	d.list(&t, d.calls)
	if d.haveRoles() {
		t.say("")
		t.add("entries", func(s int) string { return count(len(d.items[s].entries)) })
		d.list(&t, d.entries)
		t.say("")
		t.add("leaders", func(s int) string { return count(len(d.items[s].leaders)) })
		d.list(&t, d.leaders)
	}
	return t.text(width)
}

// caveats says what the diff could not compare.
func (d *Diff) caveats() (all []string) {
	for s, r := range d.runs {
		if n := r.View.Missing(); n > 0 {
			all = append(all, fmt.Sprintf("Only the intact part of %s is compared. It lacks %s.", r.Name, replay.Plural(n, "event")))
		}
		switch kept := d.items[s].kept; kept {
		case whole:
		case 0:
			all = append(all, fmt.Sprintf("Keys and values are left out of %s, so only their lengths are compared.", r.Name))
		default:
			all = append(all, fmt.Sprintf("Keys and values are shortened in %s, so only their lengths and beginnings are compared.", r.Name))
		}
		if !r.View.Timeline().HasRoles() && !d.Same() {
			all = append(all, fmt.Sprintf("Entries and leaders are not compared, because %s has no logs and terms.", r.Name))
		}
	}
	return all
}

// firstChange describes the first event of run s that differs and is no command.
func (d *Diff) firstChange(s int) string {
	if d.effect.ended(s) {
		return "the run has ended"
	}
	i := d.effect.next[s]
	e := d.effect.event(s, i)
	what := replay.Clip(d.runs[s].View.Timeline().Describe(i, false), 2*textMax)
	return fmt.Sprintf("event %d at %s\n%s", e.Seq, seconds(e.At), frames.Clean(what))
}

func (d *Diff) reads(s int) (n int) {
	for _, it := range d.items[s].calls {
		if it.Type == typeRead {
			n++
		}
	}
	return n
}

func count(n int) string {
	if n == 0 {
		return "none"
	}
	return strconv.Itoa(n)
}

// about returns what the items of a pair have in common.
func (p pair) about() string {
	it := p.item()
	if it.Type == typeLeader {
		return fmt.Sprintf("term %d", it.Term)
	}
	return cmp.Or(short(it.Label), it.Type)
}
