package lint

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
)

// layer is a group of directories that may import each other, and those of lower layers.
type layer struct {
	name string
	dirs []string // at the top, or directly under internal or internal/sidejobs, each with all that is below it
	job  string
}

// layers begins at the top.
var layers = []layer{
	{
		"front ends", []string{"cmd", "internal/cli", "tui"},
		"They read flags and keys, and show the results.",
	},
	{
		"drivers", []string{"internal/debugger", "internal/scenario", "internal/sidejobs/explore", "sim"},
		"They decide which commands a cluster gets: a user's, a file's or random ones.",
	},
	{
		"cluster", []string{"engine", "engine/app", "engine/kv", "internal/sidejobs/servers", "internal/sidejobs/gocmd"},
		"It runs raft or records a real server, and turns raft's calls into events.",
	},
	{
		"readers", []string{
			"internal/explain", "internal/draw", "internal/sidejobs/export", "internal/sidejobs/incident", "replay/window", "replay/save", "internal/source",
			"engine/truncation", "internal/stores",
		},
		"They explain, draw and save runs of any length, and read servers' files and raft's source.",
	},
	{
		"timeline", []string{"replay", "replay/grammar", "replay/faultlist", "replay/keyframe", "internal/loader", "replay/dqlite"},
		"It derives the state at any moment from events, checks the invariants, and parses commands.",
	},
	{
		"events", []string{"sm", "recorder", "recorder/strip", "internal/base"},
		"It defines operations, their events and the file format, and has the basic helpers.",
	},
}

// facades are offered packages that cannot move. Each only passes on one package of a higher layer.
var facades = map[string]string{
	"sim/cli":         "internal/cli",
	"replay/evidence": "internal/stores/evidence",
}

// topOf returns the directory that decides the layer of a package.
func topOf(pkg string) string {
	parts := strings.Split(pkg, "/")
	switch {
	case under(pkg, sideJobs) && len(parts) > 2:
		return path.Join(parts[:3]...)
	case parts[0] == "internal" && len(parts) > 1:
		return path.Join(parts[:2]...)
	}
	return parts[0]
}

// layerOf returns the position of a package in layers, or -1. The root only holds data, so it is below all layers.
func layerOf(pkg string) int {
	if pkg == "." {
		return len(layers)
	}
	return slices.IndexFunc(layers, func(l layer) bool { return slices.Contains(l.dirs, topOf(pkg)) })
}

func TestNoImportGoesUp(t *testing.T) {
	for file, imports := range importsByFile(t) {
		if !isProduct(file) {
			continue
		}
		from := path.Dir(file)
		if layerOf(from) < 0 {
			t.Errorf("%s is on no layer. Add %s to one", file, topOf(from))
		}
		for _, imported := range imports {
			if to, ours := strings.CutPrefix(imported, "raftscope/"); ours && layerOf(to) < layerOf(from) && facades[from] != to {
				t.Errorf("%s imports %s, which is above its layer", file, to)
			}
		}
	}
}

// Each importable package is a promise, or may be taken for one.
func TestFewPackagesCanBeImported(t *testing.T) {
	want := append([]string{"engine", "releases", "tui"}, offered...)
	for file := range importsByFile(t) {
		at := strings.LastIndex(file, "/")
		if at >= 0 && !strings.Contains("/"+file, "/internal/") && !under(file, "cmd") && !slices.Contains(want, file[:at]) {
			t.Errorf("other programs can import %s. Put it below a folder named internal", file[:at])
		}
	}
}

func TestDocsLayers(t *testing.T) {
	const page = "docs/dev/architecture.md"
	var table strings.Builder
	table.WriteString("| layer | core | job | side jobs |\n|---|---|---|---|\n")
	for _, l := range layers {
		var core, side []string
		for _, dir := range l.dirs {
			link := fmt.Sprintf("[%s](../../%s)", path.Base(dir), dir)
			if isSideJob(dir) {
				side = append(side, link)
			} else {
				core = append(core, link)
			}
		}
		fmt.Fprintf(&table, "| %s | %s | %s | %s |\n", l.name, strings.Join(core, ", "), l.job, strings.Join(side, ", "))
	}
	golden.Same(t, page, golden.Parts(t, read(t, page), []string{"layers"}, func(string, string) (string, error) { return table.String(), nil }))
}
