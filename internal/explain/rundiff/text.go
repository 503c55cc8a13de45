package rundiff

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
)

// Text returns the diff as lines of at most width characters, without colors. It is at least 40
// characters wide. It shows the first differences and counts the others, so even huge runs give only
// a few pages. If it leaves some out, it ends with the sentence seeAll.
func (d *Diff) Text(width int, seeAll string) string {
	width = max(width, widthMin)
	heading := ""
	if sentence := narrate.JoinSentences(d.doubtSentence(), d.span.sentence(d.runs)); sentence != "" {
		heading = human.Indent("", sentence, width)
	}
	if d.span.isEmpty() {
		return heading
	}

	outcomes, details := d.outcomes(width), d.details(width, seeAll)
	if d.Same() {
		return heading + details + outcomes
	}
	paragraphs := slices.Concat([]string{heading + outcomes}, d.overview(width), []string{details})
	return strings.TrimPrefix(strings.Join(paragraphs, "\n"), "\n")
}

// details says where the runs part, and lists what differs from there on.
func (d *Diff) details(width int, seeAll string) string {
	var t sideBySideTable
	t.say(d.partingSentence())
	if !d.Same() && d.effect.same() {
		t.say("Only the commands differ. The cluster does the same in both.")
	}
	for _, caveat := range d.caveats() {
		t.say(caveat)
	}
	if d.effect.same() || d.runs[0].View.Events() == 0 || d.runs[1].View.Events() == 0 {
		return t.text(width)
	}
	t.say("")
	t.add("", func(s int) string { return d.runs[s].Name })
	t.rule()
	headings := len(t.rows)
	if !d.span.isShared {
		t.add("length", func(s int) string {
			v := d.runs[s].View
			return human.Plural(v.Events(), "event") + ", " + seconds(v.Now())
		})
	}
	if e := &d.effect; d.parting.shared && !e.ended(0) && !e.ended(1) && !e.gap[0] && !e.gap[1] {
		t.add("first difference", d.firstDifference)
	}
	if len(t.rows) > headings {
		t.say("")
	}
	t.add("writes", func(s int) string { return d.items[s].writes.String() })
	if d.items[0].reads+d.items[1].reads > 0 {
		t.add("reads", func(s int) string { return count(d.items[s].reads) })
	}
	d.listUnlessLoad(&t, d.calls)
	if d.haveRoles() {
		t.say("")
		t.add("entries", d.countEntries)
		d.listUnlessLoad(&t, d.entries)
		t.say("")
		t.add("leaders", func(s int) string { return count(d.items[s].leaders.count) })
		d.list(&t, d.leaders)
	}
	if t.shortened {
		t.say("")
		t.say(seeAll)
	}
	return t.text(width)
}

// listUnlessLoad leaves single writes and entries to the JSON if there are many.
func (d *Diff) listUnlessLoad(t *sideBySideTable, compared listingComparison) {
	if !d.isAboutLoad() {
		d.list(t, compared)
	} else if slices.ContainsFunc(compared.pairs, func(p itemPair) bool { return p.likeness() == different }) {
		t.shortened = true
	}
}

// caveats says what the diff could not compare.
func (d *Diff) caveats() []string {
	all := d.omissionTexts()
	for s, r := range d.runs {
		if n := r.View.Missing(); n > 0 {
			all = append(all, fmt.Sprintf("Only the intact part of %s is compared. It lacks %s.", r.Name, human.Plural(n, "event")))
		}
		if d.items[s].writes.isRevised {
			all = append(all, fmt.Sprintf("Old writes of %s were lost later. The counts include that, but single calls and entries can show their earlier fate.", r.Name))
		}
		switch kept := d.items[s].kept; kept {
		case whole:
		case 0:
			all = append(all, fmt.Sprintf("Keys and values are left out of %s, so only their lengths are compared.", r.Name))
		default:
			all = append(all, fmt.Sprintf("Keys and values are shortened in %s, so only their lengths and beginnings are compared.", r.Name))
		}
	}
	all = slices.Concat(all, d.calls.caveats("calls"), d.entries.caveats("entries"))
	if !d.haveRoles() && !d.Same() {
		all = append(all, "Entries and leaders are not compared, because a trace has no logs and terms.")
	}
	return all
}

