package cond_test

import (
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"
	"unicode"

	"raftscope/replay/cond"
)

// scope has three nodes and a few kinds.
func scope() cond.Scope {
	return cond.Scope{
		Nodes: []string{"n1", "n2", "n3"},
		Kinds: []cond.Kind{
			{Name: "exec", States: []string{"start", "await-fsm", "DONE", "FAILED"}},
			{Name: "append", States: []string{"start", "pending", "writing", "DONE", "FAILED"}},
			{Name: "entry", States: []string{"created", "committed", "TRUNCATED"}},
			{Name: "append-follower"},
		},
	}
}

func TestParse(t *testing.T) {
	exec1 := cond.Ref{Form: cond.ByID, Kind: "exec", ID: 1}
	entry := cond.Ref{Form: cond.EntryAt, Kind: "entry", Node: "n3", Term: 2, Index: 4}
	tests := []struct {
		text  string
		want  cond.Cond
		print string // empty: text
	}{
		{text: "leader", want: cond.Leader{}},
		{text: "leader n2", want: cond.Leader{Node: "n2"}},
		{text: "state n1 follower", want: cond.NodeState{Node: "n1", Role: "follower"}},
		{text: "state n1 CRASHED", want: cond.NodeState{Node: "n1", Role: "CRASHED"}},
		{text: "commit n2 >= 5", want: cond.Index{What: cond.Commit, Node: "n2", Op: cond.GreaterEqual, N: 5}},
		{text: "commit n2>=5", want: cond.Index{What: cond.Commit, Node: "n2", Op: cond.GreaterEqual, N: 5}, print: "commit n2 >= 5"},
		{text: "applied all != 0", want: cond.Index{What: cond.Applied, Node: cond.AllNodes, Op: cond.NotEqual}},
		{text: "last n1 < 007", want: cond.Index{What: cond.Last, Node: "n1", Op: cond.Less, N: 7}, print: "last n1 < 7"},
		{text: "term n1 = 18446744073709551615", want: cond.Index{What: cond.Term, Node: "n1", Op: cond.Equal, N: 1<<64 - 1}},
		{text: "exec#1 DONE", want: cond.MachineIs{Machine: exec1, State: "DONE"}},
		{text: "exec#1 done", want: cond.MachineIs{Machine: exec1, State: "done"}},
		{text: "exec@last await-fsm", want: cond.MachineIs{Machine: cond.Ref{Form: cond.Newest, Kind: "exec"}, State: "await-fsm"}},
		{text: "exec@3 DONE", want: cond.MachineIs{Machine: cond.Ref{Form: cond.Nth, Kind: "exec", N: 3}, State: "DONE"}},
		{text: "append@n2 writing", want: cond.MachineIs{Machine: cond.Ref{Form: cond.NewestOn, Kind: "append", Node: "n2"}, State: "writing"}},
		{text: "append@n2@3 writing", want: cond.MachineIs{Machine: cond.Ref{Form: cond.NthOn, Kind: "append", Node: "n2", N: 3}, State: "writing"}},
		{text: "entry n3:2/4 truncated", want: cond.MachineIs{Machine: entry, State: "truncated"}},
		{text: "n3:2/4 truncated", want: cond.MachineIs{Machine: entry, State: "truncated"}, print: "entry n3:2/4 truncated"},
		{text: "append-follower@n3 anything", want: cond.MachineIs{Machine: cond.Ref{Form: cond.NewestOn, Kind: "append-follower", Node: "n3"}, State: "anything"}},
		{text: "logs equal", want: cond.LogsEqual{}},
		{text: "states equal", want: cond.StatesEqual{}},
		{text: "attr append-follower@n3 new-entries = 10", want: cond.Attr{Machine: cond.Ref{Form: cond.NewestOn, Kind: "append-follower", Node: "n3"}, Key: "new-entries", Op: cond.Equal, Value: cond.Number(10)}},
		{text: "attr exec#1 n > -3", want: cond.Attr{Machine: exec1, Key: "n", Op: cond.Greater, Value: cond.Number(-3)}},
		{text: "attr exec#1 told = ok", want: cond.Attr{Machine: exec1, Key: "told", Op: cond.Equal, Value: cond.Text("ok")}},
		{text: `attr exec#1 told != "not the leader; (or so) #"`, want: cond.Attr{Machine: exec1, Key: "told", Op: cond.NotEqual, Value: cond.Text("not the leader; (or so) #")}},
		{text: `attr exec#1 result = "10"`, want: cond.Attr{Machine: exec1, Key: "result", Op: cond.Equal, Value: cond.Text("10")}},
		{text: `attr exec#1 result = ""`, want: cond.Attr{Machine: exec1, Key: "result", Op: cond.Equal, Value: cond.Text("")}},
		{text: `attr exec#1 result = "a=b"`, want: cond.Attr{Machine: exec1, Key: "result", Op: cond.Equal, Value: cond.Text("a=b")}},
		{text: "count append = 3", want: cond.Count{Kind: "append", Op: cond.Equal, N: 3}},
		{text: "count append n2 <= 3", want: cond.Count{Kind: "append", Node: "n2", Op: cond.LessEqual, N: 3}},
		{text: "count append DONE > 3", want: cond.Count{Kind: "append", State: "DONE", Op: cond.Greater, N: 3}},
		{text: "count append n2 DONE>3", want: cond.Count{Kind: "append", Node: "n2", State: "DONE", Op: cond.Greater, N: 3}, print: "count append n2 DONE > 3"},
		{text: "told exec#1 error", want: cond.Told{Machine: exec1, What: cond.ToldError}},
		{text: "told exec#1 nothing", want: cond.Told{Machine: exec1, What: cond.ToldNothing}},
		{text: "spent exec#1 leader-disk>=1s", want: cond.Spent{Machine: exec1, Part: cond.LeaderDisk, Op: cond.GreaterEqual, Time: time.Second}, print: "spent exec#1 leader-disk >= 1s"},
		{text: "spent exec#1 quorum < 1.5us", want: cond.Spent{Machine: exec1, Part: cond.Quorum, Op: cond.Less, Time: 1500}},
		{text: "can-win n1", want: cond.CanWin{Node: "n1"}},
		{text: "safe exec#1", want: cond.Safe{Machine: exec1}},
		{text: "fate exec#1 never-stored", want: cond.Fate{Machine: exec1, Fate: "never-stored"}},
		{text: "answered", want: cond.Answered{}},
		{text: "idle", want: cond.Idle{}},
		{text: "order exec#1 start < n3:2/4 committed < exec#1 DONE",
			want:  cond.Order{Steps: []cond.OrderStep{{exec1, "start"}, {entry, "committed"}, {exec1, "DONE"}}},
			print: "order exec#1 start < entry n3:2/4 committed < exec#1 DONE"},
		{text: "not leader", want: cond.Not{cond.Leader{}}},
		{text: "not not idle", want: cond.Not{cond.Not{cond.Idle{}}}},
		{text: "not(leader n1)and idle", want: cond.And{cond.Not{cond.Leader{"n1"}}, cond.Idle{}}, print: "not leader n1 and idle"},
		{text: "leader and idle or answered", want: cond.Or{cond.And{cond.Leader{}, cond.Idle{}}, cond.Answered{}}},
		{text: "leader or idle and answered", want: cond.Or{cond.Leader{}, cond.And{cond.Idle{}, cond.Answered{}}}},
		{text: "(leader or idle) and answered", want: cond.And{cond.Or{cond.Leader{}, cond.Idle{}}, cond.Answered{}}},
		{text: "leader and (idle and answered)", want: cond.And{cond.Leader{}, cond.And{cond.Idle{}, cond.Answered{}}}},
		{text: "leader and idle and answered", want: cond.And{cond.And{cond.Leader{}, cond.Idle{}}, cond.Answered{}}},
		{text: "leader or (idle or answered)", want: cond.Or{cond.Leader{}, cond.Or{cond.Idle{}, cond.Answered{}}}},
		{text: "not (leader and idle)", want: cond.Not{cond.And{cond.Leader{}, cond.Idle{}}}},
		{text: "\tleader   n1  # a comment", want: cond.Leader{"n1"}, print: "leader n1"},
	}
	for _, tt := range tests {
		got, err := cond.Parse(1, tt.text, scope())
		if err != nil {
			t.Errorf("Parse(%q): %v", tt.text, err)
			continue
		}
		if !reflect.DeepEqual(got, tt.want) {
			t.Errorf("Parse(%q) = %#v, want %#v", tt.text, got, tt.want)
		}
		print := tt.print
		if print == "" {
			print = tt.text
		}
		if got.String() != print {
			t.Errorf("Parse(%q) prints %q, want %q", tt.text, got, print)
		}
		again, err := cond.Parse(1, got.String(), scope())
		if err != nil || !reflect.DeepEqual(again, got) {
			t.Errorf("Parse(%q) again = %#v, %v", got, again, err)
		}
	}
}

