package tree

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// lineCaption has all words of a line of the tree. They stand to the left of the axis:
//
//	│ └ AppendEntries to n2 ◆ dropped  [+1]   → failed
//	    name                  remark   folded   state
type lineCaption struct {
	depth  int
	name   string
	marks  string // that the user caused a fault here, and that the link is inferred
	folded int    // rows that are folded below it

	remark        captionRemark
	state         string
	hasMoved      bool // to another state, in the newest step. A birth counts too
	hasNewsInside bool // a machine that is folded into it has
	ending        latency.BarEnding
	isFound       bool // by a search
	isCommand     bool // its name gives way to the axis
	isMishap      bool // the remark says what went wrong with a message or a copy
	isDeciding    bool // this disk write made the entry safe
}

// captionRemark is what follows a name, in a long and in a brief form. Each can be empty.
type captionRemark struct {
	long, brief string
	matters     bool // the axis gives way to its brief form
	mayBeCut    bool
	isMinor     bool // it never moves the state out of its column
}

// Limits of a caption, in columns.
const (
	depthShown = 12 // levels; deeper rows are not indented further
	indent     = 2
	nameWidth  = 48
	longWidth  = 40
	briefWidth = 24
	cutMin     = 8 // a remark that is cut shorter says nothing
)

// safeRemark follows the disk write that made the entry safe.
const safeRemark = string(theme.Back) + " safe"

// captionOf returns the caption of a row.
func (t *Tree) captionOf(s *pane.Scene, r *machineRow) lineCaption {
	label := t.labels.of(s, r.MachineView)
	c := lineCaption{depth: r.Depth, name: label.What, folded: hiddenEffects(r), state: stateOf(t.v, r.MachineView)}
	if hasFaultMark(r.MachineView) {
		c.marks = " " + string(theme.Fault)
	}
	if r.InferredLink {
		c.marks += narrate.InferredMark
	}
	c.isFound = !s.Found.Empty() && s.Found.Machine(r.MachineView)
	c.isDeciding = r.Machine == t.request.Progress.Decider
	c.hasMoved = t.step.changes(r.MachineView)

	caching := t.v.CachedCopy(r.MachineView.Machine).State
	loss, isLost := t.v.CopyLoss(r.MachineView.Machine)
	var why string
	c.ending, why = latency.EndingOf(t.v, r.MachineView)
	if countsAsDelivered(t.v, r.MachineView) {
		c.ending = latency.BarStored
	}
	source, briefSource := r.Source()
	switch {
	case r.Parent < 0 && r.Machine == t.rows[0].Machine && t.walk.Partial() && !isNeverStored(t.v, r.MachineView):
		c.remark = captionRemark{long: "far parts are not loaded", brief: "partly loaded", matters: true}
	case r.MayBeOutdated():
		c.remark = captionRemark{long: "may be outdated: events missing", brief: "may be outdated", matters: true}
	case isLost:
		c.remark = captionRemark{long: string(loss.Cause), brief: string(loss.Cause), matters: true}
		c.isMishap = true
	case r.Answer() != "" && (r.Answer() != catalog.NilAnswer || facts.IsOtherAnswer(r.MachineView)):
		answer := s.Shown(human.Clip(r.Answer(), copyWidth))
		c.remark = captionRemark{long: "returned " + answer, brief: "= " + answer, matters: true, mayBeCut: true}
	case facts.IsKind(r.MachineView, catalog.Entry) && t.applyRemark(r) != captionRemark{}:
		c.remark = t.applyRemark(r)
		c.ending = latency.BarFailed
	case source != "" && c.ending != latency.BarFailed:
		c.remark = captionRemark{long: source, brief: briefSource, matters: true}
	case caching == replay.InCache:
		c.remark = captionRemark{long: strings.TrimPrefix(label.Detail+", only cached", ", "), brief: "cached", matters: true}
	case c.isDeciding:
		c.remark = captionRemark{long: safeRemark, brief: safeRemark, matters: true}
	case t.repeatsError(r), hasRawReason(t.v, r.MachineView):
	case latency.IsDoneBeforeCrash(r.MachineView):
		c.remark = t.crashAfterRemark(s, r, why)
	case c.folded > 0 && isStoredUnheard(t.v, r.MachineView):
		c.remark = storedRemark(s, r.MachineView, why)
	case c.ending == latency.BarStored && r.AfterRestart() != "", wasAppliedBeforeRestart(t.v, r.MachineView):
		c.remark = captionRemark{long: "before restart", matters: true}
	case why != "" && c.ending != latency.BarHeld:
		c.remark = reasonRemark(s, r.MachineView, why)
		c.isMishap = facts.IsMessage(r.MachineView)
	case t.showsTracedRemoval(r.MachineView):
		when := "at " + human.Duration(r.Since()-t.axis.zero)
		c.remark = captionRemark{long: "removed " + when, brief: when, matters: true}
	case !t.axis.shows(t.v, r.MachineView):
		when := t.axis.offset(t.v, r.MachineView)
		c.remark = captionRemark{long: strings.TrimPrefix(t.detailOf(s, r).long+", "+when, ", "), brief: when, matters: true}
	default:
		c.remark = t.detailOf(s, r)
	}
	return c
}

