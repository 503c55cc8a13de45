package live

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"

	"raftscope/engine"
	"raftscope/internal/base/files/atomicwrite"
	"raftscope/internal/base/human"
	"raftscope/internal/save"
	"raftscope/internal/script/scenario"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/tui"
)

// Saver writes the recordings that the user asks for in the cockpit. That of a Pool also lists scenarios and shared lines.
type Saver struct {
	Header  recorder.Header
	payload recorder.Payload

	busy sync.Mutex // held while it works
	says []string   // how to open each file
}

// Save writes a run as a recording.
func (s *Saver) Save(ctx context.Context, run replay.View, path string, force bool) error {
	s.busy.Lock()
	defer s.busy.Unlock()
	err := save.Write(ctx, path, run, save.Options{Header: s.Header, Payload: s.payload, Force: force})
	if err == nil {
		s.saved(human.Advice("Saved. To open the recording, type: raftscope replay ") + human.ShellWord(path))
	}
	return err
}

// Story writes a run as a scenario. It returns the marks that it has left out.
func (p *Pool) Story(ctx context.Context, run replay.View, marks []tui.Mark, path string, force bool) (left []tui.Mark, err error) {
	p.busy.Lock()
	defer p.busy.Unlock()
	err = atomicwrite.File(path, force, func(name string) error {
		j, err := p.journal(run)
		if err != nil {
			return err
		}
		var text string
		if text, left, err = scenario.Story(ctx, j, marks, engine.SessionOptions{Base: p.opt.Base}); err != nil {
			return p.opt.Origin.Explain(err)
		}
		return os.WriteFile(name, []byte(text), 0o666)
	})
	if err != nil {
		return nil, fmt.Errorf("save %s: %w", path, err)
	}
	p.saved(human.Advice("Saved. To run the scenario, type: raftscope run ") + human.ShellWord(path))
	return left, nil
}

// Share returns the line that opens a moment. Not every terminal has a clipboard, so ListSaved repeats it.
func (p *Pool) Share(ctx context.Context, at replay.View) (string, error) {
	p.busy.Lock()
	defer p.busy.Unlock()
	line, err := p.opt.Origin.Share(ctx, at)
	if err != nil {
		return "", plainError(fmt.Errorf("share: %w", err))
	}
	p.saved("To open " + human.Instant(at.Now()) + " of this run on any computer, type:\n" + line)
	return line, nil
}

func (s *Saver) saved(line string) {
	if !slices.Contains(s.says, line) {
		s.says = append(s.says, line)
	}
}

// ListSaved says what was saved, because the messages of the cockpit are gone when it ends. It waits for work that
// was interrupted, so that this can remove its files.
func (s *Saver) ListSaved(w io.Writer) {
	s.busy.Lock()
	defer s.busy.Unlock()
	for _, line := range s.says {
		fmt.Fprintln(w, line)
	}
}
