package catalog

import (
	"slices"
	"strconv"
	"strings"
)

// Members is the servers that a configuration names, in its order.
type Members struct{ Voters, Others []string }

// ParseMembers parses the members in a label or an attribute: "n1 n2 n3, n4 nonvoter".
func ParseMembers(text string) (m Members, ok bool) {
	for first := true; text != ""; first = false {
		var names []string
		names, text, ok = memberNames(text)
		switch {
		case !ok:
			return Members{}, false
		case first:
			m.Voters = names
		case len(names) == 2: // a name and its role
			m.Others = append(m.Others, names[0])
		default:
			return Members{}, false
		}
	}
	return m, true
}

// Has reports whether a server is a member, with or without a vote.
func (m Members) Has(name string) bool {
	return slices.Contains(m.Voters, name) || slices.Contains(m.Others, name)
}

// Same reports whether two configurations give the same servers the same roles. Their order does not change any quorum,
// and servers that bootstrap a cluster together often list themselves first.
func (m Members) Same(o Members) bool {
	return sameNames(m.Voters, o.Voters) && sameNames(m.Others, o.Others)
}

func sameNames(a, b []string) bool {
	return slices.Equal(a, b) || slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// memberNames reads names up to a comma or the end. Names with special characters are quoted.
func memberNames(text string) (names []string, rest string, ok bool) {
	for text != "" {
		switch text[0] {
		case ' ':
			text = text[1:]
		case ',':
			return names, text[1:], true
		case '"':
			quoted, err := strconv.QuotedPrefix(text)
			if err != nil {
				return nil, "", false
			}
			name, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it
			names, text = append(names, name), text[len(quoted):]
		default:
			end := strings.IndexAny(text, " ,")
			if end < 0 {
				end = len(text)
			}
			names, text = append(names, text[:end]), text[end:]
		}
	}
	return names, "", true
}
