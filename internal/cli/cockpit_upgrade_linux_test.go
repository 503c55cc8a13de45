package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
)

// playStory plays a story that a test has put together.
func playStory(t *testing.T, o tuitest.Options, text string) {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector, a run cannot be repeated")
	}
	story := filepath.Join(t.TempDir(), "story.txtar")
	if err := os.WriteFile(story, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := tuitest.Play(story, o); err != nil {
		t.Error(err)
	}
}

// writes and repetitions are the parts of a story before and after its surroundings change. Each repetition starts a process.
const (
	writes = `
expect 'w write'
keys : 'write leader set x 1 wait ; write leader set y 2 wait ; note both' enter
expect 'noted at'
`
	repetitions = `
keys : 'crash n3' enter
settle
keys u
expect 'Press U to redo'
keys : 'save $WORK/a.txt' enter
expect 'saved'
keys : 'save $WORK/a.rsc' enter
expect 'saved. To continue it'
keys : 'share' enter
expect 'raftscope open rs1.'
keys enter
settle
keys : 'with TrailingLogs=7' enter
expect 'The runs differ from the start'
keys esc
settle
`
	savedFilesWork = `
sh 'raftscope run a.txt && raftscope events a.rsc'
stdout 'set y 2'
`
)

func TestCockpitSurvivesAnUpgrade(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ name, checkpoints, upgrade string }{
		{"deleted", "on", "rm bin/raftscope"},
		{"replaced", "off", "rm bin/raftscope && cp /bin/false bin/raftscope"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := stories(t)
			installed := o.Programs["raftscope"]
			o.Programs["shell"] = tuitest.Program{Path: "/bin/sh", Env: installed.Env}
			playStory(t, o, fmt.Sprintf(`
size 120x36
env RAFTSCOPE_CHECKPOINTS=%s
sh 'mkdir bin && cp "%s" bin/raftscope'
start shell -c 'exec bin/raftscope'`, c.checkpoints, installed.Path)+writes+"sh '"+c.upgrade+"'"+repetitions+`
signal TERM
exit 143`+savedFilesWork)
		})
	}
}

func TestCockpitSurvivesADeletedDirectory(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ name, before, during string }{
		{"during the run", "true", "rmdir gone"},
		{"before the start", "rmdir ../gone", "true"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := stories(t)
			installed := o.Programs["raftscope"]
			o.Programs["shell"] = tuitest.Program{Path: "/bin/sh", Env: installed.Env}
			playStory(t, o, fmt.Sprintf(`
size 120x36
start shell -c 'mkdir gone && cd gone && %s && exec "%s"'`, c.before, installed.Path)+writes+"sh '"+c.during+`'
keys : 'save lost.rsc' enter
expect 'the working directory has been deleted'`+repetitions+`
signal TERM
exit 143
sh 'raftscope events .local/state/raftscope/runs/*.rsc'
stdout 'set y 2'`+savedFilesWork)
		})
	}
}
