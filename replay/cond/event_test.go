package cond_test

import (
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"raftscope/replay/cond"
	"raftscope/sm"
)

func TestParseAtoms(t *testing.T) {
	kind, node, writing := cond.KindIs{"append"}, cond.NodeIs{"n2"}, cond.StateIs{"writing"}
	tests := []struct {
		text  string
		want  cond.Cond
		print string // empty: text
	}{
		{text: "node:n2", want: node},
		{text: "kind:append", want: kind},
		{text: "state:writing", want: writing},
		{text: "state:Truncated", want: cond.StateIs{"Truncated"}},
		{text: "move:pending>writing", want: cond.MoveIs{"pending", "writing"}},
		{text: "move:pending>", want: cond.MoveIs{From: "pending"}},
		{text: "move:>writing", want: cond.MoveIs{To: "writing"}},
		{text: "(move:pending>)", want: cond.MoveIs{From: "pending"}, print: "move:pending>"},
		{text: "move:pending> kind:append", want: cond.And{cond.MoveIs{From: "pending"}, kind}},
		{text: "type:fail", want: cond.TypeIs{sm.Failed}},
		{text: "type:moved", want: cond.TypeIs{sm.Moved}, print: "type:move"},
		{text: "slow>5ms", want: cond.Slow{5 * time.Millisecond}},
		{text: "slow > 1500us", want: cond.Slow{1500 * time.Microsecond}, print: "slow>1.5ms"},
		{text: "slow>7us", want: cond.Slow{7 * time.Microsecond}},
		{text: "attr:new-entries>5", want: cond.HasAttr{"new-entries", cond.Greater, cond.Number(5)}, print: "attr:new-entries > 5"},
		{text: `attr:told = "leadership lost"`, want: cond.HasAttr{"told", cond.Equal, cond.Text("leadership lost")}},
		{text: "text:lost", want: cond.Says{"lost"}},
		{text: `text:"no space"`, want: cond.Says{"no space"}},
		{text: `text:"n3>n1"`, want: cond.Says{"n3>n1"}},
		{text: `text:"lost"`, want: cond.Says{"lost"}, print: "text:lost"},
		{text: "(text:n3>n1) text:=", want: cond.And{cond.Says{"n3>n1"}, cond.Says{"="}}, print: `text:"n3>n1" text:"="`},
		{text: "text:kind:append", want: cond.Says{"kind:append"}},
		{text: "kind:append node:n2 state:writing", want: cond.And{cond.And{kind, node}, writing}},
		{text: "kind:append and node:n2", want: cond.And{kind, node}, print: "kind:append node:n2"},
		{text: "kind:append node:n2 and leader n1", want: cond.And{cond.And{kind, node}, cond.Leader{"n1"}}},
		{text: "leader kind:append node:n2", want: cond.And{cond.And{cond.Leader{}, kind}, node}, print: "leader and kind:append node:n2"},
		{text: "idle and (kind:append node:n2)", want: cond.And{cond.Idle{}, cond.And{kind, node}}},
		{text: "kind:append or node:n2 idle", want: nil},
		{text: "kind:append (state:writing or state:pending)", want: cond.And{kind, cond.Or{writing, cond.StateIs{"pending"}}},
			print: "kind:append and (state:writing or state:pending)"},
		{text: "(kind:append or idle) not node:n2", want: cond.And{cond.Or{kind, cond.Idle{}}, cond.Not{node}}, print: "(kind:append or idle) and not node:n2"},
		{text: "kind:append not state:writing not not node:n2", want: cond.And{cond.And{kind, cond.Not{writing}}, cond.Not{cond.Not{node}}}},
		{text: "not kind:append node:n2", want: cond.And{cond.Not{kind}, node}},
		{text: "not (kind:append node:n2)", want: cond.Not{cond.And{kind, node}}},
		{text: `(text:"a b" or text:c)`, want: cond.Or{cond.Says{"a b"}, cond.Says{"c"}}, print: `text:"a b" or text:c`},
		{text: "kind:append or kind:exec", want: cond.Or{kind, cond.KindIs{"exec"}}},
		{text: "kind:append not kind:exec", want: cond.And{kind, cond.Not{cond.KindIs{"exec"}}}},
		{text: "kind:append kind:append", want: cond.And{kind, kind}},
		{text: "state:truncated or kind:append state:done", want: cond.Or{cond.StateIs{"truncated"}, cond.And{kind, cond.StateIs{"done"}}}},
	}
	for _, tt := range tests {
		got, err := cond.Parse(1, tt.text, scope())
		if tt.want == nil {
			if err == nil {
				t.Errorf("Parse(%q) = %v, want an error", tt.text, got)
			}
			continue
		}
		if err != nil || !reflect.DeepEqual(got, tt.want) {
			t.Errorf("Parse(%q) = %#v, %v, want %#v", tt.text, got, err, tt.want)
			continue
		}
		print := tt.print
		if print == "" {
			print = tt.text
		}
		if got.String() != print {
			t.Errorf("Parse(%q) prints %q, want %q", tt.text, got, print)
		}
		if again, err := cond.Parse(1, got.String(), scope()); err != nil || !reflect.DeepEqual(again, got) {
			t.Errorf("Parse(%q) again = %#v, %v", got, again, err)
		}
		if !cond.AboutEvent(got) {
			t.Errorf("%q is about no event", tt.text)
		}
	}
	for _, text := range []string{"leader", "not idle", "commit n1 > 1 and (idle or exec#1 DONE)"} {
		if c, err := cond.Parse(1, text, scope()); err != nil || cond.AboutEvent(c) {
			t.Errorf("%q is about an event, or %v", text, err)
		}
	}
}

