package grammar

import (
	"errors"
	"slices"
	"strings"

	"raftscope/sm/catalog"
)

// unknownOptionsMax limits how often Lenient parses one line.
const unknownOptionsMax = 4

// Lenient is Recorded for readers that only describe a run. It skips for=, and the options of later releases. Of a call whose payload
// was shortened, it keeps only the node. So never run the result. It is nil if the command cannot be read at all.
func Lenient(text string) Command {
	switch ClassOf(text) {
	case UnknownClass:
		return nil
	case SetupClass:
		c, _ := LenientCluster(text)
		if c == nil {
			return nil
		}
		return *c
	case WorkClass:
		if call := shortenedCall(text); call != nil {
			return call
		}
	}
	for range unknownOptionsMax + 1 {
		all, err := ParseRecorded(text)
		if len(all) == 1 {
			return Plain(all[0])
		}
		wrong, ok := errors.AsType[*Error](err)
		if !ok {
			break
		}
		if text, ok = withoutOption(text, wrong.Column); !ok {
			break
		}
	}
	return nil
}

// withoutOption removes the word NAME=VALUE that begins at a column. ok is false if there is none.
func withoutOption(line string, column int) (rest string, ok bool) {
	runes := []rune(line)
	if column < 2 || column > len(runes) || runes[column-2] != ' ' {
		return line, false
	}
	option, after, _ := strings.Cut(string(runes[column-1:]), " ")
	return string(runes[:column-1]) + after, strings.Contains(option, "=")
}

// shortenedCall returns a write or a read whose payload the recorder has cut, or else nil.
func shortenedCall(text string) Command {
	verb, rest, _ := strings.Cut(text, " ")
	node, payload, _ := strings.Cut(rest, " ")
	switch _, shortened := catalog.ParseClipped(payload); {
	case shortened && verb == "write":
		return Write{Node: node}
	case shortened && verb == "read":
		return Read{Node: node}
	}
	return nil
}

// LenientCluster is Lenient for the command cluster. It returns nil if the line does not say which nodes there are.
// exact is false if another known option has a value that this release cannot read. That option keeps its default.
func LenientCluster(text string) (c *Cluster, exact bool) {
	c, exact = new(DefaultCluster()), true
	for word := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(word, "=")
		i := slices.IndexFunc(options(), func(o Option) bool { return o.Name == name })
		if i < 0 || options()[i].set(c, value) {
			continue
		}
		if name == namesOption || options()[i].Unit == "nodes" {
			return nil, false
		}
		exact = false
	}
	if c.Nodes = len(c.NodeNames()); max(c.Voters, 1)+c.Nonvoters > c.Nodes {
		return nil, false
	}
	return c, exact
}
