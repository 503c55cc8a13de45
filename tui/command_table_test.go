package tui

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/search"
)

func promptParser() grammar.Parser {
	return grammar.Parser{Kinds: grammar.Kinds(), More: cockpitVerbs().syntax()}
}

// argumentsOf returns what a line with one command gives to the handler, and how the command prints.
func argumentsOf(t *testing.T, line string) (args any, text string) {
	t.Helper()
	all, err := promptParser().Line(1, line)
	if err != nil || len(all) != 1 {
		t.Fatalf("%q parses to %v, %v", line, all, err)
	}
	return callOf(all[0]).with, all[0].String()
}

func TestEveryCommandPrintsItself(t *testing.T) {
	exec := cond.Ref{Form: cond.ByID, Kind: "exec", ID: 12}
	entry := cond.Ref{Form: cond.EntryAt, Kind: "entry", Node: "n2", Term: 2, Index: 5}
	first := grammar.Pos{Line: 1, Column: 1}
	const sought, filter = `kind:append writing or "a;b # c"`, `node:n2 append#57 slow>5ms not leader n1 text:"a;b"`
	tried := map[string]bool{}
	for line, want := range map[string]any{
		"quit": nil, "again": nil, "solution": nil, "redo": nil, "branches": nil, "share": nil, "debug": nil, "reverse-continue": nil,
		"save run.rsc": debugger.SaveRequest{File: "run.rsc"}, `save "a b;c" force`: debugger.SaveRequest{File: "a b;c", Force: true},
		`save "force"`: debugger.SaveRequest{File: "force"}, `save "all" all force`: debugger.SaveRequest{File: "all", All: true, Force: true},
		"why": prompt.WhyQuestion{}, "why so slow": prompt.WhyQuestion{Topic: prompt.Slowness, Words: []string{"so", "slow"}},
		"why did n1 not win": prompt.WhyQuestion{Topic: prompt.LostElection, Words: []string{"did", "n1", "not", "win"}},
		"draw":               prompt.DrawArgs{}, "draw a.svg": prompt.DrawArgs{File: "a.svg"}, "draw force": prompt.DrawArgs{Force: true},
		`draw "a b.png" logs force`: prompt.DrawArgs{File: "a b.png", View: "logs", Force: true},
		"report":                    prompt.ReportArgs{}, "report force": prompt.ReportArgs{Force: true}, `report "a b.md" force`: prompt.ReportArgs{File: "a b.md", Force: true},
		"goto home":      prompt.MomentArgs{Form: prompt.AtHome},
		"find " + sought: search.Query{Filter: mustFilter(t, sought)}, "filter " + filter: mustFilter(t, filter), "filter": replay.Filter{},
		"view tree": 1, "view logs": 2, "view events": 5, "view 5": 5,
		"root exec#12": exec, "root entry n2:2/5": entry, "select entry n2:2/5": entry,
		"undo": grammar.Undo{Pos: first, N: 1}, "undo 3": grammar.Undo{Pos: first, N: 3},
		"branch 2": prompt.BranchArgs{Number: 2}, "branch 2 drop": prompt.BranchArgs{Number: 2, Drop: true},
		"zoom": prompt.ZoomArgs{}, "zoom all": prompt.ZoomArgs{IsAll: true},
		"zoom 41 43.5s": prompt.ZoomArgs{From: prompt.MomentArgs{Form: prompt.AtTime, Time: 41e9}, To: prompt.MomentArgs{Form: prompt.AtTime, Time: 43.5e9}},
		"diff":          0, "diff 3": 3, "with net=1ms..2ms inflight=3": "net=1ms..2ms inflight=3",
		"notes": prompt.NotesArgs{}, "notes 2": prompt.NotesArgs{Number: 2}, "notes 2 delete": prompt.NotesArgs{Number: 2, Delete: true},
		`notes 2 edit "n1's “vote”; # \"b\""`: prompt.NotesArgs{Number: 2, Text: `n1's “vote”; # "b"`},
		"run back until leader n1":            cond.Leader{Node: "n1"}, "changed n2 term": changeTarget{node: "n2", field: replay.FieldTerm},
		"theme dark": prompt.ThemeName("dark"), "labels words": prompt.LabelSetting(false), "labels names": prompt.LabelSetting(true),
		"pace max": prompt.Pace{}, "pace 4": prompt.Pace{PerSecond: 4}, "pace 1x": prompt.Pace{Factor: 1},
		"pace 0.0001x": prompt.Pace{Factor: prompt.FactorMin}, "pace 2.5x": prompt.Pace{Factor: 2.5},
		"help": "", "help KEYS": prompt.KeysTopic, "help keys": prompt.KeysTopic, "help paper": "paper", "help write": "write", "help filter": "filter",
	} {
		tried[firstWord(line)] = true
		tried[strings.Split(line, " until ")[0]] = true // run back has two words
		if got, text := argumentsOf(t, line); text != line || !reflect.DeepEqual(got, want) {
			t.Errorf("%q prints as %q, and has %#v, want %#v", line, text, got, want)
		}
	}
	for short, want := range map[string]string{
		"list": "view source", "bt": "view source", "bt exec#12": "print stack exec#12",
		"goroutines": "print goroutines leader", "goroutines n2": "print goroutines n2",
	} {
		tried[short] = true
		if _, got := argumentsOf(t, short); got != want {
			t.Errorf("%q parses to %s, want %s", short, got, want)
		}
	}
	for _, v := range cockpitVerbs() {
		if !tried[v.name] || v.help == "" {
			t.Errorf("%+v: tried %t", v, tried[v.name])
		}
	}
}

