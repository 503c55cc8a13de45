package truncation

import (
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// planner makes one plan.
type planner struct {
	ClusterState
	config   replay.Configuration // the one that the leader uses
	entries  uint64               // the fewest to truncate
	busy     bool                 // background clients keep writing
	unequal  bool                 // the logs may never be equal, so the plan does not wait for that
	blocked  bool                 // a fault stops operations: see blocks
	distinct bool                 // each lost write has another value
	injects  bool                 // see plan_inject.go
	atOnce   bool                 // it does not wait to spare older writes
	way      grammar.LossWay      // see plan_forget.go
}

func newPlanner(c ClusterState, cmd grammar.Truncate) *planner {
	p := &planner{
		ClusterState: c,
		config:       c.View.Configuration(),
		entries:      uint64(max(1, cmd.Entries)),
		busy:         c.View.RunningClients() > 0,
		distinct:     cmd.Distinct,
		injects:      cmd.NoWait,
		atOnce:       cmd.AtOnce,
		way:          cmd.Acknowledged,
		blocked:      slices.ContainsFunc(injected.ActiveForPlans(c.View), blocks),
	}

	// With from=, only equal logs tell which entry gets that index.
	p.unequal = p.busy || p.mayStayBehind() && cmd.From == 0
	return p
}

// byPreference lists the members: the leader first, nonvoters last.
func (p *planner) byPreference() []string {
	leader, names := p.View.Leader(), p.members()
	if i := slices.Index(names, leader); i > 0 {
		return slices.Concat([]string{leader}, names[:i], names[i+1:])
	}
	return names
}

// forNode plans for one node. Zero means the first possible index.
func (p *planner) forNode(node string, from uint64) (Plan, error) {
	if err := p.possible(node, from); err != nil {
		return Plan{}, err
	}
	if leader := p.newerLeader(node); leader != "" && p.mayConflict(node, leader) {
		if split, differ := p.View.Divergence(node, leader); differ && split.Terms[0] != 0 && split.Terms[1] != 0 {
			return p.conflicting(node, leader, from, split)
		}
	}
	if p.isolated(node) {
		if own := p.ownSuffix(node); own > 0 {
			return p.isolatedSuffix(node, from, own)
		}
	}
	if p.busy && from != 0 {
		return Plan{}, human.Advise(fmt.Errorf("background clients decide what is at index %d", from),
			"Leave out from=, or type: client stop")
	}
	if last := p.View.Node(node).Last; from != 0 && from <= last {
		return Plan{}, human.Advise(fmt.Errorf("the log of %s has entry %d already, and ends at %d", node, from, last),
			"Use entries=%d", last+1-from)
	}
	if up := len(p.others(node)) - 1; p.config.Of(node) == replay.Nonvoter && up < p.majority() {
		return Plan{}, fmt.Errorf("%s has no vote, so only a new leader can truncate its log, but too few other voters are running to elect one: %d of the required %d", node, up, p.majority())
	}
	switch leader := p.View.Leader(); {
	case !slices.Contains(p.members(), leader) || !p.runs(leader):
	case p.IsFrozen(leader):
		return p.replaceLeader(leader), nil
	case !p.isAble(leader):
		return Plan{}, unable(p.whyUnable(leader))
	}
	if prepare := p.prepare(node); len(prepare.Commands) > 0 {
		if leader := p.View.Leader(); leader != "" && !p.canFollow(node, leader) {
			prepare.promotes = node
		}
		return prepare, nil
	}
	if p.injects {
		return p.injectFresh(node, from), nil
	}
	return p.fresh(node, from), nil
}

// fillMax is how many entries a plan writes at most to reach an index.
const fillMax = 1000

// possible returns an error if no plan can exist, whatever the logs contain.
func (p *planner) possible(node string, from uint64) error {
	if p.config.Of(node) == replay.Outside {
		return fmt.Errorf("%s is not a member of the cluster, so no leader sends it entries", node)
	}
	if err := p.electable(node); err != nil {
		return err
	}

	isCommitted := from != 0 && from <= p.highestCommit()
	switch last := p.View.Node(node).Last; {
	case isCommitted && !p.View.TrustsCommits():
		return fmt.Errorf("entry %d is committed, so there is no plan to lose it", from)
	case isCommitted:
		return fmt.Errorf("entry %d is committed, and raft never truncates committed entries", from)
	case from > last+1+fillMax:
		return human.Advise(fmt.Errorf("the log of %s ends at %d", node, last),
			"A plan writes at most %d entries, which is too few to reach %d", fillMax, from)
	}
	return nil
}

func (p *planner) highestCommit() (commit uint64) {
	for _, name := range p.Nodes {
		commit = max(commit, p.View.Node(name).Commit)
	}
	return commit
}

// rest returns the other nodes.
func (p *planner) rest(but ...string) []string {
	return slices.DeleteFunc(slices.Clone(p.Nodes), func(name string) bool { return slices.Contains(but, name) })
}

// newerLeader returns another node that leads in the node's term or a later one.
func (p *planner) newerLeader(node string) (leader string) {
	term := p.View.Node(node).Term
	for _, name := range p.others(node) {
		if n := p.View.Node(name); n.Role == catalog.Leader && n.Term >= term {
			leader, term = name, n.Term
		}
	}
	return leader
}

// mayConflict reports whether the leader lacks a node's last entry. Otherwise raft truncates nothing, even if forged logs differ before it.
func (p *planner) mayConflict(node, leader string) bool {
	n := p.View.Node(node)
	term, has := facts.TermAt(p.View, leader, n.Last)
	return !has || term != n.LastTerm
}

// ownSuffix returns the first index of the node's log that no other running voter has, or
// zero. A voter that lacks these entries can still win an election.
func (p *planner) ownSuffix(node string) (first uint64) {
	n := p.View.Node(node)
	for _, other := range p.others(node) {
		split, differ := p.View.Divergence(node, other)
		if !differ || split.Terms[0] == 0 {
			return 0
		}
		first = max(first, split.Index)
	}
	if first <= n.Commit {
		return 0
	}
	return first
}

// isolated reports whether the node is cut off from all other voters.
func (p *planner) isolated(node string) bool {
	for _, other := range p.others(node) {
		if !p.IsCut(node, other) || !p.IsCut(other, node) {
			return false
		}
	}
	return true
}

// healthy reports whether nothing is cut between the nodes.
func (p ClusterState) healthy(names []string) bool {
	for _, a := range names {
		for _, b := range names {
			if a != b && p.IsCut(a, b) {
				return false
			}
		}
	}
	return true
}

// truncated waits until the goal's node has truncated once more. Only the node of the goal must be known.
func (p *planner) truncated(goal Goal) grammar.RunUntil {
	done := cond.Count{
		Kind: "truncate", Node: goal.Node, State: "DONE", Op: cond.Greater, N: uint64(p.View.CountOn(catalog.Truncate, goal.Node, catalog.Done)),
	}
	if !p.blocked {
		return runUntil(done)
	}

	// If a fault crashes the node after DeleteRange, the entry is gone although the operation never ends.
	if goal.Term == 0 {
		return runUntil(either(done, oneMore(p.View, catalog.Entry, goal.Node, catalog.Truncated)))
	}
	return runUntil(either(done, cond.MachineIs{Machine: goal.Ref(), State: catalog.Truncated}))
}

func runUntil(c cond.Cond) grammar.RunUntil {
	return grammar.RunUntil{Cond: c, Timeout: planPatience}
}

// planPatience is how long each command of a plan waits. An election can take several rounds.
const planPatience = time.Minute

// someLeader holds if one of the nodes leads.
func someLeader(names []string) (c cond.Cond) {
	for _, name := range names {
		c = either(c, cond.Leader{Node: name})
	}
	return c
}

// conflicting plans for a log that already conflicts with the leader's. The two nodes only
// need a connection.
func (p *planner) conflicting(node, leader string, from uint64, split replay.LogDivergence) (Plan, error) {
	if from != 0 && from != split.Index {
		return Plan{}, human.Advise(fmt.Errorf("the log of %s differs from that of %s, the leader, from entry %d on, so everything from there is truncated", node, leader, split.Index),
			"Use from=%d", split.Index)
	}
	if p.injects {
		return p.loseSuffix(node, split.Index)
	}

	pl := Plan{Goal: p.entryAt(node, split.Index)}
	if !p.healthy(p.members()) {
		pl.add(grammar.Heal{})
	}
	pl.add(p.truncated(pl.Goal))
	return pl, p.enough(node, split.Index)
}

// entryAt returns the entry that a node has at an index.
func (p *planner) entryAt(node string, index uint64) Goal {
	term, _ := facts.TermAt(p.View, node, index)
	return Goal{node, catalog.Position{Term: term, Index: index}}
}

// enough returns an error if the entries that a node is about to lose are too few.
func (p *planner) enough(node string, from uint64) error {
	if last := p.View.Node(node).Last; last+1 < from+p.entries {
		return human.Advise(fmt.Errorf("%s is already about to lose its %s", node, catalog.Range{First: from, Last: last}.Entries()),
			"Use entries=%d", last+1-from)
	}
	return nil
}

// isolatedSuffix plans for a node that is cut off and has entries that nobody else has. The
// others only need to elect a leader. Its first entry replaces them.
func (p *planner) isolatedSuffix(node string, from, own uint64) (Plan, error) {
	if from != 0 && from != own {
		return Plan{}, human.Advise(fmt.Errorf("%s is cut off, and only it has the entries from %d on, so all of them are truncated", node, own),
			"Use from=%d", own)
	}
	if p.injects {
		return p.loseSuffix(node, own)
	}

	pl := Plan{Goal: p.entryAt(node, own)}
	others := p.others(node)
	if !p.healthy(others) {
		pl.add(grammar.Heal{}, grammar.Cut{Left: []string{node}, Right: p.rest(node)})
	}
	pl.add(runUntil(someLeader(others)), grammar.Heal{}, p.truncated(pl.Goal))
	return pl, p.enough(node, own)
}

// replaceLeader waits until the others have taken over from a frozen leader.
func (p *planner) replaceLeader(leader string) (pl Plan) {
	if !p.healthy(p.members()) {
		pl.add(grammar.Heal{})
	}
	pl.add(runUntil(someLeader(p.others(leader))))
	pl.Incomplete = true
	return pl
}
