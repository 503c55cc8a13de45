package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/cli/input"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui"
)

// call runs a command line.
func call(ctx context.Context, in string, args ...string) (status int, out, err string) {
	var o, e bytes.Buffer
	status = executeBare(ctx, args, streams{in: strings.NewReader(in), out: &o, err: &e})
	return status, o.String(), e.String()
}

func needsEqualRuns(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
}

func TestWrongUsageAndInput(t *testing.T) {
	dir := t.TempDir()
	file := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	wrong := file("wrong.txt", "step\nwirte leader set x 1\n")
	long := file("long.txt", strings.Repeat("x", 10<<20))
	binary := file("binary.txt", "\x7fELF\x02\x01\x01\x00")
	tests := []struct {
		name string
		args []string
		in   string
		want string // the first line on standard error
		hint string // the second
	}{
		{name: "no terminal", want: "raftscope: the cockpit needs a terminal, but standard input is not one. To print to any output, type: raftscope run SCENARIO"},
		{name: "replay without a terminal", args: []string{"replay", "x.rsc"}, want: "raftscope: the cockpit needs a terminal, but standard input is not one. To print to any output, type: raftscope events x.rsc"},
		{name: "open without a terminal", args: []string{"open", "truncation"}, want: "raftscope: the cockpit needs a terminal, but standard input is not one. To print to any output, type: raftscope run truncation"},
		{name: "too many nodes", args: []string{"--nodes", "99"}, want: `raftscope: --nodes: got "99", expected 1 to 9`, hint: "For help, type: raftscope help cluster"},
		{name: "no delay", args: []string{"--net=3ms..1ms\x1b[2J"}, want: `raftscope: --net: got "3ms..1ms\x1b[2J", expected 1us to 10s, LO not above HI`, hint: "For help, type: raftscope help cluster"},
		{name: "timeouts that clash", args: []string{"--HeartbeatTimeout", "2s"}, want: "raftscope: --HeartbeatTimeout: expected HeartbeatTimeout (2s) to be at most ElectionTimeout (1s)", hint: "For help, type: raftscope help cluster"},
		{name: "a flag like another", args: []string{"--node", "3"}, want: "raftscope: unknown flag --node. Did you mean --nodes?", hint: "For help, type: raftscope help cluster"},
		{name: "unknown theme", args: []string{"--theme", "pink"}, want: `raftscope: unknown theme "pink", expected one of auto, dark, light, none`, hint: "For help, type: raftscope --help"},
		{name: "force without a recording", args: []string{"--force"}, want: "raftscope: --force needs --record FILE", hint: "For help, type: raftscope --help"},
		{name: "run an unknown scenario", args: []string{"run", "truncatoin"}, want: `raftscope: there is no scenario or file "truncatoin". Did you mean "truncation"?`},
		{name: "unknown scenario", args: []string{"open", "truncatoin"}, want: `raftscope: there is no scenario or file "truncatoin". Did you mean "truncation"?`},
		{name: "empty standard input", args: []string{"open", "-"}, want: "raftscope: stdin is empty: expected a raft.db, a data directory, a server's log, a recording or a scenario"},
		{name: "scenario that does not parse", args: []string{"open", wrong}, want: "raftscope: " + wrong + `:2:1: unknown word "wirte". Did you mean "write"?`},
		{name: "scenario in no folder", args: []string{"open", filepath.Join(dir, "none.txt")}, want: "raftscope: open " + filepath.Join(dir, "none.txt") + ": "},
		{name: "unknown shell", args: []string{"completion", "fsh"}, want: `raftscope: unknown shell "fsh". Did you mean "zsh"?`, hint: "For help, type: raftscope completion --help"},
		{name: "unknown help", args: []string{"help", "rnu"}, want: `raftscope: unknown help topic "rnu". Did you mean "run"?`, hint: "For help, type: raftscope --help"},
		{name: "unknown command", args: []string{"rnu"}, want: `raftscope: unknown command "rnu". Did you mean "run"?`, hint: "For help, type: raftscope --help"},
		{name: "unknown flag", args: []string{"run", "--foo", "x"}, want: "raftscope: unknown flag --foo", hint: "For help, type: raftscope run --help"},
		{name: "flag without value", args: []string{"run", "--verify"}, want: "raftscope: --verify needs a value: --verify N", hint: "For help, type: raftscope run --help"},
		{name: "verify zero", args: []string{"run", "--verify", "0", "-"}, want: `raftscope: --verify: got "0", expected a number from 1 to 1000000`, hint: "For help, type: raftscope run --help"},
		{name: "no depth", args: []string{"run", "--depth", "-1", "-"}, want: `raftscope: --depth: got "-1", expected a number from 0 to 1000`, hint: "For help, type: raftscope run --help"},
		{name: "no depth of a tree", args: []string{"tree", "--depth", "-1", "x.rsc"}, want: `raftscope: --depth: got "-1", expected a number of 0 or more`, hint: "For help, type: raftscope tree --help"},
		{name: "the slowest none", args: []string{"slow", "--top", "0", "x.rsc"}, want: `raftscope: --top: got "0", expected a number from 1 to 10000`, hint: "For help, type: raftscope slow --help"},
		{name: "no depth in a scenario", args: []string{"run", "-"}, in: "print tree exec@last --depth 1001", want: `raftscope: stdin:1:30: got "1001", expected a number of levels from 0 to 1000`},
		{name: "negative pause", args: []string{"run", "--pause", "-1s", "-"}, want: `raftscope: --pause: got "-1s", expected a duration with a unit, from 0s to 1m`, hint: "For help, type: raftscope run --help"},
		{name: "unknown kind", args: []string{"run", "--kind", "exec,apend", "-"}, want: `raftscope: --kind: unknown kind "apend". Did you mean "append"?`, hint: "For help, type: raftscope run --help"},
		{name: "unknown payload", args: []string{"run", "--payload", "some", "-"}, want: `raftscope: --payload: got "some", expected whole, off or prefix=BYTES`, hint: "For help, type: raftscope run --help"},
		{name: "payload of nothing", args: []string{"run", "--payload", "off", "-"}, want: "raftscope: --payload needs --record FILE", hint: "For help, type: raftscope run --help"},
		{name: "record into nothing", args: []string{"run", "--record", "", "-"}, want: "raftscope: --record: got nothing, expected a file", hint: "For help, type: raftscope run --help"},
		{name: "no file", args: []string{"run"}, want: "raftscope: missing argument: expected one SCENARIO", hint: "For help, type: raftscope run --help"},
		{name: "two files", args: []string{"run", "a", "b"}, want: "raftscope: got 2 arguments, expected one SCENARIO", hint: "For help, type: raftscope run --help"},
		{name: "missing file", args: []string{"run", filepath.Join(dir, "none")}, want: "raftscope: open " + filepath.Join(dir, "none") + ": "},
		{name: "folder", args: []string{"run", dir}, want: "raftscope: " + dir + " is a directory, expected a scenario"},
		{name: "name with escapes", args: []string{"run", dir + "/\x1b[2J"}, want: "raftscope: open " + dir + "/"},
		{name: "parse error", args: []string{"run", wrong}, want: "raftscope: " + wrong + `:2:1: unknown word "wirte". Did you mean "write"?`},
		{name: "line of 10 MB", args: []string{"run", long}, want: "raftscope: " + long + ":1:65537: the line is longer than 65536 bytes"},
		{name: "binary", args: []string{"run", binary}, want: "raftscope: " + binary + ":1:8: byte 0x00 is not UTF-8 text"},
		{name: "standard input", args: []string{"run", "-"}, in: "cluster nodes=99\n", want: `raftscope: stdin:1:15: got "99", expected a value for nodes: 1 to 9`},
		{name: "never reached", args: []string{"run", "-"}, in: "cluster nodes=1\nrun until commit n1 > 99 timeout=2s", want: `raftscope: stdin:2:1: timed out after 2s of virtual time: expected "commit n1 > 99", but n1 has committed 2`},
		{name: "no schedules", args: []string{"run", "--schedules", "0", "-"}, want: `raftscope: --schedules: got "0", expected a number from 1 to 1000000`, hint: "For help, type: raftscope run --help"},
		{name: "verify schedules", args: []string{"run", "--schedules", "2", "--verify", "2", "-"}, want: "raftscope: --verify and --schedules do not work together: use only one of them", hint: "For help, type: raftscope run --help"},
		{name: "argument of version", args: []string{"version", "x"}, want: "raftscope: got 1 argument, expected none", hint: "For help, type: raftscope version --help"},
		{name: "argument of kinds", args: []string{"kinds", "x"}, want: `raftscope: unexpected argument "x": only --coverage takes a SCENARIO`, hint: "For help, type: raftscope kinds --help"},
		{name: "coverage of nothing", args: []string{"kinds", "--coverage"}, want: "raftscope: --coverage needs at least one SCENARIO", hint: "For help, type: raftscope kinds --help"},
		{name: "coverage as JSON", args: []string{"kinds", "--coverage", "--json", "x"}, want: "raftscope: --coverage and --json do not work together: use only one of them", hint: "For help, type: raftscope kinds --help"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			status, _, stderr := call(context.Background(), tt.in, tt.args...)
			line, rest, _ := strings.Cut(stderr, "\n")
			if status != statusInput || !strings.HasPrefix(line, tt.want) {
				t.Errorf("status %d, stderr %.300q; want status 2 and %q", status, stderr, tt.want)
			}
			if strings.TrimSuffix(rest, "\n") != tt.hint {
				t.Errorf("after the error comes %q, want %q", rest, tt.hint)
			}
			if strings.ContainsAny(stderr, "\x1b\x00\r") || len(stderr) > 900 {
				t.Errorf("not one clear line: %.1000q", stderr)
			}
		})
	}
}