func TestParseAtomErrors(t *testing.T) {
	const never = `, because no event matches both. Join them with "or"`
	tests := []struct{ text, message string }{
		{"node:n4", `1:6: got "n4", expected a node: one of n1, n2, n3`},
		{"node:", "1:6: got nothing, expected the name of a node, like n1"},
		{"kind:apend", `1:6: unknown word "apend". Did you mean "append"?`},
		{"idle and kind:", "1:15: got nothing, expected a kind of operation: one of exec, append, entry, append-follower"},
		{"state:", "1:7: got nothing, expected a state"},
		{"kind:append state:commited", `1:19: got "commited", expected a state of append: one of start, pending, writing, DONE, FAILED`},
		{"state:committed kind:append", `1:7: got "committed", expected a state of append: one of start, pending, writing, DONE, FAILED`},
		{"kind:append (idle or not state:committed)", `1:32: got "committed", expected a state of append: one of start, pending, writing, DONE, FAILED`},
		{"kind:append move:writing>committed", `1:26: got "committed", expected a state of append: one of start, pending, writing, DONE, FAILED`},
		{"kind:append move:comitted>", `1:18: got "comitted", expected a state of append: one of start, pending, writing, DONE, FAILED`},
		{"(not idle) and kind:entry state:comitted", `unknown word "comitted". Did you mean "committed"?`},
		{"move:pending", `1:6: got "pending", expected FROM>TO without spaces, like pending>writing`},
		{"move:pending > writing", `1:6: got "pending", expected FROM>TO without spaces, like pending>writing`},
		{"move:pending> writing", `1:15: got "writing", expected "and", "or" or nothing more`},
		{"move:>", `1:6: got ">", expected FROM>TO`},
		{"move:", "1:6: got nothing, expected FROM>TO without spaces, like pending>writing"},
		{"move:a>=", `expected FROM>TO`},
		{"move:start>)", `got ")", expected "and", "or" or nothing more`},
		{"type:mvoe", `1:6: unknown word "mvoe". Did you mean "move"?`},
		{"slow>5", `1:6: got "5", expected a duration above 0, like 5ms`},
		{"slow>-5ms", `1:6: got "-5ms", expected a duration above 0`},
		{"slow>", "1:6: got nothing, expected a duration above 0, like 5ms"},
		{"slow<5ms", `1:1: got "slow", expected a condition, like: leader n1, last n3 = 6, exec@1 DONE or`},
		{"attr:", "1:6: got nothing, expected the name of an attribute, like attr:new-entries"},
		{"attr:n", "1:7: got nothing, expected one of =, !=, <, <=, >, >="},
		{"attr:n < x", `1:8: got "<", expected = or !=: only numbers can be compared with < and >`},
		{`attr:n = text:"x"`, `1:10: got "x", expected a number or text`},
		{"text:", `1:6: got nothing, expected a text, like text:lost or text:"leadership lost"`},
		{`text:""`, "expected a text, like text:lost"},
		{`text: "x"`, `1:6: got nothing, expected a text, like text:lost or text:"leadership lost"`},
		{`texts:"x"`, `got "\"x\"", expected a space before the double quote`},
		{"knd:append", `1:1: unknown word "knd:append". Did you mean "kind:append"?`},
		{"kind:append node:n1 node:n2", `1:21: got "node:n2", expected only node:n1` + never},
		{"kind:append idle", `1:13: got "idle", expected "and", "or" or nothing more`},
		{"kind:append and not idle kind:exec", `1:26: got "kind:exec", expected only kind:append` + never},
		{"state:writing state:WRITING state:DONE", "1:29: "},
		{"type:move (idle or type:fail) type:log", `1:31: got "type:log", expected only type:move` + never},
		{`"kind:append"`, "expected a condition"},
	}
	for _, tt := range tests {
		c, err := cond.Parse(1, tt.text, scope())
		var e *cond.Error
		if !errors.As(err, &e) || !strings.Contains(err.Error(), tt.message) {
			t.Errorf("Parse(%q) = %v, %v; want %s", tt.text, c, err, tt.message)
		}
	}
	if _, err := cond.Parse(1, "state:exotic", scope()); err != nil {
		t.Errorf("a kind whose states nobody knows may have any: %v", err)
	}
	known := scope()
	known.Kinds = known.Kinds[:3]
	if _, err := cond.Parse(1, "state:comitted", known); err == nil ||
		err.Error() != `1:7: unknown word "comitted". Did you mean "committed"?` {
		t.Errorf("a state that no kind has: %v", err)
	}
}

