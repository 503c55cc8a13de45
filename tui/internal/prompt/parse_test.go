package prompt

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/theme"
)

func TestThemesAreThoseOfTheScreen(t *testing.T) {
	got := words.Texts(themes)
	if !slices.Equal(got, theme.Names()) {
		t.Errorf("%v, want %v", got, theme.Names())
	}
}

func TestJoin(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "step": "step", "step\nstep 2\n": "step ; step 2", "# a scenario\r\n\r\n  cluster nodes=3 ;  # five\r\nstep": "cluster nodes=3 ; step",
		"step\nnote a # b": "step ; note a # b", `write leader set x "a # b"` + "\nstep": `write leader set x "a # b" ; step`,
	} {
		if got, err := JoinLines(text); err != nil || got != want {
			t.Errorf("%q: %q, %v; want %q", text, got, err, want)
		}
	}
	for text, line := range map[string]int{"step\nnote a\n\nstep": 2, "write leader set x \"a\nstep": 1} {
		_, err := JoinLines(text)
		var e *words.Error
		if !errors.As(err, &e) || e.Line != line {
			t.Errorf("%q: %v, want line %d", text, err, line)
		}
	}
}

// TestSplitIsTheGrammars checks that SplitLine finds as many commands as the grammar.
func TestSplitIsTheGrammars(t *testing.T) {
	tier.Slow(t)
	for _, line := range golden.Lines(t) {
		checkSplit(t, line)
	}
	for line, want := range map[string]string{
		`a "b;c" ; d # e ; f`: `[0:8 [a "b;c"]] [9:12 [d] comment 12]`, `x="a ; b`: `[0:8 [x="a ; b open]]`, "a#b;": `[0:3 [a#b]] [4:4 []]`,
		` note  a ; b `: `[0:13 [note a ; b]]`, `"\";" ;`: `[0:6 ["\";"]] [7:7 []]`, "": "[0:0 []]",
	} {
		if got := shownCommand(SplitLine(line)); got != want {
			t.Errorf("%q: %s, want %s", line, got, want)
		}
	}
}

func shownCommand(all []CommandSpan) string {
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
	spans, n := SplitLine(line), 0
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

func FuzzSplit(f *testing.F) {
	for _, s := range []string{"goto 5 ; filter a b ; note x", `find "a;b" ; step`, "save x force", "help run", "select entry n1:2/3 ; root exec@last", "filter not (a or kind:append) # c", "\xff\x1b", "note ; filter a", "note # a", "note;a"} {
		f.Add(s)
	}
	for _, s := range fileNameSeeds {
		f.Add(s)
	}
	f.Fuzz(checkSplit)
}