func TestParseErrors(t *testing.T) {
	tests := []struct {
		text    string
		column  int
		message string // part of the message
	}{
		{"", 1, "got nothing, expected a condition, like: leader n1, last n3 = 6, exec@1 DONE or"},
		{"   # only a comment", 1, "got nothing, expected a condition, like: leader n1, last n3 = 6, exec@1 DONE or"},
		{"leadr", 1, `unknown word "leadr". Did you mean "leader"?`},
		{"leadr", 1, `unknown word "leadr". Did you mean "leader"?`},
		{"leader n4", 8, `got "n4", expected "and", "or", nothing more, or a node: one of n1, n2, n3`},
		{"leader n1 n2", 11, `got "n2", expected "and", "or" or nothing more`},
		{"leader and", 11, "expected a condition"},
		{"leader && idle", 8, `got "&&"`},
		{"leader ; idle", 8, `got ";"`},
		{"(leader", 8, `got nothing, expected "and", "or" or a closing parenthesis`},
		{"leader)", 7, `got ")", expected "and", "or" or nothing more`},
		{"state n1 folower", 10, `unknown word "folower". Did you mean "follower"?`},
		{"state n9 leader", 7, `got "n9", expected a node: one of n1, n2, n3`},
		{"commit n1 5", 11, "expected one of =, !=, <"},
		{"commit n1 == 5", 12, "expected a number"},
		{"commit n1 ! 5", 11, "expected one of =, !="},
		{"commit n1 >= -5", 14, `got "-5", expected a number of at most 64 bits`},
		{"commit n1 >= 18446744073709551616", 14, `got "18446744073709551616", expected a number of at most 64 bits`},
		{"commit n1 >= 5x", 14, "expected a number"},
		{"commit n1 >=", 13, "got nothing, expected a number of at most 64 bits"},
		{"commit >= 5", 8, "expected all or a node"},
		{"exec#1", 7, "expected a state of exec: one of start"},
		{"exec#1 DOEN", 8, `unknown word "DOEN". Did you mean "DONE"?`},
		{"exce#1 DONE", 1, `unknown word "exce". Did you mean "exec"?`},
		{"exec#0 DONE", 6, "from 1 to"},
		{"exec# DONE", 6, "got nothing, expected the ID of an operation from 1 to 2^63-1"},
		{"exec#99999999999999999999 DONE", 6, "from 1 to"},
		{"exec@ DONE", 6, "expected last, a number or a node"},
		{"exec@n7 DONE", 6, "expected last, a number or a node"},
		{"exec@n1@x DONE", 9, "a position from 1"},
		{"exec@0 DONE", 6, "a position from 1"},
		{"entry", 6, "got nothing, expected an entry: NODE:TERM/INDEX, like n3:2/4"},
		{"entry n3", 7, `got "n3", expected an entry: NODE:TERM/INDEX, like n3:2/4`},
		{"entry n3:2 x", 7, `got "n3:2", expected an entry: NODE:TERM/INDEX, like n3:2/4`},
		{"entry n3:2/x x", 12, "an index from 1"},
		{"entry n3:x/2 x", 10, "a term from 1"},
		{"entry n8:1/2 x", 7, "a node"},
		{"logs", 5, "expected equal"},
		{"logs eqal", 6, `unknown word "eqal". Did you mean "equal"?`},
		{"attr exec#1", 12, "the name of an attribute"},
		{"attr exec#1 told", 17, "one of ="},
		{"attr exec#1 told =", 19, "got nothing, expected a number or text"},
		{"attr exec#1 told = )", 20, `got ")", expected a number or text`},
		{"attr exec#1 told < ok", 18, `got "<", expected = or !=: only numbers can be compared with < and >`},
		{"attr exec#1 n = 9223372036854775808", 17, `got "9223372036854775808", expected a number of at most 64 bits`},
		{`attr exec#1 told = "ok`, 20, "a closing double quote"},
		{`attr exec#1 told = "\q"`, 20, `got "\"\\q\"", expected a closing double quote, and only escapes like \n, \" and \\`},
		{`attr exec#1 told = "ok"x`, 24, `got "x", expected a space after the closing double quote`},
		{`attr exec#1 told =o"k"`, 20, `got "\"k\"", expected a space before the double quote`},
		{"count apend = 1", 7, `unknown word "apend". Did you mean "append"?`},
		{"count append foo = 1", 14, "a node or a state of append"},
		{"count append n7 = 1", 14, "a node: one of"},
		{"count append n1", 16, "= or a state of append"},
		{"told exec#1 okay", 13, "one of ok, error, nothing"},
		{"spent exec#1 disk > 1s", 14, `got "disk", expected one of execute, queue, leader-disk, quorum, network, follower-disk, fsm`},
		{"spent exec#1 network > 1", 24, `got "1", expected a duration, like 10ms`},
		{"fate exec#1 trunctated", 13, `unknown word "trunctated". Did you mean "truncated"?`},
		{"order exec#1 DONE", 18, "got nothing, expected < and a later step, like exec@1 DONE"},
		{"order exec#1 DONE > exec#2 DONE", 19, `got ">", expected < and a later step, like exec@1 DONE`},
		{"commit é1 >= 5", 8, `got "é1"`},
		{`state "n1" leader`, 7, "a node"},
		{"leader \x00", 8, "NUL"},
		{"leader \xff", 8, "not UTF-8"},
		{"leader \x1b[2J", 8, "control character U+001B"},
		{"leader \u202e", 8, "control character U+202E"},
	}
	for _, tt := range tests {
		c, err := cond.Parse(7, tt.text, scope())
		var e *cond.Error
		if !errors.As(err, &e) {
			t.Errorf("Parse(%q) = %v, %v; want an *Error", tt.text, c, err)
			continue
		}
		if e.Line != 7 || e.Column != tt.column || !strings.Contains(e.Message(), tt.message) {
			t.Errorf("Parse(%q): %v; want 7:%d and %q", tt.text, err, tt.column, tt.message)
		}
	}
}

