package lint

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
)

// room is a group of folders with one job.
type room struct {
	folders []string // with their subfolders, unless another room names those
	job     string
}

// rooms are in the order in which imports go.
var rooms = []room{
	{[]string{"cmd/raftscope", "sim/cli", "internal/cli"}, "flags, help, exit statuses and inputs"},
	{[]string{"tui"}, "the screens"},
	{[]string{"internal/debugger"}, "an investigation: branches, the moment, breakpoints, notes, undo and saving"},
	{[]string{"sim"}, "test your own state machine"},
	{[]string{"internal/hunt"}, "search for bugs, and shrink them"},
	{[]string{"internal/script"}, "run scenarios, lessons and share lines"},
	{[]string{"internal/export"}, "other formats"},
	{[]string{"internal/draw"}, "pictures"},
	{[]string{"engine", "internal/kv"}, "the cluster's process: raft, network, disks, faults"},
	{[]string{"engine/record", "internal/servers"}, "record real servers, and join their recordings"},
	{[]string{"engine/probe", "engine/internal/tap"}, "turn raft's calls into events"},
	{[]string{"internal/incident", "engine/store", "replay/evidence"}, "read an operator's data folders and logs"},
	{[]string{"internal/explain"}, "sentences, latency, comparisons, known bugs"},
	{[]string{"internal/window", "internal/save", "internal/window/overview", "internal/window/overview"}, "runs of any length, their outlines, and saving them"},
	{[]string{"internal/app"}, "a user's own state machine: read its state, and test its snapshots"},
	{[]string{"replay/load", "internal/dqlite"}, "open recordings and traces"},
	{[]string{"internal/source"}, "stacks, goroutines, variables, and the lines of raft's source"},
	{[]string{"replay", "internal/grammar", "internal/grammar/recorded", "internal/base/calls", "internal/keyframe", "internal/loader"}, "the timeline, its queries, raft's rules, and the language of commands"},
	{[]string{"internal/base/human", "internal/base/nodename"}, "plurals, durations, tables, clean text"},
	{[]string{"recorder", "internal/base/wire", "internal/strip"}, "the format of recordings, and what --payload leaves out"},
	{[]string{"sm"}, "tracked state machines, and their kinds"},
	{[]string{"internal/base", "internal/base/statehash"}, "files, memory, system calls, the size of a majority, the state hash"},
}

// roomOf returns the position of a path's room, or -1.
func roomOf(path string) int {
	at, longest := -1, 0
	for i, r := range rooms {
		for _, folder := range r.folders {
			if under(path, folder) && len(folder) > longest {
				at, longest = i, len(folder)
			}
		}
	}
	return at
}

// TestRooms: imports only go down the list of rooms. Tests and their helpers may close a circle.
func TestRooms(t *testing.T) {
	for file, imports := range importsByFile(t) {
		if strings.HasSuffix(file, "_test.go") || under(file, "internal/testing") || under(file, "releases") || !strings.Contains(file, "/") {
			continue
		}
		if roomOf(file) < 0 {
			t.Errorf("%s is in no room", file)
			continue
		}
		for _, imported := range imports {
			if pkg, ours := strings.CutPrefix(imported, "raftscope/"); ours && roomOf(pkg) < roomOf(file) {
				t.Errorf("%s imports %s, which is above its room", file, pkg)
			}
		}
	}
}

// Each importable package is a promise, or may be taken for one.
func TestFewPackagesCanBeImported(t *testing.T) {
	want := []string{
		"engine", "engine/probe", "engine/record", "engine/store", "recorder", "releases", "replay", "replay/cond", "replay/cond/words",
		"replay/evidence", "replay/frames", "replay/load", "replay/rules", "sim", "sim/cli", "sm", "sm/catalog", "tui",
	}
	for file := range importsByFile(t) {
		at := strings.LastIndex(file, "/")
		if at >= 0 && !strings.Contains("/"+file, "/internal/") && !under(file, "cmd") && !slices.Contains(want, file[:at]) {
			t.Errorf("other programs can import %s. Put it below a folder named internal", file[:at])
		}
	}
}

func TestDocsRooms(t *testing.T) {
	const page = "docs/dev/architecture.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	var table strings.Builder
	table.WriteString("| room | job |\n|---|---|\n")
	for _, r := range rooms {
		var links []string
		for _, folder := range r.folders {
			links = append(links, fmt.Sprintf("[%s](../%[1]s)", folder))
		}
		fmt.Fprintf(&table, "| %s | %s |\n", strings.Join(links, ", "), r.job)
	}
	golden.Same(t, page, golden.Parts(t, string(text), []string{"rooms"}, func(string, string) (string, error) { return table.String(), nil }))
}
