package cli

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"raftscope"
	"raftscope/internal/grammar"
	"raftscope/internal/human"
	"raftscope/internal/incident/boltfile"
	"raftscope/internal/script/share"
	"raftscope/internal/wire"
	"raftscope/replay/cond/words"
)

// stdinName means standard input on the command line.
const stdinName = "-"

// scenarioEnd is the file extension of scenarios.
const scenarioEnd = ".txt"

var (
	errRecording = errors.New("is a recording, expected a scenario")
	errDatabase  = errors.New("is a database, expected a scenario")
)

// readScenario reads the file with the given name. If there is none, it reads the scenario
// or else the lesson with this name that ships with the program. So these never hide a file
// of the user.
func readScenario(name string, in io.Reader) (*grammar.File, error) {
	if name == stdinName {
		return grammar.ParseFile("stdin", in)
	}
	short := strings.TrimSuffix(name, scenarioEnd)
	if info, err := os.Stat(name); err != nil || info.IsDir() {
		if text, err := fs.ReadFile(raftscope.Scenarios, short+scenarioEnd); err == nil {
			return grammar.ParseFile(short, bytes.NewReader(text))
		}
		if f, err := shippedLesson(name); err == nil {
			return f, nil
		}
	}
	f, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) && !strings.ContainsRune(name, os.PathSeparator) {
		if share.IsLine(name) {
			return nil, errors.New("got a shared line, expected a scenario. To open it, type raftscope open before it")
		}
		if near := words.Nearest(short, scenarioNames()); near != "" {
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
	text := bufio.NewReader(f)
	if begin, _ := text.Peek(len(wire.Magic)); string(begin) == wire.Magic {
		return nil, fmt.Errorf("%s %w. To open it, type: raftscope open %s", name, errRecording, human.ShellWord(name))
	}
	if begin, _ := text.Peek(boltfile.BeginMax); boltfile.IsDatabase(begin) {
		return nil, fmt.Errorf("%s %w. To look into it, type: raftscope open %s", name, errDatabase, human.ShellWord(name))
	}
	return grammar.ParseFile(name, text)
}
