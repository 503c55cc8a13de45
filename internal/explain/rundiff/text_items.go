package rundiff

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

const (
	shownMax = 12 // how many differences a list shows
	aloneMax = 3  // how many in a row it shows that are in only one run
)

// list adds a row for each pair that differs, and folds the others.
func (d *Diff) list(t *sideBySideTable, compared listingComparison) {
	all := t.foldEqual(compared.pairs, compared.earlier)
	for shown := 0; len(all) > 0; {
		if n := leading(all, func(p itemPair) bool { return p.likeness() != different }); n > 0 {
			t.fold(all[:n])
			all = all[n:]
			continue
		}
		if shown >= shownMax {
			differ := slices.DeleteFunc(slices.Clone(all), func(p itemPair) bool { return p.likeness() != different })
			t.note("… and " + human.Plural(len(differ), "more difference"))
			t.shortened = true
			return
		}
		n := 1
		s := slices.Index(all[0][:], nil) // the run that lacks it
		if s >= 0 {
			n = leading(all, func(p itemPair) bool { return p[s] == nil })
		}
		rows := n
		if n > aloneMax+1 {
			rows = aloneMax
		}
		for _, p := range all[:rows] {
			t.add(indent+p.about(), func(s int) string { return d.cell(p, s) })
		}
		if rows < n {
			t.note(fmt.Sprintf("… and %d more that only %s has", n-rows, d.runs[1-s].Name))
			t.shortened = true
		}
		all, shown = all[n:], shown+rows
	}
}

// leading returns how many pairs at the start of a list pass a test.
func leading(all []itemPair, test func(itemPair) bool) (n int) {
	for n < len(all) && test(all[n]) {
		n++
	}
	return n
}

// fold adds a line for pairs that do not differ. For a single one, it adds the times if those do.
func (t *sideBySideTable) fold(all []itemPair) {
	if all = t.foldEqual(all, typeCounts{}); len(all) == 0 {
		return
	}

	var counts typeCounts
	moved := 0
	for _, p := range all {
		counts.add(p.item().Type)
		if p[1].Moved {
			moved++
		}
	}

	order := ""
	switch {
	case moved == len(all):
		order = " but another order"
	case moved > 0:
		order = fmt.Sprintf(", %d of them in another order", moved)
	}
	text := counts.text("has", "have")
	if all[0][0].Type == typeEntry {
		t.note(text + " the same fate" + order)
		return
	}
	text += " the same outcome" + order
	if p := all[0]; len(all) == 1 && p[0].Ended {
		if a, b := human.Duration(p[0].Took), human.Duration(p[1].Took); a != b {
			text += ", in " + a + " and " + b
		}
	}
	t.note(text)
}

// foldEqual adds a line for the equal pairs at the start of a list, and for some that are only counted. It returns the rest.
func (t *sideBySideTable) foldEqual(all []itemPair, same typeCounts) []itemPair {
	for ; len(all) > 0 && all[0].likeness() == equal; all = all[1:] {
		same.add(all[0].item().Type)
	}
	if same.total() > 0 {
		t.note(same.text("is", "are") + " the same")
	}
	return all
}

// text says how many items of each type there are, with a verb: "2 writes and 1 read are".
func (c typeCounts) text(one, many string) string {
	var parts []string
	for i, n := range c {
		if n > 0 {
			parts = append(parts, human.Plural(n, types[i]))
		}
	}
	return human.JoinAnd(parts) + " " + human.Pick(c.total(), one, many)
}

// cell describes the item of a pair in run s.
func (d *Diff) cell(p itemPair, s int) string {
	it, v := p[s], d.runs[s].View
	switch {
	case it == nil:
		return "–"
	case it.Type == typeLeader && it.Ended:
		return short(it.Node) + ", " + human.Micros(it.At) + " to " + seconds(it.At+it.Took)
	case it.Type == typeLeader:
		return short(it.Node) + " since " + seconds(it.At)
	case it.Type == typeEntry:
		text := fmt.Sprintf("%d of term %d: %s", it.Index, it.Term, it.Fate)
		if nodes := it.reached; len(nodes) > 0 && len(nodes) < len(v.Nodes()) {
			text += ", reached " + short(strings.Join(nodes, " "))
		}
		return text
	}
	return answer(it, p[1-s]) + sequel(it)
}

// sequel returns a line with what has become of a write after the span, or "" if nothing has.
func sequel(it *ComparedItem) string {
	switch later := it.later; {
	case later == nil:
	case later.Ended != it.Ended:
		return "\nlater: " + answer(later, nil)
	case later.Fate != it.Fate:
		return "\nlater: " + later.Fate
	}
	return ""
}

// answer says what a client was told and when, and the fate of its write. What a write returned
// only matters if the same write returned something else in the other run.
func answer(it, other *ComparedItem) string {
	text, more := "no response yet", ""
	when := "at once"
	if it.Took > 0 {
		when = "after " + human.Duration(it.Took)
	}
	switch {
	case it.Told == catalog.ToldOK:
		text = "ok " + when
		if it.Result != "" && (it.Type == typeRead || other != nil && other.Told == catalog.ToldOK && !sameText(it.Result, other.Result)) {
			more = "\nreturned " + short(it.Result)
		}
	case it.Told == catalog.ToldError:
		text = "error " + when
	case it.Told != "":
		text, more = "error "+when, "\n"+short(it.lastNode)+": "+short(it.Told)
	case it.Ended:
		text, more = "no response", "\n"+short(it.lastNode)+" went down"
	}
	if it.Fate != "" {
		text += ", " + it.Fate
	}
	if it.Applied > 1 {
		text += " " + human.Times(it.Applied)
	}
	if it.Attempts > 1 {
		text += ", " + human.Count(it.Attempts, "attempt")
	}
	return text + more
}