func TestRun(t *testing.T) {
	const good = "cluster nodes=1\nrun until leader\nwrite leader set x 1 wait\nexpect told exec@last ok\n"
	tests := []struct {
		name, in string
		args     []string
		status   int
		out      []string
	}{
		{"met", good, nil, statusOK, []string{"> run until leader\n", "\n= 1 of 1 expectations met; "}},
		{"failed", good + "expect leader and commit n1 > 99\n", nil, statusFailed, []string{"FAILED at stdin:5:1: n1 has committed ", "1 of 2 expectations FAILED"}},
		{"tree flags", good + "print tree exec@last\n", []string{"--moves", "--kind", "exec", "--depth", "1"}, statusOK, []string{"proposed +"}},
		{"verify", good, []string{"--verify", "3", "--pause", "1ms"}, statusOK, []string{"= 3 of 3 runs are equal, digest "}},
		{"schedules", good, []string{"--schedules", "3"}, statusOK, []string{"3 schedules of seed 1\n  always      line 4: expect told exec@last ok\n"}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if race.Enabled && tt.name == "verify" {
				t.Skip("runs are not equal under the race detector")
			}
			status, out, stderr := call(context.Background(), tt.in, append(append([]string{"run"}, tt.args...), "-")...)
			if status != tt.status || stderr != "" {
				t.Errorf("status %d, want %d; stderr %q", status, tt.status, stderr)
			}
			for _, part := range tt.out {
				if !strings.Contains(out, part) {
					t.Errorf("no %q in:\n%s", part, out)
				}
			}
		})
	}
}

