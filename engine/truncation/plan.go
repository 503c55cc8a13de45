package truncation

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftscope/engine/app"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/sm/catalog"
)

// Goal is an entry, and a node that is to remove it.
type Goal struct {
	Node string
	catalog.Position
}

// Ref names the node's copy of the entry.
func (g Goal) Ref() cond.Ref {
	return cond.Ref{Form: cond.EntryAt, Kind: catalog.Entry.Name(), Node: g.Node, Term: g.Term, Index: g.Index}
}

// Plan is a list of commands.
type Plan struct {
	Commands []grammar.Command
	Goal     Goal // zero if the entry is not known yet

	// Incomplete: the commands only prepare the cluster. Once they have run, call Rest, or plan again if that is nil.
	Incomplete bool
	Rest       func(replay.View) (Plan, error)
	Later      []grammar.Command // what Rest is expected to begin with; may be empty

	forgetting forgetRoles // its way is empty unless the plan loses an acknowledged write

	injects   bool           // it does not wait for its goal
	endsHolds bool           // of the user
	takeover  facts.Takeover // who is to win, and who to truncate; zero if that is not known yet
	promotes  string         // the follower that must become the leader first, or empty
	spares    uint64         // the index of an older entry that the commands wait for, or 0
}

// Note returns the plan in the form that a note records. Only a plan that runs has a goal there.
func (p Plan) Note(runs bool) grammar.Note {
	note := catalog.Plan{Depends: p.Incomplete}
	if runs && p.injects && !p.Incomplete {
		note.Loser = p.Goal.Node
		note.Lost = p.Goal.Position
	}
	if runs && p.injects {
		note.Forgetting = p.forgetting.note()
	}

	commands := p.Commands
	if !runs && len(p.Later) > 0 {
		commands = slices.Concat(commands, p.Later)
		note.Depends = !p.injects // the last wait names the entry
	}
	for _, cmd := range commands {
		note.Lines = append(note.Lines, cmd.String())
	}
	return grammar.Note{Text: note.String()}
}

// OnlyCutsLeader reports whether a plan for an existing entry needs no other fault than a cut of the node that has made it.
func (p Plan) OnlyCutsLeader() bool {
	return !p.Incomplete && len(p.takeover.Crashed) == 0 && len(p.takeover.CutOff) == 1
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

// PlanFor plans how to carry out a command. The error says why there is no plan.
func PlanFor(c ClusterState, cmd grammar.Truncate) (Plan, error) {
	if cmd.NoWait && c.pending {
		return Plan{}, ErrPending
	}

	pl, err := choosePlan(c, cmd)
	if err != nil {
		return Plan{}, err
	}

	if isReached := IsRemoved(pl.Goal.Fate(c.View)); !isReached {
		pl.endHolds(c.View)
	}
	return pl, nil
}

// choosePlan is PlanFor without the ends of holds.
func choosePlan(c ClusterState, cmd grammar.Truncate) (Plan, error) {
	if cmd.Acknowledged != "" {
		return planForgetting(c, cmd)
	}
	if cmd.Machine.Form != 0 {
		return planLoss(c, cmd, cmd.Machine)
	}

	pl, err := planForNode(c, cmd)
	entry, exists := entryFrom(c, cmd)

	// An incomplete plan heals and waits for equal logs. That would commit the entry at from= if the leader has it.
	leader := c.View.Leader()
	_, leaderHas := facts.TermAt(c.View, leader, cmd.From)
	wouldCommit := pl.Incomplete && leaderHas

	switch {
	case exists && (err != nil || wouldCommit):
		return planLoss(c, cmd, entry)
	case wouldCommit && c.healthy(c.Nodes) && cmd.Node != "" && !cmd.Plan:
		return Plan{}, human.Advise(fmt.Errorf("%s does not have entry %d yet", cmd.Node, cmd.From),
			"To lose it, type: truncate %s from=%d", leader, cmd.From)
	case err != nil:
		return planBehindChange(c, cmd, err)
	}
	return pl, err
}

// planForNode plans for the node of a command, or else for the one with the shortest plan.
func planForNode(c ClusterState, cmd grammar.Truncate) (Plan, error) {
	node, from := cmd.Node, cmd.From
	p := newPlanner(c, cmd)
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

// planBehindChange plans for new entries of a leader that alone has a change of members. A cut loses that too, so the old
// members elect the next leader. It returns the refusal if there is no such plan.
func planBehindChange(c ClusterState, cmd grammar.Truncate, refusal error) (Plan, error) {
	leader := c.View.Leader()
	p, ok := newPlanner(c, cmd).beforeChange()
	if !ok || cmd.From != 0 || cmp.Or(cmd.Node, leader) != leader {
		return Plan{}, refusal
	}

	pl, err := p.forNode(leader, 0)
	if err != nil || pl.Goal.Node == "" { // any wait would spread the change
		return Plan{}, refusal
	}
	return pl, nil
}

// ClusterState is the state of a cluster for which a plan is made.
type ClusterState struct {
	View     replay.View
	Nodes    []string // all of them, members or not
	IsCut    func(from, to string) bool
	IsFrozen func(node string) bool
	IsFull   func(node string) bool
	PreVote  bool
	Rules    int // fault rules made so far: the next one gets the next number

	pending bool // another truncation is in progress
}

// ErrPending is the refusal while the faults of another truncation are in place.
var ErrPending = human.Advise(errors.New("another truncation is in progress"), "Let it finish first")

// ClusterAt returns the cluster as the events show it.
func ClusterAt(v replay.View) ClusterState {
	earlier, _ := new(Tracker).At(v)

	return ClusterState{
		View:     v,
		Nodes:    v.Roster(),
		IsCut:    v.IsCut,
		IsFrozen: func(node string) bool { return v.Node(node).Frozen },
		IsFull:   func(node string) bool { return resolve.Node(v, node).Full },
		PreVote:  !facts.OptionsOf(v).PreVoteDisabled,
		Rules:    len(v.Injected().Rules()),
		pending:  earlier.BlocksAnother(),
	}
}

// hasOwnStore reports whether the cluster's app has its own log store.
func (c ClusterState) hasOwnStore() bool {
	name := facts.OptionsOf(c.View).App
	if name == "" {
		return false
	}

	a, err := app.Lookup(name)
	return err == nil && a.Store != nil // a program without the app runs no plan
}

// heldByUser returns the held operations, without those that only a freeze holds.
func heldByUser(v replay.View) []replay.Held {
	return slices.DeleteFunc(v.Held(), func(h replay.Held) bool { return resolve.FrozenOnly(h.By) })
}
