package prompt

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
)

// writesFile is a command of the cockpit that has read the name of a file.
type writesFile struct {
	grammar.Pos
	file string
}

func (c writesFile) String() string { return "save " + words.Quote(c.file) }

var fileParser = grammar.Parser{Nodes: []string{"n1", "n2", "n3"}, Kinds: grammar.Kinds(), More: []grammar.Verb{
	{Name: "save", Read: func(r *grammar.Reader) grammar.Command { return writesFile{r.At, ReadSave(r).File} }},
	{Name: "draw", Read: func(r *grammar.Reader) grammar.Command { return writesFile{r.At, ReadDrawing(r).File} }},
}}

var fileNameSeeds = []string{
	`forge n1 from="C:\Users\me\My Runs\" servers=a,b ; forge n2 from="D:\" te`, `save "C:\temp\new run.rsc" force ; step`,
	`draw "\\nas\2024\é a.svg"`, `forge n1 from="a\" b\tc"`, `forge n1 from="a\\b c" ; write n1 set x "\n"`, `save "C:\x`, `save "a\"b`,
}

// filesIn returns the files that a typed line names.
func filesIn(t *testing.T, line string) (files []string) {
	t.Helper()
	all, err := EscapeFileNames(line).Parse(fileParser)
	if err != nil {
		t.Errorf("%s: %v", line, err)
	}

	for _, c := range all {
		switch c := c.(type) {
		case writesFile:
			files = append(files, c.file)
		case grammar.Forge:
			files = append(files, c.From)
		}
	}
	return files
}

