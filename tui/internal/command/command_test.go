package command

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/grammar"
	"raftscope/internal/testing/golden"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/sm"
	"raftscope/tui/internal/theme"
)

var parser = Parser{Kinds: grammar.Kinds()}

func at(column int) grammar.Pos { return grammar.Pos{Line: 1, Column: column} }

func mustFilter(t *testing.T, text string) replay.Filter {
	t.Helper()
	c, err := cond.ParseFilter(1, text, cond.Scope{Kinds: grammar.Kinds()})
	if err != nil {
		t.Fatal(err)
	}
	return replay.Filter{Cond: c}
}

func TestEveryCommandPrintsItself(t *testing.T) {
	exec := cond.Ref{Form: cond.ByID, Kind: "exec", ID: 12}
	entry := cond.Ref{Form: cond.EntryAt, Kind: "entry", Node: "n2", Term: 2, Index: 5}
	all := []Command{
		Quit{}, Again{}, Solution{}, Save{File: "run.rsc"}, Save{File: "a b;c", Force: true}, Save{File: "force"},
		Draw{}, Draw{File: "a.svg"}, Draw{File: "a b.png", View: "logs", Force: true}, Draw{Force: true},
		GoTo{Place: Place{Form: AtTime, Time: 1318420 * 1000}}, GoTo{Place: Place{Form: AtEvent, Seq: 412}},
		GoTo{Place: Place{Form: ByTime, Time: sm.Time(-3200 * time.Microsecond)}}, GoTo{Place: Place{Form: ByTime, Time: 5}}, GoTo{Place: Place{Form: ByTime}},
		GoTo{Place: Place{Form: AtHome}}, GoTo{Place: Place{Form: AtEnd}}, GoTo{Place: Place{Form: AtTime}},
		Find{What: mustFilter(t, `kind:append writing or "a;b # c"`)}, Filter{}, Filter{What: mustFilter(t, "node:n2 append#57 slow>5ms not leader n1")},
		View{Name: "tree"}, View{Name: "logs"}, View{Name: "events"}, Root{Machine: exec}, Root{Machine: entry}, Select{Machine: entry},
		Undo{N: 1}, Undo{N: 3}, Redo{}, Branches{}, Branch{Number: 2}, Branch{Number: 2, Drop: true}, Diff{}, Diff{Number: 3}, With{Options: "net=1ms..2ms inflight=3"}, Share{}, Debug{},
		Save{File: "all", All: true, Force: true}, Notes{}, Notes{Number: 2}, Notes{Number: 2, Delete: true}, Notes{Number: 2, Text: `n1's “vote”; # "b"`},
		RunBack{Cond: cond.Leader{Node: "n1"}}, Changed{Node: "n2", Field: replay.FieldTerm},
		Theme{Name: "dark"}, Labels{}, Labels{Names: true}, Pace{}, Pace{PerSecond: 4}, Pace{Factor: 1}, Pace{Factor: FactorMin}, Pace{Factor: 2.5}, Zoom{}, Help{}, Help{About: KeysTopic}, Help{About: "write"}, Help{About: "filter"},
	}
	tried := map[string]bool{}
	for _, want := range all {
		text := want.String()
		tried[strings.Fields(text)[0]] = true
		tried[strings.Split(text, " until ")[0]] = true // run back has two words
		got, err := parser.Line(text)
		if err != nil || len(got) != 1 || !reflect.DeepEqual(unplaced(got[0]), want) {
			t.Errorf("%#v prints as %q, which parses to %#v, %v", want, text, got, err)
		}
	}
	for short, want := range map[string]string{
		"list": "view source", "bt": "view source", "bt exec#12": "print stack exec#12",
		"goroutines": "print goroutines leader", "goroutines n2": "print goroutines n2",
	} {
		tried[short] = true
		if got, err := parser.Line(short); err != nil || len(got) != 1 || got[0].String() != want {
			t.Errorf("%q parses to %v, %v, want %s", short, got, err, want)
		}
	}
	for _, v := range Verbs() {
		if !tried[v.Name] || !strings.HasPrefix(v.Usage, v.Name) || v.Doc == "" {
			t.Errorf("%+v: tried %t", v, tried[v.Name])
		}
	}
}

