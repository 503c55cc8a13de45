package prompt

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// run returns a scope for a run with two pending appends. The one on n2 is held.
func run(t testing.TB) CompletionScope {
	t.Helper()
	c := recordertest.NewCluster()
	for range 3 {
		c.Write()
	}
	exec := c.Born("exec", "n1", 1, "", "4", "set x 1")
	held := c.Born("append", "n2", 1, "pending", "", "5..5")
	c.Attr(held, "held", 1)
	c.AttrText(held, "held-by", "hand")
	c.Born("append", "n3", 1, "writing", "", "5..5\x1b[2J")
	c.Wait(time.Millisecond)
	c.AttrText(exec, "told", "ok")
	tl := timelinetest.Of(t, c.Events)
	return CompletionScope{Parser: ParserOf(tl, zoom), View: tl.View(), Breaks: []NumberedItem{{2, "kind:append"}, {14, "leader"}}, Rules: []NumberedItem{{3, "hold append n2"}}}
}

// TestComplete checks candidates. The cursor is at |. If a list ends in a dot, there must be no
// more candidates.
func TestComplete(t *testing.T) {
	s := run(t)
	held, going := "append#"+id(t, s, "append@n2"), "append#"+id(t, s, "append@n3")
	for _, tt := range []struct{ line, want, hint string }{
		{"wr|", "write .", "a command (help lists them)"},
		{"write | set x 1", "leader n1 n2 n3 .", "leader or a node: one of n1, n2, n3"},
		{"write leader |", "set del incr add cas append .", "one of set, del, incr, add, cas, append"},
		{"write leader set |", "x key3 key2 key1 .", ""}, {"write leader set x wa|", "", "the new value"}, {"write leader set x 1 |", "wait retry x2 size= timeout= .", ""},
		{"watch n2 |", "role term vote leader last commit applied snapshot .", "a field (raft's names, like commitIndex, work too)"},
		{"read n2 get x |", "wait retry stale .", ""},
		{"step 3 ; cras|", "crash .", ""}, {"step 3;|", "run write read", "a command (help lists them)"},
		{"run until le|", "leader .", ""}, {"run until (lea|)", "leader .", ""}, {"run until leader|", "", ""}, {"run until commit n|", "n1 n2 n3 .", ""},
		{"run until commit n1|", "", ""}, {"run until commit n1>|", ">= .", ""}, {"run time|out=5s", "timeout .", ""},
		{"expect append@n2 |", "start pending writing DONE FAILED .", "a state of append: one of start, pending, writing, DONE, FAILED"}, {"expect append@n2 pen|", "pending .", ""},
		{"break kind:app|", "apply append append-rpc append-follower .", ""}, {"break kind:append state:wri|", "writing .", ""}, {"break kind:exec state:wri|", "", ""},
		{"break move:pend|", "pending> .", ""}, {"break move:pending>wri|", "writing .", ""}, {"break type:f|", "fail .", ""}, {"break node:|", "n1 n2 n3 .", ""},
		{"break leader |", "n1 n2 n3 and or once ignore= .", ""}, {"break leader once |", "ignore= .", ""}, {"break leader ignore=1 |", "once .", ""},
		{"fail append n1 with=E|", "EIO ENOSPC EROFS ECONNRESET ETIMEDOUT .", "an error: one of EIO, ENOSPC, EROFS, ECONNRESET, ETIMEDOUT"}, {"fail append n1 |", "with= after wrote= skip= count= p= .", ""},
		{"hold |", going + " " + held + " append@n3 append@n2 message append-rpc", "an operation like append#57, or a kind of operation"},
		{"release |", held + " append@n2 all", ""}, {"drop |", "message", ""}, {"hold append-rpc n1|", "", ""}, {"hold append-rpc n1>|", "all n2 n3 .", ""},
		{"hold append@|", "append@n3 append@n2 append@last append@n1 .", ""}, {"hold append#|", going + " " + held + " .", ""},
		{"finish |", "exec#" + id(t, s, "exec@last"), ""}, {"finish append@|", "append@n3 append@n2 append@n1 append@last .", ""},
		{"enable |", "2 14 .", "the number of a breakpoint from 1 to 1000000"}, {"delete |", "2 14 all .", ""}, {"clear |", "3 all .", ""},
		{"print t|", "tree .", ""}, {"print tree exec@last --mo|", "--moves .", ""}, {"print tree exec@last --kind exec,en|", "entry .", ""}, {"print logs |", "--views .", ""},
		{"cluster nodes=|", "3 1 9 .", ""}, {"client calls=|", "1 1000000 .", ""}, {"cluster Heart|", "HeartbeatTimeout= .", ""}, {"cluster quiet=|", "on off .", ""}, {"cluster LogLevel=W|", "WARN .", ""},
		{"step ; cluster nod|", "", ""}, {"zoom ; cluster nod|", "nodes= .", ""},
		{"expect attr exec@last to|", "told .", ""}, {"break attr:tol|", "told .", ""},
		{"note wri|", "", ""}, {"step # wri|", "", "a comment"}, {`write leader set "a wri|`, "", ""}, {"truncate n1 |", "from= entries= wait=off plan .", ""}, {"cut n1 |", "| > n2 n3 .", ""},
		{"cut n1|n|", "n2 n3 .", ""}, {"print tree rpc@l|", "append-rpc@last .", ""},
	} {
		at := strings.LastIndexByte(tt.line, '|')
		if strings.Count(tt.line, "|") > 1 {
			at = len(tt.line) - 1
		}
		line := tt.line[:at] + tt.line[at+1:]
		r := Complete(line, at, s)
		got := texts(r)
		want, all := strings.CutSuffix(tt.want, ".")
		w := strings.Fields(want)
		if all && len(got) != len(w) || len(got) < len(w) || tt.want == "" && len(got) > 0 || !slices.Equal(got[:len(w)], w) {
			t.Errorf("%s: %v, want %s", tt.line, got, tt.want)
		}
		if r.From > at || r.To < at || tt.hint != "" && r.Hint != tt.hint {
			t.Errorf("%s: %d..%d, hint %q", tt.line, r.From, r.To, r.Hint)
		}
		for _, c := range r.Candidates {
			if words.CheckLine(1, c.Text+c.Doc) != nil {
				t.Errorf("%s: %q", tt.line, c)
			}
		}
	}
}

