package catalog_test

import (
	"reflect"
	"testing"

	"raftscope/sm/catalog"
)

func TestSubjects(t *testing.T) {
	if p, ok := catalog.ParsePosition("2/7"); !ok || p != (catalog.Position{Term: 2, Index: 7}) || p.String() != "2/7" {
		t.Errorf("2/7 is %v, %v", p, ok)
	}
	if r, ok := catalog.ParseRange("4..6"); !ok || r != (catalog.Range{First: 4, Last: 6}) || r.String() != "4..6" || r.Text() != "4–6" || r.Entries() != "entries 4–6" {
		t.Errorf("4..6 is %v, %v", r, ok)
	}
	if got := (catalog.Range{First: 4, Last: 4}).Entries(); got != "entry 4" {
		t.Errorf("4..4 is %s in short", got)
	}
	if w, ok := catalog.ParseRoute("n1>n2"); !ok || w != (catalog.Route{From: "n1", To: "n2"}) {
		t.Errorf("n1>n2 is %v, %v", w, ok)
	}
	for _, s := range []string{"", "/", "2", "2/", "/7", "-1/7", "2/7/1", "18446744073709551616/1", "a/b"} {
		if p, ok := catalog.ParsePosition(s); ok {
			t.Errorf("%q is the position %v", s, p)
		}
	}
	for _, s := range []string{"", "..", "4", "4..", "6..4", "4...6"} {
		if r, ok := catalog.ParseRange(s); ok {
			t.Errorf("%q is the range %v", s, r)
		}
	}
}

func TestFaults(t *testing.T) {
	for text, want := range map[string]catalog.Fault{
		"held by rule 1":                                       {Verb: "held", By: "rule 1"},
		"fails by rule 2: input/output error":                  {Verb: "fails", By: "rule 2", Error: "input/output error"},
		"fails by rule 2, when it is done: input/output error": {Verb: "fails", By: "rule 2", How: catalog.WhenDone, Error: "input/output error"},
		"fails, since the disk is full":                        {Verb: "fails", How: catalog.SinceFull},
		"failed: a: b":                                         {Verb: "failed", Error: "a: b"},
		"crashed, before it is done":                           {Verb: "crashed", How: catalog.BeforeDone},
		"delayed by rule 1, 20ms":                              {Verb: "delayed", By: "rule 1", How: "20ms"},
		"delayed by 20ms":                                      {Verb: "delayed", How: "20ms"},
		"dropped":                                              {Verb: "dropped"},
		"lost: the link was cut meanwhile":                     {Verb: "lost", Error: "the link was cut meanwhile"},
	} {
		got, ok := catalog.ParseFault(text)
		if !ok || got != want {
			t.Errorf("%q is %+v, %v; expected %+v", text, got, ok, want)
		}
		if got := want.String(); got != text {
			t.Errorf("%+v is written %q, expected %q", want, got, text)
		}
	}
	for _, text := range []string{"", "eaten by rule 1", "helder", ", : "} {
		if f, ok := catalog.ParseFault(text); ok {
			t.Errorf("%q is %+v", text, f)
		}
	}
}

func TestClientDone(t *testing.T) {
	want := catalog.ClientDone{N: 2, Calls: 300}
	if got, ok := catalog.ParseClientDone(want.String()); !ok || got != want {
		t.Errorf("%q is %+v, %v", want, got, ok)
	}
	for _, note := range []string{"client 2 stops", "client two has made its 3 calls", "client 2 has made its bed"} {
		if got, ok := catalog.ParseClientDone(note); ok {
			t.Errorf("%q is %+v", note, got)
		}
	}
}

func TestPlans(t *testing.T) {
	for _, p := range []catalog.Plan{
		{Lines: []string{"heal"}, Depends: true, Forgetting: catalog.Forgetting{Leader: "n1", Term: 2, Write: "exec@5", Fault: "wipe", Nodes: "n2,n3"}},
		{Lines: []string{"cut n1", "write n1 set a 1"}},
		{Lines: []string{"run until leader"}, Depends: true},
		{Lines: []string{"heal"}, Stopped: true},
	} {
		if got, ok := catalog.ParsePlan(p.String()); !ok || !reflect.DeepEqual(got, p) {
			t.Errorf("%q is %+v, %v; expected %+v", p, got, ok, p)
		}
	}
	if p, ok := catalog.ParsePlan("the plan: none"); ok {
		t.Errorf("a remark is %+v", p)
	}
}
