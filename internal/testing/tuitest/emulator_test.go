//go:build unix

package tuitest

import (
	"bytes"
	"strings"
	"testing"
)

// TestEmulator writes to an emulator of 10x4 and looks at its rows.
func TestEmulator(t *testing.T) {
	tests := []struct {
		name, in string
		want     string // rows, without the empty ones at the end
		reply    string
		complain string // part of a complaint
	}{
		{name: "text wraps", in: "0123456789ab", want: "0123456789\nab"},
		{name: "the last column waits", in: "0123456789\rX", want: "X123456789"},
		{name: "scrolls", in: "a\r\nb\r\nc\r\nd\r\ne", want: "b\nc\nd\ne"},
		{name: "scrolls a region", in: "a\r\nb\r\nc\r\nd\x1b[2;3r\x1b[2;1H\x1b[1M\x1b[r", want: "a\nc\n\nd"},
		{name: "repeats", in: "a\x1b[3b-", want: "aaaa-"},
		{name: "erases characters", in: "abcdef\x1b[2G\x1b[3X", want: "a   ef"},
		{name: "wide characters take two columns", in: "日本x\x1b[1;4H|", want: "日 |x"},
		{name: "half of a wide one is a blank", in: "日x\x1b[1;2H|", want: " |x"},
		{name: "combining characters join", in: "e\u0301x", want: "e\u0301x"},
		{name: "combining in the last column", in: "012345678e\u0301x", want: "012345678e\u0301\nx"},
		{name: "a combining character alone", in: "\u0301x", want: "x"},
		{name: "clusters have one width", in: "🇩🇪👩\u200d👩\u200d👧|\x1b[1;5H-", want: "🇩🇪👩\u200d👩\u200d👧-"},
		{name: "the other screen", in: "main\x1b[?1049halt\x1b[?1049l!", want: "main!"},
		{name: "back from where it was not", in: "main\x1b[?1049l!", want: "main!"},
		{name: "a hyperlink is not text", in: "\x1b]8;;https://x\x07ab\x1b]8;;\x1b\\", want: "ab"},
		{name: "a frame that is held back", in: "old\x1b[?2026h\x1b[2J\x1b[Hnew", want: "old"},
		{name: "a frame that is whole", in: "old\x1b[?2026h\x1b[2J\x1b[Hnew\x1b[?2026l", want: "new"},

		{name: "asks for the keyboard", in: "\x1b[>5u\x1b[?u", reply: "\x1b[?5u"},
		{name: "asks for modes", in: "\x1b[?2026$p\x1b[?2027$p\x1b[?25$p\x1b[?9999$p", reply: "\x1b[?2026;2$y\x1b[?2027;2$y\x1b[?25;1$y\x1b[?9999;0$y"},
		{name: "asks for colors", in: "\x1b]11;?\x07", reply: "\x1b]11;rgb:0000/0000/0000\x07"},

		{name: "broken UTF-8", in: "ab\xe6\x97\r", want: "ab\uFFFD", complain: "broken UTF-8"},
		{name: "control characters in 8 bits", in: "a\u009b2Jb", want: "a2Jb", complain: "a control character"},
		{name: "unknown mode", in: "\x1b[?4711h", complain: "mode 4711"},
		{name: "unknown sequence", in: "\x1b[5yx", want: "x", complain: `CSI "5y"`},
		{name: "half a sequence", in: "\x1b[38;5\x1b[0mx", want: "x", complain: `the beginning of a sequence: "\x1b[38;5`},
		{name: "half a string", in: "\x1b]0;title\x1b[1mx", want: "x", complain: "the beginning of a sequence"},
		{name: "unknown string", in: "\x1b_hidden\x1b\\x", want: "x", complain: `APC "hidden"`},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			var reply bytes.Buffer
			e := NewEmulator(10, 4, Features{Kitty: true, Sync: true}, &reply)
			e.Write([]byte(tt.in))
			if got := strings.TrimRight(e.Screen().String(), "\n"); got != tt.want {
				t.Errorf("got\n%s\nexpected\n%s", got, tt.want)
			}
			if reply.String() != tt.reply {
				t.Errorf("answered %q, expected %q", reply.String(), tt.reply)
			}
			complaints := strings.Join(e.Complaints(), "; ")
			if (complaints != "") != (tt.complain != "") || !strings.Contains(complaints, tt.complain) {
				t.Errorf("complained %q, expected %q", complaints, tt.complain)
			}
		})
	}
}

// TestEmulatorByteByByte: a program's output arrives in pieces of any length.
func TestEmulatorByteByByte(t *testing.T) {
	e := NewEmulator(10, 4, Features{}, &bytes.Buffer{})
	for _, c := range []byte("\x1b[1;31m日本") {
		e.Write([]byte{c})
	}
	if s := e.Screen(); s.Line(1) != "日本" || s.Cell(4, 1).Style.String() != "bold fg=1" || e.Complaints() != nil {
		t.Errorf("got %q, the right half %s, complaints %q", s.Line(1), s.Cell(4, 1).Style, e.Complaints())
	}
}

