package prompt

import (
	"math/rand"
	"strings"
	"testing"
	"unicode/utf8"

	"raftscope/internal/testing/tier"
	"raftscope/replay/cond/words"
	"raftscope/tui/internal/grid"
)

// edit applies keys. A letter inserts itself.
func edit(l *Line, keys string) {
	names := strings.NewReplacer("bs", "backspace", "del", "delete", "^", "ctrl+", "alt-", "alt+", "space", " ")
	for k := range strings.FieldsSeq(keys) {
		if k = names.Replace(k); !l.Edit(k) {
			l.Insert(k)
		}
	}
}

// shown returns the line with a bar at the cursor.
func shown(l *Line) string {
	r := []rune(l.Text())
	return string(r[:l.Cursor()]) + "|" + string(r[l.Cursor():])
}

func TestEditing(t *testing.T) {
	for _, tt := range []struct{ text, keys, want string }{
		{"", "a b left c", "ac|b"}, {"write leader", "home w end !", "wwrite leader!|"}, {"abc", "left bs", "a|c"}, {"abc", "home del", "|bc"},
		{"abc", "home bs left", "|abc"}, {"abc", "del right", "abc|"}, {"set x  1 ", "^w", "set x  |"}, {"set x", "^w ^w ^w", "|"}, {"set x 1", "left left ^u", "| 1"},
		{"set x 1", "alt-b alt-b ^k", "set |"}, {"set x 1", "^w ^w home ^y", "x |set "}, {"a b c", "^w ^u ^y ^y", "a b a b |"},
		{"one two", "home alt-f", "one| two"}, {"one two", "home alt-f alt-f alt-f", "one two|"}, {"one two", "home alt-d", "| two"}, {"one two", "alt-b", "one |two"},
		{"e\u0301a", "left left x", "x|e\u0301a"}, {"e\u0301a", "left bs", "|a"}, {"\U0001f468\u200d\U0001f469\u200d\U0001f467!", "left bs", "|!"}, {"日本", "left bs", "|本"},
		{"ab", "left \u0301", "a\u0301|b"}, {"a\u0301", "home x", "x|a\u0301"},
	} {
		l := &Line{}
		l.Set(tt.text)
		edit(l, tt.keys)
		if got := shown(l); got != tt.want {
			t.Errorf("%q %s: %q, want %q", tt.text, tt.keys, got, tt.want)
		}
	}
}

func TestPaste(t *testing.T) {
	for text, want := range map[string]string{
		"a\tb\r\nc\nd": "a b c d", "\x1b[2Jx\x07\u202e\u200f\x7f": "[2Jx", "a\xffb": "ab", "\u2028é": "é",
	} {
		l := &Line{}
		if !l.Insert(text) || l.Text() != want || words.CheckLine(1, l.Text()) != nil {
			t.Errorf("%q: %q, want %q", text, l.Text(), want)
		}
	}
	l := &Line{}
	if !l.Insert(strings.Repeat("é", words.LineBytesMax/2)) || l.Insert("x") || l.Replace(0, 0, "x") || len(l.Text()) != words.LineBytesMax {
		t.Errorf("%d bytes", len(l.Text()))
	}
}

func TestReplace(t *testing.T) {
	l := &Line{}
	l.Set("é wri x")
	if !l.Replace(2, 5, "write") || shown(l) != "é write| x" {
		t.Error(shown(l))
	}
	if !l.Replace(-3, 1000, "a\x1b") || shown(l) != "a|" {
		t.Error(shown(l))
	}
}

// TestRandomEditing checks that the rows are always clean and contain the cursor.
func TestRandomEditing(t *testing.T) {
	tier.Slow(t)
	rnd := rand.New(rand.NewSource(3))
	keys := strings.Fields("left right home end bs del ^w ^u ^k ^y alt-b alt-f alt-d space a b é 日 \u0301 \U0001f468 \u200d \U0001f1e9 \ufe0f \" ; \u05d0")
	l := &Line{}
	for range 20_000 {
		k := keys[rnd.Intn(len(keys))]
		if len(l.cells) > 60 {
			k = "^u"
		}
		edit(l, k)
		width := 1 + rnd.Intn(30)
		w := l.Layout(width, 1+rnd.Intn(5))
		if w.X < 0 || w.X >= width || w.Y < 0 || w.Y >= len(w.Rows) || l.Cursor() > utf8.RuneCountInString(l.Text()) {
			t.Fatalf("%q after %s in %d: %+v", l.Text(), k, width, w)
		}
		for _, row := range w.Rows {
			if grid.Width(row) > width || grid.Clean(row) != row {
				t.Fatalf("%q after %s in %d: %q", l.Text(), k, width, row)
			}
		}
		if x, y, _, ok := w.Place(l.Cursor()); !ok || x != w.X || y != w.Y {
			t.Fatalf("%q: cursor %d,%d, place %d,%d", l.Text(), w.X, w.Y, x, y)
		}
	}
}

func BenchmarkLayoutOfALongLine(b *testing.B) {
	l := &Line{}
	l.Set(strings.Repeat("a", words.LineBytesMax))
	b.ReportAllocs()
	for b.Loop() {
		l.Layout(120, 5)
	}
}
