package prompt

import (
	"strings"
	"testing"
)

func TestLayout(t *testing.T) {
	for _, tt := range []struct {
		text, keys  string
		width, rows int
		want        string // rows, joined by |
		x, y        int
	}{
		{"", "", 5, 3, "", 0, 0}, {"abc", "", 5, 3, "abc", 3, 0}, {"abcde", "", 5, 3, "abcde|", 0, 1},
		{"abcde", "home", 5, 3, "abcde|", 0, 0}, {"abcdefgh", "left", 5, 3, "abcde|fgh", 2, 1}, {"日本語", "", 5, 3, "日本|語", 2, 1},
		{"日", "home", 1, 2, ".|", 0, 0}, {"e\u0301x", "home", 9, 3, `e\u0301x`, 0, 0}, {"e\u0301x", "left", 9, 3, `e\u0301x`, 7, 0},
		{"abcdefghijklm", "", 3, 2, "jkl|m", 1, 1}, {"abcdefghijklm", "home", 3, 2, "abc|def", 0, 0}, {"abcdefghijklm", "home right right right right right right right", 3, 3, "def|ghi|jkl", 1, 1},
	} {
		l := &Line{}
		l.Set(tt.text)
		edit(l, tt.keys)
		got := l.Layout(tt.width, tt.rows)
		if rows := strings.Join(got.Rows, "|"); rows != tt.want || got.X != tt.x || got.Y != tt.y {
			t.Errorf("%q %s in %dx%d: %q, cursor %d,%d", tt.text, tt.keys, tt.width, tt.rows, rows, got.X, got.Y)
		}
	}
}

// A click puts the cursor at the character there, even if it is wide or escaped.
func TestPoint(t *testing.T) {
	var l Line
	l.Set("ab日e\u0301\u202e")
	if l.Text() != "ab日e\u0301" { // the character that changes the direction was removed
		t.Fatalf("%q", l.Text())
	}
	l.Insert("x")
	w := l.Layout(11, 9)
	if got := strings.Join(w.Rows, "|"); got != `ab日e\u0301|x` {
		t.Fatalf("%q", got)
	}
	for at, want := range map[[2]int]int{{0, 0}: 0, {1, 0}: 1, {2, 0}: 2, {3, 0}: 2, {4, 0}: 3, {10, 0}: 3, {0, 1}: 5, {1, 1}: 6, {9, 1}: 6, {0, 7}: 6} {
		if got := w.Rune(at[0], at[1]); got != want {
			t.Errorf("%v: rune %d, expected %d", at, got, want)
		}
		l.GoTo(w.Rune(at[0], at[1]))
		if got := l.Cursor(); got != want {
			t.Errorf("%v: cursor at %d, expected %d", at, got, want)
		}
	}
	l.GoTo(4) // the accent belongs to the letter
	if l.Cursor() != 3 {
		t.Errorf("cursor at %d", l.Cursor())
	}
	if _, _, _, ok := w.Place(7); ok {
		t.Error("there is nothing after the end")
	}
}
