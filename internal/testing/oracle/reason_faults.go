package oracle

import (
	"os"
	"regexp"
	"slices"
	"strings"
)

const (
	whileWriting = `(?P<writing> while writing ENTRY)?`
	lostAnswers  = `(?:, so (?P<unheard>OWNERS) responses? WAS lost)?`

	faultedOperations = `(?i:(?P<answers>the responses? to )?(?P<some>some )?)(?P<noun>[A-Za-z -]+?) (?:on|from (?P<peer>all nodes|n\d) to) (?:each of )?NODES`
	faultOnOperations = `(?:WAS )?(?P<what>held|dropped|duplicated|reordered|delayed by TIME|(?:done, but reported as )?failed(?: \(.*\))?)`
)

// faultForms has the sentences about faults, crashes and shutdowns.
var faultForms = []form{
	formOf(`NODES crashed(?: right (?P<side>before|after) (?P<noun>[a-z ]+)| in a (?P<panic>panic))?`+whileWriting, provesCrash),
	formOf(`NODES lost power(?: and forgot (?P<forgot>.+))?`+whileWriting, provesPowerCut),
	formOf(`NODES shut down`, func(_ *scene, c claim) bool { return c.isMove("STOPPED") }),
	formOf(`NODES WAS shut down`, byCommand(`stop $node`)),
	formOf(`NODES WAS frozen`, byCommand(`freeze $node`)),
	formOf(`NODES stopped syncing (?:its disk|their disks)`, byCommand(`disk $node nosync`)),
	formOf(`The disk became full on NODES`, byCommand(`disk $node full`)),
	formOf(`Entry (?P<value>\d+) became unreadable on NODES`, byCommand(`disk $node unreadable $value`)),
	formOf(`NODE's (?P<name>\w+) was set to (?P<value>\d+)`, byCommand(`corrupt raft $node \S*$name=$value`)),
	formOf(`NODE's (?P<name>\w+) for PEER was set to (?P<value>\d+)`, byCommand(`corrupt raft $node \S*$name(es)?\[$peer\]=$value`)),
	formOf(`A command made the timer expire on NODES`, byCommand(`timeout $node`)),
	formOf(`The timeouts of NODES were multiplied by (?P<value>[\d.]+)`, byCommand(`timeouts $node x$value`)),
	formOf(`NODES WAS told to campaign`, byCommand(`elect $node`)),
	formOf(`A leadership transfer to NODE began`, byCommand(`transfer $node`)),
	formOf(`A leadership transfer to the nonvoter NODE began`, func(s *scene, c claim) bool {
		return byCommand(`transfer $node`)(s, c) && s.hasCommand("^(cluster .*nonvoters=|(add nonvoter|demote) (new )?"+c.parts["nodes"]+")")
	}),
	formOf(`A leadership transfer began`, byCommand(`transfer$`)),
	formOf(`The leader was asked to (?P<verb>add \w+|demote|remove) NODE`, byCommand(`$verb (new )?$node`)),
	formOf(`NODES (?:was|were each) cut off`+lostAnswers, provesIsolation),
	formOf(`GROUP WAS cut off from NODES`+lostAnswers, provesLink("cut", "|")),
	formOf(`The links? from GROUP to NODES WAS cut`+lostAnswers, provesLink("cut", ">")),
	formOf(`The bandwidth from GROUP to NODES was limited to (?P<rate>\S+)`, provesLink("bandwidth", ">")),
	formOf(`The bandwidth from GROUP to NODES and back was limited to (?P<rate>\S+)`, provesLink("bandwidth", "|")),
	formOf(faultedOperations+" "+faultOnOperations, provesFaultedOperation),
}

// byCommand returns the proof by a command that begins with a pattern. That can name the node and the parts of the claim.
func byCommand(pattern string) proof {
	return func(_ *scene, c claim) bool {
		if c.Type != "command" {
			return false
		}

		filled := os.Expand(pattern, func(name string) string {
			if name == "node" {
				return c.node
			}
			return regexp.QuoteMeta(c.parts[name])
		})
		return regexp.MustCompile("^" + filled + "( |$)").MatchString(c.Text)
	}
}

