package releases

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/golden"
)

var build = flag.String("build", "", "build these releases, with commas between them, or all, and run the findings on them")

const page = "../../../docs/reference/scenarios.md"

var (
	tableBlock = regexp.MustCompile(`(?s)(<!-- releases: .*? -->\n)(.*?)(<!-- end of releases -->)`)
	pinned     = regexp.MustCompile(`(?m)github\.com/hashicorp/raft (v\S+)$`)
	shownSeed  = regexp.MustCompile(`(?:still there,|passes) with (?:its )?seed (\d+)`)
)

// release is a release of raft, and the module that builds raftscope with it.
type release struct{ version, dir string }

// wanted reports whether -build names the release.
func (r release) wanted() bool {
	return *build == "all" || slices.Contains(strings.Split(*build, ","), r.version)
}

// all returns the releases, oldest first. The last one is that of raftscope's own module.
func all(t *testing.T) (releases []release) {
	dirs, _ := filepath.Glob("v*")
	for _, dir := range append(dirs, "../../..") {
		m := pinned.FindSubmatch(read(t, filepath.Join(dir, "go.mod")))
		if m == nil || dir != "../../.." && dir != string(m[1]) {
			t.Fatalf("%s/go.mod does not pin this release of raft", dir)
		}
		releases = append(releases, release{string(m[1]), dir})
	}
	return releases
}

// bug is a row of the table.
type bug struct {
	name, scenario string
	older          bool // only older releases have it
}

// bugs returns the findings, and then the bugs in testdata, which only older releases have.
func bugs() (all []bug) {
	for _, f := range knownbugs.All() {
		all = append(all, bug{f.Name, "../../../testdata/scenarios/findings/" + f.Name + ".txt", false})
	}
	fixed, _ := filepath.Glob("testdata/*.txt")
	for _, path := range fixed {
		all = append(all, bug{strings.TrimSuffix(filepath.Base(path), ".txt"), path, true})
	}
	return all
}

// TestTable checks that the table has all findings and releases. It only runs the releases that
// -build names, because each takes a minute. The other columns stay as they are.
func TestTable(t *testing.T) {
	text := string(read(t, page))
	block := tableBlock.FindStringSubmatch(text)
	if block == nil {
		t.Fatalf("%s has no table", page)
	}
	cells := parseTable(block[2])
	releases := all(t)
	head, line := "| known bug |", "|---|"
	for _, r := range releases {
		head, line = head+" "+r.version+" |", line+"---|"
		if r.wanted() {
			program := r.build(t)
			for _, b := range bugs() {
				cells[cell{b.name, r.version}] = try(t, program, b)
			}
		}
	}
	var rows []string              // the cells after the first
	names := map[string][]string{} // findings with the same results share a row
	for _, f := range bugs() {
		row := ""
		for _, r := range releases {
			result, ok := cells[cell{f.name, r.version}]
			if !ok {
				t.Fatalf("%s has not been tried on %s: run go test ./internal/testing/releases -build all -update", f.name, r.version)
			}
			row += " " + result + " |"
		}
		if names[row] == nil {
			rows = append(rows, row)
		}
		names[row] = append(names[row], "`"+f.name+"`")
	}
	table := head + "\n" + line + "\n"
	for _, row := range rows {
		table += "| " + strings.Join(names[row], ", ") + " |" + row + "\n"
	}
	golden.Same(t, page, strings.Replace(text, block[0], block[1]+table+block[3], 1))
}

type cell struct{ finding, version string }

func parseTable(table string) map[cell]string {
	cells := map[cell]string{}
	var head []string
	for line := range strings.Lines(table) {
		row := strings.Split(strings.Trim(line, "| \n"), " | ")
		if head == nil {
			head = row
			continue
		}
		for i := 1; i < min(len(row), len(head)); i++ {
			for name := range strings.SplitSeq(row[0], ", ") {
				cells[cell{strings.Trim(name, "`"), head[i]}] = row[i]
			}
		}
	}
	return cells
}

// build returns the path of a raftscope that has this release inside.
func (r release) build(t *testing.T) string {
	program := filepath.Join(t.TempDir(), "raftscope.exe") // only Windows needs the ending
	if out, err := exec.Command("go", "-C", r.dir, "build", "-o", program, "raftscope/cmd/raftscope").CombinedOutput(); err != nil {
		t.Fatalf("build with %s: %v\n%s", r.version, err, out)
	}
	out, err := exec.Command(program, "version").Output()
	if err != nil || !bytes.Contains(out, []byte("hashicorp/raft "+r.version+"\n")) {
		t.Fatalf("the build with %s has these versions: %v\n%s", r.version, err, out)
	}
	return program
}

// try says whether a program shows a bug, as a cell of the table. The program does not know the bugs of older releases, so
// their scenarios must pass instead.
func try(t *testing.T, program string, b bug) string {
	run := exec.Command(program, "bug", "--check", b.name)
	if b.older {
		run = exec.Command(program, "run", "--reseed", b.scenario)
	}
	out, err := run.CombinedOutput()
	seed := shownSeed.FindSubmatch(out)
	switch {
	case err != nil && run.ProcessState.ExitCode() != 1:
		t.Fatalf("%v: %v\n%s", run.Args, err, out)
	case seed == nil:
		return "not seen"
	case !regexp.MustCompile(`(?m)^cluster .*\bseed=` + string(seed[1]) + `\b`).Match(read(t, b.scenario)):
		return "yes, seed " + string(seed[1])
	}
	return "yes"
}

func read(t *testing.T, path string) []byte {
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}
