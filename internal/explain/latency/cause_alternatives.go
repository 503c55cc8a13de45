package latency

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
)

// or returns a cause with those of the other followers that would have done as well.
func (c Cause) or(others []Cause) Cause {
	if len(others) == 0 {
		return c.alone()
	}
	all := append([]Cause{c}, others...)
	slices.SortFunc(all, compareCauses)
	c.among = packCauses(all)
	return c
}

// alone returns the cause on the follower that the path follows.
func (c Cause) alone() Cause { return c.Resource.at(c.Node) }

// packCauses has a byte for each resource, and then its node. That is quoted, because a real server can have any name.
func packCauses(all []Cause) string {
	var packed []byte
	for _, c := range all {
		packed = strconv.AppendQuote(append(packed, byte(c.Resource)), c.Node)
	}
	return string(packed)
}

// Alternatives returns a cause for each follower that could have ended the wait. Without a choice, that is the cause itself.
func (c Cause) Alternatives() (all []Cause) {
	if c.among == "" {
		return []Cause{c}
	}
	for rest := c.among; rest != ""; {
		quoted, _ := strconv.QuotedPrefix(rest[1:])
		node, _ := strconv.Unquote(quoted)
		all = append(all, Resource(rest[0]).at(node))
		rest = rest[1+len(quoted):]
	}
	return all
}

// Nodes returns the nodes of the Alternatives.
func (c Cause) Nodes() (all []string) {
	for _, x := range c.Alternatives() {
		all = append(all, x.Node)
	}
	return all
}

// Renamed returns the cause with other names for its nodes.
func (c Cause) Renamed(name func(node string) string) Cause {
	if c.among != "" {
		all := c.Alternatives()
		for i := range all {
			all[i].Node = name(all[i].Node)
		}
		c.among = packCauses(all)
	}
	c.Node = name(c.Node)
	return c
}

// IsSame reports whether two causes have one name. It ignores which of the Alternatives a path has followed, and a node that
// the name leaves out, as "CommitTimeout" does.
func (c Cause) IsSame(other Cause) bool {
	if c.among != "" || other.among != "" {
		return c.among == other.among
	}
	return c.Resource == other.Resource && (c.Node == other.Node || !strings.Contains(resourceWords[c.Resource].noun, "@"))
}

// Compare orders causes. It only returns zero for equal ones.
func (c Cause) Compare(other Cause) int {
	return cmp.Or(cmp.Compare(c.Resource, other.Resource), cmp.Compare(c.Node, other.Node), cmp.Compare(c.among, other.among))
}

// isAbsence reports whether a resource stands for a node that cannot talk to the leader.
func (r Resource) isAbsence() bool {
	return r == OnDown || r == OnFreeze || r == OnCut || r == OnAddress
}

// compareCauses puts absent nodes first, because details such as a size can follow the name of another cause.
func compareCauses(a, b Cause) int {
	place := func(r Resource) int {
		if r.isAbsence() {
			return int(r) - int(resources)
		}
		return int(r)
	}
	return cmp.Or(place(a.Resource)-place(b.Resource), cmp.Compare(a.Node, b.Node))
}

// AnyOf returns causes without alternatives as one noun: "n1's or n3's disk", "the offline node n2 or n1's disk".
func AnyOf(causes []Cause) string {
	sorted := slices.SortedFunc(slices.Values(causes), compareCauses)
	var nouns, nodes []string
	for i, c := range sorted {
		nodes = append(nodes, cmp.Or(c.Node, "a node"))
		if i+1 == len(sorted) || sorted[i+1].Resource != c.Resource {
			nouns = append(nouns, c.Resource.nameOnAny(nodes))
			nodes = nil
		}
	}
	return human.JoinOr(nouns)
}

func (r Resource) nameOnAny(nodes []string) string {
	noun := resourceWords[r].noun
	names := slices.Clone(nodes)
	if strings.Contains(noun, "@'s") {
		for i := range names[:len(names)-1] {
			names[i] += "'s"
		}
	}
	return strings.Replace(noun, "@", human.JoinOr(names), 1)
}
