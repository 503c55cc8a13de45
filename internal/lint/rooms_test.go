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
	uses    []string // folders of later rooms that it may import, besides the foundation
}

// rooms are in the order in which imports go. The last ones are the foundation, which all earlier rooms may use.
var rooms = []room{
	{[]string{"cmd/raftscope", "sim/cli", "internal/cli"}, "flags, help, exit statuses, inputs, and the cockpit's sessions", []string{"tui", "engine", "replay/load", "internal"}},
	{[]string{"tui"}, "the screens", []string{"internal/hunt/search", "internal/script/lesson", "internal/draw", "internal/incident/evidence", "internal/explain", "internal/window", "internal/save", "replay/load"}},
	{[]string{"sim"}, "test your own state machine", []string{"internal/hunt", "engine", "internal/explain/finding", "internal/app", "internal/save"}},
	{[]string{"internal/hunt"}, "search for bugs, and shrink them", []string{"internal/script/scenario", "engine", "internal/incident", "internal/explain", "internal/app"}},
	{[]string{"internal/script"}, "run scenarios, lessons and share lines", []string{"engine", "internal/incident/evidence", "internal/window", "internal/explain", "internal/app"}},
	{[]string{"internal/export"}, "other formats", []string{"internal/draw", "internal/explain", "internal/save"}},
	{[]string{"internal/draw"}, "pictures", []string{"internal/explain"}},
	{[]string{"engine", "internal/kv"}, "the cluster's process: raft, network, disks, faults", []string{"engine/probe", "engine/internal/tap", "internal/incident", "internal/window", "internal/app"}},
	{[]string{"engine/record", "internal/servers"}, "record real servers, and join their recordings", []string{"engine/probe", "engine/internal/tap", "replay/load"}},
	{[]string{"engine/probe", "engine/internal/tap"}, "turn raft's calls into events", nil},
	{[]string{"internal/incident", "engine/store", "replay/evidence"}, "read an operator's data folders and logs", []string{"internal/explain/latency", "replay/load"}},
	{[]string{"internal/window", "internal/save"}, "runs of any length, and saving them", []string{"internal/explain/overview", "replay/load"}},
	{[]string{"internal/explain"}, "sentences, latency, comparisons, known bugs", nil},
	{[]string{"internal/app"}, "a user's own state machine: read its state, and test its snapshots", nil},
	{[]string{"replay/load", "internal/dqlite"}, "open recordings and traces", nil},

	{[]string{"internal/base/source"}, "stacks, goroutines, variables, and the lines of raft's source", nil},
	{[]string{"replay", "internal/grammar", "internal/payload", "internal/base/calls", "internal/window/keyframe", "internal/window/parts", "internal/window/divert"}, "the timeline, its queries, raft's rules, and the language of commands", nil},
	{[]string{"internal/base/human", "internal/base/nodename"}, "plurals, durations, tables, clean text", nil},
	{[]string{"recorder", "internal/base/wire", "internal/strip"}, "the format of recordings, and what --payload leaves out", nil},
	{[]string{"sm"}, "tracked state machines, and their kinds", nil},
	{[]string{"internal/base", "internal/kv/pair"}, "files, memory, system calls, the size of a majority, the state hash", nil},
}

// foundation is the position of the first room that needs no entry in uses.
var foundation = roomOf("internal/base/source")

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

// mayUse reports whether a file may import a package of this module.
func mayUse(file, pkg string) bool {
	from, to := roomOf(file), roomOf(pkg)
	listed := slices.ContainsFunc(rooms[from].uses, func(folder string) bool { return under(pkg, folder) })
	return to == from || to > from && (to >= foundation || listed)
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
			if pkg, ours := strings.CutPrefix(imported, "raftscope/"); ours && !mayUse(file, pkg) {
				t.Errorf("%s imports %s, which its room may not use", file, pkg)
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
	const page = "docs/architecture.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	var table strings.Builder
	table.WriteString("| room | job | may import |\n|---|---|---|\n")
	for i, r := range rooms {
		var links []string
		for _, folder := range r.folders {
			links = append(links, fmt.Sprintf("[%s](../%[1]s)", folder))
		}
		uses := strings.Join(r.uses, ", ")
		if i == 0 {
			uses = "everything"
		} else if i >= foundation {
			uses = "*foundation*"
		}
		fmt.Fprintf(&table, "| %s | %s | %s |\n", strings.Join(links, ", "), r.job, uses)
	}
	golden.Same(t, page, golden.Parts(t, string(text), []string{"rooms"}, func(string, string) (string, error) { return table.String(), nil }))
}
