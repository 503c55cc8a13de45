// Package plan finds the commands that make a node truncate its log.
//
// Raft truncates entries that were never committed and conflict with the log of a new
// leader. So a plan cuts nodes off, lets one of them store an entry that the others do not
// get, and has the others elect a leader. Which nodes can do that depends on who leads, who
// votes, and whose logs differ. The package only looks at the cluster. It changes nothing.
package plan

import (
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Plan is a list of commands.
type Plan struct {
	Commands []grammar.Command
	// Incomplete: the commands only prepare the cluster. Plan again once they have run.
	Incomplete bool
}

// Note returns the plan in the form that a note records.
func (p Plan) Note() catalog.Plan {
	note := catalog.Plan{Depends: p.Incomplete}
	for _, cmd := range p.Commands {
		note.Lines = append(note.Lines, cmd.String())
	}
	return note
}

func (p *Plan) add(cmds ...grammar.Command) { p.Commands = append(p.Commands, cmds...) }

// shorter reports whether p takes fewer commands than other. A complete plan is always
// shorter, because nobody knows how many commands an incomplete one still needs.
func (p Plan) shorter(other Plan) bool {
	if p.Incomplete != other.Incomplete {
		return !p.Incomplete
	}
	return len(p.Commands) < len(other.Commands)
}

// Cluster is the state of a cluster for which a plan is made.
type Cluster struct {
	View     replay.View
	Nodes    []string // all of them, members or not
	IsCut    func(from, to string) bool
	IsFrozen func(node string) bool
	PreVote  bool
	Rules    int // fault rules made so far: the next one gets the next number
}

// Truncation plans how to carry out a command. The error says why there is no plan.
func Truncation(c Cluster, cmd grammar.Truncate) (Plan, error) {
	node, from := cmd.Node, cmd.From
	p := planner{Cluster: c, config: c.View.Configuration(), entries: uint64(max(1, cmd.Entries))}
	p.busy = cmd.Entries > 0 && c.View.RunningClients() > 0 // without a number, scenarios keep their plans and digests
	if node != "" {
		return p.forNode(node, from)
	}
	var best Plan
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
		return Plan{}, first
	}
	return best, nil
}
