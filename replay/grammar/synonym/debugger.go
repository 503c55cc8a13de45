package synonym

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// passTime reads how long to run: for a duration, for some steps, or until a condition holds.
func passTime(s verbSentence) Reading {
	all := tidy(s.typed)
	amount := strings.TrimPrefix(strings.TrimPrefix(join(all...), "for="), "by=")
	switch isNumber := number.MatchString(amount); {
	case len(s.implied) > 0:
	case isDuration(amount):
		return means("advance", amount)
	case isNumber && s.verb == "sleep" && len(strings.Split(amount, ".")[0]) < 3: // as in a shell. 500 may well mean milliseconds.
		return means("advance", amount+"s")
	case len(all) == 2 && (all[1] == "steps" || all[1] == "times"):
		return means("step", all[0])
	case len(all) == 0, isNumber, s.verb == "advance", strings.HasPrefix(amount, "timeout="):
		return means(cmp.Or(variants[s.verb], s.verb), join(all...))
	case s.verb == "step":
		if _, _, isEvent := events.find(all, s); !isEvent {
			return means(s.verb, join(all...))
		}
	case s.verb == "run" && all[0] == "back" && at(all, 1) == "until":
		return conditional(verbSentence{Cluster: s.Cluster, verb: "run back until", typed: all[2:]})
	case s.verb == "run":
		return means(s.verb, join(all...))
	}
	if last := len(all) - 1; last > 0 && isDuration(all[last]) && !strings.ContainsAny(all[last-1], "<=>") {
		all[last] = "timeout=" + all[last]
	}
	return conditional(verbSentence{Cluster: s.Cluster, verb: "run until", typed: all})
}

func travel(s verbSentence) Reading {
	place := join(tidy(s.typed)...)
	if s.verb == "rewind" {
		place = "-" + strings.TrimPrefix(place, "by=")
	}
	return means("goto", join(s.implied...), place)
}

// reverse reads how far to run back: to a breakpoint, for a duration, or until a condition holds.
func reverse(s verbSentence) Reading {
	switch all := tidy(s.typed); {
	case at(all, 0) == "until":
		return conditional(verbSentence{Cluster: s.Cluster, verb: "run back until", typed: all[1:]})
	case isDuration(join(all...)):
		return means("goto", "-"+all[0])
	}
	return means(s.verb, join(s.typed...))
}

// speed reads a factor of real time.
func speed(s verbSentence) Reading {
	if factor := strings.Trim(join(s.typed...), "x"); number.MatchString(factor) {
		return means("pace", factor+"x")
	}
	return means("pace", join(s.typed...))
}

// compare is no command, because it may mean with or diff.
func compare(s verbSentence) Reading {
	hint := s.ToSet(s.typed, false)
	if hint == "" || len(s.typed) == 0 {
		return Reading{Advice: "the cockpit's command diff compares two branches, and with compares settings. To see how, " + human.TypeMark + "help with"}
	}
	return Reading{Advice: "a comparison needs a second run. " + hint}
}

var winnersFillers = setOf("the a an next election leader now")

// winners reads the rest of a question like "who can win". The answer is about all nodes.
func winners(s verbSentence) Reading {
	namesNode := func(word string) bool { return nodeWord(word, s) != "" }
	return means("print winners", join(slices.DeleteFunc(without(s.typed, winnersFillers, s), namesNode)...))
}

func help(s verbSentence) Reading {
	return means(s.verb, cmp.Or(Verb(join(s.typed...)), join(s.typed...)))
}

var (
	// inSource matches a line of a file, or the name of a function.
	inSource         = regexp.MustCompile(`^(\S+\.go(:\d+)?|(raft|main|Raft|\(\*\w+\))\.\S+|[A-Za-z][a-z]+[A-Z]\w*)$`)
	conditionFillers = setOf("on at when if for that the a an any next there is are becomes has")
	comparison       = regexp.MustCompile(`[<>!=]=|[<>=]`)
	operators        = map[string]string{"==": "=", "&&": "and", "||": "or", "no": "not", "converged": "logs equal", "synced": "logs equal", "stable": "(leader and logs equal)", "match": "equal", "converge": "equal"}
	states           = byWord(map[string]string{"leader": "leader leads", "follower": "follower", "candidate": "candidate", "CRASHED": "crashed", "STOPPED": "stopped"})
)

