package grammar

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/plaintext"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// Limits of a file. For lines, see words.LineBytesMax.
const (
	FileBytesMax = 4 << 20
	LinesMax     = 200_000
	CommandsMax  = 100_000
)

// File is a scenario.
type File struct {
	Name    string
	Cluster Cluster // the default, without a position, if there is no cluster command
	Lines   []Line

	text string // as it was read if it is UTF-8, or else decoded
}

// Line is one line of a file. Blank lines and comments are included, because transcripts repeat
// them.
type Line struct {
	Number   int    // from 1
	Text     string // without its line break, and tidied outside of quotes
	Saved    string // Text before it was tidied
	Commands []Command
	Reworded []Pos     // of the commands that are not in their standard form
	Keyed    []Command // the write or read that a short form like "set load 5" looks like, but is not. It has the same position.
	Back     []Command // those after the mark #<, which only the cockpit runs
}

// problem returns the error for what is wrong with a whole line.
func (l Line) problem(text string) error { return Pos{l.Number, 1}.problem(text) }

// fileError is an error at a position in a file.
type fileError struct {
	File string
	Err  *Error // required
}

// Error returns "FILE:LINE:COLUMN: what is wrong".
func (e *fileError) Error() string { return e.File + ":" + e.Err.Error() }

// Unwrap returns the error without the file's name.
func (e *fileError) Unwrap() error { return e.Err }

// ParseFile reads a scenario. Errors use the name. If the text is wrong, the error is a
// *fileError. Otherwise, it wraps the reader's error.
func ParseFile(name string, r io.Reader) (*File, error) { return ParseFileFor("", name, r) }

// ParseFileFor is ParseFile in a program with an app. The scenario gets that app, unless it names another one, or none.
func ParseFileFor(app, name string, r io.Reader) (*File, error) {
	data, err := io.ReadAll(io.LimitReader(r, FileBytesMax+1))
	if err != nil {
		if named, ok := errors.AsType[*fs.PathError](err); ok { // without the file's name, which would appear twice
			err = named.Err
		}
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	text := string(plaintext.Decode(data[:min(len(data), FileBytesMax)]))
	f := &File{Name: name, Cluster: DefaultCluster(), text: text}
	if utf8.Valid(data) {
		f.text = string(data)
	}
	f.Cluster.App = app
	if err := f.parse(text, len(data) > FileBytesMax); err != nil {
		if at, ok := errors.AsType[*Error](err); ok {
			return nil, &fileError{File: name, Err: at}
		}
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	return f, nil
}

// Commands returns the commands of all lines, in order.
func (f *File) Commands() []Command {
	var all []Command
	for _, l := range f.Lines {
		all = append(all, l.Commands...)
	}
	return all
}

func (f *File) parse(text string, tooLarge bool) (err error) {
	whole := text
	if tooLarge { // the limit has cut the last line, perhaps inside a rune
		whole = text[:strings.LastIndexByte(text, '\n')+1]
	}
	if flaw := plaintext.Check([]byte(whole)); flaw != nil {
		return Pos{flaw.Line, flaw.Column}.problem(flaw.Error())
	}
	s := &scriptState{scope: cond.Scope{Nodes: f.Cluster.NodeNames(), Kinds: kinds()}, app: new(f.Cluster.App)}
	accents := accentedWords{}
	commands := 0
	for number := 1; text != ""; number++ {
		if number > LinesMax {
			return Pos{number, 1}.problem(fmt.Sprintf("the file has more than %d lines", LinesMax))
		}
		line, rest, ended := strings.Cut(text, "\n")
		text = rest
		if tooLarge && !ended && len(line) <= words.LineBytesMax { // the limit has cut this line, perhaps inside a rune
			return fileTooLarge(number)
		}
		l := Line{Number: number, Saved: line}
		if l.Commands, l.Text, err = s.parse(number, line); err != nil {
			return err
		}
		if err := accents.check(l); err != nil {
			return err
		}
		l.Reworded, l.Keyed = s.reworded, s.keyed
		if l.Back, err = s.backCommands(l); err != nil {
			return err
		}
		if commands += len(l.Commands); commands > CommandsMax {
			at := l.Commands[len(l.Commands)-(commands-CommandsMax)].Position()
			return at.problem(fmt.Sprintf("the file has more than %d commands", CommandsMax))
		}
		for _, c := range l.Commands {
			if cluster, ok := c.(Cluster); ok {
				f.Cluster, s.options = cluster, &cluster
			}
		}
		f.Lines = append(f.Lines, l)
		if tooLarge && text == "" {
			return fileTooLarge(number + 1)
		}
	}

	return cmp.Or(checkBack(f.Lines), checkMarks(f.Lines))
}

func fileTooLarge(line int) error {
	return Pos{line, 1}.problem(fmt.Sprintf("the file is larger than %d MiB", FileBytesMax>>20))
}

// WithSeed returns the text that ParseFile has read, with a seed. All other lines stay as they are. If the seed is new
// and there is no cluster command, one is added before the first command.
func (f *File) WithSeed(seed uint64) string {
	if seed == f.Cluster.Seed {
		return f.text
	}
	return f.withOption("seed", strconv.FormatUint(seed, 10))
}

// WithApp is like WithSeed, but names the app that ParseFileFor has implied.
func (f *File) WithApp() string {
	if f.Cluster.App == "" {
		return f.text
	}
	return f.withOption(AppOption, f.Cluster.App)
}

func (f *File) withOption(name, value string) string {
	at := f.firstWithCommands()
	if at < 0 {
		return f.text
	}
	body := strings.TrimPrefix(f.text, plaintext.BOM)
	lines, option := slices.Collect(strings.Lines(body)), name+"="+value
	if _, ok := f.Lines[at].Commands[0].(Cluster); ok {
		from, to, found := optionWord(f.Lines[at].Text, name)
		if !found {
			option = " " + option
		}
		line := []rune(f.Lines[at].Text + lines[at][len(strings.TrimRight(lines[at], "\r\n")):])
		lines[at] = string(line[:from]) + option + string(line[to:])
	} else if strings.HasSuffix(lines[0], "\r\n") {
		lines[at] = "cluster " + option + "\r\n" + lines[at]
	} else {
		lines[at] = "cluster " + option + "\n" + lines[at]
	}
	return strings.TrimSuffix(f.text, body) + strings.Join(lines, "")
}

// optionWord returns where an option is in a valid line that begins with a cluster command, in runes. Without the option, it
// returns the end of that command.
func optionWord(line, name string) (from, to int, found bool) {
	s, _ := words.NewScanner(1, line)
	for s.Separator() {
		continue
	}
	for w, ok, _ := s.Next(); ok; w, ok, _ = s.Next() {
		if to = s.Column() - 1; strings.HasPrefix(w.Text, name+"=") {
			return w.Column - 1, to, true
		}
	}
	return to, to, false
}

// firstWithCommands returns the index of the first line that has a command, or -1.
func (f *File) firstWithCommands() int {
	return slices.IndexFunc(f.Lines, func(l Line) bool { return len(l.Commands) > 0 })
}
