package grammar

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"raftscope/internal/base/human"
	"raftscope/replay/cond/words"
	"raftscope/replay/election"
	"raftscope/replay/grammar/synonym"
)

// Deferred is a command whose standard form depends on the moment at which it runs, like "crash leader". A cluster never
// gets one, so no recording has one: see ClusterState.Resolve.
type Deferred struct {
	Pos
	words   []string
	script  scriptState
	example Command // what it can turn into
}

// String returns the command as it was typed.
func (d Deferred) String() string { return strings.Join(d.words, " ") }

// Plain returns a command without its duration. For a Deferred, it returns one of the same type, with arbitrary nodes.
func Plain(c Command) Command {
	switch c := c.(type) {
	case Deferred:
		return Plain(c.example)
	case Timed:
		return c.Command
	}
	return c
}

// ClusterState is what decides the standard form of a command.
type ClusterState struct {
	All    []NodeStatus
	Loaded bool // a client runs in the background
}

// supposedState returns a healthy cluster in which the node at an index leads.
func supposedState(names []string, leader int) (s ClusterState) {
	for i, name := range slices.Concat(names[leader:], names[:leader]) {
		s.All = append(s.All, NodeStatus{Name: name, Up: true, Leads: i == 0, Suffrage: VoterWord})
	}
	return s
}

// DependsOnState reports whether ClusterState.Resolve can change a command.
func DependsOnState(c Command) bool {
	return is[Deferred](c) || is[Restart](c) || is[Change](c) || CutsPower(c)
}

// Resolve returns the standard commands that do what a user means by a command, at least one. Recorded commands must not
// be resolved again: what a cluster has refused, it must refuse when the run repeats.
func (s ClusterState) Resolve(c Command) (all []Command, err error) {
	named := []Command{c}
	if d, ok := c.(Deferred); ok {
		if named, err = s.cast(d); err != nil {
			return nil, err
		}
	}
	for _, c := range named {
		switch c := c.(type) {
		case Restart:
			crashed := slices.ContainsFunc(all, func(before Command) bool { return NodeOf(before) == c.Node })
			if n := s.node(c.Node); n.Up && !n.Stopping && !crashed {
				all = append(all, Stop{Pos: c.Pos, Node: c.Node})
			}
			all = append(all, c)
		case Change:
			forced, n := c, s.node(c.Node)
			if forced.Anyway = true; slices.ContainsFunc(s.All, NodeStatus.leads) && n.Refuses(c) != nil && n.Refuses(forced) == nil {
				c = forced
			}
			all = append(all, c)
		default:
			all = append(all, PlainCrash(c, func(node string) bool { return s.node(node).NoSync }))
		}
	}
	return all, nil
}

// cast replaces roles with nodes. follower is the first one that can do the command, and a group leaves out those that cannot.
func (s ClusterState) cast(d Deferred) (fallback []Command, err error) {
	if len(s.All) == 0 {
		return nil, errors.New("there are no nodes at this moment")
	}
	d.script.scope.Nodes = nil
	for _, n := range s.All {
		d.script.scope.Nodes = append(d.script.scope.Nodes, n.Name)
	}
	for skip := range max(1, len(s.followers())) {
		roles := &roleResolver{script: &d.script, ClusterState: s, skip: skip}
		r := d.reword(roles)
		able := slices.DeleteFunc(slices.Clone(r.commands), func(c Command) bool { return s.refuses(c) && !(roles.group && is[Restart](c)) })
		switch {
		case roles.missing == synonym.Leader:
			return nil, ErrNoLeader
		case roles.missing != "":
			return nil, fmt.Errorf("no node is left for %q", roles.missing)
		case r.err != nil:
			err = cmp.Or(err, fmt.Errorf("with the present roles, %s", r.err.Message()))
		case len(able) > 0 && (roles.group || len(able) == len(r.commands)):
			return able, nil
		case fallback == nil:
			fallback = r.commands
		}
	}
	if fallback == nil {
		return nil, cmp.Or(err, errors.New("the cluster has too few nodes for this"))
	}
	return fallback, nil
}

