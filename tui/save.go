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
	"raftscope/internal/save"
	"raftscope/replay"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
)

// storyEnd ends the name of a file that gets a scenario instead of a recording.
const storyEnd = ".txt"

// saving is a branch on its way into a file.
type saving struct {
	branch *branch
	run    replay.View // later events are not in the file
	marks  []Mark
	path   string
	story  bool   // the file gets a scenario
	left   []Mark // that the scenario lacks
}

// save writes the current branch or all of them in the background.
func (m *Model) save(c command.Save, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		story := strings.HasSuffix(c.File, storyEnd)
		var all []saving
		for _, b := range m.branches.all {
			switch s := (saving{branch: b, run: b.end(), marks: slices.Clone(b.marks), path: c.File, story: story}); {
			case b.controller == nil && !story && !(m.display.derived() && m.src.Load == nil):
			case c.All:
				s.path = save.OfBranch(c.File, b.number)
				fallthrough
			case b == m.branch:
				all = append(all, s)
			}
		}
		if len(all) == 0 && m.display.derived() {
			m.message.fail(fmt.Errorf("%s: this is already a recording", c))
			return nil
		}
		if len(all) == 0 || m.src.Save == nil {
			m.message.fail(fmt.Errorf("%s: this is already a recording. To save it as a scenario, end the name in %s", c, storyEnd))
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
				text, incomplete := saved(all, c)
				m.message.say(text)
				return then, cmp.Or(err, incomplete)
			}
		}})
	})
}

// write writes one file. It runs in the background.
func (s *saving) write(ctx context.Context, to *Source, c command.Save) (err error) {
	if s.story {
		s.left, err = to.Story(ctx, s.run, s.marks, s.path, c.Force)
	} else {
		err = to.Save(ctx, s.run, s.path, c.Force)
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

// saved notes that branches are in files, and returns what to say. It fails if marks are missing there.
func saved(all []saving, c command.Save) (text string, err error) {
	var paths []string
	var left []Mark
	for _, s := range all {
		s.branch.savedAt = s.run.Events()
		if s.story {
			s.branch.newMarks = min(s.branch.newMarks, len(s.branch.marks)-len(s.marks))
		}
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
		text = "saved. To open it, type: raftscope replay " + paths[0]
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
		at := m.scene.View
		return m.do(job{cmd: c, task: func(ctx context.Context) finish {
			line, err := m.src.Share(ctx, at)
			return followedBy(err, func() tea.Cmd {
				m.display.dialogs.open(dialog.NewLine("share", "copied, and printed when you quit. It opens "+human.Rounded(at.Now(), 3), line))
				return tea.Batch(tea.SetClipboard(line), then())
			})
		}})
	})
}
