//go:build unix

package cli

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/tui"
)

// usage is a row of the table: one way to give a command an input.
type usage struct {
	line  string // @ stands for the input
	reads string // the kinds that it must not refuse
	then  string // an error that shows that it has read the input; or empty
}

const (
	simulated = "recording line export"
	anyRun    = simulated + " servers trace"
	isCutOff  = "not decided: an archive is cut off"
)

// usages has each command. The root has no name.
var usages = map[string][]usage{
	"":           {{line: "@"}},
	"bug":        {{line: "bug @"}},
	"check":      {{"check @", anyRun + " several", isCutOff}},
	"completion": {{line: "completion @"}},
	"debug":      {{"debug @ --at 1", simulated + " scenario", "no line of raft caused event 1"}},
	"diff":       {{line: "diff @ @", reads: simulated + " trace"}},
	"draw":       {{line: "draw @", reads: anyRun}},
	"events":     {{line: "events @", reads: anyRun}},
	"explore":    {{line: "explore @"}, {line: "explore --merge @ --out out"}},
	"export": {{line: "export @ --to ndjson -o -", reads: anyRun}, {line: "export @ --to html -o out", reads: anyRun},
		{line: "export @ --to recording --payload off -o out", reads: anyRun}},
	"go":      {}, // its arguments are the go command's
	"help":    {{line: "help @"}},
	"history": {{"history @", simulated + " servers", isCutOff}},
	"import":  {{line: "import dqlite @ -o out", reads: "trace"}, {line: "import ndjson @ -o out", reads: "export"}},
	"info":    {{line: "info --json @", reads: anyRun}},
	"kinds":   {{line: "kinds @"}, {line: "kinds --coverage @", reads: "scenario"}},
	"learn":   {{line: "learn @", reads: "scenario"}, {"learn --check majority @", simulated, "not a run of the lesson"}},
	"logs":    {{line: "logs @", reads: anyRun}},
	"merge":   {{line: "merge @ -o out", reads: "servers"}},
	"nodes":   {{line: "nodes @", reads: anyRun}},
	"open":    {{line: "open @", reads: anyRun + " scenario logs data"}, {line: "open --text @", reads: "logs data"}},
	"recover": {{line: "recover @", reads: "data"}},
	"replay":  {{line: "replay @", reads: anyRun}},
	"report":  {{line: "report @ --force", reads: anyRun}},
	"resume":  {{line: "resume @", reads: simulated}},
	"run":     {{line: "run @", reads: "scenario"}, {line: "run --seeds 1 @", reads: "scenario"}},
	"share":   {{line: "share @", reads: simulated}},
	"shrink":  {{"shrink @", "scenario", "nothing to shrink"}},
	"slow":    {{line: "slow @", reads: anyRun}},
	"tree":    {{line: "tree @", reads: anyRun}},
	"version": {{line: "version @"}},
}

// sample is a column of the table.
type sample struct {
	kind  string // or "broken"
	arg   string
	stdin string
	says  string // what a refusal calls it
	cut   bool   // each command must say so
}

// zipped returns an archive of pairs of names and contents.
func zipped(members ...string) string {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for m := range slices.Chunk(members, 2) {
		to, _ := w.CreateHeader(&zip.FileHeader{Name: m[0]})
		io.WriteString(to, m[1])
	}
	w.Close()
	return b.String()
}

func tarred(members ...string) string {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for m := range slices.Chunk(members, 2) {
		w.WriteHeader(&tar.Header{Name: m[0], Size: int64(len(m[1]))})
		io.WriteString(w, m[1])
	}
	w.Close()
	return b.String()
}

func gzipped(text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	io.WriteString(w, text)
	w.Close()
	return b.String()
}

