package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/internal/window"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
)

// storyEnd ends the name of a file that gets a scenario instead of a recording.
const storyEnd = ".txt"

// saving is a branch on its way into a file.
type saving struct {
	branch *branch
	work   save.Investigation // its recorded branch is this one; later events are not in the file
	marks  []Mark
	path   string
	story  bool   // the file gets a scenario
	left   []Mark // that the scenario lacks
}

// save writes the investigation into one file, or each branch into its own, in the background.
func (m *Model) save(c command.Save, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		story, work := strings.HasSuffix(c.File, storyEnd), investigation{m}.snapshot()
		var all []saving
		for _, b := range m.branches.all {
			s := saving{branch: b, work: work, marks: slices.Clone(b.marks), path: c.File, story: story}
			if c.All || story || m.src.Redacted {
				s.work = work.Only(b.number)
			}
			switch hasFile := b.controller == nil && len(b.notes) == 0 && !story; {
			case c.All && hasFile && len(m.branches.all) > 1:
			case c.All:
				s.path = save.OfBranch(c.File, b.number)
				fallthrough
			case b == m.branch:
				all = append(all, s)
			}
		}
		switch {
		case m.src.Save == nil:
			m.message.fail(fmt.Errorf("%s: this run cannot be saved", c))
			return nil
		case !m.loading.Done && !m.src.Follow && m.controller == nil && !story:
			m.message.fail(fmt.Errorf("%s: the recording is still loading. Try again when it is complete", c))
			return nil
		}
		return m.do(job{cmd: c, task: func(ctx context.Context) finish {
			var err error
			for i := 0; i < len(all); i++ {
				if err = all[i].write(ctx, &m.src, c); err != nil {
					all = all[:i]
				}
			}
			return func(bool) (func() tea.Cmd, error) {
				m.branches.markSaved(all)
				text, incomplete := saved(all, c, m.src.Redacted)
				if story && text != "" {
					text = m.src.despitePayload(text)
				}
				if m.src.Keeper != nil && text != "" {
					for _, remark := range m.src.Keeper.Remarks() {
						text = human.Sentence(text) + " " + remark
					}
				}
				m.message.say(text)
				return then, cmp.Or(err, incomplete)
			}
		}})
	})
}

// write writes one file. It runs in the background.
func (s *saving) write(ctx context.Context, to *Source, c command.Save) (err error) {
	if s.story {
		s.left, err = to.Story(ctx, s.work.Main().Run, s.marks, s.path, c.Force)
	} else {
		err = to.Save(ctx, s.work, s.path, c.Force)
	}
	if c.Force = true; errors.Is(err, fs.ErrExist) {
		return errExists(s.path, c)
	}
	return err
}

// errExists says that a file exists, and which command overwrites it.
func errExists(path string, force command.Command) error {
	return fmt.Errorf("%s already exists. To overwrite it, type: %s", path, force)
}

// markSaved remembers what is in some new files.
func (bs *branches) markSaved(all []saving) {
	var written notes.List
	for _, s := range all {
		for _, in := range s.work.Branches {
			for _, b := range bs.those(func(b *branch) bool { return b.whole() == window.RunOf(in.Run.Timeline()) }) {
				b.savedAt = in.Run.Events()
			}
			written = written.With(in.Notes...)
		}
		if s.story {
			s.branch.newMarks = min(s.branch.newMarks, len(s.branch.marks)-len(s.marks))
		} else {
			bs.savedNotes = written
		}
	}
}

// HowToOpen returns the advice that precedes the name of a saved file. redacted is Source.Redacted.
func HowToOpen(work save.Investigation, redacted bool) string {
	if main := work.Main(); redacted || main.Run.Timeline().WallClock() || main.Recording && len(work.Branches) == 1 {
		return "To open it, type: raftscope replay "
	}
	return "To continue it, type: raftscope resume "
}

// saved returns what to say about new files. It fails if marks are missing there.
func saved(all []saving, c command.Save, redacted bool) (text string, err error) {
	var paths []string
	var left []Mark
	for _, s := range all {
		paths, left = append(paths, s.path), append(left, s.left...)
	}
	switch c.Force = true; {
	case len(all) == 0:
	case len(left) > 0:
		err = fmt.Errorf("saved without %s, because a scenario cannot stop at such a moment. The first one is: expect %s", human.Count(len(left), "mark"), left[0].Cond)
	case len(all) > 1:
		text = "saved " + human.JoinAnd(paths)
	case all[0].story && len(all[0].marks) == 0:
		text = "saved, but it expects nothing. To make it a test, press m where it matters, and type: " + c.String()
	case strings.ContainsAny(paths[0], " \\'\"$&;|<>()*?#~") || paths[0] != human.Clean(paths[0]) || paths[0][0] == '-':
		text = "saved" // a shell needs quotes, so the command is printed at the end
	case all[0].story:
		text = fmt.Sprintf("saved, with %s. To run it, type: raftscope run %s", human.Count(len(all[0].marks), "expectation"), paths[0])
	default:
		text = "saved. " + HowToOpen(all[0].work, redacted) + paths[0]
	}
	return text, err
}

// unusedName returns the name of a file. If there already is one, or the name is taken, it adds a number:
// run.rsc, run-1.rsc, run-2.rsc. taken may be nil.
func unusedName(name string, taken func(string) bool) string {
	unused, ext := name, filepath.Ext(name)
	for i := 1; i <= 999 && (exists(unused) || taken != nil && taken(unused)); i++ {
		unused = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(name, ext), i, ext)
	}
	return unused
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// share shows the line that opens the moment on the screen, and copies it.
func (m *Model) share(c command.Share, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		if m.src.Share == nil {
			m.message.fail(errors.New("share: there is no run here"))
			return nil
		}
		at, noted := m.scene.View, m.notes
		about := "copied, and printed when you quit. It opens " + human.Rounded(at.Now(), 3)
		if later := len(noted) - len(noted.Until(notes.MomentOf(at))); later > 0 {
			about = "copied. It ends at " + human.Rounded(at.Now(), 3) + ", so it lacks " + human.Count(later, "later note")
		}
		return m.do(job{cmd: c, task: func(ctx context.Context) finish {
			line, err := m.src.Share(ctx, at, noted...)
			return followedBy(err, func() tea.Cmd {
				m.display.dialogs.open(dialog.NewLine("share", m.src.despitePayload(about), line))
				return tea.Batch(tea.SetClipboard(line), then())
			})
		}})
	})
}