func TestParseFilter(t *testing.T) {
	tests := []struct {
		text, print string // print is the printed condition, or part of the error
		wrong       bool
	}{
		{text: "", print: ""},
		{text: "# nothing", print: ""},
		{text: "deleting", print: "text:deleting"},
		{text: "set  b", print: `text:"set b"`},
		{text: "leader", print: "text:leader"},
		{text: "term", print: "text:term"},
		{text: "not a (b or c", print: `text:"not a (b or c"`},
		{text: "n3>n1 x=1 5", print: `text:"n3>n1 x=1 5"`},
		{text: "commit n1 >= 5", print: `text:"commit n1 >= 5"`},
		{text: "append#13 DONE", print: `text:"append#13 DONE"`},
		{text: "entry n1:2/4 INFO: 10.0.0.1:8300", print: `text:"entry n1:2/4 INFO: 10.0.0.1:8300"`},
		{text: `"kind:append" x`, print: `text:"kind:append x"`},
		{text: "set b kind:append no space state:DONE", print: `text:"set b" kind:append text:"no space" state:DONE`},
		{text: "slow>5ms leader", print: "slow>5ms text:leader"},
		{text: "kind:append (a b or not c) d", print: `kind:append and (text:"a b" or not text:c) and text:d`},
		{text: "nodes:n2", print: `1:1: unknown word "nodes:n2". Did you mean "node:n2"?`, wrong: true},
		{text: "set b nodes:n2", print: `1:7: unknown word "nodes:n2". Did you mean "node:n2"?`, wrong: true},
		{text: "a ; b", print: `1:3: got ";", expected the end of the line`, wrong: true},
		{text: "kind:append or", print: "1:15: got nothing, expected a text", wrong: true},
		{text: `""`, print: "expected a text", wrong: true},
		{text: "kind:append)", print: `got ")", expected "and", "or" or nothing more`, wrong: true},
	}
	for _, tt := range tests {
		c, err := cond.ParseFilter(1, tt.text, scope())
		switch {
		case tt.wrong:
			if err == nil || !strings.Contains(err.Error(), tt.print) {
				t.Errorf("ParseFilter(%q) = %v, %v; want %s", tt.text, c, err, tt.print)
			}
		case err != nil:
			t.Errorf("ParseFilter(%q): %v", tt.text, err)
		case c == nil:
			if tt.print != "" {
				t.Errorf("ParseFilter(%q) is nothing", tt.text)
			}
		case c.String() != tt.print:
			t.Errorf("ParseFilter(%q) prints %q, want %q", tt.text, c, tt.print)
		default:
			again, err := cond.Parse(1, c.String(), scope())
			if err != nil || !reflect.DeepEqual(again, c) {
				t.Errorf("%q as a condition: %#v, %v", c, again, err)
			}
		}
	}
}