func provesCrash(s *scene, c claim) bool {
	if !c.isMove("CRASHED") {
		return false
	}

	switch {
	case c.parts["panic"] != "":
		return s.inSameInstant(c, func(e Event) bool { return e.Key == "reason" && strings.Contains(e.Value, "panic") })
	case c.parts["side"] != "":
		return s.hasSuch(c.node, kindOf(c.parts["noun"]), func(op *operation) bool {
			return isMarked("crash")(op) && isMarked("when it is done")(op) == (c.parts["side"] == "after")
		})
	}
	return true
}

func provesWriting(s *scene, c claim) bool {
	return s.inSameInstant(c, func(e Event) bool {
		return e.Type == "abandoned" && e.To == "created" && s.write.isCopy(s.byName[e.Machine])
	})
}

var forgottenThing = regexp.MustCompile(`^(entry|another entry|the removal of entry|a vote in term|term) (\d+)$`)

func provesPowerCut(s *scene, c claim) bool {
	if !byCommand(`crash $node power`)(s, c) {
		return false
	}
	if c.parts["forgot"] == "" {
		return true
	}

	for thing := range strings.SplitSeq(c.parts["forgot"], " and ") {
		found := forgottenThing.FindStringSubmatch(thing)
		if found == nil || !s.hasForgotten(c, found[1], found[2]) {
			return false
		}
	}
	return true
}

// hasForgotten reports whether the node of a power cut had written something since it stopped syncing.
func (s *scene) hasForgotten(c claim, thing, value string) bool {
	w := s.write
	stopped := slices.IndexFunc(s.events[:c.position], func(e Event) bool { return e.Text == c.node+" stops syncing" })
	isAtIndex := number(value) == indexOf(w.position)

	return stopped >= 0 && slices.ContainsFunc(s.events[stopped:c.position], func(e Event) bool {
		op := s.byName[e.Machine]
		if op == nil || op.Node != c.node {
			return false
		}

		switch thing {
		case "entry":
			return isAtIndex && w.isCopy(op) && w.hasLost(c.node)
		case "another entry":
			return isAtIndex && e.To == "stored" && indexOf(op.Subject) == number(value) && !w.isCopy(op)
		case "the removal of entry":
			return isAtIndex && e.To == "TRUNCATED" && w.isCopy(op)
		}
		return op.Kind == "meta" && op.Label == "term "+value && (op.Subject == "CurrentTerm") == (thing == "term")
	})
}

// linksOf returns the two sides of a command that cuts or limits links, if it has a verb and a sign.
func (c claim) linksOf(verb, sign string) (left, right []string) {
	command, _, _ := strings.Cut(c.Text, " until=")
	if c.Type != "command" || !strings.HasPrefix(command, verb+" ") || !strings.Contains(command, sign) {
		return nil, nil
	}
	return sidesOf(command)
}

func provesIsolation(s *scene, c claim) bool {
	left, right := c.linksOf("cut", "|")
	if !slices.Equal(left, []string{c.node}) && !slices.Equal(right, []string{c.node}) {
		return false
	}

	for _, row := range boardRow.FindAllStringSubmatch(s.board, -1) {
		isLeftOut := !slices.Contains(left, row[1]) && !slices.Contains(right, row[1])
		if isLeftOut && !s.hasCommand("^add .*"+row[1]) {
			return false
		}
	}
	return true
}

func provesLink(verb, sign string) proof {
	return func(_ *scene, c claim) bool {
		left, right := c.linksOf(verb, sign)
		if left == nil {
			return false
		}

		leads := func(from, to []string) bool { return listOf(from) == c.parts["group"] && slices.Contains(to, c.node) }
		hasRate := verb == "cut" || slices.Contains(strings.Fields(c.Text), c.parts["rate"])
		return hasRate && (leads(left, right) || sign == "|" && leads(right, left))
	}
}

