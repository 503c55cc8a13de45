package scenario

import (
	"context"
	"fmt"

	"raftscope/engine"
	"raftscope/internal/grammar"
)

// typedAct is the engine.Act of a command in a file.
type typedAct struct {
	engine.Act
	typed grammar.Command
}

// acts has one act for each typed command, however many a short form stands for. So two clusters have them at the same indexes.
type acts []typedAct

func (all *acts) add(typed grammar.Command, a engine.Act) {
	if _, isCluster := typed.(grammar.Cluster); isCluster {
		return
	}
	if last := len(*all) - 1; last >= 0 && (*all)[last].typed.Position() == typed.Position() {
		(*all)[last].Commands = append((*all)[last].Commands, a.Commands...)
		return
	}
	*all = append(*all, typedAct{a, typed})
}

// actsOf returns a scenario's acts as they are written, and as they run. It only runs up to the last one that names a node. It runs
// nothing on the wall clock, where one run says nothing about the leader of the next.
func actsOf(ctx context.Context, f *grammar.File) (written, ran acts) {
	var last grammar.Pos
	for _, c := range f.Commands() {
		a := engine.Act{Commands: []grammar.Command{c}, Cluster: &f.Cluster, Roster: f.Cluster.NodeNames()}
		if written.add(c, a); len(a.Targets()) > 0 {
			last = c.Position()
		}
	}
	if last.Line > 0 && !f.Cluster.Wall {
		try(ctx, *upTo(f, last), f.Cluster, Options{acts: &ran})
	}
	return written, ran
}

// Misfits names the commands of a scenario that do something else after its options were changed. It compares runs with the seed
// of the changed one. Of the commands that differ in the same way, it names the first.
func Misfits(ctx context.Context, original grammar.File, changed *grammar.File) (all []error) {
	original.Cluster.Seed = changed.Cluster.Seed
	was, ranThen := actsOf(ctx, &original)
	is, ranNow := actsOf(ctx, changed)
	nodes, said := engine.Counterparts{}, map[string]bool{}
	for i := range min(len(was), len(is)) {
		then, now := was[i], is[i]
		if i < min(len(ranThen), len(ranNow)) {
			then, now = ranThen[i], ranNow[i]
		}
		if what := nodes.Compare(then.Act, now.Act); what != "" && !said[what] {
			said[what] = true
			all = append(all, fmt.Errorf("in line %d, %q %s", now.typed.Position().Line, now.typed, what))
		}
	}
	return all
}