func TestPlacesOfGoto(t *testing.T) {
	for want, texts := range map[prompt.MomentArgs][]string{
		{Form: prompt.AtTime, Time: 1_318_000_000}: {"1.318s", "1318ms", "1.318", "#1.318s"},
		{Form: prompt.AtTime}:                      {"0s"},
		{Form: prompt.AtEvent, Seq: 412}:           {"412", " event 412 ", "#412", " # 412 "},
		{Form: prompt.ByTime, Time: -3_200_000}:    {"-3.2ms", "−3.2ms"},
		{Form: prompt.ByTime, Time: 5}:             {"+5ns"},
		{Form: prompt.ByTime}:                      {"+0s"},
		{Form: prompt.AtEnd}:                       {"end", "end # 5"},
	} {
		for _, text := range texts {
			if got, _ := argumentsOf(t, prompt.WithoutNumberSign("goto "+text)); got != want {
				t.Errorf("%q: %+v, want %+v", text, got, want)
			}
		}
	}
	for text, column := range map[string]int{"": 5, "#": 5, "#x": 7, "5s ; 6s": 11, "5s 6s": 9, "x\x00": 7} {
		_, err := promptParser().Line(1, prompt.WithoutNumberSign("goto "+text))
		if e, ok := errors.AsType[*words.Error](err); !ok || e.Column != column {
			t.Errorf("%q: %v, want column %d", text, err, column)
		}
	}
}

func TestCommandsOfALine(t *testing.T) {
	for line, want := range map[string][]string{
		"": nil, " ; ;; # quit": nil,
		"step 3 ; zoom; note a ; quit # b": {"1 step 3", "10 zoom", "16 note a ; quit # b"},
		`filter text:"a;b" ; view 5;quit`:  {`1 filter text:"a;b"`, "21 view 5", "28 quit"},
		"filter # nothing":                 {"1 filter"},
		"help keys ; pace max":             {"1 help keys", "13 pace max"},
		"zoom ; cluster nodes=5":           {"1 zoom", "8 cluster nodes=5"},
	} {
		all, err := promptParser().Line(1, line)
		var got []string
		for _, c := range all {
			got = append(got, fmt.Sprint(c.Position().Column, c))
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%q: %q, %v; want %q", line, got, err, want)
		}
	}
}

func mustFilter(t *testing.T, text string) replay.Filter {
	t.Helper()
	c, err := cond.ParseFilter(1, text, cond.Scope{Kinds: grammar.Kinds()})
	if err != nil {
		t.Fatal(err)
	}
	return replay.Filter{Cond: c}
}

// unplaced returns a command without its position.
func unplaced(c grammar.Command) grammar.Command {
	v := reflect.New(reflect.TypeOf(c)).Elem()
	v.Set(reflect.ValueOf(c))
	v.FieldByName("Pos").SetZero()
	return v.Interface().(grammar.Command)
}

func TestNothingIsShadowed(t *testing.T) {
	tier.Slow(t)
	theirs := map[string]bool{}
	for _, v := range grammar.Verbs() {
		theirs[v.Name] = true
	}
	for _, v := range cockpitVerbs().syntax() {
		if theirs[v.Name] {
			t.Errorf("%s is a command of the grammar", v.Name)
		}
	}
	// Lines from scenarios and the documentation mean the same at the prompt.
	lines := golden.Lines(t)
	if len(lines) < 300 {
		t.Fatalf("only %d lines", len(lines))
	}
	for _, line := range lines {
		want, err := grammar.ParseLine(1, line)
		if err != nil {
			continue // an example of an error
		}
		got, err := promptParser().Line(1, line)
		if err != nil || len(got) != len(want) {
			t.Errorf("%q: %v, %v", line, got, err)
			continue
		}
		for i, c := range want {
			_, keepsParser := c.(grammar.Deferred)
			if keepsParser && got[i].String() != c.String() || !keepsParser && !reflect.DeepEqual(got[i], c) {
				t.Errorf("%q: %#v, want %#v", line, got[i], c)
			}
		}
	}
}