// crashAfterRemark says what a disk operation has stored. That matters more than the crash after it, which has its own row.
func (t *Tree) crashAfterRemark(s *pane.Scene, r *machineRow, crash string) captionRemark {
	crash = s.Shown(crash)
	detail := t.detailOf(s, r).long
	return captionRemark{long: strings.TrimPrefix(detail+", "+crash, ", "), brief: cmp.Or(detail, crash), matters: true}
}

// wasAppliedBeforeRestart reports whether a copy was applied in an earlier life of its node, which may not have it applied now.
func wasAppliedBeforeRestart(v replay.View, m replay.MachineView) bool {
	return facts.IsKind(m, catalog.Entry) && facts.IsIn(m, catalog.Applied) && m.Life() < v.Node(m.Node()).Life
}

func hasFaultMark(m replay.MachineView) bool { return m.Fault().Verb != "" || m.IsHeld() }

// showsTracedRemoval reports whether an entry of dqlite is removed within the axis. It leaves the memory before it leaves the disk,
// so no other row has that moment.
func (t *Tree) showsTracedRemoval(m replay.MachineView) bool {
	return facts.IsKind(m, catalog.DqliteEntry) && m.Removed() && t.axis.has(m.Since())
}

// repeatsError reports whether the error of a row stands above it: that of a request next to its verdict, and that of its proposal.
func (t *Tree) repeatsError(r *machineRow) bool {
	if q := &t.request; q.Is != facts.NoVerdict && r.Machine == q.Last().Machine && r.Depth == 0 {
		return r.Failed()
	}
	return r.Parent >= 0 && facts.IsKind(r.MachineView, catalog.Apply) && r.Failed() && r.Reason() == t.rows[r.Parent].Reason()
}

// hasRawReason reports whether a lesson would quote the recorded reason for a denied vote or an injected crash. The headline, the
// table of voters or the slide says why in words.
func hasRawReason(v replay.View, m replay.MachineView) bool {
	isDenial := facts.IsKind(m, catalog.Vote) && facts.IsIn(m, catalog.Rejected)
	isInjectedCrash := facts.IsKind(m, catalog.Node) && catalog.ParseCrash(m.Text(catalog.AttrReason)).Cause == catalog.CrashInjected
	return facts.InLesson(v) && (isDenial || isInjectedCrash)
}

// isNeverStored reports whether a machine is a write that has reached no log. Its error then says all that became of it.
func isNeverStored(v replay.View, m replay.MachineView) bool {
	return facts.IsKind(m, catalog.Exec) && v.Outcome(m.Machine).Fate == replay.FateNeverStored
}

