package cli

import (
	"debug/elf"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"raftscope/internal/testing/tier"
)

var delveFlag = flag.String("delve", "", "require dlv, and debug this `binary` of raftscope")

// debuggedRun records a scenario, and returns the numbers of the events that match a pattern.
func debuggedRun(t *testing.T, scenario, pattern string) (path string, events []string) {
	t.Helper()
	needsEqualRuns(t)
	path = filepath.Join(t.TempDir(), "run.rsc")
	if status, _, errs := call(t.Context(), scenario, "run", "--record", path, "-"); status != 0 {
		t.Fatal(errs)
	}
	_, list, _ := command(t, "events", path)
	for _, match := range regexp.MustCompile(`(?m)^ *(\d+) .*`+pattern).FindAllStringSubmatch(list, -1) {
		events = append(events, match[1])
	}
	if len(events) == 0 {
		t.Fatalf("no event matches %q:\n%s", pattern, list)
	}
	return path, events
}

const (
	debuggedWrites = "cluster leader=n1\nrun until leader\nadvance 1s\nwrite n1 set x 1 wait\nadvance 1s\nwrite n1 set x 2 wait\nadvance 1s\n"
	debuggedAppend = `n3 append#\d+ born`
)

func TestDebugRefuses(t *testing.T) {
	tier.Slow(t)
	run, appends := debuggedRun(t, debuggedWrites, debuggedAppend)
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	wall := filepath.Join(dir, "wall.txt")
	if err := os.WriteFile(wall, []byte("cluster clock=wall\nadvance 1h\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	refused := func(file, at, want string) string {
		t.Helper()
		status, out, errs := command(t, "debug", file, "--at", at)
		if status != statusInput || out != "" || strings.Count(errs, "\n") != 1 || !strings.Contains(errs, want) {
			t.Fatalf("%s at %s: status %d, output %q, errors %q; want one line with %q", file, at, status, out, errs, want)
		}
		return errs
	}
	const released, install = "../../testdata/released/b6274385/", "go install github.com/go-delve/delve/cmd/dlv"
	refused(run, "0", "there is no event")
	refused("election", "99999", "there is no event 99999")
	refused(wall, "5", "wall clock")
	refused(released+"servers", "5", "real servers")
	refused(released+"recordings/payload-off.rsc", "5", "--payload")
	near := regexp.MustCompile(`Try event (\d+)`).FindStringSubmatch(refused(run, "1", "no line of raft caused event 1. Try event "))
	refused(run, near[1], install)

	self, err := elf.Open(os.Args[0])
	if err != nil {
		t.Fatal(err)
	}
	defer self.Close()
	if err := os.WriteFile(filepath.Join(dir, "dlv"), nil, 0o700); err != nil {
		t.Fatal(err)
	}
	if self.Section(".debug_info") == nil { // go test -c keeps it
		refused(run, appends[0], "no debug information")
	}
}

// debuggable returns a raftscope with DWARF, which a test binary lacks.
func debuggable(t *testing.T) string {
	if *delveFlag != "" {
		return *delveFlag
	}
	if _, err := exec.LookPath("dlv"); err != nil {
		t.Skip("needs dlv")
	}
	binary := filepath.Join(t.TempDir(), "raftscope")
	if out, err := exec.Command("go", "build", "-o", binary, "../../cmd/raftscope").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return binary
}

func TestDelve(t *testing.T) {
	run, appends := debuggedRun(t, debuggedWrites, debuggedAppend)
	binary := debuggable(t)
	start := func(t *testing.T, args ...string) *program {
		t.Parallel()
		p := startCommand(t, "", exec.Command(binary, args...))
		go io.Copy(&p.out, p.tty)
		return p
	}
	// Both followers pass the same line for each entry, and the last two entries are 3 and 4.
	for i, at := range appends[len(appends)-2:] {
		t.Run(fmt.Sprint("entry ", 3+i), func(t *testing.T) {
			p := start(t, "debug", run, "--at", at)
			ask := func(line, want string) {
				t.Helper()
				p.typed(line)
				p.await(want)
			}
			p.await("Event " + at + ",")
			debuggee := p.debuggee()
			ask("print r.localID", `"n3"`)
			ask("print a.Entries[0].Index * 11111111", fmt.Sprint((3+i)*11111111))
			if i == 0 {
				p.cmd.Process.Signal(syscall.SIGTERM)
				p.ends(143, debuggee)
				return
			}
			syscall.Kill(-p.cmd.Process.Pid, syscall.SIGINT) // like Ctrl-C during continue
			p.await("received SIGINT")
			ask("bt", "processRPC")
			ask("next", "> github.com/hashicorp/raft.(*Raft).appendEntries()")
			ask("continue", "has exited with status 0")
			p.typed("quit")
			p.ends(0, debuggee)
		})
	}
	t.Run("cockpit", func(t *testing.T) {
		p := start(t, "resume", run)
		p.await("n3")
		io.WriteString(p.tty, ":select append@n3 ; debug ; help debug\r")
		p.await("(dlv)")
		p.typed("print r.localID")
		p.await(`"n3"`)
		p.typed("quit")
		p.await("[Y/n]")
		before := len(p.out.String())
		p.typed("n")
		until(t, "the rest of the line runs", func() bool { return strings.Contains(p.out.String()[before:], "Delve") })
		p.cmd.Process.Signal(syscall.SIGTERM)
		p.ends(143, p.cmd.Process.Pid)
	})
}
