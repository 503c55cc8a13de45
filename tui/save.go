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

	"raftscope/internal/human"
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
		for _, b := range m.branches {
			switch s := (saving{branch: b, run: b.end(), marks: slices.Clone(b.marks), path: c.File, story: story}); {
			case b.controller == nil && !story && !(m.derived() && m.src.Load == nil):
			case c.All:
				s.path = save.OfBranch(c.File, b.number)
				fallthrough
			case b == m.branch:
				all = append(all, s)
			}
		}
		if len(all) == 0 && m.derived() {
			m.fail(fmt.Errorf("%s: this is already a recording", c))
			return nil
		}
		if len(all) == 0 || m.src.Save == nil {
			m.fail(fmt.Errorf("%s: this is already a recording. To save it as a scenario, end the name in %s", c, storyEnd))
			return nil
		}
		return m.do(job{cmd: c, task: func(ctx context.Context) finish {
			var err error
			for i := 0; i < len(all); i++ {
				if err = m.write(ctx, &all[i], c); err != nil {
					all = all[:i]
				}
			}
			return func() (func() tea.Cmd, error) { return then, cmp.Or(err, m.saved(all, c)) }
		}})
	})
}

// write writes one file. It runs in the background.
func (m *Model) write(ctx context.Context, s *saving, c command.Save) (err error) {
	if s.story {
		s.left, err = m.src.Story(ctx, s.run, s.marks, s.path, c.Force)
	} else {
		err = m.src.Save(ctx, s.run, s.path, c.Force)
	}
	if c.Force = true; errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%s already exists. To overwrite it, type: %s", s.path, c)
	}
	return err
}

// saved notes that branches are in files, and says so. It fails if marks are missing there.
func (m *Model) saved(all []saving, c command.Save) error {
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
		return fmt.Errorf("saved without %s, because a scenario cannot stop at such a moment. The first one is: expect %s", plural(len(left), "mark"), left[0].Cond)
	case len(all) > 1:
		m.say("saved " + human.JoinAnd(paths))
	case all[0].story && len(all[0].marks) == 0:
		m.say("saved, but it expects nothing. To make it a test, press m where it matters, and type: " + c.String())
	case strings.ContainsAny(paths[0], " \\'\"$&;|<>()*?#~") || paths[0] != human.Clean(paths[0]) || paths[0][0] == '-':
		m.say("saved") // a shell needs quotes, so the command is printed at the end
	case all[0].story:
		m.say(fmt.Sprintf("saved, with %s. To run it, type: raftscope run %s", plural(len(all[0].marks), "expectation"), paths[0]))
	default:
		m.say("saved. To open it, type: raftscope replay " + paths[0])
	}
	return nil
}

// unsavedBranches returns the branches with work that the user would lose.
func (m *Model) unsavedBranches() branches {
	return slices.DeleteFunc(slices.Clone(m.branches), func(b *branch) bool { return !m.unsavedIn(b) })
}

// unsavedIn reports whether a branch has events of its own that are in no file.
func (m *Model) unsavedIn(b *branch) bool {
	if b.controller == nil || m.src.Save == nil || b.last.Recording != "" && b.last.Unrecorded == "" {
		return false
	}
	if len(b.walks) > 0 && b.walks[0].lesson { // only work on a task is worth keeping
		w := b.walks[0]
		if b != m.branch {
			return w.solvedAfter(b.savedAt) && w.solved() > m.walks[0].solved()
		}
		return w.solvedAfter(b.savedAt) || !w.over() && w.pages[w.at].Solves != nil && w.changed && b.run.Events() > b.savedAt
	}
	return b.run.Events() > b.savedAt && !b.empty() || b == m.branch && m.work.busy && m.work.job.task == nil // a running command will add events
}

// solved returns how many tasks the learner has solved.
func (w *walk) solved() (n int) {
	for _, p := range w.pages {
		if p.solved {
			n++
		}
	}
	return n
}

// solvedAfter reports whether the learner has solved a task after a number of events.
func (w *walk) solvedAfter(events int) bool {
	return slices.ContainsFunc(w.pages, func(p page) bool { return p.solved && p.end > events })
}

// withUnusedName changes the file of a command so that it replaces none.
func (m *Model) withUnusedName(c command.Save) command.Save {
	c.File = unusedName(c.File, func(name string) bool {
		return c.All && slices.ContainsFunc(m.branches, func(b *branch) bool { return exists(save.OfBranch(name, b.number)) })
	})
	return c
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
			m.fail(errors.New("share: there is no run here"))
			return nil
		}
		at := m.scene.View
		return m.do(job{cmd: c, task: func(ctx context.Context) finish {
			line, err := m.src.Share(ctx, at)
			return followedBy(err, func() tea.Cmd {
				m.open(dialog.NewLine("share", "copied, and printed when you quit. It opens "+milliseconds(at.Now()), line))
				return tea.Batch(tea.SetClipboard(line), then())
			})
		}})
	})
}
