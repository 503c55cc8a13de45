package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

// law is something that holds wherever the user goes.
type law string

const (
	keyWorks         law = "an offered key works"
	dimKeyRefuses    law = "a dim key changes nothing"
	backspaceReturns law = "backspace returns"
	escReturns       law = "esc returns"
	causeIsAbove     law = "causes are above effects"
	timeIsPositive   law = "no time is negative"
	oneNumber        law = "one moment, one number"
	leadsBack        law = "all is listed and leads back"
	hasDiskWork      law = "a tree has its disk work"
	stepIsTold       law = "a step is told"
	headlineFits     law = "the headline fits"
	hitIsOpened      law = "a hit is opened"
	replayIsSame     law = "a replay looks the same"
	clickIsKey       law = "a click equals its key"
	followersShow    law = "each follower has a row or is counted"
)

var lawsOfEveryCrawl = []law{
	keyWorks, dimKeyRefuses, backspaceReturns, escReturns, causeIsAbove, timeIsPositive, leadsBack, hasDiskWork, stepIsTold,
	headlineFits, hitIsOpened, clickIsKey, doubleClickIsEnter, filterKeepsTree, followersShow,
}

var (
	negativeTime = regexp.MustCompile(`(at|after|for|took) [−-]\d[\d.]* ?\S*s`)
	stateMoment  = regexp.MustCompile(`([a-z-]+)(?: [●✓✗])? at (−?[\d.]+ (?:µs|ms|s))\b`)
	namedWrite   = regexp.MustCompile(`set \S+ [\w-]+`)
	rowWord      = regexp.MustCompile(`[\w.]+`)

	followerCount = regexp.MustCompile(`\+(\d+) follower`)
	sharedRow     = regexp.MustCompile(`[├└] Append\S* to (\d+) nodes`)
	scrolledRows  = regexp.MustCompile(`rows (\d+)–(\d+) of (\d+)`)
)

func unless(holds bool, fault string) string {
	if holds {
		return ""
	}
	return fault
}

func difference[T comparable](got, want T) string {
	return unless(got == want, fmt.Sprintf("got %+v, want %+v", got, want))
}

func (c *cockpit) rowsOf(r grid.Rect) string {
	return strings.Join(strings.Split(c.screen(), "\n")[r.Y:r.Y+r.H], "\n")
}

// cursorAt returns the row of the screen that has the cursor. y is -1 if there is none.
func (c *cockpit) cursorAt() (y int, text string) {
	for y, row := range strings.Split(c.screen(), "\n") {
		if strings.HasPrefix(row, "›") {
			return y, row
		}
	}
	return -1, ""
}

// labelColumn returns a column in the label of a row. That is after its branch, on which a click folds.
func labelColumn(row string) int {
	if branch := strings.IndexAny(row, "├└"); branch >= 0 {
		return grid.Width(row[:branch]) + 2
	}
	return 6
}

func (c *cockpit) clicksAt(x, y int) *cockpit {
	c.tell(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft})
	c.frame()
	return c
}

// sight is a place with the first words of the cursor's row.
type sight struct {
	whereabouts
	row string
}

func (c *cockpit) sight() sight {
	const labelWidth = 30
	_, row := c.cursorAt()
	label := []rune(row + strings.Repeat(" ", labelWidth))[:labelWidth]
	return sight{c.whereabouts(), strings.Join(rowWord.FindAllString(string(label), -1), " ")}
}

// look is what a replay must have in common with the past of its run.
type look struct {
	sight
	headline string
}

func (c *cockpit) headlineWords() string {
	c.frame()
	return strings.Join(strings.Fields(c.rowsOf(c.layout().headline)), " ")
}

// checkPlace checks a row. Keys that do not depend on the row are only tried on the first one of a page.
func (k *crawler) checkPlace(row crawlRow, isFirst bool) {
	k.checkScreen(row.path)
	k.checkOfferedKeys(row, isFirst)
	k.checkWaysBack(row, isFirst)
	k.checkClicks(row, isFirst)
	k.checkOpened(row, isFirst)
	if isFirst {
		k.checkSteps(row)
	}
}

