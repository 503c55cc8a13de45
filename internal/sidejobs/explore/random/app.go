package random

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"raftscope/engine/app"
	"raftscope/internal/explain/knownbugs"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// A trial with the user's app writes each command into its script, so the shrinker can drop them one by one.

// Errors that end a search.
var (
	// errCommand means that the app's Command does not work.
	errCommand = errors.New("draw a command")
	// errUnchanged means that the rules have nothing to compare.
	errUnchanged = errors.New("nothing was checked, because no command changed the state that raftscope sees")
)

// unchangedMax is how many trials lead to errUnchanged. They have some hundred commands.
const unchangedMax = 10

// withApp returns options that have the app which the cluster names.
func (o Options) withApp() (_ Options, err error) {
	c := o.plainCluster()
	switch {
	case c.App == "":
		return o, nil
	case slices.Contains(o.Families, forgedFamily.Name):
		return o, errors.New("the faults forged do not work with an app, because forged logs have commands of the built-in store")
	case len(o.From) > 0:
		return o, errors.New("a cluster with an app cannot start from the files of real servers")
	}
	if o.app, err = app.Lookup(c.App); err == nil {
		_, err = grammar.Configured(c, o.app.Config)
	}
	return o, err
}

// configured adds the app's raft.Config to a drawn cluster. If the two do not fit, the drawn options go.
func (o *Options) configured(drawn grammar.Cluster) grammar.Cluster {
	if o.app == nil {
		return drawn
	}
	c, err := grammar.Configured(drawn, o.app.Config)
	if err != nil {
		c, _ = grammar.Configured(o.plainCluster(), o.app.Config) // withApp has checked it
	}
	return c
}

// forApp returns the families without forged logs, and with the actions that only matter to an app.
func forApp(all []Family) []Family {
	for i, f := range all {
		if f.Name == crashFamily.Name {
			all[i].actions = append(f.actions, faultAction{weight: 20, do: (*trialRunner).outage})
		}
	}
	return slices.DeleteFunc(all, func(f Family) bool { return f.Name == forgedFamily.Name })
}

// outage keeps all nodes down, so that they replay their logs much later. That shows what expires by the clock.
func (t *trialRunner) outage() {
	for _, node := range t.nodes {
		if t.view().Node(node).Up {
			t.do("crash %s", node)
		}
	}
	began := t.now()
	t.do("advance %s", t.pickWord("10m", "2h", "2h", "2h"))
	t.down += t.now() - began
	t.do("start all")
	t.until(electionTime, "leader")
}

// fill gives an app some state before the faults begin.
func (t *trialRunner) fill() {
	for range pick(t.rnd, 3, 10, 10, 30) {
		t.apply(t.leader(), 1, true)
	}
}

// apply sends n of the app's commands to a node at once. With wait, it waits for the last answer.
func (t *trialRunner) apply(node string, n int, wait bool) {
	for ; n > 0 && node != "" && t.err == nil; n-- {
		command, err := t.command()
		if err == nil && (len(command) == 0 || len(command) > grammar.CommandBytesMax) {
			err = fmt.Errorf("App.Command returned %d bytes, expected 1 to %d", len(command), grammar.CommandBytesMax)
		}
		if err != nil {
			t.err = fmt.Errorf("%w: %w", errCommand, err)
			return
		}
		t.drawn = string(command)
		t.do("%s", grammar.Write{Node: node, Op: grammar.ApplyOp, Key: t.drawn, Wait: wait && n == 1})
	}
}

// command draws one of the app's commands. The app gets a stream of its own, so the faults do not depend on how much it draws.
func (t *trialRunner) command() ([]byte, error) {
	seed, stream := t.rnd.Uint64(), uint64(t.uniqueValue())
	if t.opt.app.Next != nil {
		return t.session.Draw(seed, stream) // the answers are in the cluster's process
	}
	return t.opt.app.Draw(rand.New(rand.NewPCG(seed, stream)))
}

// provesVisible reports whether a finished trial has shown that raftscope sees the app's state. A bug in the app also does.
func (t *trialRunner) provesVisible(result Trial) bool {
	return changesState(t.view()) || slices.ContainsFunc(result.Found, func(d knownbugs.Diagnosis) bool { return d.Class.InApp() })
}

// changesState reports whether any command has changed an app's visible state.
func changesState(v replay.View) bool {
	return slices.ContainsFunc(v.ByKind(catalog.Entry), func(m *replay.Machine) bool {
		return v.Of(m).Text(catalog.AttrChanges) != "" && v.Of(m).Text(catalog.AttrType) != catalog.TypeConfiguration
	})
}
