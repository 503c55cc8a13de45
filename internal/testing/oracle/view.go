package oracle

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// screenChecks apply to view 1, whatever its subject is.
var screenChecks = []check{
	{"no cursor", noCursor},
	{"empty heading", emptyHeading},
	{"raw syntax in prose", rawSyntax},
	{"wrong holders on the board", wrongHolders},
	{"failed write is not the subject", writeReplaced},
}

// writeChecks apply to the sentences about a write that is the subject.
var writeChecks = []check{
	{"wrong fate", wrongFate},
	{"no verdict", noVerdict},
	{"broken promise", brokenPromise},
	{"wrong answer", wrongAnswer},
	{"wrong time", wrongTime},
	{"wrong copies", wrongCopies},
	{"wrong data not said", wrongDataUnsaid},
	{"reason in the wrong order", wrongOrder},
	{"cause not in prose", causeNotInProse},
	{"cause nowhere on the screen", causeNotOnScreen},
	{"fault of a pair not in prose", pairNotInProse},
	{"crash of a plan not in prose", planNotInProse},
	{"rewind needs more than a cut", rewindTooShort},
	{"harmless fault blamed", harmlessBlamed},
	{"reason after the cluster's report", reasonDetached},
	{"sentence for each node", repeatedPerNode},
	{"wrong side is cut off", wrongSideCutOff},
}

// failIf returns the detail of a finding, or "".
func failIf(isWrong bool, format string, args ...any) string {
	if !isWrong {
		return ""
	}
	return fmt.Sprintf(format, args...)
}

// said returns all that stands above the tree.
func (s *scene) said() string { return s.Prose + " " + s.milestones }

var cursor = regexp.MustCompile(`(?m)^ ?›`)

func noCursor(s *scene) string { return failIf(!cursor.MatchString(s.Text), "no row has ›") }

func emptyHeading(s *scene) string {
	return failIf(strings.Contains(s.body, "\n meanwhile") && len(s.meanwhile) == 0, "meanwhile")
}

var syntax = regexp.MustCompile(`[\w-]+#\d+|\b(by|with|count|for|until)=|n\d ?[|>] ?n\d`)

func rawSyntax(s *scene) string { return syntax.FindString(s.Prose) }

var (
	boardRow         = regexp.MustCompile(`(?m)^.(n\d) .*`)
	cellWithContents = regexp.MustCompile(`t\d+ (config|no-op|\w=)`)
)

func wrongHolders(s *scene) string {
	hasCell := slices.Contains(s.table.entries, indexOf(s.write.position)) && cellWithContents.MatchString(s.board)
	if s.write.position == "" || !hasCell {
		return ""
	}

	for _, row := range boardRow.FindAllStringSubmatch(s.board, -1) {
		before, _, isShown := strings.Cut(row[0], s.write.cellText())
		isStored := isShown && !strings.HasSuffix(before, "~") && !strings.HasSuffix(before, "×")
		if isStored != s.write.holders[row[1]] {
			return fmt.Sprint("the holders are ", s.write.holders.sorted())
		}
	}
	return ""
}

// cellText returns the write's entry as a log shows it.
func (w *write) cellText() string {
	words := strings.Fields(w.call.Label)
	return fmt.Sprintf("t%d %s=%s", termOf(w.position), words[1], words[2])
}

var ownRequest = regexp.MustCompile(`^(snapshot|add|demote|remove|transfer) `)

// A user who sends another request has moved on, and wants to see that one. So has one who asks for an election that cannot
// change the write any more, because no node has it.
func writeReplaced(s *scene) string {
	asksForElection := len(s.write.holders) == 0 && s.hasCommand(`^(elect|timeout) `)
	hasMovedOn := slices.ContainsFunc(s.commands, ownRequest.MatchString) || asksForElection
	isNews := s.write.Answer != answerOK || s.write.isTakenBack()
	return failIf(isNews && !s.isSubject && !hasMovedOn, "the subject is %s", s.trial.Looks[s.look].Subject)
}

func wrongFate(s *scene) string {
	claim := falseFate(s.said(), s.write)
	return failIf(claim != "", "%q, but it is %s", claim, s.write.Fate)
}

