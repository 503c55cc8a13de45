package tui

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"raftscope/internal/base/files/userfile"
	"raftscope/replay/cond/words"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/theme"
)

// settingsBytesMax is the largest size of the file with the settings.
const settingsBytesMax = 64 << 10

// settings are commands that last: theme, pace and labels. They are kept in a file as the
// user would type them, one on each line. Other lines of the file stay as they are.
type settings struct {
	file    string
	lines   []string
	changed bool
}

// readSettings carries out the commands of the file. A theme of the command line has priority.
func (m *Model) readSettings() {
	lines, err := userfile.Read(m.opt.Settings, settingsBytesMax)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		if m.opt.Settings != "" {
			m.message.fail(fmt.Errorf("your settings cannot be read: %w", err))
		}
		return
	}
	m.settings = settings{file: m.opt.Settings, lines: lines}
	wrong := func(i int, text string) {
		if m.message.text == "" { // the first wrong line is enough
			m.message.fail(fmt.Errorf("%s, line %d: %s", m.opt.Settings, i+1, text))
		}
	}
	for i, line := range lines {
		all, err := command.Parser{}.Line(line)
		var at *words.Error
		if errors.As(err, &at) {
			wrong(i, at.Message())
			continue
		}
		for _, c := range all {
			switch c := c.(type) {
			case command.Theme:
				if m.display.theme == theme.Auto {
					m.display.chooseTheme(c.Name)
				}
			case command.Pace:
				m.pace.set(c)
			case command.Labels:
				m.scene.Names = c.Names
			default:
				wrong(i, "expected theme, pace or labels, but found "+firstWord(line))
			}
		}
	}
}

// keep remembers a command in the settings.
func (s *settings) keep(c command.Command) {
	line := c.String()
	at := slices.IndexFunc(s.lines, func(old string) bool { return firstWord(old) == firstWord(line) })
	switch {
	case at < 0:
		s.lines = append(s.lines, line)
	case s.lines[at] == line:
		return
	default:
		s.lines[at] = line
	}
	s.changed = true
}

// save writes the settings if they have changed.
func (s *settings) save() error {
	if s.file == "" || !s.changed {
		return nil
	}
	return userfile.Write(s.file, s.lines)
}

// showNames switches the labels of the tree.
func (m *Model) showNames(names bool) {
	m.scene.Names = names
	m.settings.keep(command.Labels{Names: names})
	m.scene.Touch()
}
