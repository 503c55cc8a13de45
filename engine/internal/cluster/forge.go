package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/internal/forge"
	"raftscope/engine/probe"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// forge replaces the files of nodes that are not running. If one of the nodes is refused, or a copy
// is interrupted, none of them changes.
func (w *World) forge(c grammar.Forge) error {
	nodes, err := w.stoppedNodes(c.Nodes, c)
	if err != nil {
		return err
	}
	all, err := w.buildFiles(nodes, c)
	if err != nil {
		return err
	}
	for i, n := range nodes {
		n.cache.flushBeforeEdit()
		if err := w.checkFiles(n); err != nil { // the new files may be a copy of what was left
			return err
		}
		if err := n.install(all[i]); err != nil {
			return HostError{err}
		}
		w.replaceFiles(n)
		if err := w.recordForged(n, all[i]); err != nil {
			return err
		}
		n.hasForged(all[i])
	}
	return nil
}

func (w *World) buildFiles(nodes []*node, c grammar.Forge) (all []*forge.Files, err error) {
	if c.From != "" {
		defer w.collectFreely()() // the files can be large
	}
	ctx, before := newPollingContext(w.checkCanContinue), *w.forger
	for _, n := range nodes {
		var f *forge.Files
		if f, err = w.forger.Build(ctx, forge.Node{Name: n.name, Dir: n.dir, Started: n.booted, Syncs: n.syncs}, c); err != nil {
			break
		}
		all = append(all, f)
	}
	switch cause := context.Cause(ctx.Context); {
	case cause != nil:
		err, *w.forger = cause, before
	case errors.As(err, new(forge.RefusedError)):
		err = refused(err)
	case err != nil:
		err = HostError{err}
	case c.From != "" && w.limit != nil && w.timeline.events >= w.limit.Events && w.Now() >= w.limit.At:
		err, *w.forger = ErrInterrupted, before // a journal that ends the command without its note was interrupted here
	default:
		return all, nil
	}
	for _, f := range all {
		os.RemoveAll(f.Dir)
	}
	return nil, err
}

// isClosed reports whether a channel on which nobody sends is closed or nil.
func isClosed(c <-chan struct{}) bool {
	if c == nil {
		return true
	}
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// install moves forged files into place.
func (n *node) install(f *forge.Files) error {
	if err := nodedir.Remove(n.dir); err != nil {
		return fmt.Errorf("remove the files of %s: %w", n.name, err)
	}
	if err := os.Rename(f.Dir, n.dir); err != nil {
		return fmt.Errorf("put the forged files of %s in place: %w", n.name, err)
	}
	n.booted = true
	if !f.SameLog && !f.OwnEntries {
		n.copied, n.untracked = f.Copied, f.Untracked
	}
	return nil
}

// hasForged keeps what the node's next life will show about its files.
func (n *node) hasForged(f *forge.Files) {
	if before := n.forged; before != nil && f.SameLog { // the kept log can itself be forged
		f.SameLog, f.Entries, f.Snapshot = before.SameLog, before.Entries, before.Snapshot
	} else if before != nil && f.OwnEntries {
		f.Entries = before.Entries
	}
	n.forged = f
}

// recordForged records what the node has on its disk now. Views also show the log of a stopped
// node, so they need its new entries before it starts.
func (w *World) recordForged(n *node, f *forge.Files) error {
	verb := catalog.Forged
	if f.Copied {
		verb = catalog.Copied
	}
	text := verb + n.name + ": " + f.Text
	if n.lives == 0 {
		w.buffer.Note(text)
		return nil
	}
	if !f.SameLog {
		return w.recordLog(n, f.Term, text)
	}
	b := w.tracker.Buffer(n.name, n.lives)
	defer b.End()
	b.NoteOf("", int64(f.Term), text)
	return nil
}

// recordLog records a note that a stopped node has another log, and then its entries.
func (w *World) recordLog(n *node, currentTerm uint64, text string) error {
	b := w.tracker.Buffer(n.name, n.lives)
	defer b.End()
	index, term, err := nodedir.NewestSnapshot(n.dir)
	if err != nil {
		return err
	}
	b.NoteOf(fmt.Sprintf("%d/%d", term, index), int64(currentTerm), text)
	db, err := w.app.openStoppedLog(n)
	if err != nil {
		return err
	}
	defer db.Close()
	defer b.AbandonAll()
	return n.loadEntries(db, probe.Files(b, w.app.describe, &n.untracked))
}

// start starts the named nodes, or all that are not running.
func (w *World) start(c grammar.Start) error {
	names := c.Nodes
	if len(names) == 0 {
		names = w.names
	}
	var all []*node
	for _, name := range names {
		if len(c.Nodes) == 0 {
			if l := w.nodes[name].up(); l != nil && !l.stopping.Load() {
				continue
			}
		}
		n, err := w.ableNode(name, c)
		if err != nil {
			return err
		}
		all = append(all, n)
	}
	if len(all) == 0 {
		return refuse("all nodes are already running")
	}
	if err := w.checkAddresses(all...); err != nil {
		return err
	}
	for _, n := range all {
		if err := w.awaitStop(n, func() bool { return n.up() == nil && !w.isLosingPower(n) }); err != nil {
			return err
		}
		w.launch(n, w.starts.Draw(startTime))
	}
	return nil
}

// pollingContext is a context for long work on the root. No other goroutine runs meanwhile, so Err itself does what cannot wait.
type pollingContext struct {
	context.Context
	poll func()
}

// Err implements context.Context.
func (p pollingContext) Err() error {
	p.poll()
	return p.Context.Err()
}

// pollEvery is how many calls of Err share one check, which takes a system call.
const pollEvery = 16

// newPollingContext returns a context that ends when check fails. That error is the cause of the embedded context.
func newPollingContext(check func() error) pollingContext {
	ctx, cancel := context.WithCancelCause(context.Background())
	calls := 0
	return pollingContext{ctx, func() {
		if calls++; calls%pollEvery == 0 && ctx.Err() == nil {
			if err := check(); err != nil {
				cancel(err)
			}
		}
	}}
}