// provesLostAnswers wants a request with the entry that has arrived, and whose way back the claim's cut blocks.
func provesLostAnswers(s *scene, c claim) bool {
	left, right := sidesOf(c.Text)
	blocks := func(from, to string) bool {
		isForward := slices.Contains(left, from) && slices.Contains(right, to)
		isBackward := slices.Contains(right, from) && slices.Contains(left, to)
		return isForward || isBackward && strings.Contains(c.Text, "|")
	}

	for _, node := range nodeName.FindAllString(c.parts["unheard"], -1) {
		isUnanswered := func(op *operation) bool {
			hasBroughtEntry := s.write.carriers[op.Machine] && op.Subject == op.Node+">"+node && wasIn("delivered")(op)
			return hasBroughtEntry && !wasIn("DONE")(op) && blocks(node, op.Node)
		}
		if !s.write.everStored[node] || !slices.ContainsFunc(s.operations, isUnanswered) {
			return false
		}
	}
	return true
}

// reasonNouns has the words for one operation of a kind, and for several.
var reasonNouns = map[string][2]string{
	"message":     {"a message", "messages"},
	"append-rpc":  {"an appendentries", "appendentries"},
	"heartbeat":   {"a heartbeat", "heartbeats"},
	"vote-rpc":    {"a request for a vote", "requests for votes"},
	"prevote-rpc": {"a request for a pre-vote", "requests for pre-votes"},
	"timeout-now": {"a timeoutnow", "timeoutnow requests"},
	"disk":        {"a disk operation", "disk operations"},
	"append":      {"a disk write", "disk writes"},
	"meta":        {"a write of the term or vote", "writes of the term or vote"},
	"truncate":    {"a truncation", "truncations"},
	"fsm":         {"an apply", "applies"},
}

// kindOf returns the kind of one operation by its noun, or "".
func kindOf(noun string) string {
	for kind, nouns := range reasonNouns {
		if nouns[0] == noun {
			return kind
		}
	}
	return ""
}

// provesFaultedOperation wants a rule or a fault of one operation that fits all words, and that has hit something.
func provesFaultedOperation(s *scene, c claim) bool {
	if c.Type != "command" || !hitsOperations.MatchString(c.Text) {
		return false
	}

	words := strings.Fields(c.Text)
	kind, _, hitsOne := strings.Cut(strings.Replace(words[1], "entry#", "fsm#", 1), "#")
	noun := reasonNouns[kind][1]
	if hitsOne || slices.Contains(words, "count=1") {
		noun = reasonNouns[kind][0]
	}

	where := c.node
	if c.parts["peer"] != "" {
		where = strings.TrimSuffix(c.parts["peer"], " nodes") + ">" + where
	}

	hit := s.hitBy(c.Text)
	isAnswer := c.parts["answers"] != ""
	isSelected := slices.Contains(words, where) && isAnswer == slices.Contains(words, "answers")
	if hitsOne && len(hit) == 1 { // its command does not say which way the message is going
		isThere := hit[0].Subject == where || hit[0].Node == where
		isSelected = isThere && (!isAnswer || wasIn("delivered")(hit[0]))
	}

	isWorded := strings.EqualFold(c.parts["noun"], noun) && (c.parts["some"] != "") == strings.Contains(c.Text, " p=")
	return len(hit) > 0 && isSelected && isWorded && c.hasWordsOfFault(words)
}

var errorTexts = map[string]string{
	"with=EIO":        "input/output error",
	"with=ENOSPC":     "no space left on device",
	"with=ECONNRESET": "connection reset by peer",
}

// hasWordsOfFault reports whether the claim says what a command does to operations.
func (c claim) hasWordsOfFault(command []string) bool {
	if command[0] == "delay" {
		return isAbout(c.parts["time"], delayOf(c.Text))
	}

	want := strings.TrimSpace(participles[command[0]])
	for _, word := range command {
		if word == "after" {
			want = "done, but reported as " + want
		}
		if text, ok := errorTexts[word]; ok {
			want += " (" + text + ")"
		}
	}
	return c.parts["what"] == want
}
