package mutant

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
)

const root = "../../.."

var long = flag.Bool("long", false, "build raftscope as docs/dev/patching-raft.md says, and do the exercises of docs/teach/experiments.md")

var (
	shellBlock = regexp.MustCompile("(?ms)^```sh\n(.*?)^```$")
	exercise   = regexp.MustCompile("(?s)`(\\w+)`,\\s+`(\\w+\\.go:\\d+)`.*?`(raftscope\\s+explore [^`]+)`.*?breaks\\s+`([\\w-]+)`")
)

func read(t *testing.T, path ...string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(path...))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// manual returns the shell blocks of the section "Break raft", and the exercises that use it: function, position, search and invariant.
func manual(t *testing.T) (blocks []string, exercises [][]string) {
	_, page, _ := strings.Cut(string(read(t, root, "docs/dev/patching-raft.md")), "\n## Break raft\n")
	for _, m := range shellBlock.FindAllStringSubmatch(page, -1) {
		blocks = append(blocks, m[1])
	}
	for _, m := range exercise.FindAllStringSubmatch(string(read(t, root, "docs/teach/experiments.md")), -1) {
		exercises = append(exercises, m[1:])
	}
	if len(blocks) != 4 || len(exercises) != 5 {
		t.Fatalf("the manual has %d blocks and %d exercises", len(blocks), len(exercises))
	}
	return blocks, exercises
}

func changeAt(t *testing.T, position string) Change {
	all := Classic()
	i := slices.IndexFunc(all, func(c Change) bool { return fmt.Sprintf("%s:%d", c.file, c.line) == position })
	if i < 0 {
		t.Fatalf("no mutant changes %s", position)
	}
	return all[i]
}

// clone is a copy of the project, with a directory of its own for go install.
type clone struct {
	t   *testing.T
	dir string
}

// run runs commands of the page, and returns their output.
func (c clone) run(script string, status int) string {
	c.t.Helper()
	bin := filepath.Join(c.dir, "../bin")
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir, cmd.Env = c.dir, append(os.Environ(), "GOBIN="+bin, "PATH="+bin+":"+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != status {
		c.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

func (c clone) prints(script string, status int, wants ...string) string {
	c.t.Helper()
	out := c.run(script, status)
	for _, want := range wants {
		if !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			c.t.Errorf("%s: want %q in\n%s", script, want, out)
		}
	}
	return out
}

func TestManual(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the page needs a Unix shell")
	}
	blocks, exercises := manual(t)
	prepare, search, check, undo := blocks[0], blocks[1], blocks[2], blocks[3]
	c, files := clone{t, filepath.Join(t.TempDir(), "raftscope")}, "go.mod go.sum"
	if *long {
		files = "*"
	}
	clone{t, root}.run(fmt.Sprintf("mkdir '%s' && cp -R %s '%[1]s'", c.dir, files), 0)
	c.run(prepare, 0)
	copied := strings.TrimSpace(c.run("go list -m -f '{{.Dir}}' "+raftModule, 0))
	if info, err := os.Stat(filepath.Join(copied, "raft.go")); err != nil || info.Mode()&0o200 == 0 || filepath.Base(copied) != "my-raft" {
		t.Fatalf("%s is no copy to edit: %v", copied, err)
	}
	for _, e := range exercises {
		change := changeAt(t, e[1])
		above := bytes.Join(bytes.Split(read(t, copied, change.file), []byte("\n"))[:change.line], []byte("\n"))
		if head, _, _ := strings.Cut(string(above[bytes.LastIndex(above, []byte("\nfunc "))+1:]), "\n"); !strings.Contains(head, " "+e[0]+"(") {
			t.Errorf("%s is in %s, and not in %s", e[1], head, e[0])
		}
	}
	if *long {
		c.doExercises(copied, search, exercises)
		c.prints(check, 0, "(local copy)", "still there")
	} else {
		undo = strings.ReplaceAll(undo, "go install", ": go install")
	}
	c.run(undo, 0)
	if !bytes.Equal(read(t, c.dir, "go.mod"), read(t, root, "go.mod")) {
		t.Error("go.mod is not as it was")
	}
}

// doExercises builds once for each, like a reader.
func (c clone) doExercises(copied, search string, exercises [][]string) {
	build, _, _ := strings.Cut(search, "\n")
	if !strings.Contains(search, exercises[0][2]) {
		c.t.Errorf("the recipe does not have the first exercise's search")
	}
	write := func(name string, data []byte) {
		if err := os.WriteFile(filepath.Join(copied, name), data, 0o666); err != nil {
			c.t.Fatal(err)
		}
	}
	for _, e := range exercises {
		change := changeAt(c.t, e[1])
		released := read(c.t, copied, change.file)
		changed, err := rewrite(change.file, released, []Change{change}, false)
		if err != nil {
			c.t.Fatal(err)
		}
		write(change.file, fmt.Appendf(changed, "\nconst mutant = %q\n", change.Name))
		c.run(build, 0)
		out := c.prints(strings.ReplaceAll(e[2], "\n", " "), 1, "NEW "+e[3], "raft (local copy)", "on unchanged raft")
		if file := regexp.MustCompile(`raftscope open (\S+new-` + e[3] + `\S+)`).FindStringSubmatch(out); file != nil {
			c.prints("raftscope run "+file[1], 0, "no known bug explains "+e[3])
		}
		write(change.file, released)
	}
	c.run(build, 0)
}