// id returns the ID of a machine.
func id(t testing.TB, s CompletionScope, name string) string {
	t.Helper()
	r, err := cond.ParseRef(1, name, cond.Scope{})
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(s.View.Find(r).Name(), "#")[1]
}

func TestWhatIsReplaced(t *testing.T) {
	for _, tt := range []struct{ line, want string }{
		{"wri|te leader", "write leader"}, {"run until le|", "run until leader"}, {"run until (le|) or idle", "run until (leader) or idle"}, {"run time|out=5s", "run timeout=5s"},
		{"hold append n|", "hold append n1"}, {"break kind:tru|nc node:n1", "break kind:truncate node:n1"}, {"é ; wri|", ""}, {"note é ; x", ""},
	} {
		runes := []rune(tt.line)
		at := slices.Index(runes, '|')
		if at < 0 {
			continue
		}
		runes = slices.Delete(runes, at, at+1)
		r := Complete(string(runes), at, CompletionScope{Parser: parser})
		if tt.want == "" {
			if r.Err == nil || r.Err.Column != 1 {
				t.Errorf("%s: %v", tt.line, r.Err)
			}
			continue
		}
		if len(r.Candidates) == 0 {
			t.Errorf("%s: nothing", tt.line)
			continue
		}
		if got := string(runes[:r.From]) + r.Candidates[0].Text + string(runes[r.To:]); got != tt.want {
			t.Errorf("%s: %s, want %s", tt.line, got, tt.want)
		}
	}
}

func TestErrors(t *testing.T) {
	for _, tt := range []struct {
		line    string
		column  int
		message string
	}{
		{"wirte", 1, `unknown word "wirte". Did you mean "write"?`}, {"write n4x", 7, "leader or a node"}, {"step ; stop n99", 13, "a node"}, {"step ; zoom x ; ste", 13, `got "x", expected nothing more`},
		{"run until commit n1 >= five", 24, "a number"}, {"step 3 4", 8, `got "4", expected nothing more`},
		{"break leader ignore=1 ignore=", 30, ""}, {"hold append n1 cuont=", 16, `unknown word "cuont". Did you mean "count"?`}, {"x\x1b", 2, "control character"},
		{`write leader set "a\q`, 18, `got "\"a\\q", expected a closing double quote, and only escapes like \n, \" and \\`}, {"cluster nodes=3 nodes=4", 17, "only once"}, {"client set=0 del=0 x", 20, "an option"},
	} {
		r := Complete(tt.line, len([]rune(tt.line)), CompletionScope{Parser: parser})
		if r.Err == nil || r.Err.Column != tt.column && tt.message != "" || !strings.Contains(r.Err.Message(), tt.message) || len(r.Candidates) > 0 || r.Free && !strings.Contains(tt.line, `"`) {
			t.Errorf("%q: %v, %v, %t; want column %d and %q", tt.line, r.Err, texts(r), r.Free, tt.column, tt.message)
		}
	}
}

func TestHides(t *testing.T) {
	hides := func(verb string) bool { return verb == "cluster" || verb == "write" }
	r := Complete("", 0, CompletionScope{Parser: parser, Hides: hides})
	if got := texts(r); slices.Contains(got, "write") || got[0] != "run" {
		t.Errorf("%v", got)
	}
	if r := Complete("write leader ", 13, CompletionScope{Parser: parser, Hides: hides}); r.Err != nil || len(r.Candidates) != 6 {
		t.Errorf("%v, %v", r.Err, texts(r))
	}
}