func TestParseBoundsNesting(t *testing.T) {
	for _, text := range []string{
		strings.Repeat("(", 60000), strings.Repeat("not ", 16000) + "idle",
		"idle" + strings.Repeat(" and idle", 7000), "order exec#1 DONE" + strings.Repeat(" < exec#1 DONE", 4000),
	} {
		if _, err := cond.Parse(1, text, cond.Scope{}); err == nil || !strings.Contains(err.Error(), "more than 250 parts") {
			t.Errorf("Parse(%.20q...): %v", text, err)
		}
	}
	if _, err := cond.Parse(1, "idle"+strings.Repeat(" and idle", cond.PartsMax-1), cond.Scope{}); err != nil {
		t.Errorf("Parse of %d parts: %v", cond.PartsMax, err)
	}
}

func TestParseRef(t *testing.T) {
	for _, text := range []string{"exec#57", "exec@last", "exec@3", "append@n2", "append@n2@3", "entry n3:2/4", "append-rpc@server-a", "entry x.y:1/2"} {
		r, err := cond.ParseRef(1, text, cond.Scope{})
		if err != nil || r.String() != text {
			t.Errorf("ParseRef(%q) = %q, %v", text, r, err)
		}
	}
	for _, text := range []string{"", "exec", "exec#1 x", "Exec#1", "#1", "@n1", ":1/2", "exec@last@1", `"exec#1"`, "exec@leader"} {
		if r, err := cond.ParseRef(1, text, cond.Scope{}); err == nil {
			t.Errorf("ParseRef(%q) = %q, want an error", text, r)
		}
	}
}

