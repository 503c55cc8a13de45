package cli

import (
	"fmt"
	"io"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/cli/input"
	"raftscope/replay/load"
)

// checkTraces refuses traces of dqlite with any other input, or with a cut.
func checkTraces(all []input.Input, cut cutFlags) error {
	trace := slices.IndexFunc(all, func(a input.Input) bool { return a.Kind == input.Trace })
	other := slices.IndexFunc(all, func(a input.Input) bool { return a.Kind != input.Trace })
	switch {
	case trace >= 0 && other >= 0:
		return fmt.Errorf("%s is a trace of dqlite, but %s is not. Traces only join with each other", all[trace].Name(), all[other].Name())
	case trace >= 0 && cut.given():
		return fmt.Errorf("%s is a trace of dqlite, and cannot be cut. --from and --to are for the recordings of servers", all[trace].Name())
	}
	return nil
}

// distinctFiles drops further names of the same file. A trace that is read twice would double its nodes.
func distinctFiles(paths []string) (distinct []string) {
	for _, path := range paths {
		if !slices.Contains(distinct, path) && !fsutil.Overwrites(path, distinct...) {
			distinct = append(distinct, path)
		}
	}
	return distinct
}

// traceSource returns the run of the traces. It prints what they lack to warn, which may be nil.
func (in *runFiles) traceSource(warn io.Writer) load.Traces {
	t := load.Traces{Paths: in.traces, Damaged: func() { in.hasDamagedTrace = true }}
	if warn != nil {
		t.Warn = func(text string) { say(warn, "warning: %s", in.copies.Shown(text)) }
	}
	return t
}
