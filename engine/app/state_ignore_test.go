package app_test

import (
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

func TestIgnoredPaths(t *testing.T) {
	type item struct{ A, AB int }
	value := struct {
		Map  map[string]item
		List []any
	}{Map: map[string]item{`x]"[*]`: {1, 2}}, List: []any{item{3, 4}, 5}}
	const key = `Map["x]\"[*]"]`
	for _, c := range []struct {
		ignore []string
		want   string
	}{
		{[]string{"Map", "List[0]"}, "List[1]: 5"},
		{[]string{"Map[*].A", "List"}, key + ".AB: 2"},
		{[]string{key + ".AB", "List[*]"}, key + ".A: 1"},
		{[]string{"Map[*].A", "Map[*].AB", "List"}, key + ": {}"},
		{[]string{"Ma", `Map["y"]`, "A", "List"}, key + ".A: 1, " + key + ".AB: 2"},
	} {
		a := app.App{Ignore: c.ignore, State: func(raft.FSM) any { return value }}
		if got, err := a.StateOf(nil); got.String() != c.want || err != nil {
			t.Errorf("%q: got %s and %v, want %s", c.ignore, got, err, c.want)
		}
	}
}

func TestMalformedPaths(t *testing.T) {
	for _, path := range []string{"", ".a", "a.", "a..b", "a.*", "*", "a[", `a["]`, "a]", "a[0]b", "a b", "a, b"} {
		if app.CheckIgnore([]string{"fine", path}) == nil {
			t.Errorf("%q is accepted", path)
		}
	}
	if err := app.CheckIgnore([]string{"[*][0].größe", "a.(type)", `a[1,"b"]`}); err != nil {
		t.Error(err)
	}
}

func TestPathInsideAnIgnoredFieldIsNoMistake(t *testing.T) {
	a := app.App{Ignore: []string{"a[*]", "a[*].b"}}
	if got := a.Unmatched([]string{"a[*]"}); got != "" {
		t.Error(got)
	}
}
