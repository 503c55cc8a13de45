package source

import (
	"fmt"
	"runtime/debug"
	"strings"
	"testing"
)

func TestCompare(t *testing.T) {
	const old = "package raft\n\nfunc (c *c) f() {\n\ta()\n\tb()\n\tc()\n\td()\n\te()\n}\n\nvar v = 1\n"
	for _, c := range []struct {
		replace []string
		want    string
	}{
		{nil, ""},
		{[]string{"\n", "\r\n"}, ""},
		{[]string{"b()", "x()"}, "f a.go:5 +1 [    b()];"},
		{[]string{"\tb()\n\tc()\n", ""}, "f a.go:5 +0 [    b()     c()];"},
		{[]string{"a()", "x()\n\ty()\n\ta()", "e()", "z()"}, "f a.go:4 +2 [];f a.go:10 +1 [    e()];"},
		{[]string{"= 1", "= 2"}, " a.go:11 +1 [var v = 1];"},
		{[]string{"var v = 1\n", ""}, " a.go:10 +0 [var v = 1];"},
	} {
		own := moduleFiles{"a.go": []byte(strings.NewReplacer(c.replace...).Replace(old)), "a_test.go": []byte("x"), "docs/b.go": []byte("x")}
		got := ""
		for _, e := range compare("/raft", moduleFiles{"a.go": []byte(old)}, own) {
			got += fmt.Sprintf("%s +%d %s;", e.Frame, e.Lines, e.Was)
		}
		if got != c.want {
			t.Errorf("%q: got %q, want %q", c.replace, got, c.want)
		}
	}
}

func TestLocalCopy(t *testing.T) {
	for name, m := range map[string]debug.Module{
		"replaced":  {Version: PinnedRelease, Replace: &debug.Module{Path: "../raft", Version: devel}},
		"workspace": {Version: devel},
	} {
		m.Path = RaftModule
		if got := buildOf([]*debug.Module{&m}).version; got != LocalCopy {
			t.Errorf("%s: got %s", name, got)
		}
	}
	if RaftRelease() != PinnedRelease || RaftChanges() != nil {
		t.Errorf("the default build has raft %s, with the changes %v", RaftRelease(), RaftChanges())
	}
}
