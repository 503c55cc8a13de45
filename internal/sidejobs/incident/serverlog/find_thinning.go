package serverlog

import (
	"slices"
	"sort"
	"strings"
	"sync"
	"time"
)

// maxNeighbors is how many lines remain on each side of one that is kept, if there is room.
const maxNeighbors = 50

// thin replaces the settled lines that no finder needs by counts. It gets their classes.
func (t *chapterRunner) thin(classes []lineClass) {
	old := t.lines.before(t.settling)
	keepAsBounds(old[0], old.last())
	for _, f := range t.story.Findings {
		for _, cited := range f.Events {
			if e := old.from(cited.order).first(); e != nil {
				e.kept = true
			}
		}
	}
	for _, c := range t.allChronicles() {
		c.thinReigns(t.settling, t.clashes)
	}
	keepNeighbors(old, t.budget/16)
	t.countSimilar(old, classes)

	lines := make(eventList, 0, len(t.lines))
	for i, e := range old {
		if classes[i].counted {
			t.unused = append(t.unused, e)
		} else {
			lines = append(lines, e)
		}
	}
	t.lines = append(lines, t.lines[len(old):]...)
	thinned := thinnedGaps(t.lines)
	for _, v := range t.logs {
		v.dropGaps(thinned[v.Name])
	}
}

// thinReigns drops the old reigns that have no lines left, and keeps the lines that the others refer to.
func (c *chronicle) thinReigns(settling int, clashes map[uint64]bool) {
	n := sort.Search(len(c.reigns), func(i int) bool { return c.reigns[i].start().order >= settling })
	var remain []*leaderReign
	for i, r := range c.reigns[:n] {
		isRecent := i >= n-maxLosses || i >= n-maxLogs && c.reigns[n-1].start().At.Sub(r.start().At) < 2*time.Minute
		isCited := r.end != nil && r.end.kept || slices.ContainsFunc(r.lines, func(e *Event) bool { return e.kept })
		if r.open(settling) || isRecent || isCited || clashes[r.term] {
			remain = append(remain, r)
		}
	}

	c.reigns = append(remain, c.reigns[n:]...)
	for i, r := range remain {
		keepLines(r.start(), r.lines.last(), r.left, r.end, r.cause, r.next.won())
		if r.next != nil && !slices.Contains(c.reigns[i:], r.next) { // only its start remains
			r.next = &leaderReign{leader: r.next.leader, term: r.next.term, lines: eventList{r.next.start()}}
		}
	}
}

// keepNeighbors keeps the lines around those that are kept, as many as fit into a budget.
func keepNeighbors(lines eventList, budget int) {
	distances := make([]int, len(lines))
	kept := -maxNeighbors - 1
	for i, e := range lines {
		if e.kept {
			kept = e.order
		}
		distances[i] = e.order - kept
	}
	var weights [maxNeighbors + 1]int
	for i, e := range slices.Backward(lines) { // the last one is kept
		if e.kept {
			kept = e.order
		}
		if distances[i] = min(distances[i], kept-e.order); distances[i] <= maxNeighbors {
			weights[distances[i]] += e.weight()
		}
	}
	reach := 0
	for ; reach < maxNeighbors && weights[reach+1] <= budget; reach++ {
		budget -= weights[reach+1]
	}
	for i, e := range lines {
		e.kept = distances[i] <= reach
	}
}

// similarityKey is what the finders can tell lines apart by, without their numbers. It lacks what they can change: the role and the marks.
type similarityKey struct {
	lineTopic
	reason                  Reason
	peer, leader, level     string
	rare, preVote, termless bool
	short                   bool // see shortLease
	index, tally            uint8
}

// lineTopic is the lines of a server that say the same.
type lineTopic struct {
	server string
	kind   Kind
	words  string
}

func similarityKeyOf(e *Event, words wordsOfLine) similarityKey {
	return similarityKey{
		lineTopic: lineTopic{e.Server, e.Kind, words.text}, rare: words.rare, reason: e.Reason, peer: e.Peer, leader: e.Leader, level: e.Line.Level,
		preVote: e.PreVote, termless: e.Term == 0, short: e.Silence <= defaultLease/2,
		index: uint8(min(e.Index, 2)), tally: uint8(min(e.Tally, 3)),
	}
}

// blur removes what few rules ask for.
func (l *similarityKey) blur() {
	l.short = false
	if l.kind != HeartbeatTimeout && l.leader != "" {
		l.leader = "any"
	}
}

// lineClass stands for the lines that similarityKeyOf gives the same key.
type lineClass struct {
	number  uint32
	rare    bool // see wordsOfLine
	counted bool // another event now stands for the line
}

// classify returns the class of each line. It can run next to the finders, because each line already has its words.
func classify(lines eventList, words int, crowded bool) []lineClass {
	classes := make([]lineClass, len(lines))
	numbers := map[similarityKey]uint32{}
	for i, words := range commonWords(lines, words) {
		key := similarityKeyOf(lines[i], words)
		if crowded {
			key.blur()
		}

		number, ok := numbers[key]
		if !ok {
			number = uint32(len(numbers))
			numbers[key] = number
		}
		classes[i] = lineClass{number: number, rare: words.rare}
	}
	return classes
}

// countSimilar thins the stretches between the lines that no count may reach past. The last line is one of those.
func (t *chapterRunner) countSimilar(lines eventList, classes []lineClass) {
	var ends []int
	for i, e := range lines {
		if e.bounds || e.kept && !t.crowded {
			ends = append(ends, i)
		}
	}

	var wg sync.WaitGroup
	for share := range uint32(classShares) {
		wg.Go(func() {
			start := 0
			for _, end := range ends {
				t.countStretch(lines[start:end], classes[start:end], lines[end].At, share)
				start = end + 1
			}
		})
	}
	wg.Wait()
}

