//go:build slow

package cli

import (
	"archive/tar"
	"bytes"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

// flawedInput is an input that no command can read completely.
type flawedInput struct {
	file   string
	says   string // a regular expression for each output
	kind   string // of its omission in JSON
	status int    // of a command that judges
}

// flawedInputs makes them in a new working directory. whole.rsc is intact, and all of its writes are ok.
func flawedInputs(t *testing.T) []flawedInput {
	branches := bytesOf(t, repo.Root+"/testdata/released/541ecb44/recordings/branches.rsc")
	data := recordBytes(t, calmStart+"client rate=200 set=1 for=900ms\nadvance 1s\nrun until logs equal and idle\n")
	frames := frameOffsets(data)

	var archived bytes.Buffer
	archiver := tar.NewWriter(&archived)
	archiver.WriteHeader(&tar.Header{Name: "a.rsc", Mode: 0o600, Size: int64(len(data))})
	archiver.Write(data)
	if err := archiver.Flush(); err != nil { // without Close, it lacks its end
		t.Fatal(err)
	}
	lines := slices.Collect(strings.Lines(succeeds(t, "export", "whole.rsc", "--to", "ndjson", "-o", "-")))
	shortened := strings.Join(slices.Concat(lines[:len(lines)-3], lines[len(lines)-1:]), "")

	index, end := frames[len(frames)-2], frames[len(frames)-1]
	return []flawedInput{
		{putBytes(t, "events.rsc", withChangedByte(data, index-1)), "is damaged", "damage", statusInput},
		{putBytes(t, "index.rsc", withChangedByte(data, end-1)), "is damaged", "damage", statusInput},
		{putBytes(t, "cut.rsc", data[:index-1]), "damaged", "cut", statusInput},
		{putBytes(t, "unclosed.rsc", data[:index]), "was not closed", "cut", statusInput},
		{putBytes(t, "cut.tar", archived.Bytes()), "archive is cut off", "damage", statusInput},
		{putBytes(t, "edited.ndjson", []byte(shortened)), "do not match their digest", "damage", statusInput},
		{putBytes(t, "branches.rsc", branches), `(leaves out|Left out:) branch(es)? \d`, "branches", statusOK},
	}
}

// allClear matches what only an intact input may get.
var allClear = regexp.MustCompile(`all ok|no invariant is broken|: linearizable|runs are the same|"same": true|"passed"`)

// TestEachCommandNamesEachOmission is the table of all commands that read a run, against all inputs that they cannot read completely.
func TestEachCommandNamesEachOmission(t *testing.T) {
	tier.Slow(t)
	const (
		judges     = iota // on standard output, and in its JSON
		summarizes        // the same, but with status 0
		tells             // on standard output, but its JSON is a list or a tree
		reports           // on standard output, and has no JSON
		isPure            // standard output is for a program
	)
	commands := map[string]int{
		"check FILE": judges, "check --from 1ms FILE": judges, "history FILE": judges, "diff FILE FILE": judges,
		"slow FILE": summarizes, "slow --all FILE": summarizes, "slow --from 1ms FILE": summarizes, "info FILE": summarizes,
		"tree FILE": tells, "nodes FILE": tells, "logs FILE": tells, "report --force FILE": reports,
		"events FILE": isPure, "draw FILE": isPure, "export FILE --to ndjson -o -": isPure, "export FILE --to html -o -": isPure,
		"export FILE --to perfetto -o -": isPure, "export FILE --to 9s --to ndjson -o -": isPure, "share FILE --at 300": isPure,
	}

	inputs := flawedInputs(t)
	for line, role := range commands {
		run := func(file string, more ...string) (status int, out, errs string) {
			status, out, errs = command(t, append(strings.Fields(strings.ReplaceAll(line, "FILE", file)), more...)...)
			return status, strings.Join(strings.Fields(out), " "), errs
		}
		_, intact, _ := run("whole.rsc")

		for _, in := range inputs {
			says := regexp.MustCompile(in.says)
			want := statusOK
			if role == judges {
				want = in.status
			}

			status, out, errs := run(in.file)
			told := out
			if role == isPure {
				told = errs
			}
			switch {
			case status != want, !says.MatchString(told), says.MatchString(intact):
				t.Errorf("%s with %s: status %d, want %d and %q in\n%.2000s\n%s", line, in.file, status, want, in.says, out, errs)
			case in.status != statusOK && allClear.MatchString(out):
				t.Errorf("%s with %s gives the all-clear %q", line, in.file, allClear.FindString(out))
			}
			if role > tells {
				continue
			}

			status, out, errs = run(in.file, "--json")
			isNamed := strings.Contains(out, `"kind": "`+in.kind+`"`) && says.MatchString(out)
			if role == tells {
				isNamed = says.MatchString(errs)
			}
			decode[any](t, out)
			if status != want || !isNamed || in.status != statusOK && allClear.MatchString(out) {
				t.Errorf("%s --json with %s: status %d, want %d and the kind %s in\n%.2000s\n%s", line, in.file, status, want, in.kind, out, errs)
			}
		}
	}

	for _, line := range []string{"check", "history", "slow", "diff whole.rsc"} {
		if out := succeeds(t, append(strings.Fields(line), "whole.rsc")...); !allClear.MatchString(out) {
			t.Errorf("%s gives an intact run no all-clear:\n%s", line, out)
		}
	}
}

func TestDiffOnlyDecidesByWhatIsThere(t *testing.T) {
	tier.Slow(t)
	a := recordBytes(t, calmStart+"client rate=900\nadvance 2s\n")
	b := recordBytes(t, calmStart+"write n1 set y 2\nclient rate=900\nadvance 2s\n")
	putBytes(t, "a.rsc", a)
	for name, data := range map[string][]byte{"a": a, "b": b} {
		frames := frameOffsets(data)
		putBytes(t, name+"-empty.rsc", data[:frames[1]+9])
		putBytes(t, name+"-cut.rsc", data[:frames[len(frames)-2]-1])
	}

	for files, want := range map[string]string{
		"a-empty.rsc b-empty.rsc": "not decided", "a.rsc a-cut.rsc": "not decided", "a-empty.rsc a.rsc": "not decided",
		"a-cut.rsc b-cut.rsc": "different", "a.rsc a.rsc": "same",
	} {
		status, out, _ := command(t, strings.Fields("diff --json "+files)...)
		got := decode[struct {
			Verdict string
			Same    bool
		}](t, out)
		if got.Verdict != want || got.Same != (want == "same") || status != slices.Index([]string{"same", "different", "not decided"}, want) {
			t.Errorf("%s: status %d and %+v, want %s", files, status, got, want)
		}
	}
}

func TestDamagedTraceIsNotDecided(t *testing.T) {
	tier.Slow(t)
	trace := bytesOf(t, repo.Root+"/testdata/traces/dqlite-cluster.trace")
	t.Chdir(t.TempDir())
	succeeds(t, "check", putBytes(t, "whole.trace", trace))

	lastState := bytes.LastIndex(trace, []byte(" sm_id: "))
	putBytes(t, "cut.trace", append(trace[:lastState:lastState], '\n'))
	succeeds(t, "import", "dqlite", "cut.trace", "-o", "imported.rsc")
	for _, file := range []string{"cut.trace", "imported.rsc"} {
		if status, out, _ := command(t, "check", file); status != statusInput || !strings.Contains(out, "damaged") {
			t.Errorf("%s: status %d\n%s", file, status, out)
		}
	}
}

const wipedAndRead = "run until leader\nwrite leader set x 1\ntruncate exec@1 acknowledged=wipe\nread leader get x wait\n"

// recordRun records a shipped scenario or some lines into run.rsc, in a new working directory. The run may fail.
func recordRun(t *testing.T, scenario string) {
	t.Helper()
	needsEqualRuns(t)
	t.Chdir(t.TempDir())
	name := scenario
	if strings.Contains(scenario, "\n") {
		name = "-"
	}
	if status, out, errs := call(t.Context(), scenario, "run", "--record", "run.rsc", name); status == statusInput {
		t.Fatalf("%s%s", out, errs)
	}
}

func TestWrongReadFailsCheckAndLeadsTheOutcome(t *testing.T) {
	tier.Slow(t)
	for name, scenario := range map[string]string{"late answer": "late-answer", "nonvoter": "nonvoter-read", "wipe": wipedAndRead} {
		t.Run(name, func(t *testing.T) {
			recordRun(t, scenario)
			for _, line := range []string{"check", "check --json", "check --from 1ms", "history"} {
				status, out, _ := command(t, append(strings.Fields(line), "run.rsc")...)
				if status != statusFailed || !strings.Contains(out, "no single order explains") {
					t.Errorf("%s: status %d\n%s", line, status, out)
				}
			}
			for _, line := range []string{"slow", "slow --json", "report", "diff run.rsc", "export --to html -o -"} {
				out := strings.Join(strings.Fields(succeeds(t, append(strings.Fields(line), "run.rsc")...)), " ")
				if !strings.Contains(out, "not linearizable") || strings.Contains(out, "all ok") {
					t.Errorf("%s:\n%.3000s", line, out)
				}
			}
			if out := succeeds(t, "slow", "--from", "1ms", "run.rsc"); !strings.Contains(strings.Join(strings.Fields(out), " "), "unchecked here. raftscope check") {
				t.Errorf("a part does not say that its reads are unchecked:\n%s", out)
			}
			if out := succeeds(t, "check", "--to", "200ms", "run.rsc"); !allClear.MatchString(out) {
				t.Errorf("the part before the read:\n%s", out)
			}

			succeeds(t, "export", "run.rsc", "--to", "recording", "--payload", "off", "-o", "redacted.rsc")
			for _, name := range []string{"check", "slow"} {
				if _, out, _ := command(t, name, "--json", "redacted.rsc"); !strings.Contains(out, "Linearizability is not checked") {
					t.Errorf("%s of a redacted copy:\n%s", name, out)
				}
			}
		})
	}
}

// A long run is checked by its index, or in one pass if it has none.
func TestCheckJudgesTheHistoryOfLongRuns(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 1000)
	recordRun(t, calmStart+"corrupt fsm n1 count=1\nwrite n1 set x 1 wait\nread n1 get x wait\nclient rate=30\nadvance 20s\n")
	succeeds(t, "export", "run.rsc", "--to", "ndjson", "-o", "run.ndjson")

	for _, file := range []string{"run.rsc", "run.ndjson"} {
		status, out, _ := command(t, "check", "--json", file)
		if got := decode[struct{ History string }](t, out); status != statusFailed || got.History != "not linearizable" {
			t.Errorf("check %s: status %d\n%s", file, status, out)
		}
	}
	if out := succeeds(t, "slow", "--json", "run.rsc"); !strings.Contains(out, "unchecked here. raftscope check") {
		t.Errorf("slow does not say that the reads are unchecked:\n%.2000s", out)
	}
	if out := succeeds(t, "check", "--from", "-100ms", "run.rsc"); !strings.Contains(out, "not checked for key x: an earlier response") {
		t.Errorf("the part after the read:\n%s", out)
	}
}

func TestTreeShowsWipedCopyAsLost(t *testing.T) {
	tier.Slow(t)
	recordRun(t, wipedAndRead)
	if out := succeeds(t, "tree", "run.rsc", "exec@1"); !regexp.MustCompile(`entry 3 .* lost .* in a wipe`).MatchString(out) {
		t.Errorf("no copy is lost in\n%s", out)
	}
	if out := succeeds(t, "tree", "--json", "run.rsc", "exec@1"); strings.Count(out, `"lost": `) != 1 {
		t.Errorf("want one lost copy in\n%s", out)
	}
}