// unplaced returns a command without its position.
func unplaced(c Command) Command {
	v := reflect.New(reflect.TypeOf(c)).Elem()
	v.Set(reflect.ValueOf(c))
	v.FieldByName("Pos").SetZero()
	return v.Interface().(Command)
}

func TestNothingIsShadowed(t *testing.T) {
	theirs := map[string]bool{}
	for _, v := range grammar.Verbs() {
		theirs[v.Name] = true
	}
	for _, v := range Verbs() {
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
		got, err := parser.Line(line)
		if err != nil || len(got) != len(want) {
			t.Errorf("%q: %v, %v", line, got, err)
			continue
		}
		for i, c := range want {
			_, keepsParser := c.(grammar.Deferred)
			if keepsParser && got[i].String() != c.String() || !keepsParser && !reflect.DeepEqual(got[i], Command(c)) {
				t.Errorf("%q: %#v, want %#v", line, got[i], c)
			}
		}
	}
}

func TestLine(t *testing.T) {
	p1318 := Place{Form: AtTime, Time: 1318 * 1000 * 1000}
	for _, tt := range []struct {
		text string
		want []Command
	}{
		{"", nil}, {" ; ;; # quit", nil},
		{"goto 1.318s", []Command{GoTo{at(1), p1318}}}, {"goto 1318ms", []Command{GoTo{at(1), p1318}}}, {"goto 1.318", []Command{GoTo{at(1), p1318}}},
		{"goto 412", []Command{GoTo{at(1), Place{Form: AtEvent, Seq: 412}}}}, {"goto event 412", []Command{GoTo{at(1), Place{Form: AtEvent, Seq: 412}}}},
		{"goto −3.2ms", []Command{GoTo{at(1), Place{Form: ByTime, Time: -3_200_000}}}},
		{"step 3 ; zoom; note a ; quit # b", []Command{grammar.Step{Pos: at(1), N: 3}, Zoom{at(10)}, grammar.Note{Pos: at(16), Text: "a ; quit # b"}}},
		{`filter text:"a;b" ; view 5;quit`, []Command{Filter{at(1), mustFilter(t, `text:"a;b"`)}, View{at(21), "events"}, Quit{at(28)}}},
		{"filter # nothing", []Command{Filter{Pos: at(1)}}},
		{"help keys ; pace max", []Command{Help{at(1), KeysTopic}, Pace{Pos: at(13)}}},
		{"zoom ; cluster nodes=5", nil}, // checked below: cluster can follow a command of the cockpit
	} {
		got, err := parser.Line(tt.text)
		if tt.text == "zoom ; cluster nodes=5" {
			if err != nil || len(got) != 2 {
				t.Errorf("%q: %v, %v", tt.text, got, err)
			}
			continue
		}
		if err != nil || !reflect.DeepEqual(got, tt.want) {
			t.Errorf("%q: %#v, %v; want %#v", tt.text, got, err, tt.want)
		}
	}
}

