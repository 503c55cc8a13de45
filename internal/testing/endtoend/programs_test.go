//go:build unix && slow

package endtoend

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/repo"
)

var root = repo.Root

// programs are the paths of the two binaries.
type programs struct{ raftscope, kv string }

func build(t *testing.T) programs {
	// go test caches a result until a file or folder changes that the test has opened. It does not see what go build opens.
	filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.Name() == ".git" && d.IsDir() {
			return fs.SkipDir
		}
		return nil
	})
	dir := t.TempDir()
	p := programs{filepath.Join(dir, "raftscope"), filepath.Join(dir, "kv")}
	output(t, "go", "build", "-C", root+"/cmd/raftscope", "-buildvcs=false", "-o", p.raftscope)
	output(t, "go", "build", "-C", root+"/examples/kv", "-buildvcs=false", "-o", p.kv)
	return p
}

// output runs a program that must succeed, and returns its standard output.
func output(t *testing.T, program string, args ...string) string {
	t.Helper()
	var errs bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s%s", filepath.Base(program), strings.Join(args, " "), err, out, &errs)
	}
	return string(out)
}

// ask runs a command of raftscope.
func (p programs) ask(t *testing.T, args ...string) string {
	t.Helper()
	return output(t, p.raftscope, args...)
}

// askJSON runs a command of raftscope with --json, and decodes its answer.
func (p programs) askJSON(t *testing.T, answer any, args ...string) {
	t.Helper()
	if err := json.Unmarshal([]byte(p.ask(t, append(args, "--json")...)), answer); err != nil {
		t.Fatalf("raftscope %v: %v", args, err)
	}
}

// demo is a finished run of "kv demo".
type demo struct {
	programs
	dir            string
	said           string
	slowed, killed string          // servers
	acks           []write         // in the order in which the clients got them
	took           []time.Duration // for each of these, at the client
}

// write is a write that a server has answered with ok.
type write struct {
	server string
	index  int
}

func (p programs) demo(t *testing.T, flags ...string) *demo {
	d := &demo{programs: p, dir: t.ArtifactDir()} // go test -artifacts keeps it
	d.said = output(t, p.kv, append([]string{"demo", "-dir", d.dir, "-raftscope", p.raftscope}, flags...)...)
	t.Log(d.said)
	d.slowed = d.last(t, `Slowing the disk of the leader (\w+)`)
	d.killed = d.last(t, `Killing the \w+ (\w+) with -9`)

	acks, err := os.ReadFile(filepath.Join(d.dir, "acks.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(acks)) {
		fields := strings.Fields(line)
		index, _ := strconv.Atoi(fields[0])
		took, _ := time.ParseDuration(fields[2])
		d.acks, d.took = append(d.acks, write{fields[1], index}), append(d.took, took)
	}
	return d
}

// last returns the group in the last match of a pattern in what the demo said.
func (d *demo) last(t *testing.T, pattern string) string {
	all := regexp.MustCompile(pattern).FindAllStringSubmatch(d.said, -1)
	if len(all) == 0 {
		t.Fatalf("the demo did not say %q", pattern)
	}
	return all[len(all)-1][1]
}
