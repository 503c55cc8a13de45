package main

import (
	"errors"
	"fmt"
	"time"

	"raftscope/engine"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// embeddedCluster is raftscope's cluster in virtual time. What it did is read
// from its events, as every user of raftscope sees them.
type embeddedCluster struct {
	*engine.Session
	node  string
	start sm.Time // of the workload
	from  int     // events before it

	restartAt   sm.Time // of the node
	restartFrom int     // events before that; zero without a restart
}

func startEmbedded(opt grammar.Cluster) (cluster, error) {
	s, err := engine.Start(opt, engine.SessionOptions{Whole: true})
	if err != nil {
		return nil, fmt.Errorf("start the embedded cluster: %w", err)
	}
	return &embeddedCluster{Session: s}, nil
}

func (c *embeddedCluster) leader() (string, error) {
	err := c.line("run until leader")
	return c.Timeline().View().Leader(), err
}

func (c *embeddedCluster) do(command grammar.Command) error {
	if r, ok := command.(grammar.Restart); ok && r.Node == c.node {
		c.restartAt, c.restartFrom = c.Now(), c.Timeline().Events()
	}
	return c.Do(command)
}

func (c *embeddedCluster) line(text string) error {
	all, err := grammar.ParseLine(1, text)
	if err != nil {
		return err
	}
	return c.Do(all[0])
}

func (c *embeddedCluster) watch(node string) {
	c.node, c.start, c.from = node, c.Now(), c.Timeline().Events()
}

func (c *embeddedCluster) look() (outcome, error) {
	end := c.Timeline().View()
	o := outcome{Last: lastIndex(end, c.node), Commit: end.Node(c.node).Commit, Changes: c.changes(end), CatchUp: c.catchUp(end)}
	for _, m := range end.ByKind(catalog.Append) {
		if m.Node() == c.node && m.BornEvent() >= c.from {
			var n int
			fmt.Sscanf(m.Label(), "%d entr", &n)
			o.Appends = append(o.Appends, n)
		}
	}
	var refused *engine.CommandError // some writes never get an answer
	if err := c.line("run until answered timeout=" + answerTime.String()); err != nil && !errors.As(err, &refused) {
		return o, err
	}
	v := c.Timeline().View()
	for _, m := range v.ByKind(catalog.Exec) {
		_, took := v.Of(m).Motion()
		a := answer{Told: v.Outcome(m).Told, Asked: time.Duration(m.Born() - c.start), Took: time.Duration(took)}
		if a.Told == "" {
			a = answer{Told: noAnswer, Took: answerTime}
		}
		o.Answers = append(o.Answers, a)
	}
	return o, nil
}

// changes looks at the node after each instant of the workload, as long as the node
// lives.
func (c *embeddedCluster) changes(end replay.View) (found []change) {
	t := end.Timeline()
	before := t.At(c.from)
	life, led, last := before.Node(c.node).Life, before.Node(c.node).Role == "leader", lastIndex(before, c.node)
	for i := c.from; i < end.Events(); {
		i = t.EndOfInstant(i)
		v := t.At(i)
		n := v.Node(c.node)
		if !n.Up || n.Life != life {
			break
		}
		at := time.Duration(v.Now() - c.start)
		if leads := n.Role == "leader"; led != leads {
			if led {
				found = append(found, change{What: stepsDown, At: at})
			}
			led = leads
		}
		if v.Newest(catalog.Append, c.node).Open() {
			continue // raft forgets the entries that it removed when it has stored others
		}
		now := lastIndex(v, c.node)
		if now < last {
			found = append(found, change{falls, last, now, at})
		}
		last = now
	}
	return found
}

// catchUp returns outcome.CatchUp.
func (c *embeddedCluster) catchUp(end replay.View) time.Duration {
	if c.restartFrom == 0 {
		return 0
	}
	t := end.Timeline()
	for i := c.restartFrom; i < end.Events(); {
		i = t.EndOfInstant(i)
		v := t.At(i)
		if leader := v.Leader(); leader != "" && lastIndex(v, c.node) >= v.Node(leader).Commit {
			return time.Duration(v.Now() - c.restartAt)
		}
	}
	return never
}

// lastIndex is the end of a node's log as raft sees it: without what is still
// being written, and with what a snapshot covers.
func lastIndex(v replay.View, node string) uint64 {
	n, log := v.Node(node), v.LogSpan(node)
	if n.RaftLast != 0 {
		return n.RaftLast
	}
	return max(log.Stored, log.Snapshot)
}

func (c *embeddedCluster) close() error { return c.Close() }