func TestErrorsOfCommands(t *testing.T) {
	for _, tt := range []struct {
		text    string
		column  int
		message string
	}{
		{"fliter kind:append", 1, `unknown word "fliter". Did you mean "filter"?`},
		{"wirte leader set x 1", 1, `unknown word "wirte". Did you mean "write"?`},
		{"é ; quit", 1, `got "é", expected a command (help lists them)`},
		{"step x ; quit now", 6, `got "x", expected an operation like exec@1 or a number of steps from 1 to 1000000`},
		{"step ; quit now ; step x", 13, `got "now", expected nothing more`},
		{"step ; zzz ; step x", 8, `got "zzz"`},
		{"goto", 5, "got nothing, expected a time like 1.318s, a distance like -5ms, the number of an"},
		{"goto hom", 6, `unknown word "hom". Did you mean "home"?`},
		{"goto #412", 5, "got nothing, expected a time like 1.318s, a distance like -5ms, the number of an"}, {"goto event 0", 12, "the number of an event from 1"}, {`goto "5ms"`, 6, "a time"},
		{"goto 1h junk", 9, `got "junk", expected nothing more`},
		{"save --force", 6, "put ./ before it"}, {"save -f a.rsc", 6, "put ./ before it"}, {"draw -o.svg", 6, "put ./ before it"}, {"report -o.md", 8, "put ./ before it"},
		{"save", 5, "got nothing, expected a file name"}, {"save force", 6, `got "force", expected a file name, like run.rsc`}, {`save ""`, 6, `got "", expected a file name, like run.rsc`}, {"save a forced", 8, `got "forced", expected all, force or nothing more`},
		{"report a.rsc", 8, "expected a file that ends in .md"}, {"draw dark", 6, `got "dark", expected tree, messages, logs or a file that ends in .svg or .png`}, {"draw log", 6, `Did you mean "logs"?`}, {"draw a.svg events", 12, `got "events", expected tree, logs, messages, force or nothing more`}, {"draw logs a.svg", 11, `got "a.svg", expected force or nothing more`},
		{`save "a`, 6, "closing double quote"},
		{"find", 5, "got nothing, expected a condition like kind:append, or text to find"}, {"step ; find  node:n77", 19, "a node"}, {"find kind:append (a", 20, `got nothing, expected "and", "or" or a closing parenthesis`},
		{"filter kind:apend", 13, `unknown word "apend". Did you mean "append"?`},
		{"view sequence", 6, "the name or number of a view: one of tree, logs, messages, time, events"}, {"view 7", 6, "view"},
		{"root exec", 6, `got "exec", expected an operation like exec#57, exec@last, exec@3, append@n2,`}, {"select entry n2", 14, "NODE:TERM/INDEX"}, {"root exec#1 append#2", 13, `got "append#2", expected nothing more`},
		{"theme drak", 7, `unknown word "drak". Did you mean "dark"?`}, {"pace 0", 6, `got "0", expected 1 to 1000 steps per second, 0.0001x to 1000x of real time, or max`}, {"pace", 5, "or max"},
		{"pace 0x", 6, "0.0001x to"}, {"pace 1001x", 6, "to 1000x"}, {"pace -1x", 6, "real time"}, {"pace NaNx", 6, "real time"}, {"pace 1e2x", 6, "real time"},
		{"pace 0.5", 6, "real time"}, {"pace x", 6, "real time"}, {"pace 1.2.3x", 6, "real time"},
		{"zoom x", 6, `got "x", expected the start of a range like 41s, or all`}, {"zoom 1s -2s", 9, `expected the end of the range`},
		{"zoom all 2s", 10, `got "2s", expected nothing more`}, {"help wrte", 6, `unknown word "wrte". Did you mean "write"?`}, {"help write now", 12, `got "now", expected nothing more`},
		{"quit\x1b", 5, "control character"}, {`"quit"`, 1, "a command"}, {`qu"it"`, 3, "a space before the double quote"},
	} {
		got, err := promptParser().Line(1, tt.text)
		var e *words.Error
		if !errors.As(err, &e) || e.Column != tt.column || !strings.Contains(e.Message(), tt.message) || got != nil {
			t.Errorf("%q: %v, %v; want column %d and %q", tt.text, got, err, tt.column, tt.message)
		}
	}
}