func (k *crawler) checkOfferedKeys(row crawlRow, isFirst bool) {
	const (
		ending = "q u ?" // these leave the run, or cover it
		ofRows = "enter f R i backspace"
	)

	c := k.at(row.path)
	from, screen := c.sight(), c.screen()
	for _, span := range c.offered() {
		key := strings.Fields(span.key)[0]
		needsStacks := row.view == viewSource && runKey(key) == nil
		if hasWord(ending, key) || needsStacks || !isFirst && !hasWord(ofRows, key) {
			continue
		}

		c := k.at(row.then(key))
		if span.isDim {
			k.check(dimKeyRefuses, row.then(key), difference(c.whereabouts(), from.whereabouts))
			continue
		}

		k.check(keyWorks, row.then(key), unless(c.hasDone(key, span.does, from.whereabouts, screen), "it does not "+span.does))
		if c.dialog() != nil && row.page != pageRecap && row.view != viewMessages { // there, a key first selects what it acts on
			k.check(escReturns, row.then(key, "esc"), difference(c.walks("esc").sight(), from))
		}
	}
}

// hasDone reports whether a key has done what the last row said.
func (c *cockpit) hasDone(key, words string, from whereabouts, screen string) bool {
	to := c.whereabouts()
	pages := map[string]viewPage{"live view": pageLive, "voters": pageVoters, "tree": pageTree, "outcome": pageRecap, "disk": pageLists}
	if page, ok := pages[words]; ok {
		return to.page == page
	}

	switch key {
	case "s", "f", "]", "e":
		if isInVain := strings.HasPrefix(c.message(), "the clock stays: "); isInVain {
			return to == from
		}
		return to.events > from.events || to.now > from.now
	case "[":
		return to.events < from.events || to.now < from.now
	case "space", "R":
		return c.running() || to.events != from.events
	case "+":
		return strings.HasPrefix(c.message(), "pace: ")
	case "end":
		return c.position().atEnd
	case "w", "x", "X", "L", ":", "/", "|":
		return c.dialog() != nil && !strings.Contains(c.dialogText(), "Not possible")
	case "i", "tab":
		return to.focus != from.focus
	case "H": // a recording asks first
		return !c.complains() && (to.events > from.events || strings.Contains(c.screen(), "press H again"))
	}
	return !c.complains() && (to != from || c.message() == "" && c.screen() != screen)
}

func (k *crawler) checkWaysBack(row crawlRow, isFirst bool) {
	moves := []string{"enter"}
	if isFirst {
		moves = append(moves, "p", "d", "O", "i", "tab", "3", "E", "{", "/election", ":zoom 1.1s 1.3s")
	}

	from := k.at(row.path).sight()
	for _, move := range moves {
		c := k.at(row.then(move))
		to := c.whereabouts()
		to.selected = from.selected
		isElsewhere := to != from.whereabouts || move[0] == ':' && !c.complains()
		if !isElsewhere || c.dialog() != nil || c.branchNumber() > 1 && k.way != crawlBranch {
			continue
		}

		escapeEnds := c.escapeEndsSomething() || to.focus == regionExplain && to.page != from.page // it only closes the inspector
		k.check(backspaceReturns, row.then(move, "backspace"), difference(c.walks("backspace").sight(), from))
		if !escapeEnds {
			k.check(escReturns, row.then(move, "esc"), difference(k.at(row.then(move, "esc")).sight(), from))
		}
	}
}

func (k *crawler) checkClicks(row crawlRow, isFirst bool) {
	c := k.at(row.path)
	y, text := c.cursorAt()
	crumbs, crumbsY, logsX := c.breadcrumbs(), c.layout().crumbs.Y, c.columnOfView(viewLogs)
	equals := func(key string, x, y int) {
		want := k.at(row.then(key)).sight()
		k.check(clickIsKey, row.then("click for "+key), difference(k.at(row.path).clicksAt(x, y).sight(), want))
	}

	if before, _, isFolded := strings.Cut(text, "[+"); isFolded {
		equals("right", grid.Width(before)+1, y)
	}
	if isFirst {
		equals("2", logsX+1, 0)
	}
	if isFirst && len(crumbs) > 1 {
		equals("p", crumbs[len(crumbs)-2].from, crumbsY)
	}

	// The row that the cursor has come from has this one on the screen, unless that has scrolled or unfolded.
	above := row.path[:len(row.path)-1]
	if isFirst || y < 0 || row.view != viewTree || row.page == pageRecap || k.at(above).line(y) != " "+strings.TrimPrefix(text, "›") {
		return
	}
	inLabel := labelColumn(text)
	opened := k.at(row.then("enter")).whereabouts()
	c = k.at(above).clicksAt(inLabel, y)
	k.check(clickIsKey, above.then("click"), difference(c.whereabouts(), row.whereabouts))
	k.check(clickIsKey, above.then("double click"), difference(c.clicksAt(inLabel, y).whereabouts(), opened))
}

