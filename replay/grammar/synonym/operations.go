package synonym

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftscope/sm/catalog"
)

// An operation has the same name in a fault rule, in a breakpoint and in the tree:
//
//	hold disk n1                  break disk n1                  a disk operation begins on n1
//	hold AppendEntries to n1      break AppendEntries to n1      any node sends one to n1
//	hold vote request n1>n2       break vote request n1>n2

// Operations are the names that break and run until know besides Events. As with hold, the clock stops where the operation begins.
var Operations = []NamedEvent{
	{"disk", "a node begins a disk operation", begins(catalog.KindNames(catalog.DiskKinds())...), "disks|io|storage, disk operation|operations"},
	{"meta", "a node begins to write its term or vote", begins("meta"), ""},
	{"current-term", "a node begins to write its term", begins("meta") + " text:CurrentTerm", ""},
	{"last-vote-term", "a node begins to write the term of its vote", begins("meta") + " text:LastVoteTerm", ""},
	{"last-vote-cand", "a node begins to write the candidate of its vote", begins("meta") + " text:LastVoteCand", ""},
	{"compact", "a node begins to compact its log", begins("compact"), "compaction|compacts, compacts entry|entries"},
	{"message", "a node sends a request", begins(catalog.KindNames(catalog.MessageKinds())...), "messages|rpc|rpcs"},
	{"heartbeat", "a leader sends a recorded heartbeat", begins("heartbeat"), "heartbeats"},
	{"prevote-rpc", "a candidate sends a pre-vote request", begins("prevote-rpc"), "prevote|prevotes|pre-vote, pre-vote|prevote request"},
	{"install-rpc", "a leader sends a snapshot", begins("install-rpc"), "snapshot|install|installsnapshot"},
	{"timeout-now", "a leader sends a TimeoutNow", begins("timeout-now"), "timeoutnow"},
	{"proposal", "a leader takes a proposal", begins("apply"), "proposals"},
	{"read", "a client sends a read", begins("read"), "reads"},
}

// treeWords are what hold and the tree call some of the Events.
var treeWords = map[string]string{
	"vote":           "vote-rpc, vote request",
	"append-entries": "replication",
	"apply":          "fsm",
	"fsync":          "cached write, stores|stored entry|entries",
	"truncation":     "removal, removes entry|entries",
	"snapshot":       "saves snapshot",
	"install":        "installs snapshot",
	"rejection":      "rejects entry|entries|message",
}

// The phrases of operationNames yield to the names of nodes, so a node that is called disk keeps its conditions.
var operationNames = func() phraseTable {
	var rows []phraseRow
	add := func(e NamedEvent, phrases string) {
		if phrases = strings.Trim(phrases, ","); phrases != "" {
			rows = append(rows, phraseRow{e.condition, strings.ReplaceAll(phrases, ",", "?,") + "?"})
		}
	}
	for _, e := range Operations {
		add(e, e.Name+","+e.otherNames)
	}
	for _, e := range Events {
		add(e, treeWords[e.Name])
	}
	return newTable(append(rows, phraseRow{begins("entry"), "entry?"}, phraseRow{begins("restore"), "loads snapshot?"}))
}()

// begins returns the condition for the birth of an operation of some kinds.
func begins(kinds ...string) string { return join(anyOf("kind:", kinds), born) }

const born = "type:born"

// anyOf returns the condition that one of some values holds, each after a prefix.
func anyOf(prefix string, values []string) string {
	all := prefix + strings.Join(values, " or "+prefix)
	if len(values) > 1 {
		return "(" + all + ")"
	}
	return all
}

// operation returns the condition for the name of an operation and its nodes, as hold takes them. It is empty for other words.
func (s verbSentence) operation(typed []string) string {
	// Only the events that hold knows take several nodes: "all crashed" must not mean that any node crashes.
	first := fold(at(typed, 0))
	if event, rest, ok := events.find(typed, s); ok && s.IsOperation(cmp.Or(nouns[first], first)) && !s.IsNode(first) {
		if c := s.selecting(event, rest); c != "" {
			return c
		}
	}
	if event, rest, ok := operationNames.find(typed, s); ok {
		return s.selecting(event, rest)
	}
	return ""
}

