package synonym

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
)

// eachNode repeats a command for each of its nodes.
func eachNode(s verbSentence) (r Reading) {
	p := s.parts("for=")
	ofCluster := (s.verb == "add" || s.verb == "remove") && len(p.sides) == 2 && join(p.sides[1]...) == All // "to the cluster"
	if len(p.links) > 0 && !ofCluster || repeatsNode(p.sides[0]) {
		return r
	}
	if isRule := s.verb == "crash" && p.kind != ""; isRule && len(p.sides[0]) > 1 { // "crash append n1 n2 after"
		return faultRule(s)
	}
	if p.kind != "" && s.verb == "add" { // the error must be about this word, and not about the node
		p.rest = append(p.rest, p.kind)
	} else if p.kind != "" {
		return r
	}
	nodes, implied := s.names(p.sides[0]), join(except(s.implied, p.rest)...)
	switch {
	case len(nodes) > 0:
	case s.verb == "snapshot":
		nodes = []string{Leader}
	case s.verb == "add" && len(p.rest) == 0 && len(s.typed) > 0: // "add a node"
		nodes = []string{s.unusedName()}
	case s.verb == "add": // a misspelled "voter" must not become a node
		return r
	default:
		return means(cmp.Or(variants[s.verb], s.verb), join(p.rest...))
	}
	for _, node := range nodes {
		switch {
		case s.verb == "add":
			r.add(s.verb, implied, node, p.end())
		case s.verb == "timeouts" && strings.Contains(p.end(), "x"):
			r.add(s.verb, node, "x"+strings.Trim(p.end(), "x"))
		case s.verb != "wipe":
			r.add(s.verb, node, implied, p.end())
		case s.IsUp(node):
			r.add("crash", node)
			r.add("forge", node, "empty", p.end())
			r.add("restart", node)
		default:
			r.add("forge", node, "empty", p.end())
		}
	}
	return r
}

// repeatsNode reports whether a name occurs twice, which is probably a typing error.
func repeatsNode(side []string) bool {
	names := slices.Sorted(slices.Values(except(side, []string{Follower})))
	return len(slices.Compact(names)) < len(names)
}

func (s verbSentence) unusedName() string {
	for n := 1; ; n++ {
		if name := "n" + strconv.Itoa(n); !s.IsNode(name) {
			return name
		}
	}
}

// oneNode reads a command that chooses the next leader.
func oneNode(s verbSentence) Reading {
	all := except(s.pieces(), []string{"to"})
	if len(all) == 0 && s.verb == "elect" {
		all = []string{Follower}
	}
	return means(s.verb, join(all...))
}

// nodeList reads a command that takes several nodes at once.
func nodeList(s verbSentence) Reading {
	return means(s.verb, join(s.names(except(s.pieces(), []string{",", "and"}))...))
}

// restore needs the word from, because "restore n1" may as well mean restart.
func restore(s verbSentence) Reading {
	if all := s.pieces(); at(all, 0) == "from" {
		return means(s.verb, "from="+join(all[1:]...))
	}
	return Reading{}
}

// partition reads the sides of cut and heal. A single side faces all other nodes.
func partition(s verbSentence) (r Reading) {
	s.typed = separateGroups(slices.Concat(s.implied, s.typed), s)
	p, verb := s.parts("for="), cmp.Or(variants[s.verb], s.verb)
	if join(p.links...) != "to" || verb != "heal" { // "connect n1 to n2" has no direction
		p.direct()
	}
	first, link := p.sides[0], bothWays
	if slices.Contains(p.links, oneWay) {
		link = oneWay
	}
	switch everyone := len(p.sides) == 1 && join(first...) == All; {
	case p.lacksSide(), p.kind != "" && p.kind != "message", link == oneWay && len(p.links) > 1:
		return r
	case len(first) == 0, everyone && verb == "heal":
		return means(verb, p.end())
	case everyone:
		p.sides = slices.Collect(slices.Chunk(s.Nodes(All), 1))
	case p.isPair() && (verb == "heal" || p.kind != ""):
		p.sides = [][]string{first[:1], first[1:]}
	case p.isPair() && s.verb == "cut" && len(p.rest) == 0:
		return Reading{Advice: join("to cut their link, "+human.TypeMark+"cut", first[0], "|", first[1]+". To cut both off, "+human.TypeMark+"isolate", first[0], first[1])}
	case len(p.sides) == 1:
		p.sides = append(p.sides, []string{All})
	}
	// Large groups give way, so that no node is on two sides.
	var groups []int
	var taken []string
	for i, side := range p.sides {
		if w := join(side...); w == All || i > 0 && (w == Followers || w == Majority) {
			groups = append(groups, i)
		} else {
			p.sides[i] = s.names(side)
			taken = append(taken, p.sides[i]...)
		}
	}
	for _, i := range groups {
		p.sides[i] = except(s.Nodes(strings.Replace(p.sides[i][0], Majority, All, 1)), taken)
	}
	for i := 1; i < len(p.sides); i++ {
		r.add(verb, join(p.sides[i-1]...), link, join(slices.Concat(p.sides[i:]...)...), p.end())
	}
	return r
}