func TestErrors(t *testing.T) {
	for _, tt := range []struct {
		text    string
		column  int
		message string
	}{
		{"fliter kind:append", 1, `unknown word "fliter". Did you mean "filter"?`},
		{"wirte leader set x 1", 1, `unknown word "wirte". Did you mean "write"?`},
		{"é ; quit", 1, `got "é", expected a command (help lists them)`},
		{"step x ; quit now", 6, `got "x", expected a machine like exec@1 or a number of steps from 1 to 1000000`},
		{"step ; quit now ; step x", 13, `got "now", expected nothing more`},
		{"step ; zzz ; step x", 8, `got "zzz"`},
		{"goto", 5, "got nothing, expected a time like 1.318s, a distance like -5ms, the number of an"},
		{"goto hom", 6, `unknown word "hom". Did you mean "home"?`},
		{"goto #412", 5, "got nothing, expected a time like 1.318s, a distance like -5ms, the number of an"}, {"goto event 0", 12, "the number of an event from 1"}, {`goto "5ms"`, 6, "a time"},
		{"goto 1h junk", 9, `got "junk", expected nothing more`},
		{"save", 5, "got nothing, expected a file name"}, {"save force", 6, `got "force", expected a file name, like run.rsc`}, {`save ""`, 6, `got "", expected a file name, like run.rsc`}, {"save a forced", 8, `got "forced", expected all, force or nothing more`},
		{"draw dark", 6, `got "dark", expected tree, messages, logs or a file that ends in .svg or .png`}, {"draw log", 6, `Did you mean "logs"?`}, {"draw a.svg events", 12, `got "events", expected tree, logs, messages, force or nothing more`}, {"draw logs a.svg", 11, `got "a.svg", expected force or nothing more`},
		{`save "a`, 6, "closing double quote"},
		{"find", 5, "got nothing, expected a condition like kind:append, or text to find"}, {"step ; find  node:n77", 19, "a node"}, {"find kind:append (a", 20, `got nothing, expected "and", "or" or a closing parenthesis`},
		{"filter kind:apend", 13, `unknown word "apend". Did you mean "append"?`},
		{"view sequence", 6, "the name or number of a view: one of tree, logs, messages, time, events"}, {"view 7", 6, "view"},
		{"root exec", 6, `got "exec", expected a machine like exec#57, exec@last, exec@3, append@n2,`}, {"select entry n2", 14, "NODE:TERM/INDEX"}, {"root exec#1 append#2", 13, `got "append#2", expected nothing more`},
		{"theme drak", 7, `unknown word "drak". Did you mean "dark"?`}, {"pace 0", 6, `got "0", expected 1 to 1000 steps per second, 0.0001x to 1000x of real time, or max`}, {"pace", 5, "or max"},
		{"pace 0x", 6, "0.0001x to"}, {"pace 1001x", 6, "to 1000x"}, {"pace -1x", 6, "real time"}, {"pace NaNx", 6, "real time"}, {"pace 1e2x", 6, "real time"},
		{"pace 0.5", 6, "real time"}, {"pace x", 6, "real time"}, {"pace 1.2.3x", 6, "real time"},
		{"zoom x", 6, `got "x", expected nothing more`}, {"help wrte", 6, `unknown word "wrte". Did you mean "write"?`}, {"help write now", 12, `got "now", expected nothing more`},
		{"quit\x1b", 5, "control character"}, {`"quit"`, 1, "a command"}, {`qu"it"`, 3, "a space before the double quote"},
	} {
		got, err := parser.Line(tt.text)
		var e *words.Error
		if !errors.As(err, &e) || e.Column != tt.column || !strings.Contains(e.Message(), tt.message) || got != nil {
			t.Errorf("%q: %v, %v; want column %d and %q", tt.text, got, err, tt.column, tt.message)
		}
	}
}

func TestParsePlace(t *testing.T) {
	for text, want := range map[string]Place{
		"#412": {Form: AtEvent, Seq: 412}, " # 7 ": {Form: AtEvent, Seq: 7}, "1.5s": {Form: AtTime, Time: 1_500_000_000}, "end": {Form: AtEnd},
		" event 9 ": {Form: AtEvent, Seq: 9}, "+2ms": {Form: ByTime, Time: 2_000_000},
	} {
		if got, err := ParsePlace(text); err != nil || got != want {
			t.Errorf("%q: %+v, %v; want %+v", text, got, err, want)
		}
	}
	for text, column := range map[string]int{"": 1, "#": 1, "#x": 2, "5s ; 6s": 4, "5s 6s": 4, "x\x00": 2} {
		_, err := ParsePlace(text)
		var e *words.Error
		if !errors.As(err, &e) || e.Column != column {
			t.Errorf("%q: %v, want column %d", text, err, column)
		}
	}
}

func TestThemesAreThoseOfTheScreen(t *testing.T) {
	var got []string
	for _, th := range Themes() {
		got = append(got, th.Name)
	}
	if !slices.Equal(got, theme.Names()) {
		t.Errorf("%v, want %v", got, theme.Names())
	}
}

func TestJoin(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "step": "step", "step\nstep 2\n": "step ; step 2", "# a scenario\r\n\r\n  cluster nodes=3 ;  # five\r\nstep": "cluster nodes=3 ; step",
		"step\nnote a # b": "step ; note a # b", `write leader set x "a # b"` + "\nstep": `write leader set x "a # b" ; step`,
	} {
		if got, err := Join(text); err != nil || got != want {
			t.Errorf("%q: %q, %v; want %q", text, got, err, want)
		}
	}
	for text, line := range map[string]int{"step\nnote a\n\nstep": 2, "write leader set x \"a\nstep": 1} {
		_, err := Join(text)
		var e *words.Error
		if !errors.As(err, &e) || e.Line != line {
			t.Errorf("%q: %v, want line %d", text, err, line)
		}
	}
}