// ErrNoLeader is why a command for the leader is refused.
var ErrNoLeader = human.Advise(errors.New("there is no leader"), "To wait for one, type: run until leader")

func (n NodeStatus) leads() bool { return n.Leads }

func (s ClusterState) node(name string) NodeStatus {
	if i := slices.IndexFunc(s.All, func(n NodeStatus) bool { return n.Name == name }); i >= 0 {
		return s.All[i]
	}
	return NodeStatus{Name: name}
}

func (s ClusterState) refuses(c Command) bool {
	name := NodeOf(Plain(c))
	switch c := c.(type) {
	case Start:
		name = strings.Join(c.Nodes, "")
	case Change:
		name = c.Node
	}
	return name != "" && s.node(name).Refuses(Plain(c)) != nil
}

// followers returns the members that do not lead, the running ones first.
func (s ClusterState) followers() []string {
	var up, down []string
	known := slices.ContainsFunc(s.All, func(n NodeStatus) bool { return n.Suffrage != "" })
	for _, n := range s.All {
		switch {
		case n.Leads, known && n.Suffrage == "":
		case n.Up:
			up = append(up, n.Name)
		default:
			down = append(down, n.Name)
		}
	}
	return append(up, down...)
}

// roleResolver is the synonym.Cluster for one command.
type roleResolver struct {
	ClusterState
	script *scriptState
	skip   int // followers to pass over
	used   int // followers that the command has named

	asked   bool   // the command depends on the state
	group   bool   // it has named a group
	missing string // a role that no node has
}

func (c *roleResolver) IsNode(word string) bool { return slices.Contains(c.script.scope.Nodes, word) }
func (c *roleResolver) HasApp() bool            { return c.script.hasApp() }
func (c *roleResolver) Shown() string           { return c.script.shown }

func (*roleResolver) IsMessage(kind string) bool   { return kind == AnyMessage || isMessageKind(kind) }
func (*roleResolver) IsOperation(kind string) bool { return slices.Contains(operationKinds(), kind) }

var operationKinds = sync.OnceValue(func() []string { return words.Texts(operations(Hold)) })

func (*roleResolver) HitsOnlyMessages(verb string) bool {
	return VerbIn(verb).hits&(disks|applies) == 0
}
func (*roleResolver) HitsOnlyRequests(verb string) bool { return VerbIn(verb).hits == requests }

func (*roleResolver) Setting(word string) string {
	word = strings.ReplaceAll(strings.ReplaceAll(word, "_", ""), "-", "")
	for _, o := range raftOptions() {
		if strings.EqualFold(o.Name, word) {
			return o.Name
		}
	}
	return ""
}

func (c *roleResolver) ToSet(settings []string, mayReload bool) string {
	return c.script.toSet(settings, mayReload)
}

func (c *roleResolver) IsUp(node string) bool {
	c.asked = true
	return c.node(node).Up
}

func (c *roleResolver) HasLoad() bool {
	c.asked = true
	return c.Loaded
}

// Nodes returns the nodes of a role. If there are none, it notes that, and returns a stand-in.
func (c *roleResolver) Nodes(role string) (names []string) {
	c.asked, c.group = true, c.group || role != synonym.Leader && role != synonym.Follower
	var leader, all []string
	for _, n := range c.All {
		if all = append(all, n.Name); n.Leads {
			leader = []string{n.Name}
		}
	}
	followers := c.followers()
	members := slices.Concat(followers, leader)
	quorum := min(election.Majority(len(members)), len(members))
	if role == synonym.Follower && c.used < len(followers) {
		c.used++
		return []string{followers[(c.skip+c.used-1)%len(followers)]}
	}
	names = map[string][]string{
		synonym.Leader: leader, synonym.Followers: followers, synonym.All: all,
		synonym.Majority: members[:quorum], synonym.Minority: members[:len(members)-quorum],
	}[role]
	if len(names) == 0 {
		c.missing = role
		return []string{c.script.scope.Nodes[0]}
	}
	return names
}
