package strip

import (
	"strconv"
	"strings"

	"raftscope/recorder/strip/clip"
	"raftscope/sm/catalog"
)

const notePrefix = "note "

// plainVerbs are the commands that only have users' texts in conditions.
var plainVerbs = clip.SetOf(`add address advance bandwidth break clear client cluster corrupt crash cut delay delete demote disable disk
	disk-queue drop duplicate elect enable expect fail finish freeze heal hold print promote recover release reload remove reorder
	restart restore run snapshot start step stop thaw timeout timeouts transfer truncate watch`)

// commandStripper strips the commands of a run.
type commandStripper struct{ clip.Limit }

// command strips a command as a run records it.
func (l commandStripper) command(line string) string {
	switch verb, rest, _ := strings.Cut(line, " "); {
	case verb == "write" || verb == "read":
		if node, what, ok := strings.Cut(rest, " "); ok {
			return verb + " " + node + " " + l.Text(what)
		}
	case verb+" " == notePrefix:
		return notePrefix + l.plan(rest)
	case verb == "forge": // its only text is a path
		return line
	case plainVerbs[verb]:
		return l.conditions(line)
	}
	return l.Text(line)
}

const (
	quoted = `"(?:[^"\\]|\\.)*"?`
	value  = `(` + quoted + `|[^ ()"]+)`
)

// conditionText matches text:VALUE, the comparison of an attribute, or any other text in quotes.
var conditionText = clip.Lazy(`\btext:` + value + `|([ (=]attr(?::| entry \S+ | \S+[#@]\S+ ))(\S+)( [=!<>]+ )` + value + `|` + quoted)

// conditions cuts what the conditions in a command compare with, except for numbers of raft.
func (l commandStripper) conditions(line string) string {
	return conditionText().ReplaceAllStringFunc(line, func(match string) string {
		found := conditionText().FindStringSubmatch(match)
		says, attr, key, op, compared := found[1], found[2], found[3], found[4], found[5]
		_, err := strconv.ParseInt(compared, 10, 64)
		switch {
		case says != "":
			return "text:" + l.word(says)
		case attr == "":
			return l.word(match)
		case numberKeys[key] && err == nil:
			return match
		case !numberKeys[key] && !nameKeys[key] && !otherKeys[key]:
			key = "unknown"
		}
		return attr + key + op + l.word(compared)
	})
}

// word cuts a word of a command. The result is one word too.
func (l commandStripper) word(written string) string {
	text, err := strconv.Unquote(written)
	if err != nil || written[0] != '"' {
		text = written
	}
	if left := l.Text(text); left != text {
		return strconv.Quote(left)
	}
	return written
}

// plan strips the commands in a plan. It returns other notes as they are.
func (l commandStripper) plan(note string) string {
	plan, _ := catalog.ParsePlan(note)
	cut := false
	for i, line := range plan.Lines {
		verb, _, _ := strings.Cut(line, " ")
		if isCommand := verb == "write" || verb == "read" || plainVerbs[verb]; isCommand { // a user's note can begin like a plan
			plan.Lines[i] = l.command(line)
			cut = cut || plan.Lines[i] != line
		}
	}
	if !cut {
		return note
	}
	return plan.String()
}
