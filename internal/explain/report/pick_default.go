package report

import (
	"cmp"
	"context"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DefaultRoot returns the first finding in server logs, the newest write, or else the newest election. Tests of dqlite's raft have
// none, but they have disk operations. A statement that only read comes last. The result is zero if there is none of these.
func DefaultRoot(ctx context.Context, v replay.View) (cond.Ref, error) {
	if findings := v.Findings(); len(findings) > 0 {
		return findings[0].Ref(), nil
	}

	write, err := newestWrite(ctx, v)
	if err != nil || write != (cond.Ref{}) {
		return write, err
	}
	if m := cmp.Or(v.Newest(catalog.Election, ""), dqliteRoot(v), v.Newest(catalog.Exec, "")); m.Known() {
		return m.Ref(), nil
	}
	return cond.Ref{}, nil
}

// newestWrite skips the execs that only read. It scans a long run if they fill all of the loaded part.
func newestWrite(ctx context.Context, v replay.View) (newest cond.Ref, err error) {
	last := v.Newest(catalog.Exec, "")
	switch {
	case !last.Known():
		return newest, nil
	case latency.IsWrite(v, last.Machine):
		return last.Ref(), nil
	}

	born := -1
	search := func(p window.Part) error {
		for m := range p.Recent(catalog.Exec, "", p.Events()) {
			if m.BornEvent() > born && latency.IsWrite(p.View, m.Machine) {
				newest = m.Ref()
				born = m.BornEvent()
			}
		}
		return nil
	}
	err = search(window.Part{View: v})
	if born < v.Timeline().FirstEvent() {
		err = window.Scan(ctx, v, search)
	}
	return newest, err
}

// dqliteRoot returns the newest disk operation of dqlite, or the request behind it if that is a truncation. It prefers one that
// did something: many end only because a test does.
func dqliteRoot(v replay.View) replay.MachineView {
	for _, kind := range []*sm.Kind{catalog.DqliteTrunc, catalog.DqliteFixtureTrunc, catalog.DqliteAppend, catalog.DqliteFixtureAppend} {
		for m := range v.Recent(kind, "", v.Events()) {
			if m.DiskBegan() >= 0 {
				return cmp.Or(facts.CauseAs(v, m, catalog.TruncatesBy), m)
			}
		}
	}
	return v.Newest(catalog.DqliteAppend, "")
}