var verdict = regexp.MustCompile(`^(set \w \d|It) (was never stored|can still be lost|is safe|is (not )?committed|can no longer take effect|is lost)`)

// A violation takes the place of the verdict. So does a stall, which breaks an invariant too.
func noVerdict(s *scene) string {
	isAboutViolation := strings.Contains(s.Prose, "invariant") || strings.Contains(s.Prose, "stalled")
	return failIf(!verdict.MatchString(s.Prose) && !isAboutViolation, "%.40s", s.Prose)
}

var promise = regexp.MustCompile(`will take effect|✓ safe|set \w \d is safe|It is safe|was safe at`)

func brokenPromise(s *scene) string {
	if strings.Contains(s.Prose, "can no longer take effect") && s.end.writes[s.write.number].isCommitted {
		return "can no longer take effect"
	}
	if w := s.end.writes[s.write.number]; w.Fate != lost && w.Fate != neverStored && !w.isTakenBack() {
		return ""
	}
	return promise.FindString(s.said())
}

func wrongAnswer(s *scene) string {
	want := fmt.Sprintf("error: %.12s", s.write.Answer) // the screen shortens errors
	switch s.write.Answer {
	case "":
		want = "no response"
	case answerOK:
		want = answerOK
	}
	return failIf(!strings.HasPrefix(s.Answer, want), "got %q, expected %q", s.Answer, want)
}

var took = regexp.MustCompile(`(?:set \w \d|It) took ([\d.]+) (\S?s)`)

func wrongTime(s *scene) string {
	found := took.FindStringSubmatch(s.Prose)
	if found == nil {
		return ""
	}

	shown, err := time.ParseDuration(found[1] + found[2])
	return failIf(err != nil || (shown-s.write.Took).Abs() > s.write.Took/50, "it took %v", s.write.Took)
}

var (
	countOfCopies = regexp.MustCompile(`(\d) nodes? ha\w+ (stored |cached )?it(?: \((\d) only cached\))?`)
	onlyHolders   = regexp.MustCompile(`Only ((?:n\d|, | and )+) (?:has |have )?stored`)
)

func wrongCopies(s *scene) string {
	for _, found := range countOfCopies.FindAllStringSubmatch(s.said(), -1) {
		if n := number(found[1]); n < len(s.write.holders)-s.formerVoters() || n > len(s.write.holders) {
			return fmt.Sprintf("%q, but the holders are %v", found[0], s.write.holders.sorted())
		}

		claimed := map[string]string{"stored ": "0", "cached ": found[1], "": found[3]}[found[2]]
		cached := len(s.write.holders) - len(slices.DeleteFunc(s.write.holders.sorted(), s.write.isCachedOn))
		if n := number(claimed); n < cached-s.formerVoters() || n > cached {
			return fmt.Sprintf("%q, but %d have only cached it", found[0], cached)
		}
	}

	found := onlyHolders.FindStringSubmatch(s.Prose)
	if found == nil || s.write.isCommitted { // then the sentence is about an earlier moment
		return ""
	}
	named := slices.Sorted(slices.Values(nodeName.FindAllString(found[1], -1)))
	stored := s.write.everStored.sorted()
	return failIf(!slices.Equal(named, stored), "%q, but %v did", found[0], stored)
}

// formerVoters counts the holders that a command has told to give up their votes. Their copies may not count.
func (s *scene) formerVoters() (n int) {
	for _, command := range s.commands {
		if verb, node := verbAndObject(command); (verb == "remove" || verb == "demote") && s.write.holders[node] {
			n++
		}
	}
	return n
}

func wrongDataUnsaid(s *scene) string { return s.unnamedWrongData(s.Prose + "\n" + s.board) }

// unnamedWrongData returns the nodes whose wrong data a text does not mention.
func (s *scene) unnamedWrongData(text string) string {
	unnamed := slices.DeleteFunc(s.wrongData.sorted(), func(node string) bool { return saysOf(text, node, wrongDataWords) })
	return strings.Join(unnamed, " ")
}

var (
	roleChange = regexp.MustCompile(`(n\d) (stepped down|crashed|was shut down|was stopped|became leader)`)
	roleAfter  = map[string]string{"crashed": "CRASHED", "was shut down": "STOPPED", "was stopped": "STOPPED", "became leader": "leader"}
)

