package cluster

import (
	"raftscope/internal/app/nodedir"
	"raftscope/internal/base/reasons"
	"raftscope/internal/grammar"
	"raftscope/sm/catalog"
)

// plainCrash turns a power cut into a crash if the disk syncs. They do the same, and "power off" has always had a crash's digest.
func (w *World) plainCrash(cmd grammar.Command) grammar.Command {
	switch c := cmd.(type) {
	case grammar.Timed:
		c.Command = w.plainCrash(c.Command)
		return c
	case grammar.Crash:
		c.Power = c.Power && w.skipsSyncs(c.Node)
		return c
	}
	return cmd
}

// cutPower crashes a node unless it is down, and takes its cache.
func (w *World) cutPower(cmd grammar.Crash) error {
	n, err := w.able(cmd.Node, cmd)
	if err != nil {
		return err
	}

	if n.up() != nil || n.standaloneDisk() != nil {
		reason := catalog.Crash{Cause: catalog.CrashPower}.String()
		if err := w.endLife(n.name, cmd, func(l *life) { l.crash(reason) }); err != nil {
			return err
		}
		w.settle()
	}

	c := n.cache
	if !c.isDirty() {
		return nil
	}
	c.timer.Stop()
	if err := w.awaitStop(n, n.hasClosedFiles); err != nil {
		return err
	}
	if err := c.forget(); err != nil {
		return w.hostError(n, err)
	}
	return nil
}

// forget returns the closed files of the node to their durable state, and records that.
func (c *writeCache) forget() error {
	had, err := nodedir.RestoreDurable(c.node.dir)
	if err != nil {
		return err
	}
	c.node.untracked = c.untracked
	c.node.fileSize.Store(0)

	note := reasons.CacheNote{Node: c.node.name, Change: reasons.CacheForgets, From: c.from, Stored: had, Untracked: c.untracked.Range}
	err = c.world.recordLog(c.node, c.durable.Term, note.String())
	c.world.flush() // so that the last note follows the entries
	c.empty(reasons.CacheGone)
	return err
}