// stateOf names a machine's state. An operation that a user holds makes no progress in it, and one whose node went down has left it.
func stateOf(v replay.View, m replay.MachineView) string {
	if m.IsHeld() && m.Open() {
		return catalog.AttrHeld
	}
	if _, isForgotten := facts.ForgottenAt(v, m); isForgotten {
		return "lost"
	}
	if countsAsDelivered(v, m) {
		return catalog.Delivered
	}
	if latency.IsDoneBeforeCrash(m) {
		return strings.ToLower(catalog.Done)
	}
	if wasCutShort(v, m) {
		return "abandoned"
	}
	if facts.IsKind(m, catalog.Entry) && m.State() == catalog.EntryCompacted && m.StateBefore() == catalog.EntryReplaced {
		return stateName(m, catalog.EntryReplaced) // the snapshot may have another entry in its place
	}
	return stateName(m, m.State())
}

// wasCutShort reports whether a machine ended with its node. A stored entry survives that, and a trace may only lack the end.
func wasCutShort(v replay.View, m replay.MachineView) bool {
	if !m.Abandoned() || m.Interrupted() || v.Records().MissingEnds || m.Kind().Is(m.State(), sm.Final) {
		return false
	}
	return !facts.IsKind(m, catalog.Entry) || m.StateName() == catalog.Created
}

func stateName(m replay.MachineView, s sm.State) string {
	return grid.CleanFor(states.Name(m.Kind(), s), briefWidth)
}

// reasonRemark says why a machine has failed, or will.
func reasonRemark(s *pane.Scene, m replay.MachineView, why string) captionRemark {
	if facts.IsMessage(m) {
		if trip := facts.TripOf(s.View, m); trip.IsLost() {
			return lossRemark(s, trip)
		}
	}

	long := s.Shown(human.ClipError(why, copyWidth))
	brief := long
	if err, _, failed := m.Failure(); failed && replay.Refusal(err) != "" {
		brief = s.Shown(human.Clip(err, copyWidth)) // an error is shorter than its explanation
	} else if isForeign := failed && s.View.Records().AppTransport && catalog.ParseFailure(err) == ""; isForeign {
		if cause := human.ErrorCause(err); cause != err { // a real transport or store wraps it
			return captionRemark{long: long, brief: s.Shown(human.Clip(cause, copyWidth)), matters: true, mayBeCut: true}
		}
	}
	return captionRemark{long: long, brief: catalog.ShortReason(brief), matters: true, mayBeCut: true}
}

// detailOf says what a row is about, unless the row above has said so.
func (t *Tree) detailOf(s *pane.Scene, r *machineRow) captionRemark {
	detail := t.labels.of(s, r.MachineView).Detail
	says := func(m *replay.Machine) bool {
		return m != nil && strings.HasSuffix(t.labels.of(s, t.v.Of(m)).What, detail)
	}
	parentSaysIt := r.Parent >= 0 && says(t.rows[r.Parent].Machine)
	entrySaysIt := r.Entry != r.Machine && says(r.Entry) // that row may be folded
	isRepeated := parentSaysIt || entrySaysIt
	switch kind := r.Kind().Model(); {
	case isRepeated && kind != catalog.Meta: // "entry 6", "disk write entry 6"
		return captionRemark{}
	case kind == catalog.Entry:
		return captionRemark{long: detail, mayBeCut: true}
	case s.Names || detail == "":
		return captionRemark{long: detail}
	}

	bytes := r.MachineView.Payload()
	if bytes.Arrived > 0 {
		return captionRemark{long: detail, brief: fmt.Sprintf("%d %%", 100*bytes.Arrived/bytes.Size), matters: true}
	}
	isImplied := r.Entry != nil && facts.IsMessage(r.MachineView) && bytes.Amount() == "" // it carries the entry above it
	return captionRemark{long: detail, brief: bytes.Amount(), isMinor: isImplied}
}