func TestRunStatsLeaveTheTranscriptAlone(t *testing.T) {
	const in = "cluster nodes=1\nrun until leader\n"
	_, plain, _ := call(context.Background(), in, "run", "-")
	status, out, stderr := call(context.Background(), in, "run", "--stats", "-")
	if status != statusOK || out != plain && !race.Enabled {
		t.Errorf("status %d; with --stats the transcript is\n%s\nwithout it\n%s", status, out, plain)
	}
	for _, word := range []string{"instants ", "events ", "virtual in", "goroutines ", "files ", "memory "} {
		if !strings.Contains(stderr, word) {
			t.Errorf("no %q in the statistics:\n%s", word, stderr)
		}
	}
}

func TestRunInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	status, _, stderr := call(ctx, "advance 24h\nadvance 24h\n", "run", "-")
	if status != statusInterrupted || stderr != "raftscope: interrupted\n" {
		t.Errorf("status %d, stderr %q", status, stderr)
	}
}

func TestKinds(t *testing.T) {
	status, out, stderr := call(context.Background(), "", "kinds")
	if status != statusOK || stderr != "" {
		t.Fatalf("status %d, stderr %q", status, stderr)
	}
	for line := range strings.SplitSeq(out, "\n") {
		if len([]rune(line)) > docWidth {
			t.Errorf("line of more than %d columns: %q", docWidth, line)
		}
	}
	blocks := strings.Split(out, "\n\n")
	if len(blocks) != len(catalog.All()) {
		t.Fatalf("%d blocks for %d kinds", len(blocks), len(catalog.All()))
	}
	for i, k := range catalog.All() {
		text := strings.Join(strings.Fields(blocks[i]), " ")
		want := []string{k.Name(), k.Doc()}
		for _, s := range k.States() {
			want = append(want, s.Name, s.Doc, s.Flags.String(), strings.Join(s.Next, ", "))
		}
		for _, part := range want {
			if !strings.Contains(text, strings.Join(strings.Fields(part), " ")) {
				t.Errorf("%s: no %q", k.Name(), part)
			}
		}
	}
}