// checkSteps checks that the sentence of "now" names a node of the step, or a write.
func (k *crawler) checkSteps(row crawlRow) {
	for _, key := range []string{"s", "["} {
		c := k.at(row.then(key))
		t, last := c.at().Timeline(), c.at().Events()-1
		if last < 0 || last+1 == row.events || t.EventJSON(last, false).Type == "command" {
			continue
		}

		_, told, _ := strings.Cut(c.rowsOf(c.layout().words), "●")
		isTold := false
		for i := last; i >= 0 && t.Event(i).At == t.Event(last).At; i-- {
			e := t.EventJSON(i, false)
			isTold = isTold || e.Node != "" && strings.Contains(told, e.Node) || e.Kind == "exec" && strings.Contains(told, "set ")
		}
		k.check(stepIsTold, row.then(key), unless(isTold, "now is about something else"))
	}
}

// checkScreen has the laws that need no key.
func (k *crawler) checkScreen(at path) {
	c := k.at(at)
	w := c.whereabouts()
	k.check(timeIsPositive, at, negativeTime.FindString(c.screen()))

	if selected := k.ops[w.selected.Machine]; selected != nil && w.page == pageTree {
		for _, said := range stateMoment.FindAllStringSubmatch(c.rowsOf(c.layout().status), -1) {
			moment := selected.name + " " + said[1]
			if known, isKnown := k.numbers[moment]; isKnown {
				k.check(oneNumber, at, difference(said[2], known))
			}
			k.numbers[moment] = said[2]
		}
	}

	if subject := k.ops[w.subject]; subject != nil {
		k.check(headlineFits, at, k.headlineFault(subject, c.headlineWords()+" "+c.rowsOf(c.layout().notices)))
	}

	if w.page == pageTree && facts.IsKind(c.subject(), catalog.Exec) {
		k.check(followersShow, at, c.followerFault())
	}

	if last := len(at) - 1; at[last][0] == '/' || last > 0 && at[last-1][0] == '/' && len(at[last]) == 1 {
		k.checkHit(at, c)
	}

	seen, key := look{c.sight(), c.headlineWords()}, strings.Join(at, " ")
	if past, ok := k.looks[key]; ok && k.way == crawlReplay && !k.comesFromWholeList(at) {
		k.check(replayIsSame, at, difference(seen, past))
	}
	if k.way == crawlPast {
		k.looks[key] = seen
	}
}

// comesFromWholeList reports whether a path has been on a list of a whole recording. The past of a live run lists nothing later.
func (k *crawler) comesFromWholeList(at path) bool {
	isOnLists := len(at) >= len(lists) && slices.Equal(at[:len(lists)], lists)
	if !isOnLists {
		return false
	}

	page := len(lists)
	for page < len(at) && at[page] == "right" {
		page++
	}
	return strings.Contains(k.at(at[:page]).headlineWords(), "The list covers the whole recording.")
}

// followerFault says how the tree of a write miscounts the nodes to which its entry was sent, or returns "".
func (c *cockpit) followerFault() string {
	c.frame()
	v := c.at()
	tree, _, _ := strings.Cut(c.rowsOf(c.layout().subject), " meanwhile") // the messages of later leaders follow
	entry := v.Of(v.Outcome(c.subject().Machine).Entry)
	if !entry.Known() {
		return ""
	}

	lacksRow := map[string]bool{}
	for effect := range entry.EffectsBack {
		if message := v.Of(effect.Machine); facts.IsKind(message, catalog.AppendRPC) {
			_, to, _ := message.Ends()
			if !regexp.MustCompile(`[├└] Append\S* to [\w, ]*\b` + to + `\b`).MatchString(tree) {
				lacksRow[to] = true
			}
		}
	}

	number := func(pattern *regexp.Regexp, group int) (n int) {
		if found := pattern.FindStringSubmatch(tree); found != nil {
			n, _ = strconv.Atoi(found[group])
		}
		return n
	}
	counted := number(followerCount, 1)
	scrolledOut := max(0, number(scrolledRows, 1)-1) + number(scrolledRows, 3) - number(scrolledRows, 2)
	isRight := counted <= len(lacksRow) && len(lacksRow) <= counted+number(sharedRow, 1)+scrolledOut
	return unless(isRight, fmt.Sprintf("%d followers have no row, but it counts %d", len(lacksRow), counted))
}

