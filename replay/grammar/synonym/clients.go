package synonym

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

var (
	// operands is how many words each operation needs.
	operands   = map[string]int{"set": 2, "append": 2, "cas": 3, "del": 1, "incr": 1, "decr": 1, "add": 1, "get": 1, "apply": 1}
	operations = byWord(map[string]string{"set": "put", "del": "delete", "incr": "inc increment"})
	keywords   = strings.Fields("set append cas del incr add get apply leader follower")
	callFlags  = byWord(map[string]string{"stale": "-stale --stale --consistency=s", "wait": "--wait", "retry": "--retry"})
	notAKey    = regexp.MustCompile(`^(\d+$|n\d)`)
	beforeNode = setOf("on from at to via --node")
)

// call reads a write or a read. It goes to the leader, unless a node comes first or last. Keys and values stay as they are.
func call(s verbSentence) (r Reading) {
	op, node, all := at(s.implied, 0), "", s.typed
	isStale := callFlags[at(all, 0)] == "stale"
	if isStale {
		all = all[1:]
	}
	if beforeNode[at(all, 0)] && nodeWord(at(all, 1), s) != "" && len(all) > 2 {
		all = all[1:]
	}
	hasMore := len(all) > operands[op] && !isCallOption(all[operands[op]]) || strings.Contains(at(all, 1), "=")
	if first := nodeWord(at(all, 0), s); first != "" && (op == "" || hasMore) {
		node, all = first, all[1:]
	}
	if op == "" {
		switch first := fold(at(all, 0)); {
		case operands[cmp.Or(operations[first], first)] > 0:
			op, all = cmp.Or(operations[first], first), all[1:]
		case number.MatchString(first) && s.verb == "write":
			return Reading{Advice: "for that many writes, " + human.TypeMark + "set x 1 x" + first + ". For that key, " + human.TypeMark + "set " + first + " VALUE"}
		case first == "", notAKey.MatchString(first), human.Nearest(first, keywords) != "": // more likely a count or a typing error
			return r
		case s.verb == "read":
			op = "get"
		default:
			op = "set"
		}
	}
	if name, _, _ := strings.Cut(at(all, 0), "="); op == "set" && len(s.implied) > 0 && s.Setting(name) != "" {
		return reload(s)
	}
	all = splitAssignment(op, all)
	if name := s.Setting(at(all, 0) + "Timeout"); op == "set" && len(s.implied) > 0 && name != "" && isDuration(at(all, 1)) {
		hint := cmp.Or(s.ToSet([]string{name + "=" + all[1]}, true), "It cannot have that value")
		return Reading{Advice: "raft's setting is called " + name + ". " + hint}
	}
	n := min(operands[op], len(all))
	data, options := all[:n], []string(nil)
	for i, more := 0, all[n:]; i < len(more); i++ {
		switch w, next := more[i], at(more, i+1); {
		case beforeNode[w] && nodeWord(next, s) != "", w == "by" && number.MatchString(next), w == "and" && next == "wait":
		case node == "" && nodeWord(w, s) != "":
			node = nodeWord(w, s)
		case next == "times":
			options, i = append(options, "x"+w), i+1
		default:
			options = append(options, cmp.Or(callFlags[w], w))
		}
	}
	if isStale || at(s.implied, 1) == "stale" {
		options = append(options, "stale")
	}
	if op == "decr" && n > 0 {
		if !number.MatchString(at(options, 0)) {
			options = slices.Insert(options, 0, "1")
		}
		op, options[0] = "incr", "-"+options[0]
	}
	for _, node := range s.namesOrLeader(node) {
		r.add(s.verb, node, op, join(data...), join(options...))
	}
	return r
}

var callOption = regexp.MustCompile(`^(wait|retry|stale|x\d+|timeout=.*)$`)

func isCallOption(word string) bool { return callOption.MatchString(word) }

// splitAssignment turns x=5, "x = 5" and "x to 5" into a key and a value.
func splitAssignment(op string, all []string) []string {
	key, value, _ := strings.Cut(at(all, 0), "=")
	switch second := at(all, 1); {
	case operands[op] != 2:
	case key != "" && value != "" && key[0] != '"' && value[0] != '#' && (second == "" || isCallOption(second) || beforeNode[second]):
		return append([]string{key, value}, all[1:]...)
	case second == "=", op == "set" && second == "to" && len(all) > 2:
		return append([]string{all[0]}, all[2:]...)
	}
	return all
}

// namesOrLeader is names for a command that knows the word leader, which is also the default.
func (s verbSentence) namesOrLeader(side ...string) []string {
	if cmp.Or(join(side...), Leader) == Leader {
		return []string{Leader}
	}
	return s.names(side)
}

// deletion tells breakpoints, which have numbers, from keys.
func deletion(s verbSentence) (r Reading) {
	switch first := at(s.typed, 0); {
	case len(s.implied) > 0, first == "", human.Nearest(first, []string{All, "breakpoints"}) != "":
		return means(s.verb, join(s.implied...), join(s.typed...))
	case nodeWord(first, s) != "":
		return Reading{Advice: "to take a node out of the cluster, " + human.TypeMark + "remove " + first}
	case strings.ContainsAny(first[:1], "-0123456789"):
		for _, n := range s.typed {
			r.add(s.verb, n)
		}
		return r
	}
	s.verb, s.implied = "write", []string{"del"}
	return call(s)
}

var (
	rate        = regexp.MustCompile(`^(?:rate=)?(\d+)(k?)(?:w?/s|/sec|[rqwt]ps)?$`)
	weight      = regexp.MustCompile(`\b(set|del|incr|add|cas|append|get)=`)
	loadFillers = setOf("on start of at to with a per second sec /s writes writes/s writes/sec w/s ops ops/s ops/sec req/s requests rps qps wps tps")
)

// load reads a client with a bare rate. Like the cockpit's menu, the verb load only writes, and replaces other clients.
func load(s verbSentence) (r Reading) {
	if len(s.implied) > 0 {
		return means("client", join(s.implied...), join(except(s.typed, []string{All})...))
	}
	var options, duration []string
	for _, w := range without(tidy(s.typed), loadFillers, s) {
		switch found := rate.FindStringSubmatch(w); {
		case found != nil:
			options = append(options, "rate="+found[1]+strings.Replace(found[2], "k", "000", 1))
		case isDuration(strings.TrimPrefix(w, "for=")):
			duration = append(duration, "for="+strings.TrimPrefix(w, "for="))
		case w == "reads", w == "reads/s":
			options = append(options, "get=1")
		case strings.HasSuffix(w, ".rsc"), strings.HasSuffix(w, ".txt"):
			return Reading{Advice: useOpen + w}
		default:
			options = append(options, w)
		}
	}
	if s.verb == "load" {
		if !strings.Contains(join(options...), "rate=") {
			options = append(options, "rate=200")
		}
		if !s.HasApp() && !weight.MatchString(join(options...)) {
			options = append(options, "set=1")
		}
		if s.HasLoad() {
			r.add("client stop")
		}
	}
	r.add("client", join(options...), join(duration...))
	return r
}
