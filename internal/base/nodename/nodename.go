// Package nodename says what a node can be called, and makes such a name from any text.
//
// A name is one word of raftscope's language, and the name of the node's folder. So a server can
// have the same name in its files, in its logs, on the screen and at the prompt.
package nodename

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Max is the largest length of a name, in bytes. A UUID fits.
const Max = 40

// Check returns an error if a node cannot have the name. The error says what is expected instead.
func Check(name string) error {
	switch {
	case name == "" || len(name) > Max:
		return fmt.Errorf("a name of 1 to %d characters", Max)
	case clean(name) != name:
		return errors.New("a name of letters and digits, with single hyphens, underscores or dots between them")
	case isNumber(name):
		return errors.New("a name that is not a number")
	case reserved()[strings.ToLower(name)]:
		return errors.New("a name that has no other meaning in raftscope")
	}
	return nil
}

// Valid reports whether a node can have the name.
func Valid(name string) bool { return Check(name) == nil }

// Taken reports whether a name is in a list. Case does not matter, because some file systems
// ignore it.
func Taken(name string, names []string) bool {
	return slices.ContainsFunc(names, func(other string) bool { return strings.EqualFold(name, other) })
}

// Make returns a valid name that resembles text and is not taken. A valid name stays as it is.
// "10.0.0.1:8300" gives 10.0.0.1-8300, "2" gives n2, and a second "vault" gives vault-2.
func Make(text string, taken []string) string {
	base := shorten(clean(text), Max)
	switch {
	case base == "":
		base = "server"
	case isNumber(base):
		base = shorten("n"+base, Max)
	}
	name := base
	for n := 1; !Valid(name) || Taken(name, taken); n++ {
		if n == 1 && Valid(base) {
			continue // the first one has no number
		}
		suffix := "-" + strconv.Itoa(n)
		name = shorten(base, Max-len(suffix)) + suffix
	}
	return name
}

// clean keeps letters and digits, and one separator between them.
func clean(text string) string {
	var out []byte
	var separator byte
	for i := 0; i < len(text) && len(out) <= Max; i++ {
		switch c := text[i]; {
		case c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9':
			if separator != 0 && len(out) > 0 {
				out = append(out, separator)
			}
			out, separator = append(out, c), 0
		case separator == 0 && strings.IndexByte(separators, c) >= 0:
			separator = c
		default:
			separator = '-'
		}
	}
	return string(out)
}

const separators = "-_."

func shorten(name string, size int) string {
	return strings.TrimRight(name[:min(len(name), size)], separators)
}

func isNumber(name string) bool { return strings.Trim(name, "0123456789") == "" }

// otherWords can stand where a node can, in a command, a condition or an event. The last line has
// names that a folder cannot have: ours, and those of Windows.
const otherWords = `all none last leader voter nonvoter wait plan empty answers and or not
	message disk fsm current-term last-vote-term last-vote-cand kind state move type attr text
	lock con prn aux nul`

// reserved has otherWords, and all kinds and states of machines, in lower case.
var reserved = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	for word := range strings.FieldsSeq(otherWords) {
		all[word] = true
	}
	for _, k := range catalog.All() {
		all[k.Name()] = true
		for s := range k.Len() {
			all[strings.ToLower(k.StateName(sm.State(s)))] = true
		}
	}
	return all
})
