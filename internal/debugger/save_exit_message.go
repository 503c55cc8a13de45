package debugger

import (
	"fmt"
	"hash/maphash"
	"io"
	"os"
	"slices"

	"raftscope/internal/base/human"
)

// lastLine is what the user reads once the cockpit has ended.
type lastLine struct {
	text string
	path string // of the file that it recommends, or ""
	sum  uint64 // of that file, when it was saved
}

// saved adds a line that recommends no file.
func (s *Saver) saved(text string) {
	if line := (lastLine{text: text}); !slices.Contains(s.says, line) {
		s.says = append(s.says, line)
	}
}

// recommend adds a line about a file that was just saved. It replaces an earlier one about that file.
func (s *Saver) recommend(path, text string) {
	line := lastLine{text: text, path: path, sum: quickSum(path)}
	isSame := func(old lastLine) bool { return old.path == path }
	if i := slices.IndexFunc(s.says, isSame); i >= 0 {
		s.says[i] = line
		return
	}

	s.says = append(s.says, line)
}

// ListSaved says what was saved, because the messages of the cockpit are gone when it ends. It waits for work that
// was interrupted, so that this can remove its files.
func (s *Saver) ListSaved(w io.Writer) {
	s.busy.Lock()
	defer s.busy.Unlock()

	for _, line := range s.says {
		hasChanged := line.path != "" && quickSum(line.path) != line.sum
		if hasChanged {
			fmt.Fprintf(w, "%s was changed or removed after you saved it.\n", human.ShellWord(line.path))
		} else {
			fmt.Fprintln(w, line.text)
		}
	}
}

var quickSeed = maphash.MakeSeed()

// quickSum returns a checksum of a regular file, or 0 if it cannot be read. A size and a time would miss damage.
func quickSum(path string) uint64 {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // opening a pipe would wait
		return 0
	}
	file, err := os.Open(path)
	if err != nil {
		return 0
	}
	defer file.Close()

	var hash maphash.Hash
	hash.SetSeed(quickSeed)
	if _, err := io.Copy(&hash, file); err != nil {
		return 0
	}
	return hash.Sum64()
}
