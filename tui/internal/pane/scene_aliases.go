package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftscope/internal/base/nodename"
	"raftscope/tui/internal/grid"
)

// Aliases are short names for nodes whose names are too long for a column. The zero value and nil
// shorten nothing.
type Aliases struct {
	short map[string]string
	// The legend: each alias and the name it stands for.
	aliases, names []string
}

// NameMax is how long a node's name may be to be shown as it is, in bytes. consul-server-1 fits.
const NameMax = 15

// abbreviated is how many characters of a long name stay, like the first group of a UUID.
const abbreviated = 8

// NewAliases abbreviates the names that are too long: to their beginnings if those differ, or else
// to their ends. If those do not differ either, all nodes are called n1, n2 and so on.
func NewAliases(names []string) *Aliases {
	long := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return len(name) <= NameMax })
	if len(long) == 0 {
		return &Aliases{}
	}
	for _, abbreviate := range []func(name []rune) string{beginning, ending} {
		if a := aliasesOf(long, func(i int) string { return abbreviate([]rune(long[i])) }); a != nil {
			return a
		}
	}
	return aliasesOf(names, func(i int) string { return "n" + strconv.Itoa(i+1) })
}

// aliasesOf returns nil if two names get the same alias, or if an alias is too wide.
func aliasesOf(names []string, alias func(i int) string) *Aliases {
	a := &Aliases{short: map[string]string{}, names: names}
	for i, name := range names {
		short := alias(i)
		if slices.Contains(a.aliases, short) || grid.Width(grid.Clean(short)) > NameMax {
			return nil
		}
		a.short[name], a.aliases = short, append(a.aliases, short)
	}
	return a
}

// beginning returns a host name without its domain if that fits, or else the first characters.
func beginning(name []rune) string {
	end := slices.Index(name, '.')
	if end < abbreviated/2 || end >= NameMax {
		end = min(len(name), abbreviated)
	}
	return string(name[:end]) + string(grid.Ellipsis)
}

// ending returns the last characters. If the name may be cut from a longer ID, it stops short of the end and marks that.
func ending(name []rune) string {
	mayBeCut := len(name) == nodename.Max || len(name) == nodename.Max-1 // a cut also drops a separator
	if mayBeCut {
		end := len(name) - 1
		return string(grid.Ellipsis) + string(name[end-abbreviated:end]) + string(grid.Ellipsis)
	}
	return string(grid.Ellipsis) + string(name[max(0, len(name)-abbreviated):])
}

// Of returns what a node is called on the screen.
func (a *Aliases) Of(node string) string {
	if a == nil {
		return node
	}
	return cmp.Or(a.short[node], node)
}

// In returns a text in which nodes are called as on the screen.
func (a *Aliases) In(text string) string {
	if a == nil || a.short == nil {
		return text
	}
	var b strings.Builder
	for text != "" {
		end := strings.IndexFunc(text, func(r rune) bool { return !inName(r) })
		if end < 0 {
			end = len(text)
		}
		name := strings.TrimRight(text[:end], ".:-")
		b.WriteString(a.Of(name))
		_, size := utf8.DecodeRuneInString(text[end:]) // 0 at the end
		next := end + size
		b.WriteString(text[len(name):next])
		text = text[next:]
	}
	return b.String()
}

// inName reports whether a character can be in the name of a node.
func inName(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_.:/", r)
}

// Legend returns the aliases and the names they stand for, nothing if there are
// none.
func (a *Aliases) Legend() (aliases, names []string) {
	if a == nil {
		return nil, nil
	}
	return a.aliases, a.names
}
