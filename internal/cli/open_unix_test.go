//go:build unix

package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"raftscope/tui"
)

// People type open <(journalctl -u consul).
func TestOpenAPipe(t *testing.T) {
	for text, want := range map[string]string{quorumLog: lostQuorum, "step\n": "the cockpit needs a terminal", "step\nstpe\n": `:2:1: unknown word "stpe"`} {
		r, w, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		defer r.Close()
		io.WriteString(w, text)
		w.Close()
		if _, out, errs := call(t.Context(), "", "open", fmt.Sprint("/dev/fd/", r.Fd())); !strings.Contains(out+errs, want) {
			t.Errorf("got %s, expected %s", out+errs, want)
		}
	}
}

func TestCockpitAfterAPipe(t *testing.T) {
	p := startCommand(t, scriptedCockpit, exec.Command("sh", "-c", `echo "$1" | "$0" open -`, os.Args[0], quorumLog))
	go io.Copy(&p.out, p.tty)
	p.await("ready")
	p.typed("quit")
	p.ended(statusOK)
	noCopiesIn(t, p.data)
}

// A note must not go into the temporary copy.
func TestPackedRecordingInTheCockpit(t *testing.T) {
	path := filepath.Join(t.TempDir(), "run.zip")
	data, err := os.ReadFile(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	saveAs(t, path, zipped("run.rsc", string(data)))
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		if err := src.Load(ctx); err != nil || src.Name != "run.zip" || src.File != "" || src.Timeline.Events() == 0 {
			t.Errorf("%s has %d events and saves into %q: %v", src.Name, src.Timeline.Events(), src.File, err)
		}
		return nil
	}, "open", path)
	if status != statusOK {
		t.Error(errs)
	}
	p := startCommand(t, scriptedCockpit, exec.Command("sh", "-c", `cat "$1" | "$0" replay -`, os.Args[0], path))
	go io.Copy(&p.out, p.tty)
	p.await("ready")
	p.typed("quit")
	p.ended(statusOK)
	noCopiesIn(t, p.data)
}

func TestInterruptedPipeLeavesNothing(t *testing.T) {
	silent := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(silent, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"open", "events"} {
		p := startCommand(t, scriptedCockpit, exec.Command(os.Args[0], name, silent))
		go io.Copy(&p.out, p.tty)
		until(t, "the copy begins", func() bool { all, _ := os.ReadDir(p.data); return len(all) > 0 })
		p.typed("\x03")
		p.ended(statusInterrupted)
		noCopiesIn(t, p.data)
	}
}
