package prompt

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/replay/cond/words"
)

// historyMax is the largest number of lines in a History.
const historyMax = 500

// rememberedBytesMax is the largest size of a line in the history. Longer lines were
// pasted, and would make the file too large.
const rememberedBytesMax = 4 << 10

// History remembers entered lines, each one once. The zero value is empty and has no file.
type History struct {
	lines []string // oldest first
	added []string // new lines, for Save
	file  string   // path, or empty

	at     int    // index of the shown line, while browsing
	typed  string // the text before browsing
	shown  string // last result of Prev or Next
	inside bool   // browsing
}

// Add adds a line as the newest. It ignores blank and very long lines.
func (h *History) Add(line string) {
	h.inside = false
	line = strings.Trim(line, " \t")
	if !keeps(line) {
		return
	}
	h.lines = fold(append(h.lines, line))
	h.added = fold(append(h.added, line))
}

// keeps reports whether a line belongs in the history and is safe to show.
func keeps(line string) bool {
	return line != "" && len(line) <= rememberedBytesMax && words.CheckLine(1, line) == nil
}

// fold removes older duplicates, and keeps the last historyMax lines.
func fold(lines []string) []string {
	seen := map[string]bool{}
	var out []string
	for i := len(lines) - 1; i >= 0 && len(out) < historyMax; i-- {
		if !seen[lines[i]] {
			seen[lines[i]] = true
			out = append(out, lines[i])
		}
	}
	slices.Reverse(out)
	return out
}

// Prev returns the next older line that starts like the typed text. now is the current text
// of the prompt. If the user has changed it since the last call, it is the typed text, and
// the search starts again at the newest line. Prev returns false if there is no such line.
func (h *History) Prev(now string) (string, bool) {
	if !h.inside || now != h.shown {
		h.inside, h.typed, h.at, h.shown = true, now, len(h.lines), now
	}
	return h.seek(-1)
}

// Next returns the next newer line, and finally the typed text. It returns false if Prev
// was not called before.
func (h *History) Next(now string) (string, bool) {
	if !h.inside || now != h.shown || h.at >= len(h.lines) {
		return "", false
	}
	if line, ok := h.seek(1); ok {
		return line, true
	}
	h.inside, h.at = false, len(h.lines)
	return h.typed, true
}

// seek goes to the nearest other line in a direction that begins with the typed text.
func (h *History) seek(dir int) (string, bool) {
	for i := h.at + dir; 0 <= i && i < len(h.lines); i += dir {
		if line := h.lines[i]; strings.HasPrefix(line, h.typed) && line != h.shown {
			h.at, h.shown = i, line
			return line, true
		}
	}
	return "", false
}

// fileBytesMax is the largest history file that Save can write.
const fileBytesMax = historyMax * (rememberedBytesMax + 1)

// Open reads the history from a file. If the file cannot be used, the history is empty, and Save does nothing. The error is only
// about the file's contents, because a link to /dev/null is a common way to keep no history.
func Open(file string) (*History, error) {
	lines, err := readLines(file)
	switch {
	case err == nil, errors.Is(err, fs.ErrNotExist):
		return &History{file: file, lines: lines}, nil
	case errors.As(err, new(*fs.PathError)):
		return &History{}, nil
	}
	return &History{}, fmt.Errorf("your history cannot be read: %w", err)
}

// Save adds the new lines to the file, after those that other processes have added.
func (h *History) Save() error {
	if h.file == "" || len(h.added) == 0 {
		return nil
	}
	lines, err := readLines(h.file)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		err = fsutil.WriteUserFile(h.file, fold(append(lines, h.added...)))
	}
	if err != nil {
		return fmt.Errorf("history %s: %w", h.file, err)
	}
	h.added = nil
	return nil
}

// readLines reads the lines of a file that are safe to show.
func readLines(file string) (lines []string, err error) {
	lines, err = fsutil.ReadUserFile(file, fileBytesMax)
	return fold(slices.DeleteFunc(lines, func(line string) bool { return !keeps(line) })), err
}
