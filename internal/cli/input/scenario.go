package input

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"raftscope"
	"raftscope/internal/app"
	"raftscope/internal/base/files/plaintext"
	"raftscope/internal/base/files/safefile"
	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/incident/magic"
	"raftscope/internal/script/share"
)

// Stdin means standard input on the command line.
const Stdin = "-"

// IsStream reports whether a path is Stdin or a Pipe.
func IsStream(path string) bool {
	info, err := os.Stat(path)
	return path == Stdin || err == nil && info.Mode()&os.ModeNamedPipe != 0
}

// ReadScenario reads the file with the given name. If there is none, it reads the scenario
// or else the lesson with this name that ships with the program. So these never hide a file
// of the user.
func ReadScenario(name string, in io.Reader) (*grammar.File, error) {
	if name == Stdin {
		return parse("stdin", in)
	}
	if info, err := os.Stat(name); err != nil || info.IsDir() {
		if f := shipped(name); f != nil {
			return f, nil
		}
	}
	f, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) && !strings.ContainsRune(name, os.PathSeparator) {
		if share.IsLine(name) {
			return nil, errors.New("got a shared line, expected a scenario. To open it, type raftscope open before it")
		}
		if near := human.Nearest(strings.TrimSuffix(name, ScenarioEnd), ScenarioNames()); near != "" {
			return nil, fmt.Errorf("there is no scenario or file %q. Did you mean %q?", name, near)
		}
		return nil, fmt.Errorf("there is no scenario or file %q. To list the scenarios, type: raftscope open", name)
	}
	if err != nil {
		return nil, err // it already names the file
	}
	defer f.Close()
	if info, err := f.Stat(); err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a folder, expected a scenario", name)
	}
	text := bufio.NewReader(f) // not Of, because it may be a pipe
	begin, _ := text.Peek(magic.Size)
	switch ofBytes(begin) {
	case Recording, ServerRecording:
		return nil, fmt.Errorf("%s is a recording, expected a scenario. To open it, type: raftscope open %s", name, human.ShellWord(name))
	case Archive:
		return nil, fmt.Errorf("%s is an archive, expected a scenario. To look into it, type: raftscope open %s", name, human.ShellWord(name))
	case Database:
		return nil, fmt.Errorf("%s is a database, expected a scenario. To look into it, type: raftscope open %s", name, human.ShellWord(name))
	}
	return parse(name, text)
}

// parse reads a user's scenario, which may be for this program's app.
func parse(name string, r io.Reader) (*grammar.File, error) {
	if own := app.Default(); own != nil {
		return grammar.ParseFileFor(own.Name, name, r)
	}
	return grammar.ParseFile(name, r)
}

// ReadText returns a regular file that has at most the size of a scenario, decoded.
func ReadText(path string) (string, error) {
	data, err := safefile.Read(path, grammar.FileBytesMax)
	return string(plaintext.Decode(data)), err
}

// ResemblesScenario tells a scenario with mistakes from other text, like an operator's notes.
func ResemblesScenario(path string) bool {
	begin, _ := safefile.Head(path, 64<<10)
	return grammar.Resembles(string(plaintext.Decode(begin)))
}

// shipped returns the scenario or else the lesson with this name that ships with the program, or nil.
func shipped(name string) *grammar.File {
	scenario, _ := ShippedScenario(name)
	lesson, _ := ShippedLesson(name)
	return cmp.Or(scenario, lesson)
}

// ScenarioNames returns the names of the scenarios that ship with the program.
func ScenarioNames() []string { return NamesIn(raftscope.Scenarios) }

// NamesIn lists a folder of the program's scenarios or lessons.
func NamesIn(shipped fs.FS) (names []string) {
	files, _ := fs.ReadDir(shipped, ".") // it is in memory
	for _, f := range files {
		names = append(names, strings.TrimSuffix(f.Name(), ScenarioEnd))
	}
	return names
}

// LessonName removes what may surround the name of a lesson. "lessons/election" tells it from the scenario "election".
func LessonName(name string) string {
	return strings.TrimSuffix(strings.TrimPrefix(name, "lessons/"), ScenarioEnd)
}

// ShippedScenario reads a scenario that ships with the program, even if a file has its name.
func ShippedScenario(name string) (*grammar.File, error) {
	return parseIn(raftscope.Scenarios, strings.TrimSuffix(name, ScenarioEnd))
}

// ShippedLesson reads a lesson that ships with the program.
func ShippedLesson(name string) (*grammar.File, error) {
	return parseIn(raftscope.Lessons, LessonName(name))
}

func parseIn(shipped fs.FS, name string) (*grammar.File, error) {
	f, err := shipped.Open(name + ScenarioEnd)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return grammar.ParseFile(name, f)
}
