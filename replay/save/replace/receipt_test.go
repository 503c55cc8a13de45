package replace

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/sm"
)

// simulation returns a run of the embedded cluster. Different words give different runs.
func simulation(t *testing.T, word string) save.Investigation {
	script := recordertest.New()
	script.Add(sm.Event{Type: sm.Command, Text: "cluster seed=1"})
	script.Add(sm.Event{Type: sm.Note, Text: word})

	run := replay.NewTimeline()
	must(t, run.AddKinds(recordertest.Kinds()), run.Append(script.Events))
	return save.InvestigationOf(run.View())
}

func simulated(t *testing.T, word string) func(string) error {
	return recordingOf(t, simulation(t, word), save.Options{})
}

func contents(path string) string {
	data, _ := os.ReadFile(path)
	return string(data)
}

// recordings returns the contents of the recordings in the working directory, by name.
func recordings() map[string]string {
	all := map[string]string{}
	names, _ := filepath.Glob("*.rsc")
	for _, name := range names {
		all[name] = contents(name)
	}
	return all
}

// directory is the model of a user's files.
type directory struct {
	t      *testing.T
	random *rand.Rand
	made   int

	isPlain    bool   // run.rsc has a plain run
	expendable string // the only backup that may go, or ""
}

// newRun returns a run that no file has.
func (d *directory) newRun() (write func(string) error, isPlain bool) {
	d.made++
	word := fmt.Sprintf("%03d", d.made)
	v := simulation(d.t, word)

	switch d.random.IntN(12) {
	case 0:
		v.Branches[0].Notes = notes.List{{Text: "keep me"}}
	case 1:
		v.Branches[0].Breaks = []breaks.State{{Cond: "commit"}}
	case 2:
		return recordingOf(d.t, v, save.Options{Partial: true}), false
	case 3:
		return story(d.t, word), false // no command has started its servers
	case 4:
		v.View = 1 // a cockpit has saved it
	default:
		isPlain = true
	}
	return recordingOf(d.t, v, save.Options{}), isPlain
}

// force replaces run.rsc, and checks that exactly the expendable backup is gone.
func (d *directory) force(opt Options) {
	want := recordings()
	write, isPlain := d.newRun()
	aside, err := File(d.t.Context(), "run.rsc", opt, write)
	must(d.t, err)

	rotates := d.isPlain && !opt.KeepAll
	supersedes := rotates && d.expendable != "" && !slices.Contains(opt.Reads, d.expendable)
	_, existed := want[aside.Path]
	if existed != supersedes || aside.Expendable != rotates || aside.Superseded != supersedes || existed && aside.Path != d.expendable {
		d.t.Fatalf("got %#v, and %q was expendable", aside, d.expendable)
	}

	want[aside.Path] = want["run.rsc"]
	want["run.rsc"] = contents("run.rsc")
	if !maps.Equal(recordings(), want) {
		d.t.Fatalf("a file other than %s has changed", aside.Path)
	}

	d.isPlain = isPlain
	if rotates {
		d.expendable = aside.Path
	}
}

// meddle does something to the expendable backup that makes it the user's.
func (d *directory) meddle() {
	name := d.expendable
	info, err := os.Stat(name)
	must(d.t, err)
	d.expendable = ""

	switch d.random.IntN(6) {
	case 0:
		must(d.t, os.Remove(name))
	case 1:
		must(d.t, os.Rename(name, fmt.Sprintf("run.old-%d.rsc", 50+d.made)))
	case 2:
		must(d.t, os.Chmod(name, 0o400))
	case 3:
		must(d.t, os.Chtimes(name, time.Time{}, info.ModTime().Add(time.Hour)))
	case 4: // only the contents tell
		write, _ := d.newRun()
		must(d.t, os.Remove(name), write(name), os.Chtimes(name, time.Time{}, info.ModTime()))
	case 5: // the user restores it, and a cockpit sets it aside again
		must(d.t, os.Rename(name, "run.rsc"))
		d.force(Options{Force: true, KeepAll: true})
	}
}

// forceAsEarlierRelease sets run.rsc aside without a receipt.
func (d *directory) forceAsEarlierRelease() {
	_, err := fsutil.SetAside("run.rsc")
	write, isPlain := d.newRun()
	must(d.t, err, os.RemoveAll("run.rsc"), write("run.rsc"))
	d.isPlain = isPlain
}

func TestForceOnlyReplacesItsOwnBackup(t *testing.T) {
	for seed := range 20 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if seed > 1 {
				tier.Slow(t)
			}
			t.Chdir(t.TempDir())
			must(t, simulated(t, "first")("run.rsc"))
			d := directory{t: t, random: rand.New(rand.NewPCG(uint64(seed), 0)), isPlain: true}

			for range 30 {
				switch move := d.random.IntN(12); {
				case move == 0:
					d.forceAsEarlierRelease()
				case move == 1:
					d.force(Options{Force: true, KeepAll: true})
				case move == 2:
					d.force(Options{Force: true, Reads: []string{d.expendable}})
				case move < 7 && d.expendable != "":
					d.meddle()
				default:
					d.force(forced)
				}
			}
		})
	}
}

func TestAFileWithTheNameOfAReceiptStays(t *testing.T) {
	tier.Slow(t)
	const name = ".run.rsc.raftscope"
	for _, mine := range []string{"mine", "{}", `{"name":"run.old.rsc"}`} {
		t.Chdir(t.TempDir())
		must(t, text(mine)(name), simulated(t, "a")("run.rsc"))

		_, first := File(t.Context(), "run.rsc", forced, simulated(t, "b"))
		_, second := File(t.Context(), "run.rsc", forced, simulated(t, "c"))
		if err := errors.Join(first, second); err != nil || contents(name) != mine || len(recordings()) != 3 {
			t.Errorf("got %q, %d recordings and %v, want %q and 3", contents(name), len(recordings()), err, mine)
		}
	}
}
