package scenario

import (
	"context"
	"fmt"
	"slices"

	"raftscope/engine"
	"raftscope/replay/grammar"
)

// fileCommand is the engine.ResolvedCommand of a command in a file.
type fileCommand struct {
	engine.ResolvedCommand
	typed grammar.Command
}

// fileCommands has one act for each typed command, however many a short form stands for. So two clusters have them at the same indexes.
type fileCommands []fileCommand

func (all *fileCommands) add(typed grammar.Command, a engine.ResolvedCommand) {
	if _, isCluster := typed.(grammar.Cluster); isCluster {
		return
	}
	if last := len(*all) - 1; last >= 0 && (*all)[last].typed.Position() == typed.Position() {
		(*all)[last].Commands = append((*all)[last].Commands, a.Commands...)
		return
	}
	*all = append(*all, fileCommand{a, typed})
}

// writtenActs returns a scenario's acts as they are written, and the position of the last one that names a node.
func writtenActs(f *grammar.File) (written fileCommands, last grammar.Pos) {
	for _, c := range f.Commands() {
		a := engine.ResolvedCommand{Commands: []grammar.Command{c}, Cluster: &f.Cluster, Roster: f.Cluster.NodeNames()}
		if written.add(c, a); len(a.Targets()) > 0 {
			last = c.Position()
		}
	}
	return written, last
}

// seedCommands is what the commands of a scenario do with one seed.
type seedCommands struct {
	written fileCommands
	ran     fileCommands // it can end early
}

// seedCommandsOf only runs a scenario up to the last command that names a node. It runs nothing on the wall clock, where one run says
// nothing about the leader of the next.
func seedCommandsOf(ctx context.Context, f *grammar.File) (c seedCommands) {
	var last grammar.Pos
	c.written, last = writtenActs(f)
	if last.Line > 0 && !f.Cluster.Wall {
		runTrial(ctx, *upTo(f, last), f.Cluster, Options{acts: &c.ran})
	}
	return c
}

// Misfit is a command that does something else after the options of its scenario were changed.
type Misfit struct {
	Command grammar.Command
	What    string // see engine.Misfit
	Seed    uint64
}

func (m Misfit) String() string {
	return fmt.Sprintf("in line %d, %q %s", m.Command.Position().Line, m.Command, m.What)
}

// Misfits compares runs with the seed of the changed scenario. Of the commands that differ in the same way, it returns the first.
func Misfits(ctx context.Context, original grammar.File, changed *grammar.File) []Misfit {
	original.Cluster.Seed = changed.Cluster.Seed
	return misfitsBetween(seedCommandsOf(ctx, &original), seedCommandsOf(ctx, changed), changed.Cluster.Seed)
}

func misfitsBetween(was, is seedCommands, seed uint64) (all []Misfit) {
	nodes, said := engine.NodeMapping{}, map[string]bool{}
	for i := range min(len(was.written), len(is.written)) {
		then, now := was.written[i], is.written[i]
		if i < min(len(was.ran), len(is.ran)) {
			then, now = was.ran[i], is.ran[i]
		}
		if what := nodes.Compare(then.ResolvedCommand, now.ResolvedCommand); what != "" && !said[what] {
			said[what] = true
			all = append(all, Misfit{now.typed, what, seed})
		}
	}
	return all
}

// appendNew appends those of some misfits that say something new, about a command that has none yet.
func appendNew(all, more []Misfit) []Misfit {
	for _, m := range more {
		repeats := func(old Misfit) bool { return old.What == m.What || old.Command.Position() == m.Command.Position() }
		if !slices.ContainsFunc(all, repeats) {
			all = append(all, m)
		}
	}
	return all
}
