package debugger

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/save"
	"raftscope/internal/scenario"
	"raftscope/internal/window"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/load"
)

// Saver writes the recordings that the user asks for in the cockpit. That of a Pool also lists scenarios and shared lines.
type Saver struct {
	Header  recorder.Header
	Opened  Opened
	payload recorder.Payload
	work    work

	busy    sync.Mutex // held while it works
	says    []string   // how to open each file
	owned   []ownFile  // see own; only a task uses it
	remarks []string   // about overwritten files; a task adds them, and its commit takes them
}

// Opened is the recording that a cockpit shows. It is zero if there is none.
type Opened struct {
	Run     *window.Run
	File    *save.File             // nil for traces and the recordings of servers
	Inputs  []string               // their files
	Header  func() recorder.Header // for a copy
	Loading func() load.Progress
}

// Save writes an investigation as a recording. If that is the opened one, it only changes the notes in it.
func (s *Saver) Save(ctx context.Context, work save.Investigation, path string, force bool) error {
	s.busy.Lock()
	defer s.busy.Unlock()
	if fsutil.Overwrites(path, s.Opened.Inputs...) {
		return fmt.Errorf("save %s: raftscope never changes a server's recording or a trace. Save a copy under another name", path)
	}
	main := work.Main()
	if file := s.origin(main).Original; file != nil && len(work.Branches) == 1 && file.Is(path) {
		if err := file.Annotate(ctx, s.allowed(work)); err != nil {
			return fmt.Errorf("save %s: %w. Save a copy under another name", path, err)
		}
	} else {
		write := save.Write
		if force {
			write = s.overwrite
		}
		if err := write(ctx, path, main.Run, s.options(work)); err != nil {
			return err
		}
	}
	s.work.savedTo(path, work)
	s.saved(human.Advice("Saved. "+howToOpen(work, s.Redacts())) + human.ShellWord(path))
	return nil
}

// ownFile has an earlier state of one branch, or of all if only is 0.
type ownFile struct {
	os.FileInfo
	only int
}

// own notes that a file was saved. As long as nobody else changes it, saving the same branches there again needs no force.
func (s *Saver) own(path string, only int) {
	if info, err := os.Stat(path); err == nil {
		s.owned = append(s.owned, ownFile{info, only})
	}
}

func (s *Saver) owns(path string, only int) bool {
	now, err := os.Stat(path)
	return err == nil && slices.ContainsFunc(s.owned, func(then ownFile) bool {
		unchanged := os.SameFile(then.FileInfo, now) && then.ModTime().Equal(now.ModTime()) && then.Size() == now.Size()
		return unchanged && then.only == only
	})
}

// Redacts reports whether its files lack some of what the clients wrote.
func (s *Saver) Redacts() bool {
	return s.payload != recorder.Payload{} || s.Opened.File != nil && s.Opened.File.Header.Payload != ""
}

// allowed returns the part of an investigation that its files may have.
func (s *Saver) allowed(work save.Investigation) save.Investigation {
	if s.Redacts() {
		return work.Redacted()
	}
	return work
}

// origin returns the options for a file with the events of a branch.
func (s *Saver) origin(b save.Branch) save.Options {
	if s.Opened.Run != nil && window.RunOf(b.Run.Timeline()) == s.Opened.Run {
		return save.Options{Header: s.Opened.Header(), Original: s.Opened.File, Partial: !s.Opened.Loading().Complete}
	}
	header := s.Header
	if options, ok := recorded.Cluster(b.Run.Timeline()); ok { // branches can have different seeds
		header.Seed = options.Seed
	}
	return save.Options{Header: header, Payload: s.payload}
}

// options returns the options for a file with an investigation. It reads all events of the other branches.
func (s *Saver) options(work save.Investigation) save.Options {
	work = s.allowed(work)
	work.Branches = slices.Clone(work.Branches)
	for i, b := range work.Branches {
		if b.Number != work.Recorded {
			work.Branches[i].Journal = journalText(b.Run)
		}
	}
	opt := s.origin(work.Main())
	opt.Investigation = work
	return opt
}

// Story writes a run as a scenario. It returns the marks that it has left out.
func (p *Pool) Story(ctx context.Context, run replay.View, marks []Mark, path string, force bool) (left []Mark, err error) {
	p.busy.Lock()
	defer p.busy.Unlock()
	err = fsutil.WriteFile(path, force, func(name string) error {
		j, err := p.journal(run)
		if err != nil {
			return err
		}
		var text string
		if text, left, err = scenario.Story(ctx, j, marks, engine.SessionOptions{Base: p.opt.Base}); err != nil {
			return p.opt.Origin.Explain(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil || !force {
			return err
		}
		return p.setAside(path)
	})
	if err != nil {
		return nil, fmt.Errorf("save %s: %w", path, err)
	}
	p.saved(p.payloadWarning("The scenario") + human.Advice("Saved. To run the scenario, type: raftscope run ") + human.ShellWord(path))
	return left, nil
}

// Share returns the line that opens a moment. Not every terminal has a clipboard, so ListSaved repeats it.
func (p *Pool) Share(ctx context.Context, at replay.View, noted ...notes.Note) (string, error) {
	p.busy.Lock()
	defer p.busy.Unlock()
	line, err := p.opt.Origin.Share(ctx, at, noted...)
	if err != nil {
		return "", plainError(fmt.Errorf("share: %w", err))
	}
	p.saved(p.payloadWarning("The line") + "To open " + human.Instant(at.Now()) + " of this run on any computer, type:\n" + line)
	return line, nil
}

// payloadWarning returns a line that says that something has the keys and values, or "" if the user does not mind.
func (s *Saver) payloadWarning(what string) string {
	if !s.Redacts() {
		return ""
	}
	return what + " has keys and values, despite --payload.\n"
}

// remark says what became of an overwritten file, both in the cockpit and after it.
func (s *Saver) remark(text string) {
	s.remarks = append(s.remarks, text)
	s.saved(text + ".")
}

// nameLost has ListSaved name the notes and branches that end with the cockpit.
func (s *Saver) nameLost(why string, lost save.Inventory) {
	if lost.Empty() {
		return
	}
	s.busy.Lock()
	defer s.busy.Unlock()
	s.saved(fmt.Sprintf("%s: %s.", why, lost))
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