// inSamples changes to a folder with inputs of each kind. A shell needs quotes for their names.
func inSamples(t *testing.T) []sample {
	read := func(path string) string {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(data)
	}
	const story = "cluster nodes=1\nrun until leader\nwrite leader set x 1 wait\n"
	db, trace := read("../../testdata/stores/alpha.db"), read("../../testdata/traces/dqlite-cluster.trace")
	paths := servertest.Record(t, servertest.Options{IDs: []string{"a", "b"}}, func(c *servertest.Cluster) { c.Write(1, 1) })
	a, b := read(paths[0]), read(paths[1])
	t.Chdir(t.TempDir())
	saveAs(t, "story", story)
	succeeds(t, "run", "--record", "it's a story.rsc", "story") // advice must choose another name
	run, line := read("it's a story.rsc"), succeeds(t, "share", "it's a story.rsc")
	export := succeeds(t, "export", "it's a story.rsc", "--to", "ndjson", "-o", "-")
	without := func(text string, n int) string { return text[:len(text)-n] }
	file := func(kind, name, text, says string) sample {
		saveAs(t, "it's "+name, text)
		top, _, _ := strings.Cut(name, "/")
		return sample{kind: kind, arg: "it's " + top, says: says, cut: strings.HasPrefix(name, "cut")}
	}
	piped := func(kind, text, says string) sample { return sample{kind: kind, arg: "-", stdin: text, says: says} }
	saveAs(t, "it's servers/a.rsc", a)
	const isData, isServers = "the data of servers", "servers"
	return []sample{
		file("recording", "run.rsc", run, "recording"),
		file("recording", "run.tar", tarred("run.rsc", run), "recording"),
		file("recording", "run.tgz", gzipped(tarred("x/run.rsc", run)), "recording"),
		file("recording", "run.rsc.gz", gzipped(run), "recording"),
		file("recording", "report.zip", zipped("x/run.rsc", run, "x/page.md", "# A page\n"+quorumLog, "x/run.png", "\x89PNG\r\n", "x/build.log", "hello\n",
			"__MACOSX/x/._run.rsc", "\x00\x05\x16\x07", "x/.DS_Store", "\x00\x00\x00\x01", "x/Thumbs.db", "\xd0\xcf\x11\xe0"), "recording"),
		file("recording", "cut-run.tar", without(tarred("run.rsc", run), 1024), "recording"),
		piped("recording", run, "recording"),
		piped("recording", zipped("run.rsc", run), "recording"),
		file("several", "two.zip", zipped("1.rsc", run, "2.rsc", run), "recordings"),
		{kind: "recording", arg: "it's two.zip/2.rsc", says: "recording"},
		file("servers", "servers/b.rsc", b, isServers),
		file("servers", "servers.zip", zipped("a.rsc.gz", gzipped(a), "b.tgz", gzipped(tarred("b.rsc", b))), isServers),
		{kind: "line", arg: strings.Fields(line)[2], says: "share token"},
		{kind: "line", arg: strings.TrimSpace(line), says: "share token"},
		file("line", "line.txt", line, "share token"),
		piped("line", line, "share token"),
		file("scenario", "a story.txt", story, "scenario"),
		file("scenario", "story.zip", zipped("story.txt", story), "scenario"),
		piped("scenario", story, "scenario"),
		file("logs", "s.log", quorumLog, "log"),
		file("logs", "s.log.gz", gzipped(quorumLog), "log"),
		file("logs", "cut.log.gz", without(gzipped(quorumLog), 10), "log"),
		piped("logs", quorumLog, "log"),
		file("data", "alpha.db", db, "database"),
		file("data", "incident/alpha/raft.db", db, isData),
		file("data", "incident.tgz", gzipped(tarred("alpha/raft.db", db, "alpha.log", quorumLog)), isData),
		file("data", "cut.tar", without(tarred("alpha/raft.db", db), 1024), isData),
		file("trace", "trace", trace, "trace"),
		file("trace", "trace.gz", gzipped(trace), "trace"),
		piped("trace", trace, "trace"),
		file("export", "run.ndjson", export, "NDJSON"),
		file("export", "export.zip", zipped("run.ndjson", export), "NDJSON"),
		piped("export", export, "NDJSON"),
		file("broken", "cut.zip", without(zipped("run.rsc", run), 30), ""),
		file("broken", "cut.tgz", without(gzipped(tarred("run.rsc", run)), 30), ""),
		file("broken", "cut-early.tgz", gzipped(tarred("run.rsc", run))[:30], ""),
		file("broken", "cut.rsc.gz", without(gzipped(run), 30), ""),
	}
}

// Every command takes every kind of input, or names a command that does.
func TestEveryCommandWithEveryInput(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	names := []string{""}
	for _, c := range newRoot(streams{}).Commands() {
		names = append(names, c.Name())
	}
	for _, name := range []string{"XDG_STATE_HOME", "XDG_CACHE_HOME"} {
		t.Setenv(name, t.TempDir())
	}
	table := &inputTable{temporary: t.TempDir(), tried: map[string]bool{}}
	t.Setenv(datadir.Env, table.temporary)
	samples := inSamples(t)
	for row, name := range names {
		if usages[name] == nil {
			t.Errorf("the table lacks the command %s", name)
		}
		t.Run(name, func(t *testing.T) {
			table.t = t
			for _, u := range usages[name] {
				for column, in := range samples {
					if tier.Full() || (row+column)%cellStride == 0 {
						table.check(u, in)
					}
				}
			}
		})
	}
}

// cellStride samples the table, which takes half a minute. Each row and each column keeps some cells.
const cellStride = 12

type inputTable struct {
	t         *testing.T
	temporary string
	tried     map[string]bool // the advice that was followed
}

var (
	namedCommand = regexp.MustCompile(`type: raftscope (.*)\n$`)
	// A refusal must not expect what it has got.
	gotAndExpected = regexp.MustCompile(`is (?:an? \w+ with )?(an? \w+)\b.*expected (.*?)(?:\. |\n)`)
)