// headlineFault says how a headline fails to be about its subject, or returns "".
func (k *crawler) headlineFault(subject *operation, headline string) string {
	name := subject.node
	_, peer, hasPeer := strings.Cut(subject.subject, ">")
	switch subject.kind {
	case "exec", "apply":
		name = strings.ReplaceAll(subject.label, "=", " ")
	case "entry":
		_, index, _ := strings.Cut(subject.subject, "/")
		name = "ntry " + index
	}
	if !strings.Contains(headline, name) && !(hasPeer && strings.Contains(headline, peer)) {
		return "it lacks " + name
	}
	if subject.kind != "entry" && subject.kind != "append" {
		return ""
	}

	for _, named := range namedWrite.FindAllString(headline, -1) {
		if !slices.ContainsFunc(k.ops.requestsOf(subject), func(op *operation) bool { return op.label == named }) {
			return "it names " + named
		}
	}
	return ""
}

func (k *crawler) checkHit(at path, c *cockpit) {
	last := c.at().Timeline().EventJSON(c.at().Events()-1, false)
	w := c.sight()
	if last.Type == "command" && w.subject == 0 { // it has no tree
		return
	}

	showsElection := w.page == pageVoters || strings.Contains(w.row, "election")
	k.check(hitIsOpened, at, unless(w.subject != 0 && (showsElection || !slices.Contains(at, "/election")), "it is not open"))
}

// checkOrder checks that no row of a tree hangs below one of its effects.
func (k *crawler) checkOrder(rows []crawlRow) {
	if len(rows) == 0 || rows[0].page != pageTree {
		return
	}

	// The cursor has gone down first, and then up.
	rows = slices.Clone(rows)
	height := func(r crawlRow) int {
		count := func(key string) int { return len(slices.DeleteFunc(r.then(), func(k string) bool { return k != key })) }
		return count("down") - count("up")
	}
	slices.SortFunc(rows, func(a, b crawlRow) int { return height(a) - height(b) })

	depth := func(r crawlRow) int {
		return slices.IndexFunc([]rune(r.text), func(sign rune) bool { return sign == '├' || sign == '└' })
	}
	for i, row := range rows {
		parent := i - 1
		for parent >= 0 && depth(rows[parent]) >= depth(row) {
			parent--
		}
		if parent < 0 {
			continue
		}

		above, below := k.ops[rows[parent].selected.Machine], k.ops[row.selected.Machine]
		if above != nil && below != nil && !k.isListedWrite(row) {
			k.check(causeIsAbove, row.path, unless(!above.comesFrom(below), below.name+" hangs below "+above.name))
		}
	}
}

// isListedWrite reports whether a row is a write below its entry, in the list of what a disk operation has on it.
func (k *crawler) isListedWrite(r crawlRow) bool {
	subject, selected := k.ops[r.subject], k.ops[r.selected.Machine]
	return subject != nil && hasWord("append compact snapshot", subject.kind) && selected.kind == "exec"
}

// checkOperations opens each request, entry and disk operation.
func (k *crawler) checkOperations() {
	listed := map[string]bool{}
	for list := 1; list <= 3; list++ {
		inList := lists.then(slices.Repeat([]string{"right"}, list)...)
		if k.way == crawlLong { // a plain list only has what is loaded
			inList = inList.then(":filter not kind:node")
		}
		for _, row := range k.rows(inList, len(k.ops)) {
			if op := k.ops[row.selected.Machine]; op != nil {
				listed[op.name] = true
			}
		}
	}

	for _, op := range k.ops.ofKinds("exec", "entry", "append", "truncate", "meta", "compact") {
		opened := path{":root " + op.name}
		k.check(leadsBack, opened, unless(listed[op.name], "it is in no list"))
		if k.isNew("operation", k.classOf(op.id)) {
			k.inOwnTest(func() { k.checkOperation(op, opened) })
		}
	}
}

func (k *crawler) checkOperation(op *operation, opened path) {
	const rowsMax = 40
	rows := k.rows(opened, rowsMax)
	k.checkOrder(rows)
	k.checkScreen(opened)

	if write := op.diskWrite(); write != nil {
		hasRow := slices.ContainsFunc(rows, func(r crawlRow) bool { return r.selected.Machine == write.id })
		k.check(hasDiskWork, opened, unless(hasRow && rows[0].selected.Machine == op.id, "it lacks "+write.name))
	}

	if requests := k.ops.requestsOf(op); len(requests) > 0 {
		c := k.at(opened)
		for range rowsMax {
			if subject := k.ops[c.whereabouts().subject]; subject == nil || subject.kind == "exec" {
				break
			}
			c.walks("p")
		}
		k.check(leadsBack, opened, unless(slices.Contains(requests, k.ops[c.whereabouts().subject]), "p leads to another request"))
	}

	for _, row := range rows {
		if strings.Contains(row.text, "[+") {
			k.check(timeIsPositive, row.then("right"), negativeTime.FindString(k.at(row.then("right")).screen()))
		}
	}
}
