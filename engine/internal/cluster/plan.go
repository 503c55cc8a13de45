package cluster

import (
	"fmt"

	"raftscope/internal/base/errtext"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// plan is a list of commands.
type plan struct {
	Commands []grammar.Command
	// Incomplete: the commands only prepare the cluster. Plan again once they have run.
	Incomplete bool
}

// Note returns the plan in the form that a note records.
func (p plan) Note() catalog.Plan {
	note := catalog.Plan{Depends: p.Incomplete}
	for _, cmd := range p.Commands {
		note.Lines = append(note.Lines, cmd.String())
	}
	return note
}

func (p *plan) add(cmds ...grammar.Command) { p.Commands = append(p.Commands, cmds...) }

// shorter reports whether p takes fewer commands than other. A complete plan is always
// shorter, because nobody knows how many commands an incomplete one still needs.
func (p plan) shorter(other plan) bool {
	if p.Incomplete != other.Incomplete {
		return !p.Incomplete
	}
	return len(p.Commands) < len(other.Commands)
}

// plannedCluster is the state of a cluster for which a plan is made.
type plannedCluster struct {
	View     replay.View
	Nodes    []string // all of them, members or not
	IsCut    func(from, to string) bool
	IsFrozen func(node string) bool
	IsFull   func(node string) bool
	InTheWay error // a rule or a held operation that would spoil any plan, or nil
	PreVote  bool
	Rules    int // fault rules made so far: the next one gets the next number
}

// planTruncation plans how to carry out a command. The error says why there is no plan.
func planTruncation(c plannedCluster, cmd grammar.Truncate) (plan, error) {
	if cmd.Machine.Form != 0 {
		return planLoss(c, cmd.Machine)
	}

	pl, err := planForNode(c, cmd)
	entry, exists := entryFrom(c, cmd)

	// Scenarios depend on the plans of planForNode. But one that waits for equal logs fails if that commits the entry at from=.
	leader := c.View.Leader()
	_, leaderHas := facts.TermAt(c.View, leader, cmd.From)
	wouldCommit := pl.Incomplete && leaderHas && c.healthy(c.Nodes)

	switch {
	case exists && (err != nil || wouldCommit):
		return planLoss(c, entry)
	case wouldCommit && cmd.Node != "" && !cmd.Plan:
		return plan{}, errtext.Advise(fmt.Errorf("%s does not have entry %d yet", cmd.Node, cmd.From),
			"To lose it, type: truncate %s from=%d", leader, cmd.From)
	}
	return pl, err
}

// planForNode plans for the node of a command, or else for the one with the shortest plan.
func planForNode(c plannedCluster, cmd grammar.Truncate) (plan, error) {
	if c.InTheWay != nil {
		return plan{}, c.InTheWay
	}

	node, from := cmd.Node, cmd.From
	p := planner{plannedCluster: c, config: c.View.Configuration(), entries: uint64(max(1, cmd.Entries))}
	p.busy = cmd.Entries > 0 && c.View.RunningClients() > 0 // without a number, scenarios keep their plans and digests
	if node != "" {
		return p.forNode(node, from)
	}
	var best plan
	var first error
	for _, name := range p.byPreference() {
		pl, err := p.forNode(name, from)
		switch {
		case err != nil && first == nil:
			first = err
		case err == nil && (best.Commands == nil || pl.shorter(best)):
			best = pl
		}
	}
	if best.Commands == nil {
		return plan{}, first
	}
	return best, nil
}
