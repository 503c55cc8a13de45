package grammar

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/sm"
)

// countMax bounds the numbers of lines and events in a place, so that sums of them cannot overflow.
const countMax = 1 << 30

// view reads what follows print view: PAGE [OPERATION] [OPTION ...].
func (r *Reader) view(c *Print) {
	p := &c.Place
	p.Page = Page(r.Choose("a page: ", Pages()))
	if r.atMachine(words.Machine, "") && !strings.HasPrefix(r.Peek().Text, "--") {
		p.Subject = r.ref()
	}

	panes := []string{string(PaneNodes), string(PaneInspector), string(PaneWords)}
	r.options([]commandOption{
		{name: "--at", doc: "TIME: show this earlier moment", next: true, set: func(v words.Word) { c.At = new(r.instant(v)) }},
		{name: "--row", doc: "OPERATION: select it", next: true, set: func(v words.Word) { p.Row = r.refIn(v) }},
		{name: "--node", doc: "NODE: select it", next: true, set: func(v words.Word) { p.Node = r.nodeIn(v) }},
		{name: "--line", doc: "TIME: put the cursor on the row of this time", next: true, set: func(v words.Word) { p.Line = r.instant(v) }},
		{name: "--cursor", doc: "N: move the cursor down by N lines", next: true, set: func(v words.Word) { p.Cursor = r.lines(v) }},
		{name: "--via", doc: "OPERATION: the request at which the path begins", next: true, set: func(v words.Word) { p.Via = r.refIn(v) }},
		{name: "--list", doc: "NAME: show this list", next: true, set: func(v words.Word) { p.List = r.oneOf(v, "a list: ", Lists()) }},
		{name: "--of", doc: "NODE: list only its disk operations", next: true, set: func(v words.Word) { p.Of = r.nodeIn(v) }},
		{name: "--pane", doc: "NAME: put the cursor there", next: true, set: func(v words.Word) { p.Pane = Pane(r.oneOf(v, "a pane: ", panes)) }},
		{name: "--folds", doc: "pages,OPERATION=N: unfold the pages, and show N rows below an operation", next: true, set: func(v words.Word) { p.Folds = r.folds(v) }},
		{name: "--top", doc: "N: scroll down by N lines", next: true, set: func(v words.Word) { p.Top = r.lines(v) }},
		{name: "--range", doc: "FROM-TO: zoom in on this time", next: true, set: func(v words.Word) { p.From, p.To = r.timeRange(v) }},
		{name: "--whole", doc: "sum up the whole recording", set: func(words.Word) { p.IsWhole = true }},
		{name: "--timers", doc: "show the timers of the followers", set: func(words.Word) { p.HasTimers = true }},
	})
}

func (r *Reader) lines(v words.Word) int { return int(r.number(v, "a number of lines", 0, countMax)) }

// refIn reads the name of an operation from the value of an option.
func (r *Reader) refIn(v words.Word) (ref cond.Ref) {
	r.OfferFree(v, words.AnyText)
	if r.Err == nil {
		ref, r.Err = cond.ReadRef(r.cursorOn(v), r.script.scope)
	}
	return ref
}

// nodeIn is refIn for a node.
func (r *Reader) nodeIn(v words.Word) (node string) {
	r.Offer(v, words.Choices(cond.NodeDoc, r.script.scope.Nodes)...)
	if r.Err == nil {
		node, r.Err = r.script.scope.ReadNode(r.cursorOn(v), "")
	}
	return node
}

func (r *Reader) cursorOn(v words.Word) *words.Cursor {
	return words.NewCursor(r.Line(), []words.Word{v}, v.Column+len(v.Text))
}

func (r *Reader) oneOf(v words.Word, what string, known []string) string {
	r.Offer(v, words.Choices("", known)...)
	if v.Quoted || !slices.Contains(known, v.Text) {
		r.Fail(v, what+words.OneOf(known))
	}
	return v.Text
}

// instant reads TIME or TIME@N.
func (r *Reader) instant(v words.Word) (i Instant) {
	r.OfferFree(v, words.AnyText)
	at, events, isCut := strings.Cut(v.Text, "@")
	i.At = r.timeIn(v, at, "a time since the start, like 3.2s")
	if i.IsCut = isCut; isCut {
		i.Events = int(r.number(wordPart(events, v.Column+len(at)+1), "a number of events", 0, countMax))
	}
	return i
}

// timeRange reads FROM-TO.
func (r *Reader) timeRange(v words.Word) (from, to sm.Time) {
	const expected = "a time and a later one, like 41s-43s"

	r.OfferFree(v, words.AnyText)
	first, last, _ := strings.Cut(v.Text, "-")
	from, to = r.timeIn(v, first, expected), r.timeIn(v, last, expected)
	if to <= from {
		r.Fail(v, expected)
	}
	return from, to
}

// timeIn reads a time that is a part of a word.
func (r *Reader) timeIn(v words.Word, text, expected string) sm.Time {
	d, ok := parseDuration(text, 0, math.MaxInt64/2)
	if !ok || v.Quoted {
		r.Fail(v, expected)
	}
	return sm.Time(d)
}

var partName = regexp.MustCompile(`^[a-z][a-z-]*$`)

// folds reads a list of PART and OPERATION=N.
func (r *Reader) folds(v words.Word) Folds {
	r.OfferFree(v, words.AnyText)
	if v.Quoted || strings.Count(v.Text, ",") >= FoldsMax {
		r.Fail(v, fmt.Sprintf("up to %d folds, like pages,append#94=0", FoldsMax))
		return ""
	}

	column := v.Column
	for item := range strings.SplitSeq(v.Text, ",") {
		switch name, shown, isRow := strings.Cut(item, "="); {
		case isRow:
			r.refIn(wordPart(name, column))
			r.number(wordPart(shown, column+len(name)+1), "a number of rows", 0, countMax)
		case !partName.MatchString(name):
			r.Fail(wordPart(item, column), "a fold, like pages or append#94=0")
		}
		column += len(item) + 1
	}
	return Folds(v.Text)
}