// waitCaption returns the caption of a wait. Its remark completes its name.
func waitCaption(s *pane.Scene, w *latency.WaitRow) lineCaption {
	c := lineCaption{depth: 1, name: strings.TrimSpace(latency.WaitsFor)}
	c.remark = captionRemark{long: s.Shown(w.Noun()), brief: s.Shown(w.ShortNoun()), matters: true, mayBeCut: true}
	if s.Names && w.IsForOne() {
		c.remark.long = grid.Clean(w.Operation().Name())
		c.remark.brief = c.remark.long
	}
	if w.Faulted() {
		c.remark.long += " " + string(theme.Fault)
		c.remark.brief += " " + string(theme.Fault)
	}
	return c
}

// captionWidths are the columns that captions take.
type captionWidths struct {
	names int // with their marks and states
	brief int // and with the brief remarks that matter
	long  int // and with all long remarks

	isRequest bool // people step through it, so its remarks should not move the axis
}

// add makes room for a caption. The sign of a move always gets room, or the axis would move at every step.
func (w *captionWidths) add(c *lineCaption) {
	most := nameWidth
	if c.isCommand {
		most = briefWidth
	}

	names := c.indent() + min(grid.Width(c.name), most) + grid.Width(c.marks) + len(c.foldSign(true))
	if c.state != "" {
		names += 1 + max(stateWidth, 2+grid.Width(c.state))
	}
	with := func(remark string, most int) int {
		if remark == "" {
			return names
		}
		return names + grid.Width(c.remarkLead()) + min(grid.Width(remark), most)
	}

	w.names = max(w.names, names)
	w.brief = max(w.brief, names)
	if c.remark.matters {
		w.brief = max(w.brief, with(c.remark.brief, briefWidth))
	}
	w.long = max(w.long, w.brief, with(c.remark.long, longWidth))
}

func (c *lineCaption) indent() int { return indent * min(c.depth, depthShown) }

// foldSign returns the sign for the folded rows, or "".
func (c *lineCaption) foldSign(brackets bool) string {
	switch {
	case c.folded == 0:
		return ""
	case brackets:
		return " [+" + strconv.Itoa(c.folded) + "]"
	}
	return " +" + strconv.Itoa(c.folded)
}

// move returns what stands before the state of a machine that has just moved.
func (c *lineCaption) move() string {
	if !c.hasMoved && !c.hasNewsInside {
		return ""
	}
	return string(theme.MovedTo) + " "
}

// columnSpan is the columns from one up to another.
type columnSpan struct{ from, to int }

func (s columnSpan) has(x int) bool { return s.from <= x && x < s.to }

// draw draws a caption on a canvas of one row, and returns where its fold sign is.
func (c *lineCaption) draw(in grid.Canvas) (fold columnSpan) {
	end, _ := in.Size()
	nameStyle, stateStyle := theme.Ink, theme.Soft
	if c.move() != "" {
		nameStyle = theme.Strong
	}
	if c.hasMoved {
		stateStyle = theme.Change
	}
	foldStyle := theme.Soft
	if c.hasNewsInside && !c.hasMoved { // the arrow is about those rows, and not about the state
		foldStyle = theme.Change
	}

	state := grid.Width(c.state)
	last := end - state - min(1, state) // the column after the other words

	x := c.indent()
	x = in.Cut(x, 0, last-x-grid.Width(c.marks)-grid.Width(c.move()), nameStyle, c.name)
	if c.isFound {
		in.Mark(c.indent(), 0, x-c.indent(), theme.Found|grid.Underline)
	}
	x = in.Text(x, 0, theme.Strong, c.marks)

	is := c.fit(last-x, end-stateWidth-1-x)
	x = c.drawRemark(in, x, is.remark, is.remarkWidth)
	fold.from = x + 1
	x = in.Text(x, 0, foldStyle, is.fold)
	fold.to = x

	// The state keeps its column, unless the words before it need the room.
	x = min(max(x+1+grid.Width(is.move), end-stateWidth), end-state)
	in.Right(x, 0, theme.Change, is.move)
	in.Text(x, 0, stateStyle, c.state)
	return fold
}