func FuzzLine(f *testing.F) {
	for _, s := range []string{"goto 5 ; filter a b ; note x", `find "a;b" ; step`, "save x force", "help run", "select entry n1:2/3 ; root exec@last", "filter not (a or kind:append) # c", "\xff\x1b", "note ; filter a", "note # a", "note;a"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, line string) {
		all, err := promptParser().Line(1, line)
		if err != nil {
			var e *words.Error
			if !errors.As(err, &e) || e.Column < 1 || e.Column > len([]rune(line))+1 || words.CheckLine(1, err.Error()) != nil {
				t.Errorf("%q: %v", line, err)
			}
			return
		}
		for _, c := range all {
			text := c.String()
			again, err := promptParser().Line(1, text)
			if len(text) < words.LineBytesMax && (err != nil || len(again) != 1 || !reflect.DeepEqual(unplaced(again[0]), unplaced(c))) {
				t.Errorf("%q prints as %q, which parses to %#v, %v", line, text, again, err)
			}
		}
	})
}

// completed returns the completions at the end of a line, and the texts of the candidates.
func completed(line string) (r prompt.Completions, texts []string) {
	r = prompt.Complete(line, len(line), prompt.CompletionScope{Parser: threeNodes()})
	for _, c := range r.Candidates {
		texts = append(texts, c.Text)
	}
	return r, texts
}

func TestCompletionOfCommands(t *testing.T) {
	for _, tt := range []struct{ line, want, hint string }{
		{"filter ki", "kind:", "a condition, or text to search for"}, {"filter lead", "", ""}, {"filter kind:append wri", "", ""}, {"find node:n", "n1 n2 n3", ""},
		{"theme ", "auto dark light none", ""}, {"view ", "tree logs messages time events source", ""}, {"help KE", "KEYS", ""}, {"help wri", "write", ""},
		{"goto ", "event home end", ""}, {"pace ", "1x 0.01x 10x max", "1 to 1000 steps per second, 0.0001x to 1000x of real time, or max"}, {"save ", "", "a file name, like run.rsc"}, {"save a ", "all force", ""},
		{"draw ", "tree logs messages force", ""}, {"draw a.svg ", "tree logs messages force", ""}, {"draw a.svg logs ", "force", ""},
		{"fi", "finish find filter", ""}, {"run ", "back until timeout=", ""}, {"help trunc", "truncate", ""}, {"QUI", "quit", ""},
	} {
		r, got := completed(tt.line)
		if strings.Join(got, " ") != tt.want || r.Hint != cmp.Or(tt.hint, r.Hint) {
			t.Errorf("%q: %v and the hint %q, want %s", tt.line, got, r.Hint, tt.want)
		}
	}
	for line, want := range map[string]string{"view sequ": "the name or number of a view", "zoom ; goto 1.5x": "a time"} {
		r, got := completed(line)
		lastWord := strings.LastIndex(line, " ") + 2
		if r.Err == nil || r.Err.Column != lastWord || !strings.Contains(r.Err.Message(), want) || got != nil || r.Free {
			t.Errorf("%q: %+v, want %q", line, r, want)
		}
	}
}

// No prefix of a valid line is wrong, and a candidate leads to the rest of each word, unless it is free text.
func TestEveryWordOfACommandIsCompleted(t *testing.T) {
	tier.Slow(t)
	for _, line := range []string{
		"quit", "save run.rsc force", "draw a.svg messages force", "draw logs", "goto 1.318s", "goto event 412", "goto home", "goto end", "goto -3.2ms", "find kind:append writing", "find lost",
		`filter kind:append (node:n2 or state:writing) text:"a b"`, "filter leader n1 and not kind:entry", "view tree", "view logs", "view 6", "root exec@last", "select entry n2:1/3",
		"theme light", "labels names", "pace max", "pace 20", "zoom", "help KEYS", "help write", "help filter", "filter ; step 3 ; zoom",
	} {
		for at, next := range line + " " {
			r, texts := completed(line[:at])
			leads := func(text string) bool { return r.From+len(text) > at && strings.HasPrefix(line[r.From:], text) }
			continues := r.Free || strings.ContainsRune(" ;)", next) || slices.ContainsFunc(texts, leads)
			if r.Err != nil || !continues {
				t.Errorf("%q of %q: %v, %v", line[:at], line, r.Err, texts)
			}
		}
	}
}

func TestHelpBeginsWithCommandsThatWork(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader", "advance 300ms")
	first := []string{
		"write leader set x 1", "break commit", "continue", "delay disk n2 by=50ms", "cut n1 | n2 n3", "crash leader", "undo",
		"note n2 lags here", "save run.rsc", "goto -100ms", "with disk=10ms",
	}
	c.command("help")
	c.shows(first...)
	c.keys("G").shows("corrupt, disk-queue, forge, address")
	for _, v := range append(grammar.Verbs(), cockpitVerbs().syntax()...) {
		c.keys("esc").submit("help " + v.Name)
		c.shows(v.Doc[:min(len(v.Doc), 30)])
	}
	c.keys("esc")
	for _, line := range first {
		if c.command(line); c.complains() {
			t.Errorf("%s: %s", line, c.message())
		}
	}
}