// classShares is how many cores divide the classes among them.
const classShares = 2

// countStretch leaves the first and the last of similar lines, and an event that counts those between them.
// A line whose repeats go on after the end remains as it is, so no count reaches past a line that is kept.
func (t *chapterRunner) countStretch(lines eventList, classes []lineClass, end time.Time, share uint32) {
	type trio struct{ middle, last int } // indexes; 0 until there is such a line
	type similar struct {
		class uint32
		marks lineMark
		role  Role
	}
	trios := map[similar]*trio{}
	for i, e := range lines {
		if classes[i].number%classShares != share || e.kept || e.Until.After(end) {
			continue
		}

		marks := e.marks &^ beginsRun // among settled lines, the bounds say where a run begins
		key := similar{classes[i].number, marks, e.Role}
		if t.crowded && key.role != Leader { // few rules ask for the others
			key.role = ""
		}
		switch t := trios[key]; {
		case t == nil:
			trios[key] = &trio{}
		case t.middle == 0:
			t.middle = i
		case t.last == 0:
			t.last = i
		default:
			lines[t.middle].count(lines[t.last], !classes[i].rare)
			classes[t.last].counted = true
			t.last = i
		}
	}
}

// differing replaces what the lines of an event do not have in common.
const differing = "(the lines differ)"

// count makes e stand for a later event too. It then says only what both do.
func (e *Event) count(other *Event, sameWords bool) {
	e.absorb(other)
	e.Thinned = true
	switch {
	case sameWords, e.Line.Text == differing, wordsOf(e) == wordsOf(other):
	case withoutDigits(attemptOf(e)) != withoutDigits(attemptOf(other)):
		e.Err, e.gist, e.words, e.Line.Text = "", "", "", differing
	case !strings.HasSuffix(e.Line.Text, differing):
		e.Err, e.gist, e.words, e.Line.Text = "", "", "", attemptOf(e)+": "+differing
	}
	wordsOf(e) // see classify
}

// wordsOf returns what a line says beyond its kind. It remembers its result.
func wordsOf(e *Event) string {
	switch {
	case e.words != "":
	case e.Crash != nil:
		e.words = e.Crash.Program + " " + withoutDigits(rootErrorOf(e))
	case e.Kind == Other, e.Kind == AppError:
		e.words = withoutDigits(attemptOf(e) + ": " + rootErrorOf(e))
	case e.Err != "":
		e.words = attemptOf(e) + rootErrorOf(e)
	}
	return e.words
}

// maxWords is chapterRunner.words while there is room.
const maxWords = 24

// wordsOfLine is the words by which a line is counted.
type wordsOfLine struct {
	text string
	rare bool // so they are not all of its words
}

// commonWords returns the words of each line. If too many differ, the rare ones lose their error, or else everything.
func commonWords(lines eventList, most int) []wordsOfLine {
	words, all := make([]string, len(lines)), make([]wordsOfLine, len(lines))
	for i, e := range lines {
		words[i] = wordsOf(e)
		all[i].text = words[i]
	}
	rare := rareWords(lines, words, most)
	if rare == nil {
		return all
	}
	clear(words)
	for _, i := range rare {
		words[i] = withoutDigits(attemptOf(lines[i]))
		all[i] = wordsOfLine{words[i], true}
	}
	for _, i := range rareWords(lines, words, most) {
		all[i].text = ""
	}
	return all
}

// rareWords returns the indexes of the words that are not among the most frequent ones of their server and kind.
func rareWords(lines eventList, words []string, most int) (rare []int) {
	if !hasMoreThan(most, words) {
		return nil
	}

	counts := map[lineTopic]int{}
	var topics []lineTopic
	for i, e := range lines {
		if words[i] != "" {
			t := lineTopic{e.Server, e.Kind, words[i]}
			if counts[t] += e.Count; len(counts) > len(topics) {
				topics = append(topics, t)
			}
		}
	}
	slices.SortStableFunc(topics, func(a, b lineTopic) int { return counts[b] - counts[a] })
	isRare, taken := map[lineTopic]bool{}, map[lineTopic]int{}
	for _, t := range topics {
		all := lineTopic{server: t.server, kind: t.kind}
		if taken[all]++; taken[all] > most {
			isRare[t] = true
		}
	}
	for i, e := range lines {
		if len(isRare) > 0 && isRare[lineTopic{e.Server, e.Kind, words[i]}] {
			rare = append(rare, i)
		}
	}
	return rare
}

// hasMoreThan reports whether more than n of some words differ.
func hasMoreThan(n int, words []string) bool {
	seen := map[string]bool{}
	for _, w := range words {
		if w != "" && !seen[w] {
			seen[w] = true
		}
		if len(seen) > n {
			return true
		}
	}
	return false
}

// thinnedGaps returns for each server the times in which its lines are only counted.
func thinnedGaps(lines eventList) map[string][]Gap {
	all := map[string][]Gap{}
	for _, e := range lines {
		if e.Thinned {
			v := Server{Gaps: all[e.Server]}
			v.addGap(e.At, e.Until, GapThinned)
			all[e.Server] = v.Gaps
		}
	}
	return all
}

// dropGaps removes the gaps that lie within thinned ones, except the first of each cause.
func (s *Server) dropGaps(thinned []Gap) {
	around, seen := Server{Gaps: thinned}, map[GapCause]bool{}
	s.Gaps = slices.DeleteFunc(s.Gaps, func(g Gap) bool {
		first := !seen[g.Why]
		seen[g.Why] = true
		in := around.gapsIn(g.From.Add(-1), g.To.Add(1))
		return !first && len(in) > 0 && !in[0].From.After(g.From) && !in[0].To.Before(g.To)
	})
}