// conditional reads a command with a condition, which can be the name of an event.
func conditional(s verbSentence) Reading {
	all, options := without(s.typed, conditionFillers, s), s.implied
	for last := len(all) - 1; last > 0 && (all[last] == "once" || optionNames[strings.Split(all[last], "=")[0]]); last-- {
		all, options = all[:last], append([]string{all[last]}, options...)
	}
	event, rest, isEvent := events.find(all, s)
	node := nodeWord(join(rest...), s)
	isOneNode := s.IsNode(node) || node != "" && !slices.Contains([]string{All, Followers, Minority, Majority}, node)
	switch isEvent = isEvent && s.verb != "expect"; {
	case isEvent && len(rest) == 0:
		return means(s.verb, event, join(options...))
	case isEvent && isOneNode:
		return means(s.verb, event, "node:"+node, join(options...))
	case s.verb != "expect" && s.operation(all) != "":
		return means(s.verb, s.operation(all), join(options...))
	case isEvent && node != "": // the grammar says which nodes there are
		return means(s.verb, event, "node:"+node, join(options...))
	case s.verb == "break" && len(all) > 1 && strings.TrimRight(all[len(all)-1], "sd") == "change":
		return watch(verbSentence{Cluster: s.Cluster, verb: "watch", typed: slices.Concat(all[:len(all)-1], options)})
	case len(all) == 1 && inSource.MatchString(all[0]) && fields[fold(all[0])] == "":
		return Reading{Advice: useDelve}
	}
	return means(s.verb, s.condition(all), join(options...))
}

// condition rewords the operators of programming languages, and puts a node after what is said about it.
func (s verbSentence) condition(typed []string) string {
	var all, out []string
	for _, w := range typed {
		if strings.ContainsAny(w, `":`) {
			all = append(all, w)
		} else {
			all = append(all, s.splitSelectors(strings.Fields(comparison.ReplaceAllString(w, " $0 ")))...)
		}
	}
	for i := 0; i < len(all); i++ {
		w, next, node := all[i], at(all, i+1), nodeWord(all[i], s)
		switch begins := slices.Contains([]string{"", "and", "or", "not"}, at(out, len(out)-1)); {
		case begins && node != "" && fields[fold(next)] != "":
			out, i = append(out, fields[fold(next)], node), i+1
		case begins && s.IsNode(node) && states[fold(next)] != "":
			out, i = append(out, "state", node, states[fold(next)]), i+1
		case begins && node != "" && (next == "state" || next == "role") && i+3 < len(all) && strings.Trim(all[i+2], "=") == "":
			out, i = append(out, "state", node, cmp.Or(states[fold(all[i+3])], all[i+3])), i+3
		case begins && s.IsNode(node) && next == "can" && at(all, i+2) == "win":
			out, i = append(out, "can-win", node), i+2
		case begins && w == Leader && (next == "=" || next == "==") && i+2 < len(all):
			out, i = append(out, w), i+1
		case begins && fields[fold(w)] != "" && comparison.MatchString(next) && i+2 < len(all):
			out, i = append(out, s.onAnyNode(fields[fold(w)], cmp.Or(operators[next], next), all[i+2])), i+2
		default:
			out = append(out, cmp.Or(operators[w], w))
		}
	}
	return join(out...)
}

// onAnyNode compares a field for which no node is named. A wait cannot be about the leader, which may change meanwhile.
func (s verbSentence) onAnyNode(field, operator, value string) string {
	if s.verb == "expect" {
		return join(field, Leader, operator, value)
	}
	var each []string
	for _, node := range s.Nodes(All) {
		each = append(each, join(field, node, operator, value))
	}
	return "(" + strings.Join(each, " or ") + ")"
}