// isChange reports whether an event is the change of role that these words name.
func isChange(e Event, words string) bool {
	if words == "stepped down" {
		return e.isStepDown()
	}
	return e.To == roleAfter[words]
}

// isStepDown reports whether a running node gives up its leadership. After a TimeoutNow request, it becomes a candidate at once.
func (e Event) isStepDown() bool {
	return e.Kind == "node" && e.From == "leader" && (e.To == "follower" || e.To == "candidate")
}

// The changes of role must have happened in the order of their sentences. Within one sentence, "after" may reverse it.
func wrongOrder(s *scene) string {
	var since time.Duration
	for _, sentence := range sentences(s.account) {
		found := roleChange.FindStringSubmatch(sentence)
		if found == nil {
			continue
		}

		i := slices.IndexFunc(s.roles, func(e Event) bool {
			return e.At >= since && e.Node == found[1] && isChange(e, found[2])
		})
		if i < 0 {
			return fmt.Sprintf("%q did not happen from %v on", found[0], since)
		}
		since = s.roles[i].At
	}
	return ""
}

func causeNotInProse(s *scene) string { return s.unnamedCause(s.Prose, s.write) }

func causeNotOnScreen(s *scene) string { return s.unnamedCause(s.Prose+"\n"+s.Text, s.write) }

func pairNotInProse(s *scene) string { return s.unnamedOfPair(s.Prose, s.write, s.trial.Faults) }

// A plan only crashes a node if its cut would not lose the write.
func planNotInProse(s *scene) string {
	for _, command := range s.plan() {
		if s.write.Fate == lost && strings.HasPrefix(command, "crash ") && !names(s.Prose, command) {
			return command
		}
	}
	return ""
}

func rewindTooShort(s *scene) string {
	return failIf(s.trial.IsRewound && slices.ContainsFunc(s.plan(), takesNodeAway.MatchString), "%q", s.plan())
}

func harmlessBlamed(s *scene) string {
	isAboutViolation := strings.Contains(s.Prose, "invariant")
	if !s.isHarmless() || isAboutViolation {
		return ""
	}

	for _, f := range s.trial.Faults {
		if names(s.blame(), f.Line) {
			return f.Line
		}
	}
	return ""
}

// blame returns the text in which a fault counts as a cause.
func (s *scene) blame() string {
	text, _, _ := strings.Cut(s.account, "did not wait for")
	for _, r := range s.meanwhile {
		text += "\n" + r.label
	}
	for _, r := range s.faultRows() {
		for _, i := range s.commandsOf(r) {
			text += "\n" + s.commands[i]
		}
	}
	return text
}

var stuckFirst = regexp.MustCompile(`Stuck: .*\. (Only n\d|n\d stepped down|n\d became leader)`)

// After "Stuck:", the reason would seem to explain what is stuck.
func reasonDetached(s *scene) string { return stuckFirst.FindString(s.Prose) }

var oneSubject = regexp.MustCompile(`^n\d (crashed|was (frozen|shut down))[^,]*$`)

// Like faults of several nodes share a sentence.
func repeatedPerNode(s *scene) string {
	all := sentences(s.account + " ")
	for i := 1; i < len(all); i++ {
		if oneSubject.MatchString(all[i]) && nodeName.ReplaceAllString(all[i], "") == nodeName.ReplaceAllString(all[i-1], "") {
			return all[i]
		}
	}
	return ""
}

var cutOff = regexp.MustCompile(`(n\d) (?:is|are|was|were) cut off[.,]`)

// Without a "from", only the smaller side of a cut is cut off. The commands of the matrix name that side first, or name one link.
func wrongSideCutOff(s *scene) string {
	for _, found := range cutOff.FindAllStringSubmatch(s.account, -1) {
		isolates := func(command string) bool {
			left, right, _ := strings.Cut(strings.ReplaceAll(command, ">", "|"), "|")
			isAloneRight := slices.Equal(nodeName.FindAllString(right, -1), found[1:])
			return strings.HasPrefix(left, "cut ") && (strings.Contains(left, found[1]) || isAloneRight)
		}
		if !slices.ContainsFunc(s.commands, isolates) {
			return found[0]
		}
	}
	return ""
}