// separateGroups puts a bar between the groups of "[n1 n2] [n3]" and "n1,n2 n3".
func separateGroups(typed []string, c Cluster) (out []string) {
	isList := func(w string) bool {
		return !slices.ContainsFunc(strings.Split(w, ","), func(n string) bool { return nodeWord(n, c) == "" })
	}
	for i, w := range typed {
		if before := at(typed, i-1); isList(before) && isList(w) && strings.Contains(before+w, ",") {
			out = append(out, bothWays)
		}
		out = append(out, w)
	}
	return strings.Fields(twoGroups.ReplaceAllString(join(out...), bothWays))
}

// faultRule reads a fault for operations. These are messages, unless it says otherwise.
func faultRule(s verbSentence) (r Reading) {
	durationOption := "for="
	if s.verb == "delay" || s.verb == "duplicate" {
		durationOption = "by="
	}
	p := s.withKind().parts(durationOption)
	for _, w := range s.implied {
		if name, _, isOption := strings.Cut(w, "="); !isOption {
			p.kind = cmp.Or(p.kind, w)
		} else if !strings.Contains(" "+p.end(), " "+name+"=") {
			p.rest = append(p.rest, w)
		}
	}
	if slices.ContainsFunc(s.typed, func(w string) bool { return countsOne[w] && !s.IsNode(w) }) && p.kind != "" && s.IsMessage(p.kind) {
		return Reading{Advice: join("for a single message, type:", s.verb, p.kind, "leader>all count=1")}
	}
	p.direct()
	onlyMessages := s.HitsOnlyMessages(s.verb)
	if p.kind == "append" && (onlyMessages || len(p.links) > 0) {
		p.kind = "append-rpc"
	}
	switch noNodes := len(p.sides[0]) == 0; {
	case p.lacksSide(), len(p.links) > 1, at(p.links, 0) == "from":
		return r
	case noNodes && p.kind == "" && strings.ContainsAny(p.end(), "#@:"): // a single operation
		return means(s.verb, p.end())
	case noNodes && join(s.typed...) == p.kind && (p.kind == "" || len(s.implied) == 0): // the line is unfinished
		return r
	case p.kind == "" && len(p.links) == 0 && !onlyMessages && s.verb != "delay": // "fail n1" could mean anything
		return r
	case noNodes:
		p.sides[0] = []string{All}
	}
	if p.kind = cmp.Or(p.kind, "message"); s.IsMessage(p.kind) {
		return s.messageRules(p)
	}
	for _, node := range s.namesOrAll(p.sides[0]) {
		r.add(s.verb, p.kind, node, join(p.links...), p.end())
	}
	return r
}

// corruption reads a fault for applies, or the change of a variable. A node can be called raft too.
func corruption(s verbSentence) Reading {
	if fold(at(s.typed, 0)) != "raft" || nodeWord(s.typed[0], s) != "" {
		return faultRule(s)
	}
	r := means(s.verb, "raft", join(s.typed[1:]...))
	r.Example = "corrupt raft leader commitIndex=1"
	return r
}

var countsOne = setOf("a an one")

// messageRules returns a rule for each direction. A node without a link means all that it sends and receives.
func (s verbSentence) messageRules(p commandParts) (r Reading) {
	if pair := p.sides[0]; p.isPair() {
		return Reading{Advice: join("for their link, type:", s.verb, p.kind, pair[0]+"<>"+pair[1], p.end()) + ". For all their messages, write " + pair[0] + "," + pair[1]}
	}
	left, right := s.namesOrAll(p.sides[0]), []string{All}
	if len(p.sides) > 1 {
		right = s.namesOrAll(p.sides[1])
	}
	// A rule selects requests. But the messages "to the leader" are answers.
	alsoAnswers := p.inWords && p.kind == "message" && !s.HitsOnlyRequests(s.verb) &&
		!slices.Contains(p.rest, "answers") && !strings.Contains(p.end(), "count=")
	if p.inWords && slices.Contains(p.rest, "answers") { // a rule names the direction of their requests
		left, right = right, left
	}
	for _, a := range left {
		for _, b := range right {
			r.add(s.verb, p.kind, a+oneWay+b, p.end())
			if alsoAnswers {
				r.add(s.verb, p.kind, b+oneWay+a, "answers", p.end())
			}
			if at(p.links, 0) != oneWay && a != b {
				r.add(s.verb, p.kind, b+oneWay+a, p.end())
			}
		}
	}
	return r
}

// namesOrAll is names for a command that knows the word all.
func (s verbSentence) namesOrAll(side []string) []string {
	if join(side...) == All {
		return side
	}
	return s.names(side)
}

// reload reads nodes, and settings with or without an equals sign.
func reload(s verbSentence) (r Reading) {
	var nodes, settings []string
	for _, w := range except(s.pieces(), []string{"=", "to", ",", "and"}) {
		if last := len(settings) - 1; nodeWord(w, s) != "" {
			nodes = append(nodes, w)
		} else if s.Setting(at(settings, last)) != "" {
			settings[last] += "=" + w
		} else {
			name, _, _ := strings.Cut(w, "=")
			settings = append(settings, cmp.Or(s.Setting(name), name)+w[len(name):])
		}
	}
	if nodes == nil {
		nodes = []string{All}
	}
	for _, node := range s.namesOrAll(nodes) {
		r.add("reload", node, join(settings...))
	}
	return r
}
