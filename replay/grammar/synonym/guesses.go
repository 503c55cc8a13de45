package synonym

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// A guess names the line that may do what an invalid command was meant to. It need not be careful: package grammar drops
// every hint whose line it would refuse.

// guess returns the advice for a command, in case that turns out to be invalid. It may be empty.
func guess(typed []string, c Cluster) string {
	meaning, rest, _ := synonyms.find(typed, c)
	verb, implied, _ := strings.Cut(meaning, " ")
	s := verbSentence{c, verb, strings.Fields(implied), rest}
	if tools[fold(typed[0])] {
		return guessForTool(typed, c)
	}
	return cmp.Or(s.guessFile(), s.guessSnapshot(), s.guessBreakpoint(), s.guessTrigger(typed), s.guessDelay(typed))
}

// fileVerbs has the commands that write files, by extension.
var fileVerbs = byWord(map[string]string{"save": ".rsc .txt", "draw": ".svg .png", "report": ".md"})

// guessFile is for "w out.rsc", as in vi.
func (s verbSentence) guessFile() string {
	if s.verb != "write" || len(s.implied) > 0 || len(s.typed) != 1 {
		return ""
	}
	verb, isFile := fileVerbs[path.Ext(s.typed[0])]
	if !isFile {
		return ""
	}
	return join("to write that file, type:", verb, s.typed[0])
}

// guessSnapshot is for "add n4 with a snapshot".
func (s verbSentence) guessSnapshot() string {
	isSnapshot := func(w string) bool { return strings.Contains(fold(w), "snapshot") }
	if s.verb != "add" || !slices.ContainsFunc(s.typed, isSnapshot) {
		return ""
	}
	nodes, _ := s.subjects(s.typed)
	return join("a new node only needs a snapshot once the leader has removed entries, and TrailingLogs keeps them.",
		human.FirstTypeMark+"reload leader TrailingLogs=0 ; snapshot leader wait ; add", join(s.implied...), cmp.Or(at(nodes, 0), s.unusedName()))
}

// guessBreakpoint is for a field after break, and for a condition after watch.
func (s verbSentence) guessBreakpoint() string {
	rest := join(join(s.typed...), join(s.implied...))
	switch {
	case s.verb == "break" && rest != "":
		return "to stop at each change, " + human.TypeMark + "watch " + rest
	case s.verb == "watch" && len(s.typed) > 0 && nodeWord(rest, s) == "":
		return "to stop at a condition, " + human.TypeMark + "break " + rest
	}
	return ""
}

var (
	triggers   = setOf("after before during when once on at")
	diskWrites = byWord(map[string]string{"append": "write append entry", "disk": "disk io fsync"})
)

// guessTrigger is for a command that waits for something, like "crash the leader after the next write".
func (s verbSentence) guessTrigger(typed []string) string {
	i := slices.IndexFunc(typed, func(w string) bool { return triggers[w] })
	if s.verb == "" || i < 1 || i == len(typed)-1 {
		return ""
	}
	command, trigger, awaited := join(typed[:i]...), typed[i], typed[i+1:]
	event := fold(join(without(awaited, eventFillers, s)...))
	nodes, _ := s.subjects(typed[:i])

	switch kind := diskWrites[strings.TrimSuffix(event, " write")]; {
	case s.verb == "crash" && kind != "" && len(nodes) == 1:
		when := "after"
		if trigger == "before" || trigger == "during" {
			when = "before"
		}
		return join("to crash it", when, "its next disk write, "+human.TypeMark+"crash", kind, nodes[0], when, "count=1")
	case trigger == "before", trigger == "during":
		return ""
	case event == "write": // nobody may be writing
		return "to write first, " + human.TypeMark + "set x 1 wait ; " + command
	}
	return join("to wait for that first, "+human.TypeMark+"run until", join(awaited...), ";", command)
}

var eventFillers = setOf("the a an its next")

// guessDelay is for an operation with a duration, like "fsync n1 200ms".
func (s verbSentence) guessDelay(typed []string) string {
	s.typed = typed
	_, rest := s.subjects(s.pieces())
	if len(rest) < 2 || !s.IsOperation(rest[0]) || !isDuration(rest[1]) {
		return ""
	}
	return join("to slow that down, "+human.TypeMark+"delay", join(s.pieces()...))
}

// tools are other programs whose command lines people type.
var tools = setOf("etcdctl redis-cli consul vault nomad docker kubectl systemctl")

var (
	flagsWithValue = setOf("-w -o --write-out --endpoints")
	rangeFlags     = setOf("--prefix --from-key")
)

// guessForTool is for the flags and commands of another program that raftscope lacks.
func guessForTool(typed []string, c Cluster) string {
	var plain []string
	for i, w := range typed {
		if !strings.HasPrefix(w, "-") && !flagsWithValue[at(typed, i-1)] {
			plain = append(plain, w)
		}
	}

	switch r := read(plain, c); {
	case slices.ContainsFunc(typed, func(w string) bool { return rangeFlags[w] }):
		return "a command has one key. To see all keys, " + human.TypeMark + "print data leader"
	case len(plain) < len(typed) && len(r.Commands) > 0:
		return "raftscope lacks these flags, so " + human.TypeMark + strings.Join(r.Commands, " ; ")
	case len(plain) == 3 && plain[1] == "watch":
		return "watch is for the fields of a node. To go to the writes of a key, " + human.TypeMark + "find key:" + plain[2]
	case len(plain) > 1 && len(r.Commands) == 0 && r.Example == "":
		return "raftscope has no such command. For a list, " + human.TypeMark + "help"
	}
	return ""
}
