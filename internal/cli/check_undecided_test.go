package cli

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/debugger"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/recorder/wire"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

const (
	calmStart = "cluster leader=n1\nrun until leader ; run until logs equal and idle\n"
	calmRun   = calmStart + "client rate=200\nadvance 1s\n"
)

// recordBytes changes into a new folder, and returns the recording of a scenario. It is also in whole.rsc.
func recordBytes(t *testing.T, scenario string) []byte {
	t.Helper()
	needsEqualRuns(t)
	t.Chdir(t.TempDir())
	if status, out, errs := call(t.Context(), scenario, "run", "--record", "whole.rsc", "-"); status != statusOK {
		t.Fatalf("status %d\n%s%s", status, out, errs)
	}
	return bytesOf(t, "whole.rsc")
}

func bytesOf(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func putBytes(t *testing.T, path string, data []byte) string {
	t.Helper()
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func withChangedByte(data []byte, at int) []byte {
	data = bytes.Clone(data)
	data[at] ^= 0x55
	return data
}

func frameOffsets(data []byte) (all []int) {
	for at := range data {
		if bytes.HasPrefix(data[at:], []byte(wire.FrameMagic)) {
			all = append(all, at)
		}
	}
	return all
}

// wantUndecided expects "not decided" from check and history, as text and as JSON.
func wantUndecided(t *testing.T, what string, args ...string) {
	t.Helper()
	for _, name := range []string{"check", "history"} {
		status, out, errs := command(t, append([]string{name}, args...)...)
		if status != statusInput || !strings.Contains(out, "not decided: ") || strings.Contains(out, "no invariant is broken") {
			t.Errorf("%s: %s has status %d\n%s%s", what, name, status, out[max(0, len(out)-500):], errs)
		}

		status, out, _ = command(t, append([]string{name, "--json"}, args...)...)
		if got := decode[struct{ Verdict, Reason string }](t, out); status != statusInput || got.Verdict != "not decided" || got.Reason == "" {
			t.Errorf("%s: %s --json has status %d and %+v", what, name, status, got)
		}
	}
}

// Each kind of frame is cut and changed, in its header and in its payload.
func TestDamageIsNotDecided(t *testing.T) {
	tier.Slow(t)
	for name, size := range map[string]int{"short": 1 << 28, "long": 1000} {
		t.Run(name, func(t *testing.T) {
			windowtest.Tiny(t, size)
			data := recordBytes(t, calmStart+"client rate=200\nadvance 400ms\n")
			succeeds(t, "check", "whole.rsc")
			succeeds(t, "history", "whole.rsc")

			for _, frame := range frameOffsets(data) {
				wantUndecided(t, fmt.Sprint("cut before ", frame), putBytes(t, "bad.rsc", data[:frame]))
				for _, at := range []int{frame + 9, frame + wire.FrameHeaderLen + 1} {
					wantUndecided(t, fmt.Sprint("cut at ", at), putBytes(t, "bad.rsc", data[:at]))
					wantUndecided(t, fmt.Sprint("changed at ", at), putBytes(t, "bad.rsc", withChangedByte(data, at)))
				}
			}
			wantUndecided(t, "a part", "--to", "1s", putBytes(t, "bad.rsc", data[:len(data)-1]))
		})
	}
}

func TestViolationInDamagedRecordingFails(t *testing.T) {
	for name, path := range map[string]string{"check": filepath.Join(violations, "one-vote.rsc"), "history": histories + "lost-write.rsc"} {
		data := bytesOf(t, path)
		cut := putBytes(t, filepath.Join(t.TempDir(), "cut.rsc"), data[:len(data)-1])
		if status, out, _ := command(t, name, cut); status != statusFailed {
			t.Errorf("%s: status %d\n%s", name, status, out)
		}
	}

	cut := putBytes(t, filepath.Join(t.TempDir(), "cut.rsc"), bytesOf(t, keptRecording)[:9000])
	for other, want := range map[string]int{keptRecording: statusInput, filepath.Join(violations, "one-vote.rsc"): statusFailed} {
		if status, _, _ := command(t, "check", cut, other); status != want {
			t.Errorf("together with %s: status %d, want %d", other, status, want)
		}
	}
}

// saveInCockpit does what :save does with an open recording.
func saveInCockpit(t *testing.T, from, to string) {
	t.Helper()
	r, err := window.Open(from, window.Options{Kinds: engine.KindSpecs()})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	file, err := save.Of(r.File())
	if err = errors.Join(err, r.Read(t.Context())); err != nil {
		t.Fatal(err)
	}

	all := debugger.NewPool(debugger.PoolOptions{Seed: 1})
	defer all.Close()
	all.Opened = debugger.OpenedFile{File: file, Run: r.Run(), Header: r.Header, Loading: r.Progress}
	if err := all.Save(t.Context(), save.InvestigationOf(r.Timeline().View()), to, false); err != nil {
		t.Fatal(err)
	}
}

func TestCopiesOfDamageAreNotDecided(t *testing.T) {
	tier.Slow(t)
	data := recordBytes(t, calmRun)
	frames := frameOffsets(data)
	inLastEvents := frames[len(frames)-2] - 1
	for name, bad := range map[string][]byte{
		"cut":         data[:inLastEvents],
		"kinds":       withChangedByte(data, frames[1]-1),
		"events":      withChangedByte(data, frames[2]-1),
		"last events": withChangedByte(data, inLastEvents),
		"index":       withChangedByte(data, frames[len(frames)-1]-1),
	} {
		t.Chdir(t.TempDir())
		putBytes(t, "bad.rsc", bad)
		saveInCockpit(t, "bad.rsc", "saved.rsc")
		for _, line := range []string{
			"export saved.rsc --to recording -o of-saved.rsc",
			"export bad.rsc --to recording -o copy.rsc",
			"export copy.rsc --to recording --payload off -o redacted.rsc",
			"export bad.rsc --to recording --to 2s -o part.rsc",
			"export bad.rsc --to ndjson -o lines.ndjson",
			"import ndjson lines.ndjson -o again.rsc",
		} {
			args := strings.Fields(line)
			succeeds(t, args...)
			made := args[len(args)-1]
			wantUndecided(t, name+": "+line, made)
			if _, out, _ := command(t, "check", made); !strings.Contains(out, "the recording is damaged") {
				t.Errorf("%s: %s is not marked as damaged:\n%s", name, made, out)
			}
		}
	}
}

func TestDamagedStreamsAreNotDecided(t *testing.T) {
	tier.Slow(t)
	data := recordBytes(t, calmRun)
	cut := data[:len(data)*3/4]
	if status, out, _ := call(t.Context(), string(cut), "check", "-"); status != statusInput || !strings.Contains(out, "not decided: ") {
		t.Errorf("standard input: status %d\n%s", status, out)
	}

	var packed, archived bytes.Buffer
	packer, archiver := gzip.NewWriter(&packed), tar.NewWriter(&archived)
	packer.Write(cut)
	archiver.WriteHeader(&tar.Header{Name: "a.rsc", Mode: 0o600, Size: int64(len(data))})
	archiver.Write(data)
	if err := errors.Join(packer.Close(), archiver.Flush()); err != nil {
		t.Fatal(err)
	}
	wantUndecided(t, "compressed", putBytes(t, "cut.rsc.gz", packed.Bytes()))
	wantUndecided(t, "an archive without its end", putBytes(t, "cut.tar", archived.Bytes()))

	lines := slices.Collect(strings.Lines(succeeds(t, "export", "whole.rsc", "--to", "ndjson", "-o", "-")))
	without := func(from, to int) []byte { return []byte(strings.Join(slices.Concat(lines[:from], lines[to:]), "")) }
	succeeds(t, "check", putBytes(t, "a.ndjson", without(0, 0)))
	wantUndecided(t, "a missing line", putBytes(t, "a.ndjson", without(500, 501)))
	wantUndecided(t, "missing last lines", putBytes(t, "a.ndjson", without(500, len(lines)-1)))
	succeeds(t, "import", "ndjson", "a.ndjson", "-o", "meant.rsc")
	succeeds(t, "check", "meant.rsc")

	const header, end = `{"type":"header"}` + "\n", `{"type":"end"}` + "\n"
	for name, events := range map[string]string{
		"no events":            "",
		"time goes back":       `{"type":"note","at":5,"text":"a"}` + "\n" + `{"type":"note","at":4,"text":"b"}` + "\n",
		"an unknown operation": `{"type":"note","at":5,"text":"a"}` + "\n" + `{"type":"closed","at":5,"machine":"exec#1","to":"DONE"}` + "\n",
	} {
		wantUndecided(t, name, putBytes(t, "own.ndjson", []byte(header+events+end)))
	}
}

func TestOnlyDamageOfServersIsNotDecided(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	files := []string{"n1.rsc", "n2.rsc", "n3.rsc"}
	data := bytesOf(t, "n1.rsc")

	putBytes(t, "n1.rsc", data[:len(data)-5]) // its server still writes
	succeeds(t, append([]string{"check"}, files...)...)
	if out := succeeds(t, append([]string{"history"}, files...)...); !strings.Contains(out, "not checked: real servers") {
		t.Errorf("history says\n%s", out)
	}

	putBytes(t, "n1.rsc", withChangedByte(data, frameOffsets(data)[2]-1))
	wantUndecided(t, "a changed byte", files...)
	for _, line := range []string{"slow --json", "info --json", "merge --json -o other.rsc", "report"} {
		out := succeeds(t, append(strings.Fields(line), files...)...)
		if !strings.Contains(out, "The recording of a server is damaged") || strings.Contains(out, "all ok") {
			t.Errorf("%s says\n%s", line, out)
		}
	}
	succeeds(t, append([]string{"merge", "-o", "merged.rsc"}, files...)...)
	wantUndecided(t, "merged", "merged.rsc")
	succeeds(t, "export", "n1.rsc", "--to", "recording", "--payload", "off", "-o", "redacted.rsc")
	wantUndecided(t, "redacted", "redacted.rsc", "n2.rsc", "n3.rsc")
}

func TestEmptyScenarioIsNotDecided(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	for _, text := range []string{"", "\n \n", "# later\n"} {
		for _, flags := range []string{"", "--seeds 2", "--schedules 2", "--with nodes=5", "--with nodes=5 --seed 2", "--verify 2", "--reseed", "--record a.rsc"} {
			status, out, errs := command(t, strings.Fields("run "+flags+" "+putBytes(t, "empty.txt", []byte(text)))...)
			if status != statusInput || out != "" || errs != "raftscope: not decided: empty.txt has no commands, so there is nothing to run\n" {
				t.Errorf("%q with %q: status %d\n%s%s", text, flags, status, out, errs)
			}
		}
	}
	if _, err := os.Stat("a.rsc"); err == nil {
		t.Error("there is a recording")
	}
}

func TestSearchThatGivesUpIsNotDecided(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	t.Chdir(t.TempDir())

	// n2 has 1 instead of 0. No sum of the unanswered even numbers explains that, but there are too many to try.
	scenario := calmStart + "corrupt fsm n2 count=1 ; write n1 set x 0 wait ; advance 200ms ; cut n1\n"
	for i := range 24 {
		scenario += fmt.Sprintln("write n1 add x", 2<<i)
	}
	scenario += "advance 10ms ; crash n1 ; crash n3 ; restart n3 ; elect n2 ; run until state n2 leader ; advance 100ms ; read n2 get x wait\n"

	for flags, want := range map[string]string{
		"--record run.rsc":         "linearizability not decided; ",
		"--verify 2":               "linearizability not decided; ",
		"--schedules 1":            "not decided whether",
		"--seeds 1":                "Linearizability is not decided",
		"--with= --seeds 1 --json": `"undecided": 1`,
	} {
		status, out, errs := call(t.Context(), scenario, strings.Fields("run - "+flags)...)
		if status != statusInput || !strings.Contains(out, want) || !strings.Contains(errs, "not decided") {
			t.Errorf("%s: status %d, want %q in\n%s%s", flags, status, want, out, errs)
		}
	}
	if status, out, _ := command(t, "history", "run.rsc"); status != statusInput || !strings.Contains(out, "key x is not decided") {
		t.Errorf("history: status %d\n%s", status, out)
	}
	if status, out, _ := command(t, "check", "run.rsc"); status != statusInput || !strings.Contains(out, "not decided: linearizability for key x") {
		t.Errorf("check: status %d\n%s", status, out)
	}
	if out := succeeds(t, "slow", "--json", "run.rsc"); !strings.Contains(out, "Linearizability is not decided for key x") {
		t.Errorf("slow:\n%s", out)
	}
	if status, _, _ := call(t.Context(), scenario+"expect state n3 leader", "run", "-"); status != statusFailed {
		t.Errorf("with a failed expectation: status %d", status)
	}
	status, out, errs := call(t.Context(), scenario+"snapshot n2 wait ; restore from=n2 wait", "run", "-")
	if status != statusOK || !strings.Contains(out, "key x is not checked: user-restore") {
		t.Errorf("with a restore: status %d\n%s%s", status, out, errs)
	}
}

func TestLongKeysAndValuesAreChecked(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	windowtest.Tiny(t, 1000)
	t.Chdir(t.TempDir())

	key, value := strings.Repeat("k", 1023), strings.Repeat("é", 15_000)
	const wrong = "corrupt fsm n1 count=1\n"
	for name, lines := range map[string]string{
		"quoted": `write n1 set x "{\"name\":\"Ada Lovelace\",\"mail\":\"ada@example.org\",\"role\":\"admin\"}" wait` +
			"\nwrite n1 set x 1 wait\nWRONG write n1 set x 2 wait\nread n1 get x wait",
		"similar keys": "write n1 set KEYa 1 wait\nWRONG write n1 set KEYb 2 size=1MB wait\nread n1 get KEYa wait\nread n1 get KEYb wait",
		"cas, append":  "write n1 set x VALUE wait\nwrite n1 cas x VALUE VALUEb wait\nWRONG write n1 append x VALUE wait\nread n1 get x wait",
		"retries": "write n2 set KEYa VALUEa x3 retry\nwrite n2 set KEYb VALUEb retry\nclient rate=3000 for=100ms\nadvance 1s\n" +
			"read n1 get KEYa wait\nWRONG write n1 append KEYb c wait\nread n1 get KEYb wait",
		"a client's cas": "write n1 set k1 VALUE wait\nclient keys=1 set=0 get=9 cas=1 rate=100 for=500ms\nadvance 1s\n" +
			"WRONG write n1 set k1 VALUE wait\nread n1 get k1 wait",
	} {
		for fault, want := range map[string]struct {
			status int
			says   string
		}{"": {statusOK, ": linearizable\n"}, wrong: {statusFailed, ": NOT linearizable"}} {
			scenario := calmStart + strings.NewReplacer("KEY", key, "VALUE", value, "WRONG ", fault).Replace(lines)
			for _, line := range []string{"run --record run.rsc -", "history run.rsc"} {
				status, out, errs := call(t.Context(), scenario, strings.Fields(line)...)
				if status != want.status || !strings.Contains(out, want.says) {
					t.Errorf("%s with %q: %s has status %d\n%s%s", name, fault, line, status, out[max(0, len(out)-900):], errs)
				}
			}
			os.Remove("run.rsc")
		}
	}
}