func TestScopeAdmitsForeignNodes(t *testing.T) {
	s := cond.Scope{Nodes: []string{"10.0.0.1:7000", "b"}}
	for _, text := range []string{"leader 10.0.0.1:7000", "entry 10.0.0.1:7000:2/4 DONE", "append@10.0.0.1:7000@2 DONE", "count append b = 1"} {
		c, err := cond.Parse(1, text, s)
		if err != nil || c.String() != text {
			t.Errorf("Parse(%q) = %v, %v", text, c, err)
		}
	}
}

func TestCompare(t *testing.T) {
	want := map[cond.Op][3]bool{ // compares 1, 2 and 3 with 2
		cond.Equal: {false, true, false}, cond.NotEqual: {true, false, true}, cond.Less: {true, false, false},
		cond.LessEqual: {true, true, false}, cond.Greater: {false, false, true}, cond.GreaterEqual: {false, true, true}, 0: {},
	}
	for op, w := range want {
		for i, b := range w {
			if cond.Compare(i+1, op, 2) != b {
				t.Errorf("Compare(%d %v 2) = %v", i+1, op, !b)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, s := range []string{"leader and not (idle or exec#1 DONE)", `attr exec@last told = "a b" or count append n2 DONE > 3`,
		"order append#3 DONE < entry n1:2/5 committed", "commit all>=5",
		"kind:append node:n2 state:writing", "move:pending>writing slow>5ms", `not (text:"a b" or type:fail) attr:n > 5`, "fate exec@2 truncated", "spent exec@last network < 10ms", "state n1 leader", "\"", "((((", "not",
		"n3>n1 x=1 append#3 DONE", "kind:append> (a or not b)"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, s := range []cond.Scope{{}, scope()} {
			if c, err := cond.ParseFilter(1, text, s); err != nil {
				checkPrintable(t, err.Error())
			} else if c != nil {
				again, err := cond.ParseFilter(1, c.String(), s)
				if err != nil || !reflect.DeepEqual(again, c) {
					t.Errorf("filter %q prints as %q, which parses to %#v, %v", text, c, again, err)
				}
			}
			c, err := cond.Parse(1, text, s)
			if err != nil {
				checkPrintable(t, err.Error())
				continue
			}
			checkPrintable(t, c.String())
			again, err := cond.Parse(1, c.String(), s)
			if err != nil || !reflect.DeepEqual(again, c) {
				t.Errorf("%q prints as %q, which parses to %#v, %v", text, c, again, err)
			}
		}
	})
}

func checkPrintable(t *testing.T, s string) {
	t.Helper()
	for _, r := range s {
		if unicode.IsControl(r) {
			t.Errorf("%q holds %U", s, r)
		}
	}
}
