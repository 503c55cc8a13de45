package oracle

import (
	"regexp"
	"slices"
	"strings"
)

// The rows below "meanwhile" name faults in words. To find the commands behind a row, the oracle words each command by itself:
//
//	crash n1                "n1 crashes", "n1 crash"
//	drop heartbeat n2>n1    "heartbeats from n2 to n1 dropped", "heartbeats to n1 dropped"
//
// A row that several commands share has more nodes in one place. A row that fits no command fails a check.

// faultRow is a row of a fault.
type faultRow struct {
	label     string // with any state that no fault can have
	state     string // empty for a command that acts once
	isClipped bool
}

var faultRowParts = regexp.MustCompile(`^ *(.*?)(…?)(?: +(active|partly on|healed|restarted|thawed|cleared|spent|ended)\b| {8}| *$)`)

// faultRows returns the rows below "meanwhile" that come before the elections.
func (s *Screen) faultRows() (all []faultRow) {
	for _, r := range s.meanwhile {
		if strings.HasPrefix(r.label, "election") {
			break
		}
		parts := faultRowParts.FindStringSubmatch(strings.Replace(r.text, "meanwhile: ", "", 1))
		all = append(all, faultRow{label: parts[1], state: parts[3], isClipped: parts[2] != ""})
	}
	return all
}

// commandsOf returns the positions of the commands that a row can stand for.
func (t *truth) commandsOf(r faultRow) []int {
	var exact, shared []int
	for i, command := range t.commands {
		labels := t.labelsOf(command)
		switch {
		case slices.Contains(labels, r.withoutAmount()):
			exact = append(exact, i)
		case slices.ContainsFunc(labels, r.includes):
			shared = append(shared, i)
		}
	}

	if len(exact) > 0 {
		return exact
	}
	return shared
}

var (
	nodeList    = regexp.MustCompile(`all nodes|\bn\d\b((, | and )n\d\b)*`)
	amountDelay = regexp.MustCompile(`( delayed) [\d.]+( \S*)?$`)
)

func (r faultRow) withoutAmount() string { return amountDelay.ReplaceAllString(r.label, "$1") }

// includes reports whether the row has the words of a label, and at least its nodes.
func (r faultRow) includes(label string) bool {
	shown := r.withoutAmount()
	if r.isClipped { // its last word can be incomplete, and so can a list of nodes
		shown = strings.TrimSuffix(strings.TrimRight(shown[:max(0, strings.LastIndex(shown, " "))], ","), " and")
	}

	words := nodeList.ReplaceAllString(shown, "N")
	wanted := nodeList.ReplaceAllString(label, "N")
	isBeginning := r.isClipped && words != "" && strings.HasPrefix(wanted, words)
	if words != wanted && !isBeginning {
		return false
	}

	lists := nodeList.FindAllString(label, -1)
	for i, list := range nodeList.FindAllString(shown, -1) {
		mayGoOn := r.isClipped && strings.HasSuffix(shown, list)
		isMissing := func(node string) bool { return !strings.Contains(list, node) }
		if list != "all nodes" && !mayGoOn && slices.ContainsFunc(nodeName.FindAllString(lists[i], -1), isMissing) {
			return false
		}
	}
	return true
}

// simpleLabels has the labels of the commands that need no more than a pattern. The first match counts.
var simpleLabels = []struct {
	command *regexp.Regexp
	labels  string // separated by |
}{
	{regexp.MustCompile(`^crash (n\d) power`), "$1 loses power|$1 lose power"},
	{regexp.MustCompile(`^crash (n\d)`), "$1 crashes|$1 crash"},
	{regexp.MustCompile(`^stop (n\d)`), "$1 shuts down|$1 shut down"},
	{regexp.MustCompile(`^freeze (n\d)`), "$1 frozen"},
	{regexp.MustCompile(`^disk (n\d) full`), "$1's disk is full|disks of $1 are full"},
	{regexp.MustCompile(`^disk (n\d) nosync`), "$1's disk does not sync|disks of $1 do not sync"},
	{regexp.MustCompile(`^disk (n\d) unreadable (\d+)`), "$1 cannot read entry $2"},
	{regexp.MustCompile(`^timeout (n\d)`), "timer expires on $1"},
	{regexp.MustCompile(`^timeouts (\w+) (\S+)`), "timeouts $2 on $1"},
	{regexp.MustCompile(`^elect (n\d)`), "$1 told to campaign"},
	{regexp.MustCompile(`^transfer (n\d)`), "leadership transfer to $1"},
	{regexp.MustCompile(`^transfer`), "leadership transfer to any voter"},
	{regexp.MustCompile(`^(add \w+|demote|remove) (?:new )?(n\d)`), "request to $1 $2"},
	{regexp.MustCompile(`^truncate`), "truncation injected"},
}

// labelsOf returns all that the row of a command can say, if it shares that with no other.
func (t *truth) labelsOf(command string) []string {
	command, _, _ = strings.Cut(command, " for=")
	command, _, _ = strings.Cut(command, " until=")
	for _, simple := range simpleLabels {
		if match := simple.command.FindStringSubmatchIndex(command); match != nil {
			labels := simple.command.ExpandString(nil, simple.labels, command, match)
			return strings.Split(strings.ReplaceAll(string(labels), "on all", "on all nodes"), "|")
		}
	}

	switch verb, object := verbAndObject(command); {
	case verb == "cut":
		return t.cutLabels(command)
	case verb == "bandwidth":
		return bandwidthLabels(command)
	case verb == "corrupt" && object == "raft":
		return variableLabels(command)
	}
	return t.operationLabels(command)
}