// splitSelectors turns n1.term into two words, and removes the receiver of r.commitIndex.
func (s verbSentence) splitSelectors(typed []string) (all []string) {
	for _, w := range typed {
		switch owner, field, _ := strings.Cut(w, "."); {
		case field == "" || s.IsNode(w):
			all = append(all, w)
		case nodeWord(owner, s) != "":
			all = append(all, owner, field)
		default:
			all = append(all, strings.TrimPrefix(w, "r."))
		}
	}
	return all
}

var topicFillers = setOf("the of on for in is are me node current and")

// subjects separates nodes from other words.
func (s verbSentence) subjects(typed []string) (nodes, rest []string) {
	for _, w := range typed {
		if node := nodeWord(w, s); node != "" {
			nodes = append(nodes, node)
		} else {
			rest = append(rest, w)
		}
	}
	return nodes, rest
}

// watch reads nodes and a field, in any order.
func watch(s verbSentence) (r Reading) {
	nodes, rest := s.subjects(without(s.splitSelectors(s.typed), topicFillers, s))
	if last := len(nodes) - 1; len(rest) == 0 && at(nodes, last) == Leader { // that is also a field
		if nodes, rest = nodes[:last], nodes[last:]; last == 0 {
			return conditional(verbSentence{Cluster: s.Cluster, verb: "break", typed: []string{"new-leader"}})
		}
	}
	if len(nodes) == 0 && fields[fold(at(rest, 0))] == "term" { // the leader is the last to see a new one
		nodes = []string{All}
	}
	for _, node := range s.namesOrLeader(nodes...) {
		r.add(s.verb, node, join(rest...))
	}
	return r
}

// raftField matches the name of a private field, like commitIndex or replState[n2].nextIndex.
var raftField = regexp.MustCompile(`^(r\.\w|[a-z]+[A-Z])[\w.\[\]-]*$`)

// inspection reads what to look at. The verb may be missing.
func inspection(s verbSentence) (r Reading) {
	all := without(s.splitSelectors(slices.Concat(s.implied, tidy(s.typed))), topicFillers, s)
	command, rest, found := topics.find(all, s)
	nodes, rest := s.subjects(rest)
	if command == "print winners" && len(rest) > 0 && s.IsNode("winners") { // that topic takes no other words
		nodes = append(nodes, "winners")
		command, rest, found = topics.find(rest, s)
	}
	switch word := join(rest...); {
	case s.Setting(word) != "":
		return means("print settings")
	case command == "print settings" && s.verb == "" && (len(rest) > 1 || strings.Contains(word, "=")): // with a value
		return reload(verbSentence{Cluster: s.Cluster, typed: slices.Concat(nodes, rest)})
	case s.Shown() != "" && join(s.typed...) == "r.state": // the source has this field, and print nodes calls it role
		command, rest = "print raft NODE", []string{"--field", "state"}
	case found:
	case len(nodes) > 0 && word == "":
		command = "print node NODE"
	case s.verb == "":
		return r
	case len(rest) == 1 && (raftField.MatchString(word) || slices.ContainsFunc(s.typed, raftField.MatchString)):
		command, rest = "print raft NODE", []string{"--field", word}
	case inSource.MatchString(word):
		return Reading{Advice: useDelve}
	}
	switch {
	case command == "", command == "view tree" && len(rest) > 0:
		return means("print", join(s.typed...))
	case !strings.Contains(command, "NODE"): // it shows all nodes
		return means(command, join(slices.DeleteFunc(nodes, func(n string) bool { return isRole(n) || s.IsNode(n) })...), join(rest...))
	}
	if len(nodes) == 0 && s.Shown() != "" {
		nodes = []string{s.Shown()}
	}
	for _, node := range s.namesOrLeader(nodes...) {
		r.add(strings.Replace(command, "NODE", node, 1), join(rest...))
	}
	return r
}