func TestFileNames(t *testing.T) {
	const asTyped = ""
	for typed, want := range map[string]string{
		`C:\Users\me\My Runs\a.svg`: asTyped,
		`C:\temp\new run.svg`:       asTyped,
		`C:\temp\\new run.svg`:      asTyped,
		`\\server\share\a b.svg`:    asTyped,
		`\\nas\temp\a b.svg`:        asTyped,
		`\\?\C:\a b.svg`:            asTyped,
		`C:\x64\release\a b.svg`:    asTyped,
		`C:\x64\Debug a.svg`:        asTyped,
		`C:\2024\101 a.svg`:         asTyped,
		`C:\365 a.svg`:              asTyped,
		`C:\xe9 a.svg`:              asTyped,
		`C:\u202e b.svg`:            asTyped,
		`C:\Users\José\桃 ; #1.svg`:  asTyped,
		"C:\\Users\\a\u00a0b.svg":   asTyped,
		`a\" b\tc.svg`:              asTyped,

		`a b.svg`:                 asTyped,
		`C:\\temp\\new run.svg`:   `C:\temp\new run.svg`,
		`\\\\nas\\a b.svg`:        `\\nas\a b.svg`,
		`a \"b\" c.svg`:           `a "b" c.svg`,
		`caf\u00e9\x20\101.svg`:   `café A.svg`,
		"a\tb\\\\c.svg":           "a\tb\\c.svg",
		`a\u00a0b\xc3\xa9\\c.svg`: "a\u00a0bé\\c.svg",
	} {
		if want == asTyped {
			want = typed
		}
		for _, form := range []string{
			`save "NAME"`, `save "NAME" all force`, `Save as "NAME"`, `please record "NAME"`, "save\u00a0\"NAME\"\u00a0force",
			`draw "NAME" logs`, `take a screenshot "NAME"`, `step;forge n1 n2 from="NAME";step # "\`, `forge n1 term=2 from="NAME" servers=a,b`,
		} {
			line := strings.Replace(form, "NAME", typed, 1)
			if got := filesIn(t, line); !slices.Equal(got, []string{want}) {
				t.Errorf("%s names %q, want %q", line, got, want)
			}
		}
	}
}

func TestFileNameEndsWithBackslash(t *testing.T) {
	for line, want := range map[string][]string{
		`forge n1 from="C:\My Runs\"`:                                {`C:\My Runs\`},
		`forge n1 from="C:\temp\" servers=a,b`:                       {`C:\temp\`},
		`forge n1 from="D:\" ; forge n2 from="E:\";save "F:\a b"`:    {`D:\`, `E:\`, `F:\a b`},
		`forge n1 from="C:\é é\" ; write n1 set "é é" 1 ; save "\b"`: {`C:\é é\`, `\b`},
		`forge n1 from="C:\\My Runs\\"`:                              {`C:\My Runs\`},
	} {
		if got := filesIn(t, line); !slices.Equal(got, want) {
			t.Errorf("%s names %q, want %q", line, got, want)
		}
	}

	const want = `forge n1 from="D:\" ; step`
	if got, err := JoinLines(`forge n1 from="D:\" # why` + "\nstep"); got != want {
		t.Errorf("the pasted lines are %q, %v", got, err)
	}
}

func TestOtherTextsKeepTheirEscapes(t *testing.T) {
	for _, line := range []string{
		`write n1 set x "a\tb"`, `set save "a\n"`, `write n1 set draw "C:\Users"`, `save a ; write n1 set x "\n"`, `run until text:"a\tb"`,
		`note save "C:\temp"`, `step # save "C:\temp"`, `save C:\temp\a.rsc`,
	} {
		if got := EscapeFileNames(line).Text; got != line {
			t.Errorf("%s becomes %s", line, got)
		}
	}
}

func TestErrorsPointAtTheTypedLine(t *testing.T) {
	for line, word := range map[string]string{
		`save "C:\Users\é\a b.rsc" forec`:       "forec",
		`forge n1 from="C:\a\" ; crash n1 n1`:   "n1",
		`save "C:\a b" ; save "C:\Users\a b`:    `"C:\Users\a b`,
		`save "C:\a b" ; write n1 set x "C:\Q"`: `"C:\Q"`,
	} {
		_, err := EscapeFileNames(line).Parse(fileParser)
		wrong, ok := errors.AsType[*words.Error](err)
		want := len([]rune(line)) - len([]rune(word)) + 1
		if !ok || wrong.Column != want || wrong.Word != word {
			t.Errorf("%s: got %v, want %s at column %d", line, err, word, want)
		}
	}
}

func TestTypingAPathShowsNoError(t *testing.T) {
	for _, line := range []string{`save "C:\Users\me\x\My Runs\a.rsc" force`, `forge n1 from="C:\2024\My Runs\" servers=a`} {
		for cursor := range len(line) + 1 {
			if r := Complete(line, cursor, CompletionScope{Parser: fileParser}); r.Err != nil {
				t.Errorf("%s: %v", line[:cursor], r.Err)
			}
		}
	}
}

func TestCompletionAfterAPath(t *testing.T) {
	const path = `record "C:\Users\a b.rsc" ; save "C:\temp\a b" `
	scope := CompletionScope{Parser: fileParser}

	r := Complete(path+"force", len(path)+2, scope)
	if r.From != len(path) || r.To != len(path+"force") || len(r.Candidates) != 1 || r.Candidates[0].Text != "force" {
		t.Errorf("got %+v, want force at %d", r, len(path))
	}
	if want := `save "C:\\Users\\a b.rsc" ; save "C:\\temp\\a b"`; r.Standard != want {
		t.Errorf("the standard form is %s, want %s", r.Standard, want)
	}

	if r = Complete(path+"x", len(path)+1, scope); r.Err == nil || r.Err.Column != len(path)+1 {
		t.Errorf("got %v, want an error at column %d", r.Err, len(path)+1)
	}
}

// FuzzFileNames checks that a valid line stays valid, and that a line with escapes gets no more of them.
func FuzzFileNames(f *testing.F) {
	for _, line := range fileNameSeeds {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		escaped := EscapeFileNames(line)
		after, err := escaped.Parse(fileParser)
		before, refused := fileParser.Line(1, line)
		if refused == nil && len(after) != len(before) {
			t.Errorf("%q had %d commands, and now has %d: %v", line, len(before), len(after), err)
		}

		if again := EscapeFileNames(escaped.Text).Text; err == nil && again != escaped.Text {
			t.Errorf("%q becomes %q, and then %q", line, escaped.Text, again)
		}
	})
}