// sidesOf returns the nodes before and after the sign of a link.
func sidesOf(command string) (left, right []string) {
	before, after, _ := strings.Cut(strings.ReplaceAll(command, ">", "|"), "|")
	return nodeName.FindAllString(before, -1), nodeName.FindAllString(after, -1)
}

func listOf(nodes []string) string {
	nodes = slices.Sorted(slices.Values(nodes))
	last := len(nodes) - 1
	if last < 1 {
		return strings.Join(nodes, "")
	}
	return strings.Join(nodes[:last], ", ") + " and " + nodes[last]
}

func (t *truth) cutLabels(command string) []string {
	left, right := sidesOf(command)

	// The events do not list the cluster. But a cut leaves a node out if another command names that one.
	isLeftOut := func(node string) bool { return !slices.Contains(left, node) && !slices.Contains(right, node) }
	leavesOut := func(other string) bool {
		return strings.HasPrefix(other, "cut ") && slices.ContainsFunc(nodeName.FindAllString(other, -1), isLeftOut)
	}
	maySplitAll := !slices.ContainsFunc(t.commands, leavesOut)

	if strings.Contains(command, ">") {
		ends := " from " + listOf(left) + " to " + listOf(right) + " cut"
		labels := []string{"link" + ends, "links" + ends}
		if maySplitAll {
			labels = append(labels, "all links from "+listOf(left)+" cut", "all links to "+listOf(right)+" cut")
		}
		return labels
	}

	if len(right) < len(left) {
		left, right = right, left
	}
	labels := []string{listOf(left) + " cut off from " + listOf(right)}
	if maySplitAll {
		labels = append(labels, listOf(left)+" cut off")
	}
	return labels
}

func bandwidthLabels(command string) []string {
	left, right := sidesOf(command)
	rate := command[strings.LastIndex(command, " ")+1:]
	if strings.Contains(command, ">") {
		return []string{rate + " from " + listOf(left) + " to " + listOf(right)}
	}
	return []string{rate + " between " + listOf(left) + " and " + listOf(right)}
}

var variableName = regexp.MustCompile(`startIndex|matchIndex|nextIndex|lastLogTerm|lastLogIndex|commitIndex|currentTerm`)

func variableLabels(command string) []string {
	nodes := nodeName.FindAllString(command, -1)
	_, number, _ := strings.Cut(command, "=")
	if len(nodes) == 0 {
		return nil
	}

	variable := nodes[0] + "'s " + variableName.FindString(command)
	value := " set to " + number
	return []string{variable + value, variable + " for " + nodes[len(nodes)-1] + value, variable + " changed"}
}

// operationNouns has the words for one operation of a kind, and for several.
var operationNouns = map[string][2]string{
	"message":     {"message", "messages"},
	"append-rpc":  {"AppendEntries", "AppendEntries"},
	"heartbeat":   {"heartbeat", "heartbeats"},
	"vote-rpc":    {"vote request", "vote requests"},
	"prevote-rpc": {"pre-vote", "pre-votes"},
	"install-rpc": {"snapshot", "snapshots"},
	"timeout-now": {"TimeoutNow", "TimeoutNow"},
	"disk":        {"disk I/O", "disk I/O"},
	"append":      {"disk write", "disk writes"},
	"meta":        {"term or vote", "term and vote"},
	"truncate":    {"truncation", "truncations"},
	"compact":     {"compaction", "compactions"},
	"snapshot":    {"snapshot", "snapshots"},
	"restore":     {"restore", "restores"},
	"fsm":         {"FSM.Apply", "FSM.Apply"},
	"entry":       {"FSM.Apply", "FSM.Apply"},
}

var participles = map[string]string{
	"hold": " held", "fail": " failed", "drop": " dropped", "delay": " delayed", "duplicate": " duplicated", "reorder": " reordered",
	"corrupt": " corrupted", "crash": "",
}

// operationLabels words a rule, or a fault of one operation.
func (t *truth) operationLabels(command string) (labels []string) {
	words := strings.Fields(command)
	if len(words) < 2 {
		return nil
	}
	done, isFault := participles[words[0]]
	kind, _, hitsOne := strings.Cut(words[1], "#")
	nouns, isKnown := operationNouns[kind]
	if !isFault || !isKnown {
		return nil
	}

	where := strings.Join(words[2:min(3, len(words))], "")
	isAnswer := slices.Contains(words, "answers")
	if op := t.byName[words[1]]; op != nil {
		where = op.Node
		if strings.Contains(op.Subject, ">") {
			where = op.Subject
		}
	}

	form := 1
	if hitsOne || slices.Contains(words, "count=1") {
		form = 0
	}
	noun := nouns[form]
	answer := [2]string{"response", "responses"}[form]
	if form == 1 && strings.Contains(command, " p=") {
		noun = "some " + noun
		answer = "some " + answer
	}

	switch {
	case words[0] == "crash" && slices.Contains(words, "after"):
		noun = "crash after " + noun
	case words[0] == "crash":
		noun = "crash at " + noun
	}

	sender, receiver, isMessage := strings.Cut(where, ">")
	if !isMessage {
		return []string{noun + " on " + nodeOrAll(where) + done}
	}
	if !isAnswer {
		labels = linkLabels(noun, sender, receiver, done)
	}
	if isAnswer || hitsOne { // a command does not say which way its one message is going
		labels = append(labels, linkLabels(answer, receiver, sender, done)...)
	}
	return labels
}

func linkLabels(noun, from, to, done string) []string {
	from = " from " + nodeOrAll(from)
	to = " to " + nodeOrAll(to)
	return []string{noun + from + to + done, noun + from + done, noun + to + done}
}

func nodeOrAll(word string) string {
	if nodeName.MatchString(word) {
		return word
	}
	return "all nodes"
}