func TestEmulatorStyles(t *testing.T) {
	tests := []struct{ in, want string }{
		{"x", "plain"},
		{"\x1b[1;2;3;4;7;9mx", "bold faint italic reverse strike underline"},
		{"\x1b[1;2m\x1b[22mx", "plain"},
		{"\x1b[4:3mx", "underline"},
		{"\x1b[4m\x1b[4:0mx", "plain"},
		{"\x1b[31;42mx", "fg=1 bg=2"},
		{"\x1b[91;102mx", "fg=9 bg=10"},
		{"\x1b[38;5;200;48;5;0mx", "fg=200 bg=0"},
		{"\x1b[38;2;0;0;9mx", "fg=#000009"}, // not colour 9
		{"\x1b[38:2::1:2:3;1mx", "bold fg=#010203"},
		{"\x1b[58;2;1;2;3;7mx", "reverse"},
		{"\x1b[7;31mx\x1b[m", "reverse fg=1"},
		{"\x1b[7;41m\x1b[2K", "bg=1"}, // erasing takes the background alone
		{"\x1b[1;31mx\x1b[m\x1b[1;1H\x1b7\x1b[5m\x1b8y", "plain"},
		{"\x1b[1me\u0301", "bold"},
	}
	for _, tt := range tests {
		e := NewEmulator(10, 4, Features{}, &bytes.Buffer{})
		e.Write([]byte(tt.in))
		if got := e.Screen().Cell(1, 1).Style.String(); got != tt.want {
			t.Errorf("%q: got %s, expected %s", tt.in, got, tt.want)
		}
		if c := e.Complaints(); c != nil {
			t.Errorf("%q: complained %q", tt.in, c)
		}
	}
}

func TestEmulatorResize(t *testing.T) {
	e := NewEmulator(10, 4, Features{}, &bytes.Buffer{})
	e.Write([]byte("\x1b[?1049hone\r\ntwo"))
	e.Resize(2, 1)
	e.Resize(30, 10)
	e.Write([]byte("\x1b[H\x1b[2J\x1b[10;30Hx"))
	if got := e.Screen().Line(10); got != strings.Repeat(" ", 29)+"x" {
		t.Errorf("after resizing the last row is %q", got)
	}
	e.Write([]byte("\x1b[H\x1b[2Ja\tb\tc\td"))
	if got, want := strings.TrimRight(e.Screen().Line(1), " "), "a       b       c       d"; got != want {
		t.Errorf("tabs in columns that are new: %q, expected %q", got, want)
	}
}

func TestLeft(t *testing.T) {
	tests := []struct{ in, want string }{
		{"text\x1b[1mx\x1b[0m", ""},
		{"\x1b[?1049h\x1b[?25l\x1b[>1u\x1b[<u\x1b[?25h\x1b[?1049l", ""},
		{"\x1b[?1049h", "the alternate screen on"},
		{"\x1b[?25l", "the cursor off"},
		{"\x1b[?1003h\x1b[?1006h", "the mouse (1003) on; the mouse's SGR form on"},
		{"\x1b[>1u", "kitty keyboard flags [1] of the main screen"},
		{"\x1b[?1049h\x1b[>1u\x1b[?1049l", "kitty keyboard flags [1] of the alternate screen"},
		{"\x1b[>4;2m", "modifyOtherKeys 2"},
		{"\x1b[2;3r", "a scrolling region"},
		{"\x1b[5 q", "the cursor's shape 5"},
		{"\x1b]11;#000000\x07", "the terminal's colors changed"},
		{"\x1b]11;#000000\x07\x1b]111\x07", ""},
		{"\x1b[31m", "text drawn fg=1"},
		{"\x1b[?2004h\x1b[?2026h", "a frame that is held back on; bracketed paste on"},
	}
	for _, tt := range tests {
		e := NewEmulator(10, 4, Features{Kitty: true, Sync: true}, &bytes.Buffer{})
		e.Write([]byte(tt.in))
		if got := strings.Join(e.Left(), "; "); got != tt.want {
			t.Errorf("%q: left %q, expected %q", tt.in, got, tt.want)
		}
	}
}

func TestKeyBytes(t *testing.T) {
	tests := []struct {
		key          Key
		plain, kitty string
	}{
		{"a", "a", "a"}, {"A", "A", "A"}, {"é", "é", "é"}, {"+", "+", "+"},
		{"enter", "\r", "\r"}, {"esc", "\x1b", "\x1b[27u"}, {"tab", "\t", "\t"}, {"shift+tab", "\x1b[Z", "\x1b[9;2u"},
		{"space", " ", " "}, {"backspace", "\x7f", "\x7f"}, {"ctrl+c", "\x03", "\x1b[99;5u"}, {"alt+x", "\x1bx", "\x1b[120;3u"},
		{"up", "\x1b[A", "\x1b[A"}, {"shift+up", "\x1b[1;2A", "\x1b[1;2A"}, {"ctrl+right", "\x1b[1;5C", "\x1b[1;5C"},
		{"f1", "\x1bOP", "\x1b[P"}, {"f5", "\x1b[15~", "\x1b[15~"}, {"pgdown", "\x1b[6~", "\x1b[6~"}, {"ctrl+home", "\x1b[1;5H", "\x1b[1;5H"},
	}
	for _, tt := range tests {
		if err := tt.key.check(); err != nil {
			t.Error(err)
		}
		if got := tt.key.bytes(0, false); got != tt.plain {
			t.Errorf("%s: got %q, expected %q", tt.key, got, tt.plain)
		}
		if got := tt.key.bytes(1, false); got != tt.kitty {
			t.Errorf("%s with kitty's protocol: got %q, expected %q", tt.key, got, tt.kitty)
		}
	}
	for _, wrong := range []Key{"", "aa", "ctrl+1", "shift+", "\x1b"} {
		if wrong.check() == nil {
			t.Errorf("%q is no key, but nothing was said", wrong)
		}
	}
}
