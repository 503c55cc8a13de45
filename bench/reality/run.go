package main

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"raftscope/replay/grammar"
)

// cluster carries out commands. There are two: realCluster and embeddedCluster.
type cluster interface {
	// leader waits until one node leads and returns its name.
	leader() (string, error)
	do(grammar.Command) error
	// watch begins to observe a node.
	watch(node string)
	// look ends that. It then waits for the answers to all writes.
	look() (outcome, error)
	close() error
}

// outcome is what the two clusters are compared by. Its fields are exported for the
// file of -real.
type outcome struct {
	Last, Commit uint64   // of the observed node's log, when the last command was done
	Appends      []int    // how many entries each of its disk writes had
	Changes      []change // what became of the node meanwhile
	Answers      []answer // of all writes

	CatchUp time.Duration // from the node's restart until it had all committed entries, or never; zero without a restart

	Stall time.Duration // how long the machine stalled a real cluster, at most
}

const never time.Duration = math.MaxInt64

// change is a moment at which the node stopped leading or its log got shorter.
type change struct {
	What     string        // stepsDown or falls
	From, To uint64        // the last index, if that falls
	At       time.Duration // since the workload began
}

const (
	stepsDown = "steps down"
	falls     = "last index falls"
)

// answer is what a client was told, and how long after it asked.
type answer struct {
	Told  string        // ok, an error, or noAnswer
	Asked time.Duration // since the workload began
	Took  time.Duration
}

const (
	ok       = "ok"
	noAnswer = "no answer"

	// answerTime is how long the clients wait for their answers after the last
	// command.
	answerTime = 30 * time.Second
	// quietTime is how long a cluster is left alone after the first election, so
	// that all nodes know the leader and its first entry is committed.
	quietTime = time.Second
)

// run carries out a workload on a cluster that has just started.
func (w workload) run(c cluster, nodes []string) (outcome, error) {
	first, err := settled(c)
	if err != nil {
		return outcome{}, err
	}
	others := slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return n == first })
	roles := strings.NewReplacer(leader, first, follower, others[0], other, others[1])
	commands, err := w.commands(roles)
	if err != nil {
		return outcome{}, err
	}
	c.watch(roles.Replace(w.node))
	for _, command := range commands {
		if err := c.do(command); err != nil {
			return outcome{}, fmt.Errorf("%s: %w", command, err)
		}
	}
	return c.look()
}

// settled returns the leader once it has led for the quiet time. On a busy machine, the
// first one may lose an election right away.
func settled(c cluster) (string, error) {
	first, err := c.leader()
	for err == nil {
		if err = c.do(grammar.Advance{Duration: quietTime}); err != nil {
			break
		}
		before := first
		if first, err = c.leader(); first == before {
			break
		}
	}
	return first, err
}
