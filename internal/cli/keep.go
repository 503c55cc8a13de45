package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"raftscope/engine"
	"raftscope/internal/human"
	"raftscope/internal/save"
	"raftscope/internal/script/scenario"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/tui"
)

// keeper makes the files and shared lines that the user asks for in the cockpit.
type keeper struct {
	of     *branches
	header recorder.Header

	mu   sync.Mutex // held while it works
	says []string   // how to open each file
}

func newKeeper(of *branches) *keeper {
	return &keeper{of: of, header: recorder.Header{Seed: of.seed, Start: time.Now().UTC(), Versions: engine.Versions()}}
}

// options returns how to record a run.
func (k *keeper) options() save.Options {
	payload, _ := recorder.ParsePayload(cmp.Or(k.of.record.payload, recorder.Payload{}.String())) // the flag has checked it
	return save.Options{Header: k.header, Payload: payload}
}

// save writes a run as a recording.
func (k *keeper) save(ctx context.Context, run replay.View, path string, force bool) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	opt := k.options()
	opt.Force = force
	err := save.Write(ctx, path, run, opt)
	if err == nil {
		k.saved("Saved. To open the recording, type: raftscope replay " + human.ShellWord(path))
	}
	return err
}

// story writes a run as a scenario. It returns the marks that it has left out.
func (k *keeper) story(ctx context.Context, run replay.View, marks []tui.Mark, path string, force bool) (left []tui.Mark, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	err = save.File(path, force, func(name string) error {
		j, err := k.of.origin.journal(run)
		if err = cmp.Or(err, k.of.unasked.refuse(run)); err != nil {
			return err
		}
		text, without, err := scenario.Story(ctx, j, marks, engine.SessionOptions{Base: k.of.ahead.Options.Base})
		if err != nil {
			return k.of.origin.explain(err)
		}
		left = without
		return os.WriteFile(name, []byte(text), 0o666)
	})
	if err != nil {
		return nil, fmt.Errorf("save %s: %w", path, err)
	}
	k.saved("Saved. To run the scenario, type: raftscope run " + human.ShellWord(path))
	return left, nil
}

// share returns the line that opens a moment. Not every terminal has a clipboard, so list repeats it.
func (k *keeper) share(ctx context.Context, at replay.View) (string, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	line, err := k.of.origin.share(ctx, at)
	if err != nil {
		return "", plainError(fmt.Errorf("share: %w", err))
	}
	k.saved("To open " + strings.TrimSpace(human.Seconds(at.Now())) + " of this run on any computer, type:\n" + line)
	return line, nil
}

func (k *keeper) saved(line string) {
	if !slices.Contains(k.says, line) {
		k.says = append(k.says, line)
	}
}

// list says what was saved, because the messages of the cockpit are gone when it ends. It waits for work that
// was interrupted, so that this can remove its files.
func (k *keeper) list(w io.Writer) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, line := range k.says {
		fmt.Fprintln(w, line)
	}
}
