package cli

import (
	"fmt"
	"io"
	"os"
	"slices"

	"raftscope/internal/cli/input"
	"raftscope/replay/load"
)

func isTrace(path string) bool { return input.Of(path) == input.Trace }

// findTraces returns the paths if they are traces of dqlite, and nil if none is. It refuses a mix.
func findTraces(paths []string, cut cutFlags) ([]string, error) {
	first := slices.IndexFunc(paths, isTrace)
	if first < 0 {
		return nil, nil
	}
	for _, path := range paths {
		if _, err := os.Stat(path); err != nil {
			return nil, err // it already names the file
		}
		if !isTrace(path) {
			return nil, fmt.Errorf("%s is a trace of dqlite, but %s is not. Traces only join with each other", paths[first], path)
		}
	}
	if cut.given() {
		return nil, fmt.Errorf("%s is a trace of dqlite, and cannot be cut. --from and --to are for the recordings of servers", paths[first])
	}
	return distinctFiles(paths), nil
}

// distinctFiles drops further names of the same file. A trace that is read twice would double its nodes.
func distinctFiles(paths []string) (distinct []string) {
	for _, path := range paths {
		if !slices.Contains(distinct, path) && !input.Overwrites(path, distinct...) {
			distinct = append(distinct, path)
		}
	}
	return distinct
}

// traceSource returns the run of the traces. It prints what they lack to warn, which may be nil.
func (in *runFiles) traceSource(warn io.Writer) load.Traces {
	t := load.Traces{Paths: in.traces}
	if warn != nil {
		t.Warn = func(text string) { warnOfTrace(warn, text) }
	}
	return t
}

func warnOfTrace(w io.Writer, text string) { fmt.Fprintln(w, "raftscope: warning:", text) }
