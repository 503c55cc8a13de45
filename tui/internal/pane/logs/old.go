package logs

import (
	"context"
	"maps"
	"strings"

	"raftscope/internal/explain/logdiff"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

const (
	oldAround = 2000   // entries on both sides that are read with one, so that scrolling rarely needs another load
	oldMax    = 20_000 // contents that the view keeps
)

// Scan implements pane.Scanner. It reads the contents of the entries on the screen that a long run has forgotten.
func (p *View) Scan(s *pane.Scene) pane.ScanStep {
	at, ok := p.firstUnread()
	if !ok {
		return pane.ScanStep{}
	}
	run := window.RunOf(s.View.Timeline())
	return pane.ScanStep{Of: p, Loads: true, Run: func(ctx context.Context) func() error {
		found, err := contentsAround(ctx, run, at)
		return func() error {
			if p.logs.Old == nil || len(p.logs.Old) > oldMax {
				p.logs.Old = map[catalog.Position]string{}
			}
			p.logs.Old[at], p.unreadable = "", err != nil // it is not asked for again
			maps.Copy(p.logs.Old, found)
			return err
		}
	}}
}

// firstUnread returns an entry of the last drawing that only has its term.
func (p *View) firstUnread() (at catalog.Position, ok bool) {
	for i := range p.logs.Nodes {
		for at.Index = max(1, p.lay.from); at.Index <= p.lay.to && !p.unreadable; at.Index++ {
			at.Term = p.logs.Nodes[i].Forgotten(at.Index)
			if _, read := p.logs.Old[at]; at.Term > 0 && !read {
				return at, true
			}
		}
	}
	return at, false
}

// contentsAround returns the contents of an entry, and of its neighbors in the same window.
func contentsAround(ctx context.Context, run *window.Run, at catalog.Position) (map[catalog.Position]string, error) {
	found := map[catalog.Position]string{}
	for _, w := range run.Windows() {
		if _, done := found[at]; done || !w.Entries.Has(at.Index) {
			continue
		}
		t, err := run.Load(ctx, w.From.Events, w.To.Events)
		if err != nil {
			return nil, err
		}
		for _, e := range t.View().ByKind(catalog.Entry) {
			if term, index, _ := e.Position(); index+oldAround >= at.Index && index <= at.Index+oldAround {
				found[catalog.Position{Term: term, Index: index}] = strings.Clone(logdiff.Contents(e))
			}
		}
	}
	return found, nil
}
