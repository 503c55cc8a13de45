//go:build slow && unix

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/tuitest"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

func TestNoWorkIsLost(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector, a run cannot be resumed")
	}
	tuitest.Run(t, "testdata/lostwork/*.txtar", stories(t))
}

// panicStory makes two branches and a note, and then presses the keys that cause a panic. A shell command runs before the note.
// exit also checks the terminal.
const panicStory = `size 300x36
start buggy --seed 7
await 'w write'
keys : 'crash n1 ; undo ; crash n2' enter
await 'n2 ✗ crashed'
sh '%s'
keys : 'branch 1 ; note last words' %s
exit 2
await 'raftscope: crashed (panic: a bug)'
await 'The run is kept. To continue it, type: raftscope resume'
start raftscope resume
await 'branch 1 of 2' row 1
keys : 'notes' enter
await 'last words'
keys q q
exit 0
`

func TestPanicKeepsTheNewestWork(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector, a run cannot be resumed")
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	const heal = "enter : 'heal' enter"
	for where, keys := range map[string]string{"update": "enter", "command": heal, "goroutine": heal} {
		for state, before := range map[string]string{"intact": "true", "removed": "mv .local/state/raftscope/runs gone && rm -r gone"} {
			t.Run(where+"/"+state, func(t *testing.T) {
				t.Parallel()
				story := filepath.Join(t.TempDir(), "panic.txtar")
				if err := os.WriteFile(story, fmt.Appendf(nil, panicStory, before, keys), 0o600); err != nil {
					t.Fatal(err)
				}
				o := stories(t)
				o.Programs["buggy"] = tuitest.Program{Path: self, Env: []string{cockpitEnv + "=" + buggyCockpit, bugEnv + "=" + where}}
				if err := tuitest.Play(story, o); err != nil {
					t.Error(err)
				}
			})
		}
	}
}

func TestCommandsNameTheWorkThatTheyLose(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	if status, _, errs := call(t.Context(), "run until leader", "run", "--record", "plain.rsc", "-"); status != statusOK {
		t.Fatal(errs)
	}
	succeed(t, "export plain.rsc --to ndjson -o plain.ndjson")
	run := timelinetest.Recorded(t, "plain.rsc").View()
	work := save.InvestigationOf(run)
	work.Branches[0].Notes = notes.List{{Moment: notes.MomentOf(run), Text: "here"}}
	work.Branches = append(work.Branches, save.Branch{Number: 2, Parent: 1, Notes: notes.List{{Text: "there"}}})

	const overwrites = `the old file is now work.old.rsc, because it has `
	says := map[string]string{
		"run --record work.rsc --force -":                     overwrites + `branch 1 and the notes "there" and "here"`,
		"export plain.rsc --to recording -o work.rsc --force": overwrites,
		"export plain.rsc --to perfetto -o work.rsc --force":  overwrites,
		"import ndjson plain.ndjson -o work.rsc --force":      overwrites,
		"export work.rsc --to recording --to 10ms -o cut.rsc": `Left out: the note "here".`,
		"share work.rsc --at 10ms":                            `Left out: the note "here".`,
	}
	for _, format := range exportFormats() {
		switch line := "export work.rsc --to " + format.name + " -o out-" + format.name; format.name {
		case "recording": // it has everything
		case "html":
			says[line] = `Left out: branch 2 and the note "there".`
		default:
			says[line] = `Left out: branch 2 and the notes "there" and "here".`
		}
	}
	for line, want := range says {
		os.Remove("work.rsc")
		os.Remove("work.old.rsc")
		if err := save.Write(t.Context(), "work.rsc", run, save.Options{Investigation: work}); err != nil {
			t.Fatal(err)
		}
		if status, _, errs := call(t.Context(), "step", strings.Fields(line)...); status != statusOK || !strings.Contains(errs, want) {
			t.Errorf("%s: got status %d and %q, want %q", line, status, errs, want)
		}
	}
}