// TestMomentIsThatOfTheView checks that later machines are not offered.
func TestMomentIsThatOfTheView(t *testing.T) {
	s := run(t)
	going := "append#" + id(t, s, "append@n3")
	early := s
	early.View = s.View.Timeline().At(s.View.Events() - 2)
	early.Selected = s.View.Newest(catalog.Node, "n2").ID()
	if got := texts(Complete("finish ", 7, s)); !slices.Contains(got, going) {
		t.Errorf("%v", got)
	}
	if got := texts(Complete("finish ", 7, early)); slices.Contains(got, going) || got[0] != "node#"+id(t, s, "node@n2") {
		t.Errorf("%v", got)
	}
}

// BenchmarkManyNames uses a recording with very many kinds, states and nodes.
func BenchmarkManyNames(b *testing.B) {
	var kinds []sm.KindSpec
	for i := range 1000 {
		k := sm.KindSpec{Name: "kind" + strings.Repeat("x", i%7) + string(rune('a'+i%26)) + strings.Repeat("y", i/26)}
		for j := range 200 {
			k.States = append(k.States, sm.StateSpec{Name: "s" + strings.Repeat("z", j)})
		}
		kinds = append(kinds, k)
	}
	tl := replay.NewTimeline()
	for _, k := range kinds {
		_ = tl.AddKinds([]sm.KindSpec{k}) // some fail
	}
	s := CompletionScope{Parser: ParserOf(tl), View: tl.View()}
	for _, line := range []string{"expect ", "break state:q", "break kind:kind", "hold ", "expect count "} {
		b.Run(line, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				Complete(line, len(line), s)
			}
		})
	}
}

func FuzzComplete(f *testing.F) {
	for _, line := range []string{"write leader set x 1 ; hold append@n2 ", `filter (kind:append or "a`, "cluster nodes=3 seed=", "expect order append#3 DONE < entry n1:2/5 ", "\xff;\x1b"} {
		f.Add(line, len(line))
	}
	f.Add("cluster nodes=1 s0ed=", 9) // the = already follows the completed word
	for _, line := range []string{"b ", "break ", "disk all nosync ", "crash n1 n2 "} {
		f.Add(line, len(line))
	}
	for _, line := range fileNameSeeds {
		f.Add(line, len(line))
		f.Add(line, len(line)/2)
	}
	s := run(f)
	f.Fuzz(func(t *testing.T, line string, cursor int) {
		if len(line) > 300 {
			return
		}
		n := len([]rune(line))
		r := Complete(line, cursor, s)
		at := max(0, min(cursor, n))
		if r.From < 0 || r.From > at || r.To < at || r.To > n || r.Err != nil && (r.Err.Column < 1 || r.Err.Column > at+2) {
			t.Fatalf("%q at %d: %+v", line, cursor, r)
		}
		for _, c := range r.Candidates {
			if words.CheckLine(1, c.Text+c.Doc) != nil {
				t.Errorf("%q: %q", line, c)
			}
			whole := string([]rune(line)[:r.From]) + c.Text
			err := wrongAt(s.Parser, whole)
			if err != nil && r.To < n && strings.ContainsRune(splitRunes, []rune(line)[r.To]) {
				err = wrongAt(s.Parser, whole+string([]rune(line)[r.To])) // trimTwice has removed it from the word
			}
			if err != nil {
				t.Errorf("%q at %d: %q is offered: %v", line, cursor, c.Text, err)
			}
		}
	})
}

// wrongAt returns the error in a line. It returns nil if the line can still become valid.
func wrongAt(p grammar.Parser, line string) error {
	line = EscapeFileNames(line).Text
	_, err := p.Line(1, line)
	if err == nil || asError(err).Column > len([]rune(line)) || strings.Contains(asError(err).Word, "=") {
		return nil
	}
	if isAdvice := asError(err).Unfinished && asError(err).Problem != ""; isAdvice && goesOn(p, line) {
		return nil
	}
	return err
}

// goesOn reports whether the grammar accepts all words of a line, and expects more. Advice has the column of its verb, so it does not tell.
func goesOn(p grammar.Parser, line string) bool {
	_, err := p.Complete(line + " ")
	return err != nil && asError(err).Column > len([]rune(line))
}

func TestKindIsOnlyOfferedIfOneFits(t *testing.T) {
	tier.Slow(t)
	for line, want := range map[string]bool{
		"break move:RELEASED>leader ":       false,
		"break state:leader move:>writing ": false,
		"break move:RELEASED>leader or ":    true,
		"break move:candidate>leader ":      true,
	} {
		if got := texts(Complete(line, len(line), CompletionScope{Parser: parser})); slices.Contains(got, "kind:") != want {
			t.Errorf("%q offers %v", line, got)
		}
	}
}
