package grammar

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/sm"
)

// Place is where the user of the cockpit is at some moment: the page, the selected row and the folds. A note stores one, and
// a slide chooses one with print view. Both use the same words:
//
//	tree truncate#212 --via exec#57 --row append#94 --folds append-rpc#80=0,pages
//
// Names like exec#57 depend only on the events that are no commands. So they hold in a recording, in a run that is repeated from its
// commands, and in every window of a long run. The zero value is no place, as in the notes of releases up to 1.1.0.
type Place struct {
	Page    Page
	Subject cond.Ref // the open operation, also behind another view; zero: the run decides
	Via     cond.Ref // the request through which the path leads to a subject that several share

	List string // one of Lists; empty: the page's usual one
	Of   string // the node whose disk operations are listed

	Row    cond.Ref // the selected operation
	Node   string   // the selected node
	Line   Instant  // the row of the cursor, on a page whose rows are times. Its Events count the rows of that time
	Cursor int      // the line of the cursor, among those that select the same
	Pane   Pane     // that has the cursor; empty: the page itself

	HasTimers bool // the nodes show their heartbeats and timers, as they do while the user presents

	Folds Folds
	Top   int // how far the page is scrolled

	From, To sm.Time // the range of zoom; To is 0 if there is none
	IsWhole  bool    // summaries cover the whole recording, and not only the time so far
}

// Page is a page of the cockpit.
type Page string

// The pages. The first five take turns in view 1.
const (
	PageTree     Page = "tree" // that of a disk operation has its pages
	PageVoters   Page = "voters"
	PageList     Page = "list"
	PageLive     Page = "live"
	PageOutcome  Page = "outcome"
	PageLogs     Page = "logs"
	PageMessages Page = "messages"
	PageTime     Page = "time"
	PageEvents   Page = "events"
	PageSource   Page = "source"
)

// Pages lists all pages.
func Pages() []words.Choice {
	return []words.Choice{
		{Text: string(PageTree), Doc: "an operation with what it caused, or with its pages"},
		{Text: string(PageVoters), Doc: "the voters of an election"},
		{Text: string(PageList), Doc: "a list of operations"},
		{Text: string(PageLive), Doc: "the charts of a load"},
		{Text: string(PageOutcome), Doc: "what has happened in the run"},
		{Text: string(PageLogs), Doc: "the logs of all nodes"},
		{Text: string(PageMessages), Doc: "the messages between the nodes"},
		{Text: string(PageTime), Doc: "where the time of the writes went"},
		{Text: string(PageEvents), Doc: "all events"},
		{Text: string(PageSource), Doc: "raft's source"},
	}
}

// The lists of pages other than PageList.
const (
	ListWinners = "winners" // below the logs
	ListWrites  = "writes"  // of a period
)

// Lists returns the values of Place.List.
func Lists() []string {
	return []string{"main", "requests", "entries", "disk", "messages", "elections", "truncations", "nodes", "all", "failed", ListWinners, ListWrites}
}

// Pane is a part of the screen next to the page.
type Pane string

// The panes.
const (
	PaneNodes     Pane = "nodes"
	PaneInspector Pane = "inspector"
	PaneWords     Pane = "words"
)

// Instant is a moment that is named by its time: 3.2s is after all events of that time, and 3.2s@4 after the first four.
// Unlike the number of an event, that holds when a scenario adds up the steps of a session.
type Instant struct {
	At     sm.Time
	IsCut  bool
	Events int // if it IsCut
}

// String returns the instant as you type it.
func (i Instant) String() string {
	if i.IsCut {
		return formatTime(i.At) + "@" + strconv.Itoa(i.Events)
	}
	return formatTime(i.At)
}

func formatTime(t sm.Time) string { return FormatDuration(time.Duration(t)) }

// FoldsMax is how many folds a place can have.
const FoldsMax = 64

// Folds says how a tree is folded. It is text, so that places can be compared.
type Folds string

// Fold is a row that the user has folded or unfolded.
type Fold struct {
	Row   cond.Ref
	Shown int // how many of the rows below it
}

// FoldsOf returns the folds of some rows, with some parts of a tree unfolded. The name of a part has small letters and dashes, like
// "pages". It keeps the first FoldsMax of them, by the age of the rows.
func FoldsOf(rows []Fold, parts []string) Folds {
	all := slices.Compact(slices.Sorted(slices.Values(parts)))
	for _, f := range slices.SortedFunc(slices.Values(rows), func(a, b Fold) int { return cmp.Compare(a.Row.ID, b.Row.ID) }) {
		all = append(all, refWord(f.Row)+"="+strconv.Itoa(f.Shown))
	}
	return Folds(strings.Join(all[:min(len(all), FoldsMax)], ","))
}

// Split is the reverse of FoldsOf.
func (f Folds) Split() (rows []Fold, parts []string) {
	for item := range strings.SplitSeq(string(f), ",") {
		name, count, isRow := strings.Cut(item, "=")
		row, err := cond.ParseRef(1, name, cond.Scope{})
		shown, _ := strconv.Atoi(count)
		switch {
		case isRow && err == nil:
			rows = append(rows, Fold{row, shown})
		case !isRow && name != "":
			parts = append(parts, name)
		}
	}
	return rows, parts
}

// IsZero reports whether it is no place.
func (p Place) IsZero() bool { return p.Page == "" }

// Operations returns those that the place opens or selects. Of a long run, they must be loaded before it can be shown.
func (p Place) Operations() []cond.Ref {
	return slices.DeleteFunc([]cond.Ref{p.Subject, p.Via, p.Row}, func(r cond.Ref) bool { return r.Form == 0 })
}

// String returns the words that follow print view.
func (p Place) String() string {
	return string(p.Page) + nonempty("", refWord(p.Subject)) + nonempty("--via ", refWord(p.Via)) +
		nonempty("--list ", p.List) + nonempty("--of ", p.Of) +
		nonempty("--row ", refWord(p.Row)) + nonempty("--node ", p.Node) +
		optional(p.Line != Instant{}, "--line "+p.Line.String()) + nonzero("--cursor ", p.Cursor) + nonempty("--pane ", string(p.Pane)) +
		nonempty("--folds ", string(p.Folds)) + nonzero("--top ", p.Top) +
		optional(p.To > 0, "--range "+formatTime(p.From)+"-"+formatTime(p.To)) + optional(p.IsWhole, "--whole") +
		optional(p.HasTimers, "--timers")
}

// refWord returns the name of an operation as one word, or "" for none.
func refWord(r cond.Ref) string { return strings.TrimPrefix(r.String(), "entry ") }

// MarshalText implements encoding.TextMarshaler.
func (p Place) MarshalText() ([]byte, error) { return []byte(p.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler. Words that are no place give the zero value and no error, because a note must
// not get lost with its place, which may be from a later release.
func (p *Place) UnmarshalText(text []byte) error {
	*p = parsePlace(string(text))
	return nil
}

// Storable returns the place as a file gives it back. That is the zero value if words cannot say it.
func (p Place) Storable() Place { return parsePlace(p.String()) }

// placeBytesMax leaves room for FoldsMax folds.
const placeBytesMax = 4 << 10

// parsePlace accepts any node and any kind, because recordings have their own.
func parsePlace(text string) Place {
	if len(text) > placeBytesMax {
		return Place{}
	}

	all, _ := Parser{Recorded: true, anyNode: true}.Line(1, "print view "+text)
	if len(all) != 1 {
		return Place{}
	}
	c, _ := all[0].(Print)
	return c.Place
}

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