// captionExtras are the words between the name and the state that have room.
type captionExtras struct {
	move, fold, remark string
	remarkWidth        int
}

// fit chooses the extras for some room. Within the room that is spare, they do not move the state. Each extra only appears
// once all before it have, so none gives way to another one in a wider pane.
func (c *lineCaption) fit(room, spare int) (is captionExtras) {
	if c.state == "" {
		spare = room
	}
	take := func(text string) bool {
		room -= grid.Width(text)
		spare -= grid.Width(text)
		return room >= 0
	}
	if !take(c.move()) {
		return is
	}
	is.move = c.move()
	if !take(c.foldSign(false)) {
		return is
	}
	is.fold = c.foldSign(false)

	const brackets = "[]"
	if c.remark.isMinor && c.folded > 0 {
		if !take(brackets) {
			return is
		}
		is.fold = c.foldSign(true)
	}

	take(c.remarkLead())
	shortest := cmp.Or(c.remark.brief, c.remark.long)
	switch {
	case grid.Fits(c.remark.long, spare), c.remark.long == "":
		is.remark = c.remark.long
	case c.remark.isMinor:
	case grid.Fits(shortest, room), c.remark.mayBeCut && room >= cutMin:
		is.remark = shortest
	}
	is.remarkWidth = min(grid.Width(is.remark), room)

	if is.remark == c.remark.long && is.remarkWidth+len(brackets) <= spare {
		is.fold = c.foldSign(true)
	}
	return is
}

// remarkLead returns what stands before the remark. Without a colon, "to n1: n2 went down" would seem to name two receivers.
func (c *lineCaption) remarkLead() string {
	switch {
	case c.remark.long == "":
		return ""
	case c.isMishap && c.marks == "":
		return ": "
	}
	return " "
}

// drawRemark draws a form of the remark in w columns after column x, and returns the next column.
func (c *lineCaption) drawRemark(in grid.Canvas, x int, text string, w int) int {
	if text == "" {
		return x
	}
	style := theme.Soft
	switch {
	case c.isDeciding:
		style = theme.Strong
	case c.isMishap:
		style = theme.Bad
	case c.state == "": // the remark of a wait is a part of its name
		style = theme.Ink
	}
	x = in.Text(x, 0, theme.Ink, c.remarkLead())
	return in.Cut(x, 0, w, style, text)
}

// labelCache remembers the labels of machines. Between two frames, only a few change.
type labelCache map[*replay.Machine]cachedLabel

type cachedLabel struct {
	narrate.MachineLabel
	events int // of the machine
	names  bool
}

const labelsMax = 1000

func (l labelCache) of(s *pane.Scene, m replay.MachineView) narrate.MachineLabel {
	is := cachedLabel{events: len(m.Events()), names: s.Names}
	if old := l[m.Machine]; old.events == is.events && old.names == is.names {
		return old.MachineLabel
	}
	if is.names {
		is.MachineLabel = namesOf(m)
	} else {
		is.MachineLabel = narrate.LabelOf(s.View, m.Machine)
	}
	is.What, is.Detail = s.Shown(is.What), s.Shown(is.Detail)
	if len(l) >= labelsMax {
		clear(l)
	}
	l[m.Machine] = is
	return is.MachineLabel
}

// namesOf returns the label with the name that commands use.
func namesOf(m replay.MachineView) narrate.MachineLabel {
	return narrate.MachineLabel{What: human.Clip(m.Name(), copyWidth), Detail: human.Clip(m.About(), copyWidth)}
}
