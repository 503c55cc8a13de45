package prompt

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"raftscope/internal/base/userfile"
)

// fileBytesMax is how much of the history file is read, from its end.
const fileBytesMax = HistoryMax * (rememberedBytesMax + 1)

// Open reads the history from a file. If the file cannot be used, the history is empty, and
// Save does nothing.
func Open(file string) *History {
	h := &History{}
	lines, err := readLines(file)
	if err == nil || errors.Is(err, os.ErrNotExist) {
		h.file, h.lines = file, lines
	}
	return h
}

// Save adds the new lines to the file, after those that other processes have added.
func (h *History) Save() error {
	if h.file == "" || len(h.added) == 0 {
		return nil
	}
	lines, err := readLines(h.file)
	if err == nil || errors.Is(err, os.ErrNotExist) {
		err = userfile.Write(h.file, fold(append(lines, h.added...)))
	}
	if err != nil {
		return fmt.Errorf("history %s: %w", h.file, err)
	}
	h.added = nil
	return nil
}

// readLines reads the lines of a file that are safe to show.
func readLines(file string) (lines []string, err error) {
	lines, err = userfile.Tail(file, fileBytesMax)
	return fold(slices.DeleteFunc(lines, func(line string) bool { return !keeps(line) })), err
}
