package tui

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// settingsBytesMax is the largest size of the file with the settings.
const settingsBytesMax = 64 << 10

// userSettings are commands that last. They are kept in a file as the user would type them, one on each line. The cockpit stores theme
// and labels. It only reads pace, because the right pace depends on the run. Other lines of the file stay as they are.
type userSettings struct {
	file    string
	lines   []string
	changed bool
}

// read carries out the commands of a file, and returns its first error. A theme of the command line has priority.
func (s *userSettings) read(file string, d *display, p *playback) (first error) {
	if file == "" {
		return nil
	}
	lines, err := fsutil.ReadUserFile(file, settingsBytesMax)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("your settings cannot be read: %w", err)
	}
	*s = userSettings{file: file, lines: lines}
	wrong := func(i int, text string) { first = cmp.Or(first, fmt.Errorf("%s, line %d: %s", file, i+1, text)) }
	for i, line := range lines {
		all, err := grammar.Parser{More: cockpitVerbs().syntax()}.Line(1, line)
		if at, ok := errors.AsType[*words.Error](err); ok {
			wrong(i, at.Message())
			continue
		}
		for _, c := range all {
			switch c := callOf(c).with.(type) {
			case prompt.ThemeName:
				if d.theme == theme.Auto {
					d.chooseTheme(string(c))
				}
			case prompt.Pace:
				p.set(c)
			case prompt.LabelSetting:
				d.scene.Names = bool(c)
			default:
				wrong(i, "expected theme, pace or labels, but found "+firstWord(line))
			}
		}
	}
	return first
}

// remember remembers a command in the settings.
func (s *userSettings) remember(line string) {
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
func (s *userSettings) save() error {
	if s.file == "" || !s.changed {
		return nil
	}
	return fsutil.WriteUserFile(s.file, s.lines)
}

// showNames switches the labels of the tree.
func (m *Model) showNames(names bool) {
	m.scene.Names = names
	if names {
		m.settings.remember("labels names")
	} else {
		m.settings.remember("labels words")
	}
}