// check checks a cell, in a script and in a terminal.
func (x *inputTable) check(u usage, in sample) {
	args := strings.Fields(u.line)
	for i := range args {
		args[i] = strings.Replace(args[i], "@", in.arg, 1)
	}
	status, all, errs := x.run(args, in.stdin, false)
	needsTerminal := strings.Contains(errs, "the cockpit needs a terminal")
	if needsTerminal {
		x.follow(args, errs, in, false)
		if in.stdin != "" {
			return // see TestPackedRecordingInTheCockpit
		}
		status, all, errs = x.run(args, "", true)
	}
	hasRead := status != statusInput || u.then != "" && strings.Contains(all, u.then)
	m := gotAndExpected.FindStringSubmatch(errs)
	contradicts := m != nil && strings.Contains(" "+m[2], " "+m[1])
	isOneLine := all == errs && (strings.Count(errs, "\n") == 1 || in.cut) // a warning may come first
	switch {
	case hasRead != slices.Contains(strings.Fields(u.reads), in.kind):
		x.t.Errorf("%q with %s: status %d, %s", args, in.kind, status, errs)
	case in.cut && !strings.Contains(all, "cut off"):
		x.t.Errorf("%q does not say that it is cut off: %s", args, errs)
	case hasRead:
	case !isOneLine || !strings.Contains(errs, in.says) || contradicts:
		x.t.Errorf("%q with %s: expected one line that says what it is, got %s", args, in.kind, all)
	case in.kind != "broken":
		x.follow(args, errs, in, needsTerminal)
	}
}

// follow runs the command that a refusal names, as a shell reads it.
func (x *inputTable) follow(args []string, errs string, in sample, terminal bool) {
	m := namedCommand.FindStringSubmatch(errs)
	if m == nil {
		x.t.Errorf("%q with %s names no command: %s", args, in.kind, errs)
		return
	}
	if x.tried[m[1]+in.stdin] {
		return
	}
	x.tried[m[1]+in.stdin] = true
	words, err := exec.Command("sh", "-c", `printf '%s\n' `+m[1]).Output()
	named := strings.Split(strings.TrimSuffix(string(words), "\n"), "\n")
	if status, _, errs := x.run(named, in.stdin, terminal); err != nil || status != statusOK {
		x.t.Errorf("%q names %q, which fails with status %d: %s%v", args, named, status, errs, err)
	}
}

// run runs a command, and checks that it neither leaves nor mentions a temporary file.
func (x *inputTable) run(args []string, stdin string, terminal bool) (status int, all, errs string) {
	if terminal {
		status, errs = onTerminal(x.t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
			if all = src.Name + src.Notice + src.File; src.Load != nil {
				return src.Load(ctx)
			}
			return nil
		}, args...)
	} else {
		status, all, errs = call(x.t.Context(), stdin, args...)
	}
	if all += errs; strings.Contains(all, x.temporary) {
		x.t.Errorf("%q names a temporary file: %.300s", args, all[strings.Index(all, x.temporary):])
	}
	noCopiesIn(x.t, x.temporary)
	os.RemoveAll("out")
	return status, all, errs
}

// These cells are always checked.
func TestCommonMixUps(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	inSamples(t)
	for _, c := range []struct{ command, name, want string }{
		{"open", "report.zip", "To print to any output, type: raftscope events"},
		{"events", "report.zip", "command: cluster nodes=1"},
		{"tree", "line.txt", "set x 1"},
		{"logs", "s.log", "is a server's log, expected a recording. To open it, type: raftscope open"},
		{"check", "incident.tgz", "is an archive with the data of servers, expected a recording. To open it, type: raftscope open"},
		{"check", "incident", "is a directory with the data of servers, expected a recording. To open it, type: raftscope open"},
		{"run", "incident.tgz", "is an archive with the data of servers, expected a scenario. To open it, type: raftscope open"},
		{"recover", "run.rsc", "is a recording, expected data directories."},
		{"recover", "cut.tar", "is cut off: it lacks its end"},
		{"info --json", "servers.zip", `"it's servers.zip/b.tgz/b.rsc"`},
	} {
		if _, out, errs := call(t.Context(), "", append(strings.Fields(c.command), "it's "+c.name)...); !strings.Contains(out+errs, c.want) {
			t.Errorf("%s %s: got %.500s, expected %s", c.command, c.name, out+errs, c.want)
		}
	}
}

// However a run arrives, it has the same events.
func TestSameRunInEveryWrapping(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	want := map[string]string{}
	for _, in := range inSamples(t) {
		kind := strings.NewReplacer("line", "recording", "export", "recording").Replace(in.kind)
		if kind == "recording" || kind == "trace" || kind == "servers" {
			_, got, errs := call(t.Context(), in.stdin, "events", in.arg, "--filter", "type:move")
			if want[kind] == "" {
				want[kind] = got
			}
			if got != want[kind] || got == "" {
				t.Errorf("%s with %s: got %d bytes of events, want %d: %s", in.arg, in.kind, len(got), len(want[kind]), errs)
			}
		}
	}
}