func TestKindsJSONBuildsTheSameKinds(t *testing.T) {
	status, out, _ := call(context.Background(), "", "kinds", "--json")
	var specs []sm.KindSpec
	if err := json.Unmarshal([]byte(out), &specs); err != nil || status != statusOK || len(specs) != len(catalog.All()) {
		t.Fatalf("status %d, %d kinds, %v", status, len(specs), err)
	}
	for i, spec := range specs {
		k, err := sm.Build(spec)
		if err != nil || k.Name() != catalog.All()[i].Name() {
			t.Errorf("%s: %v", spec.Name, err)
		}
	}
}

func TestKindsCoverage(t *testing.T) {
	path := filepath.Join(t.TempDir(), "one.txt")
	if err := os.WriteFile(path, []byte("cluster nodes=1\nrun until leader\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	status, out, stderr := call(context.Background(), "", "kinds", "--coverage", path)
	if status != statusFailed || !strings.Contains(stderr, "no scenario reaches") || !strings.Contains(out, "MISSING") {
		t.Errorf("status %d, stderr %q", status, stderr)
	}
}

func TestVersion(t *testing.T) {
	status, out, _ := call(context.Background(), "", "version")
	if status != statusOK || !strings.HasPrefix(out, "raftscope ") || !strings.Contains(out, "  go go1.") {
		t.Errorf("status %d:\n%s", status, out)
	}
	if status, flag, _ := call(context.Background(), "", "--version"); status != statusOK || flag != out {
		t.Errorf("--version: status %d:\n%s", status, flag)
	}
}

func TestHelp(t *testing.T) {
	for _, args := range [][]string{{"--help"}, {"help", "run"}, {"run", "--help"}, {"kinds", "-h"}} {
		if status, out, stderr := call(context.Background(), "", args...); status != statusOK || !strings.Contains(out, "Usage:") || stderr != "" {
			t.Errorf("%q: status %d, stderr %q", args, status, stderr)
		}
	}
}

// TestScenarioByName checks that run and kinds accept the names of scenarios, and that a
// file with the same name wins.
func TestScenarioByName(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	for _, name := range []string{"election.txt", "freeze"} {
		if err := os.WriteFile(name, []byte("# mine\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir("backoff", 0o700); err != nil {
		t.Fatal(err)
	}
	for arg, mine := range map[string]bool{
		"election.txt": true, "./election.txt": true, "freeze": true,
		"election": false, "truncation.txt": false, "backoff": false,
	} {
		if file, err := input.ReadScenario(arg, nil); err != nil || (len(file.Commands()) == 0) != mine {
			t.Errorf("%s: %v, %v; want the user's own file: %t", arg, file, err, mine)
		}
	}
	if status, out, stderr := call(context.Background(), "", "run", "election"); status != statusOK || stderr != "" || !strings.Contains(out, "> run until leader\n") {
		t.Errorf("run election: status %d, stderr %q:\n%s", status, stderr, out)
	}
	if _, out, stderr := call(context.Background(), "", "kinds", "--coverage", "election"); !strings.Contains(out, "election") || !strings.Contains(stderr, "no scenario reaches") {
		t.Errorf("kinds --coverage election: stderr %q", stderr)
	}
}

func TestFirstCommands(t *testing.T) {
	c := grammar.DefaultCluster()
	if got := firstCommands(c); len(got) != 2 || got[0].String() != "run until leader" {
		t.Errorf("before the cockpit: %v", got)
	}
	c.Start = false
	if got := firstCommands(c); len(got) > 0 {
		t.Errorf("where no node starts: %v", got)
	}
}

// executeBare is execute. Unless the streams say otherwise, it handles no signals, and says nothing about this system.
func executeBare(ctx context.Context, args []string, s streams) int {
	if s.cockpit == nil {
		s.cockpit = tui.Run
	}
	if s.signals == nil {
		s.signals = func(ctx context.Context) (context.Context, func()) { return ctx, func() {} }
	}
	if s.shortfall == nil {
		s.shortfall = func() string { return "" }
	}
	return execute(ctx, args, s)
}
