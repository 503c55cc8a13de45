package election

import (
	"slices"
	"strings"
	"testing"

	"raftscope/sm/catalog"
)

// In these tests, each letter is a node.
func config(index uint64, voters string) Config { return Config{index, strings.Split(voters, "")} }

func at(term, index uint64) catalog.Position { return catalog.Position{Term: term, Index: index} }

func with(term, index uint64, c Config) Log    { return Log{at(term, index), c, true} }
func without(term, index uint64, c Config) Log { return Log{at(term, index), c, false} }

// idle returns the nodes a, b, c and so on, whose memory agrees with their disks. The entry in question is 5 of term 3.
func idle(logs ...Log) *Cluster {
	c := &Cluster{Entry: at(3, 5)}
	for i, l := range logs {
		c.Nodes = append(c.Nodes, Node{Name: string(rune('a' + i)), Written: l, Cached: l, Disk: l})
	}
	return c
}

func (c *Cluster) but(change func(c *Cluster)) *Cluster {
	change(c)
	return c
}

var (
	three = config(1, "abc")
	four  = config(1, "abcd")
	five  = config(1, "abcde")
)

func TestWinners(t *testing.T) {
	old := without(2, 2, three)
	for _, c := range []struct {
		name    string
		cluster *Cluster
		want    string
	}{
		{"equal logs and a nonvoter", idle(old, old, old, old), "a:abc b:abc c:abc"},
		{"the term beats the length", idle(without(3, 3, three), without(2, 9, three), old), "a:abc b:bc"},
		{"its own configuration counts", idle(without(2, 3, config(3, "a")), without(3, 3, three), without(3, 3, three)), "a:a b:bc c:bc"},
		{"voters refuse a stranger", idle(old, old, old, without(2, 3, config(3, "abcd"))), "a:abc b:abc c:abc"},
		{"an empty node votes for anybody", idle(old, Log{}, Log{}), "a:abc"},
	} {
		var got []string
		for _, w := range c.cluster.Winners() {
			got = append(got, w.Name+":"+strings.Join(w.Voters, ""))
		}
		if !slices.Equal(got, strings.Fields(c.want)) {
			t.Errorf("%s: got %v, want %s", c.name, got, c.want)
		}
	}
}

func TestSafety(t *testing.T) {
	copies := func(n int, c Config) *Cluster {
		return idle(slices.Concat(slices.Repeat([]Log{with(3, 5, c)}, n), slices.Repeat([]Log{without(3, 4, c)}, len(c.Voters)-n))...)
	}
	behind := without(3, 4, three)
	half := func(c, d Log) *Cluster { return idle(with(3, 5, four), with(3, 5, four), c, d) }
	removed := func() *Cluster { // c never learned that d has left, nor that a and b have joined
		return idle(with(3, 5, config(4, "abc")), with(3, 5, config(4, "abc")), without(2, 1, config(1, "cd")), without(2, 4, config(4, "abc")))
	}
	shrunk := with(3, 5, config(4, "acd"))

	for _, c := range []struct {
		name    string
		cluster *Cluster
		risk    Risk
		nodes   string // the rivals or the blockers
	}{
		{"one of one", copies(1, config(1, "a")), Safe, "a"},
		{"one of three", copies(1, three), AtRisk, "bc"},
		{"two of three", copies(2, three), Safe, "ab"},
		{"two of four", copies(2, four), Safe, "ab"},
		{"two of five", copies(2, five), AtRisk, "cde"},
		{"no nodes", idle(), UnknownRisk, ""},
		{"an unknown log", copies(2, three).but(func(c *Cluster) { c.Incomplete = true }), UnknownRisk, ""},

		{"only on disk", copies(2, three).but(func(c *Cluster) { c.Node("b").Cached = behind }), AtRisk, "bc"},
		{"only in memory", copies(2, three).but(func(c *Cluster) { c.Node("b").Disk = behind }), AtRisk, "bc"},
		{"a later term is being written", copies(2, three).but(func(c *Cluster) { c.Node("c").Written.End = at(4, 5) }), AtRisk, "c"},
		{"a later term is in flight", copies(2, three).but(func(c *Cluster) { c.InFlight = []Log{without(4, 5, three)} }), UnknownRisk, ""},

		{"figure 8", idle(with(5, 6, three), with(3, 5, three), without(4, 5, three)), AtRisk, "c"},
		{"figure 8 after the no-op", idle(with(5, 6, three), with(5, 6, three), without(4, 5, three)), Safe, "ab"},
		{"figure 8 with rival no-ops", idle(with(5, 6, three), with(6, 6, three), without(4, 5, three)), UnknownRisk, ""},

		{"a former leader has removed a voter", half(without(2, 3, config(3, "bcd")), without(2, 2, four)), AtRisk, "c"},
		{"a deposed leader still can", half(without(2, 2, four), without(2, 2, four)).but(func(c *Cluster) { c.Node("c").Leads = true }), UnknownRisk, ""},
		{"a removal can arrive without the entry", idle(shrunk, shrunk, without(3, 3, four), without(3, 3, four)), UnknownRisk, ""},
		{"a rollback", copies(2, config(4, "abcd")).but(func(c *Cluster) { c.Node("c").Fallback = five }), UnknownRisk, ""},
		{"an old configuration", removed(), UnknownRisk, ""},
		{"an old configuration before a commit", removed().but(func(c *Cluster) { c.Committed = at(2, 4) }), Safe, "ab"},
	} {
		got := c.cluster.Safety()
		nodes := strings.Join(got.Blockers, "")
		for _, w := range got.Rivals {
			nodes += w.Name
		}
		if got.Risk != c.risk || nodes != c.nodes {
			t.Errorf("%s: got risk %d because of %q, want %d because of %q", c.name, got.Risk, nodes, c.risk, c.nodes)
		}
	}
}