var firstKind = regexp.MustCompile(`^\(?kind:([\w-]+)`)

// selecting limits the condition of an event to the nodes or the link that some words name. It returns "" if they name something else.
func (s verbSentence) selecting(event string, words []string) string {
	p := verbSentence{Cluster: s.Cluster, typed: words}.parts("")
	p.direct()
	kind := firstKind.FindStringSubmatch(event)
	isMessage := kind != nil && s.IsMessage(kind[1])

	// Only the birth of a request names its receiver, so responses can only be selected by the node that waits for them.
	toAll := len(p.sides) == 2 && at(p.links, 0) == oneWay && slices.Equal(p.sides[1], []string{All})
	if isMessage && toAll && slices.Equal(p.rest, []string{"answers"}) {
		event, p.rest = strings.Replace(event, born, "state:"+catalog.Answered, 1), nil
	}

	switch link := join(p.links...); {
	case p.kind != "", p.end() != "", p.lacksSide(), isMessage && p.isPair():
		return ""
	case link == "" && !isMessage:
		return join(event, s.onNodes(p.sides[0]))
	case link == "":
		return join(event, either(s.onNodes(p.sides[0]), s.toNodes(p.sides[0])))
	case link == oneWay && isMessage:
		return join(event, s.onNodes(p.sides[0]), s.toNodes(p.sides[1]))
	case link == bothWays && isMessage:
		a, b := p.sides[0], p.sides[1]
		return join(event, either(join(s.onNodes(a), s.toNodes(b)), join(s.onNodes(b), s.toNodes(a))))
	}
	return ""
}

// either joins two conditions with "or". An empty one always holds.
func either(a, b string) string {
	if a == "" || b == "" {
		return ""
	}
	return anyOf("", []string{a, b})
}

func meansAll(side []string) bool { return len(side) == 0 || slices.Contains(side, All) }

// onNodes returns the condition that an event is on one of some nodes. For a message, that is its sender.
func (s verbSentence) onNodes(side []string) string {
	if meansAll(side) {
		return ""
	}
	return anyOf("node:", s.names(side))
}

// toNodes returns the condition that a request is born for one of some nodes. Its label begins like "n1>n2 ".
func (s verbSentence) toNodes(side []string) string {
	if meansAll(side) {
		return ""
	}

	var labels []string
	for _, node := range s.names(side) {
		if !s.IsNode(node) {
			return "node:" + node // the grammar says that there is no such node
		}
		labels = append(labels, strconv.Quote(oneWay+node+" "))
	}
	return anyOf("text:", labels)
}

// Receiver returns the node that the text of a condition from a name like "AppendEntries to n1" selects.
func Receiver(text string) (node string, ok bool) {
	node, hasArrow := strings.CutPrefix(text, oneWay)
	node, hasEnd := strings.CutSuffix(node, " ")
	return node, hasArrow && hasEnd
}

// ruleWords are the tree's names for the operations of fault rules, where nouns lacks them.
var ruleWords = newTable([]phraseRow{
	{"append", "disk|cached write|writes?"},
	{"truncate", "removal|truncation?, removes entry|entries?"},
	{"compact", "compaction?, compacts entry|entries?"},
	{"vote-rpc", "vote request?"},
	{"prevote-rpc", "pre-vote|prevote request?"},
	{"install-rpc to", "snapshot to?"},
	{"timeout-now", "timeoutnow?"},
})

// withKind replaces the tree's name for an operation with its kind.
func (s verbSentence) withKind() verbSentence {
	if kind, rest, ok := ruleWords.find(s.typed, s); ok && nodeWord(s.typed[0], s) == "" {
		s.typed = slices.Concat(strings.Fields(kind), rest)
	}
	return s
}
