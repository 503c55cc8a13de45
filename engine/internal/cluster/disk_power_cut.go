package cluster

import (
	"slices"

	"raftscope/engine/app/nodedir"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// A power cut has two parts: the node crashes, and once it has closed its files, they return to their durable state. Both
// usually happen at one instant. But a node that is starting or restoring needs a moment, and the command can be interrupted then.
// So the cluster finishes the cut, whichever command runs. Until then, the node cannot start, and its cache cannot flush.

// cutPower crashes a node unless it is down, and takes its cache.
func (w *World) cutPower(cmd grammar.Crash) error {
	n, err := w.ableNode(cmd.Node, cmd)
	if err != nil {
		return err
	}

	reason := catalog.Crash{Cause: catalog.CrashPower}.String()
	if queue := n.standaloneDisk(); queue != nil {
		queue.crash(reason)
	} else if l := n.up(); l != nil {
		w.thaw(n.name)
		go l.crash(reason)
	}
	w.settle()

	if n.cache.isDirty() && !w.isLosingPower(n) {
		n.cache.timer.Stop()
		w.unpowered = append(w.unpowered, n)
		go func(closed <-chan struct{}) {
			<-closed
			w.clock.Now() // wakes the root
		}(n.gone)
		w.settle()
	}
	return w.awaitPowerCut(n)
}

func (w *World) isLosingPower(n *node) bool { return slices.Contains(w.unpowered, n) }

// awaitPowerCut waits until a node's power cut is finished, if it has one.
func (w *World) awaitPowerCut(n *node) error {
	if !w.isLosingPower(n) {
		return nil
	}
	return w.awaitStop(n, func() bool { return !w.isLosingPower(n) })
}

// finishPowerCuts takes the caches of the nodes that have closed their files by now.
func (w *World) finishPowerCuts() {
	var open []*node
	for _, n := range w.unpowered {
		if !n.hasClosedFiles() {
			open = append(open, n)
			continue
		}

		if err := n.cache.dropUnsynced(); err != nil {
			w.fail(w.hostError(n, err))
		}
		w.flush()
	}
	w.unpowered = open
}

// dropUnsynced returns the closed files of the node to their durable state, and records that.
func (c *writeCache) dropUnsynced() error {
	had, err := nodedir.RestoreDurable(c.node.dir)
	if err != nil {
		return err
	}
	c.node.untracked = c.untracked
	c.node.fileSize.Store(0)

	note := catalog.CacheNote{Node: c.node.name, Change: catalog.CacheForgets, From: c.from, Stored: had, Untracked: c.untracked.Range}
	err = c.world.recordLog(c.node, c.durable.Term, note.String())
	c.world.flush() // so that the last note follows the entries
	c.empty(catalog.CacheGone)
	return err
}