// TestSplitIsTheGrammars checks that Split finds as many commands as the grammar.
func TestSplitIsTheGrammars(t *testing.T) {
	for _, line := range golden.Lines(t) {
		checkSplit(t, line)
	}
	for line, want := range map[string]string{
		`a "b;c" ; d # e ; f`: `[0:8 [a "b;c"]] [9:12 [d] comment 12]`, `x="a ; b`: `[0:8 [x="a ; b open]]`, "a#b;": `[0:3 [a#b]] [4:4 []]`,
		` note  a ; b `: `[0:13 [note a ; b]]`, `"\";" ;`: `[0:6 ["\";"]] [7:7 []]`, "": "[0:0 []]",
	} {
		if got := shown(Split(line)); got != want {
			t.Errorf("%q: %s, want %s", line, got, want)
		}
	}
}

func shown(all []Span) string {
	var out []string
	for _, s := range all {
		var ws []string
		for _, w := range s.Words {
			if w.Open {
				w.Text += " open"
			}
			ws = append(ws, w.Text)
		}
		text := fmt.Sprintf("%d:%d %v", s.From, s.To, ws)
		if s.Comment >= 0 {
			text += fmt.Sprintf(" comment %d", s.Comment)
		}
		out = append(out, "["+text+"]")
	}
	return strings.Join(out, " ")
}

func checkSplit(t *testing.T, line string) {
	t.Helper()
	spans, n := Split(line), 0
	for i, s := range spans {
		if len(s.Words) > 0 {
			n++
		}
		if i > 0 && s.From != spans[i-1].To+1 {
			t.Errorf("%q: %+v", line, spans)
		}
	}
	if all, err := grammar.ParseLine(1, line); err == nil && len(all) != n {
		t.Errorf("%q: %d commands, split into %d", line, len(all), n)
	}
}

func FuzzLine(f *testing.F) {
	for _, s := range []string{"goto 5 ; filter a b ; note x", `find "a;b" ; step`, "save x force", "help run", "select entry n1:2/3 ; root exec@last", "filter not (a or kind:append) # c", "\xff\x1b", "note ; filter a", "note # a", "note;a"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, line string) {
		checkSplit(t, line)
		all, err := parser.Line(line)
		if err != nil {
			var e *words.Error
			if !errors.As(err, &e) || e.Column < 1 || e.Column > len([]rune(line))+1 || words.CheckLine(1, err.Error()) != nil {
				t.Errorf("%q: %v", line, err)
			}
			return
		}
		for _, c := range all {
			text := c.String()
			again, err := parser.Line(text)
			if len(text) < words.LineBytesMax && (err != nil || len(again) != 1 || !reflect.DeepEqual(unplaced(again[0]), unplaced(c))) {
				t.Errorf("%q prints as %q, which parses to %#v, %v", line, text, again, err)
			}
		}
	})
}

// TestNodesOfARun checks that names and members are known before the nodes have started.
func TestNodesOfARun(t *testing.T) {
	for nodes := 1; nodes <= grammar.NodesMax; nodes++ {
		for others := range nodes {
			for voters := range nodes - others + 1 {
				c := grammar.DefaultCluster()
				c.Nodes, c.Voters, c.Nonvoters = nodes, voters, others
				tl := replay.NewTimeline()
				if err := tl.Append([]sm.Event{{Seq: 1, Type: sm.Command, Text: c.String()}}); err != nil {
					t.Fatal(err)
				}
				if got := ParserOf(tl).Nodes; !slices.Equal(got, c.NodeNames()) {
					t.Errorf("%s: the prompt knows %v", c, got)
				}
				v, o := c.Members()
				if m := tl.View().Cluster(); m == nil || !slices.Equal(m.Voters, v) || !slices.Equal(m.Others, o) {
					t.Errorf("%s: the members are %v", c, tl.View().Cluster())
				}
			}
		}
	}
}
