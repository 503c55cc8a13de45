package releases

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/finding"
	"raftscope/internal/testing/golden"
)

var build = flag.String("build", "", "build these releases, with commas between them, or all, and run the findings on them")

const (
	page = "../docs/bugs.md"
	// seedsMax is how many other seeds a scenario gets. A release that draws its timeouts in another
	// order elects other leaders, and then the scenario's own seed proves nothing.
	seedsMax = 100
)

var (
	tableBlock = regexp.MustCompile(`(?s)(<!-- releases: .*? -->\n)(.*?)(<!-- end of releases -->)`)
	pinned     = regexp.MustCompile(`(?m)github\.com/hashicorp/raft (v\S+)$`)
	seedOption = regexp.MustCompile(`(?m)^(cluster\b.*?)(?: seed=\d+|$)`)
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
	for _, dir := range append(dirs, "..") {
		m := pinned.FindSubmatch(read(t, filepath.Join(dir, "go.mod")))
		if m == nil || dir != ".." && dir != string(m[1]) {
			t.Fatalf("%s/go.mod does not pin this release of raft", dir)
		}
		releases = append(releases, release{string(m[1]), dir})
	}
	return releases
}

// bug is a row of the table.
type bug struct {
	finding.Finding
	scenario []byte
}

// bugs returns the findings, and then the bugs in testdata, which only older releases have.
func bugs(t *testing.T) (all []bug) {
	for _, f := range finding.All() {
		all = append(all, bug{f, read(t, "../testdata/scenarios/findings/"+f.Name+".txt")})
	}
	fixed, _ := filepath.Glob("testdata/*.txt")
	for _, path := range fixed {
		all = append(all, bug{finding.Finding{Name: strings.TrimSuffix(filepath.Base(path), ".txt")}, read(t, path)})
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
	head, line := "| finding |", "|---|"
	for _, r := range releases {
		head, line = head+" "+r.version+" |", line+"---|"
		if r.wanted() {
			program := r.build(t)
			for _, b := range bugs(t) {
				cells[cell{b.Name, r.version}] = try(t, program, b)
			}
		}
	}
	var rows []string              // the cells after the first
	names := map[string][]string{} // findings with the same results share a row
	for _, f := range bugs(t) {
		row := ""
		for _, r := range releases {
			result, ok := cells[cell{f.Name, r.version}]
			if !ok {
				t.Fatalf("%s has not been tried on %s: run go test ./releases -build all -update", f.Name, r.version)
			}
			row += " " + result + " |"
		}
		if names[row] == nil {
			rows = append(rows, row)
		}
		names[row] = append(names[row], "`"+f.Name+"`")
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

// try says whether a program shows a bug, as a cell of the table.
func try(t *testing.T, program string, b bug) string {
	if shows(t, program, b.Finding, b.scenario) {
		return "yes"
	}
	for seed := 1; seed <= seedsMax; seed++ {
		if shows(t, program, b.Finding, seedOption.ReplaceAll(b.scenario, fmt.Appendf(nil, "$1 seed=%d", seed))) {
			return fmt.Sprintf("yes, seed %d", seed)
		}
	}
	return "not seen"
}

// shows reports whether the finding explains a violation in the scenario. If the finding breaks no
// rule, all expectations must hold instead.
func shows(t *testing.T, program string, f finding.Finding, scenario []byte) bool {
	run := exec.Command(program, "run", "-")
	run.Stdin = bytes.NewReader(scenario)
	out, err := run.Output()
	if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	if len(f.Rules) == 0 {
		return err == nil
	}
	return bytes.Contains(out, []byte("raftscope bug "+f.Name+"\n"))
}

func read(t *testing.T, path string) []byte {
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}
