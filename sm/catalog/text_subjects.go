package catalog

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Position is an entry's place in a log, or the last entry that a snapshot covers. It is
// the subject of the kinds entry, snapshot and restore.
type Position struct{ Term, Index uint64 }

// String returns the subject: "TERM/INDEX".
func (p Position) String() string {
	return strconv.FormatUint(p.Term, 10) + "/" + strconv.FormatUint(p.Index, 10)
}

// Compare orders the ends of logs by how up-to-date they are (Raft paper, section 5.4.1). The newer one is greater.
func (p Position) Compare(other Position) int {
	return cmp.Or(cmp.Compare(p.Term, other.Term), cmp.Compare(p.Index, other.Index))
}

// ParsePosition parses "TERM/INDEX".
func ParsePosition(subject string) (p Position, ok bool) {
	p.Term, p.Index, ok = numbers(subject, "/")
	return p, ok
}

// Range is a range of indexes, including both ends. It is the subject of disk operations on
// the log: append, truncate, disk-barrier and compact.
type Range struct{ First, Last uint64 }

// String returns the subject: "FIRST..LAST".
func (r Range) String() string {
	return strconv.FormatUint(r.First, 10) + ".." + strconv.FormatUint(r.Last, 10)
}

// Has reports whether an index is in the range. No log has the index 0.
func (r Range) Has(index uint64) bool { return index > 0 && r.First <= index && index <= r.Last }

// Text returns the range for people: "4–6", or "4" for one index.
func (r Range) Text() string { return r.After("") }

// Entries is Text with its noun: "entries 4–6" or "entry 4".
func (r Range) Entries() string {
	if r.First == r.Last {
		return r.After("entry ")
	}
	return r.After("entries ")
}

// After returns the range after other words: After("commits ") is "commits 4–6".
func (r Range) After(noun string) string {
	b := strconv.AppendUint(append(make([]byte, 0, 64), noun...), r.First, 10)
	if r.First != r.Last {
		b = strconv.AppendUint(append(b, "–"...), r.Last, 10)
	}
	return string(b)
}

// ParseRange parses "FIRST..LAST". It refuses empty ranges.
func ParseRange(subject string) (r Range, ok bool) {
	r.First, r.Last, ok = numbers(subject, "..")
	return r, ok && r.First <= r.Last
}

// Route is the sender and the receiver of a message. It is the subject of messages, of
// their handling by the receiver, and of replication.
type Route struct{ From, To string }

// ParseRoute parses "FROM>TO".
func ParseRoute(subject string) (r Route, ok bool) {
	r.From, r.To, ok = strings.Cut(subject, ">")
	return r, ok
}

func numbers(s, sep string) (a, b uint64, ok bool) {
	first, second, ok := strings.Cut(s, sep)
	if !ok {
		return 0, 0, false
	}
	a, err1 := strconv.ParseUint(first, 10, 64)
	b, err2 := strconv.ParseUint(second, 10, 64)
	return a, b, err1 == nil && err2 == nil
}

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
