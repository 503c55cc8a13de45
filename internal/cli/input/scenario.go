package input

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"raftscope/engine/app"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/scenario"
	"raftscope/replay/grammar"
)

// Scenario reads the scenario that an argument stands for.
func (r *Resolver) Scenario(ctx context.Context, arg string) (*grammar.File, error) {
	const expected = "a scenario"
	if f := shippedFor(arg); f != nil {
		return f, nil
	}
	in, err := r.Text(ctx, arg, Scenario, expected)
	if err != nil {
		return nil, err
	} else if in.Kind == Missing {
		return ReadScenario(in.Name(), nil)
	}
	name, err := r.Only(in)
	if err != nil {
		return nil, err
	}
	text, err := r.Open(in, name)
	if err != nil {
		return nil, err
	}
	defer text.Close()
	var seen bytes.Buffer
	f, err := parse(name, io.TeeReader(text, &seen))
	decoded := string(plaintext.Decode(seen.Bytes()))
	// A scenario with a mistake looks like a log if its comments quote one.
	if hasMistake := strings.Count(decoded, "\n") > 1 && grammar.Resembles(decoded); err != nil && in.Kind != Scenario && !hasMistake {
		return nil, cmp.Or(r.Refusal(expected, in), err)
	}
	return f, err
}

// ReadScenario reads a scenario from a plain file, or from in if the name is Stdin. If there is no such file, it reads the scenario
// or else the lesson with this name that ships with the program.
func ReadScenario(name string, in io.Reader) (*grammar.File, error) {
	if name == Stdin {
		return parse(NameOf(name), in)
	}
	if f := shippedFor(name); f != nil {
		return f, nil
	}
	f, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) && !strings.ContainsRune(name, os.PathSeparator) {
		if near := human.Nearest(strings.TrimSuffix(name, ScenarioEnd), ScenarioNames()); near != "" {
			return nil, fmt.Errorf("there is no scenario or file %q. Did you mean %q?", name, near)
		}
		return nil, fmt.Errorf("there is no scenario or file %q. To list the scenarios, type: raftscope open", name)
	}
	if err != nil {
		return nil, err // it already names the file
	}
	defer f.Close()
	return parse(name, f)
}

// shippedFor is shipped, unless a file has that name.
func shippedFor(name string) *grammar.File {
	if info, err := os.Stat(name); err == nil && !info.IsDir() {
		return nil
	}
	return shipped(name)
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
	data, err := fsutil.ReadRegular(path, grammar.FileBytesMax)
	return string(plaintext.Decode(data)), err
}

// ResemblesScenario tells a scenario with mistakes from other text, like an operator's notes.
func ResemblesScenario(path string) bool {
	begin, _ := fsutil.ReadHead(path, 64<<10)
	return grammar.Resembles(string(plaintext.Decode(begin)))
}

// shipped returns the scenario or else the lesson with this name that ships with the program, or nil.
func shipped(name string) *grammar.File {
	scenario, _ := ShippedScenario(name)
	lesson, _ := ShippedLesson(name)
	return cmp.Or(scenario, lesson)
}

// ScenarioNames returns the names of the scenarios that ship with the program.
func ScenarioNames() []string { return NamesIn(scenario.Shipped) }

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
	return parseIn(scenario.Shipped, strings.TrimSuffix(name, ScenarioEnd))
}

// ShippedLesson reads a lesson that ships with the program.
func ShippedLesson(name string) (*grammar.File, error) {
	return parseIn(scenario.ShippedLessons, LessonName(name))
}

func parseIn(shipped fs.FS, name string) (*grammar.File, error) {
	f, err := shipped.Open(name + ScenarioEnd)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return grammar.ParseFile(name, f)
}