// firstDifference says what happens at the first event of run s that differs and is no command.
func (d *Diff) firstDifference(s int) string {
	e, what := d.effect.places[s].event, d.sides[s].sentence
	if what == "" || what == d.sides[1-s].sentence { // the difference is too small for a sentence
		what = human.Clip(d.sides[s].verbatim, 2*textMax)
	}
	return fmt.Sprintf("at %s (event %d)\n%s", seconds(e.At), e.Seq, human.Clean(what))
}

// firstSentence is about that event, and the rest of its instant up to the next command.
func firstSentence(v replay.View, i int) string {
	t, end := v.Timeline(), i+1
	for end < v.Events() && t.Event(end).At == t.Event(i).At && t.Event(end).Type != sm.Command {
		end++
	}
	return human.Clip(narrate.TellInstant(t, i, end), 2*textMax)
}

func (d *Diff) countEntries(s int) string {
	text := count(d.items[s].entries.count)
	if n := d.items[s].barriers; n > 0 {
		text += ", not counting " + human.Plural(n, "barrier")
	}
	return text
}

func count(n int) string {
	if n == 0 {
		return "none"
	}
	return strconv.Itoa(n)
}

// about returns what the items of a pair have in common.
func (p itemPair) about() string {
	it := p.item()
	if it.Type == typeLeader {
		return fmt.Sprintf("term %d", it.Term)
	}
	return cmp.Or(short(it.Label), it.Type)
}

const (
	widthMin = 40
	indent   = "  " // before the rows of a list
	between  = "  " // between columns
)

// sideBySideTable has a column for what a row is about, and one for each run.
type sideBySideTable struct {
	rows      []sideBySideRow
	shortened bool // it leaves out differences
}

type sideBySideRow struct {
	cells  []string // nil for a line across all columns
	margin string   // before such a line
	line   string
	rule   bool // underlines the columns of the runs
}

func (t *sideBySideTable) add(about string, cell func(s int) string) {
	t.rows = append(t.rows, sideBySideRow{cells: []string{about, cell(0), cell(1)}})
}

func (t *sideBySideTable) say(line string) { t.rows = append(t.rows, sideBySideRow{line: line}) }
func (t *sideBySideTable) note(line string) {
	t.rows = append(t.rows, sideBySideRow{margin: indent, line: line})
}
func (t *sideBySideTable) rule() { t.rows = append(t.rows, sideBySideRow{rule: true}) }

// widths returns the width of the first column, and that of each of the others.
func (t *sideBySideTable) widths(width int) (first, other int) {
	for _, r := range t.rows {
		if r.cells == nil {
			continue
		}
		first = max(first, utf8.RuneCountInString(r.cells[0]))
		for line := range strings.SplitSeq(r.cells[1]+"\n"+r.cells[2], "\n") {
			other = max(other, utf8.RuneCountInString(line))
		}
	}
	width -= 2 * len(between)
	first = min(first, max(width/4, width-2*other))
	return first, min(other, (width-first)/2)
}

// text clips the first column, and wraps everything else.
func (t *sideBySideTable) text(width int) string {
	first, other := t.widths(width)
	var b strings.Builder
	put := func(about, left, right string) {
		line := fmt.Sprintf("%-*s%s%-*s%s%s", first, about, between, other, left, between, right)
		b.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	for _, r := range t.rows {
		switch {
		case r.rule:
			put("", strings.Repeat("─", other), strings.Repeat("─", other))
		case r.cells == nil:
			b.WriteString(human.Indent(r.margin, r.line, width))
		default:
			about, left, right := r.cells[:1], human.Wrap(r.cells[1], other), human.Wrap(r.cells[2], other)
			if utf8.RuneCountInString(about[0]) > first {
				about = []string{human.Clip(about[0], first-1)}
			}
			for i := range max(len(left), len(right)) {
				put(nth(about, i), nth(left, i), nth(right, i))
			}
		}
	}
	return b.String()
}

func nth(lines []string, i int) string {
	if i < len(lines) {
		return lines[i]
	}
	return ""
}
